import { randomUUID } from 'node:crypto';
import { limits } from '@spool/contracts';
import { JsonPoster } from '../../sides/json-poster.js';
import { queue, taskInput } from '../../sides/spool-side.js';
import type { BenchTask } from '../../task.js';

export interface KeyKind {
  readonly name: string;
  readonly table?: 'idempotency_keys' | 'dedup_keys';
  readonly uuid?: () => string;
}

const orderedUuid = (): string =>
  Date.now().toString(16).padStart(12, '0').replace(/^.{8}/, '$&-') + `-7${randomUUID().slice(15)}`;

export const noKey: KeyKind = { name: 'no key' };
export const idempotencyKey: KeyKind = { name: 'an idempotency key', table: 'idempotency_keys' };
const randomKey: KeyKind = { name: 'a random dedup key', table: 'dedup_keys', uuid: randomUUID };
export const orderedKey: KeyKind = { name: 'an ordered dedup key', table: 'dedup_keys', uuid: orderedUuid };
export const keyKinds = [noKey, idempotencyKey, randomKey, orderedKey];

/** Enqueues one task per request. Its dedup keys have the form and the window of an outbox. */
export class KeyedCaller {
  private readonly poster: JsonPoster;

  constructor({ url, apiKey }: { readonly url: string; readonly apiKey: string }) {
    this.poster = new JsonPoster(`${url}/v1`, { authorization: `Bearer ${apiKey}` });
  }

  async add(task: BenchTask, { table, uuid }: KeyKind): Promise<void> {
    const dedup = uuid && { dedupKey: `outbox-${uuid()}`, dedupWindowMs: limits.dedupWindowMs };
    const headers = table === 'idempotency_keys' ? { 'idempotency-key': randomUUID() } : {};
    await this.poster.post(`/queues/${queue}/tasks`, { ...dedup, ...taskInput(task) }, 201, headers);
  }

  close(): void {
    this.poster.close();
  }
}
