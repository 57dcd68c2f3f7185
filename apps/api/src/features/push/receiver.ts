import type { LeasedTask, QueuePush } from '@spool/contracts';
import type { AddressGuard } from '../../outbound/address-guard.js';
import type { PostResult } from '../../outbound/answer.js';
import { Endpoint } from '../../outbound/endpoint.js';
import { signatureHeaders } from '../../outbound/signature.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeJson } from '../../http/json.js';
import type { Keyring } from '../../shared/keyring.js';
import { type PushTarget, readPushTarget } from '../../store/push/push-targets.js';
import { findQueue, type QueueRecord } from '../../store/queues/queues.js';

/** A queue's push endpoint, with the settings and secrets from one version of the queue. */
export class Receiver {
  readonly endpoint: Endpoint;
  private readonly readAtMs = performance.now();

  private constructor(
    readonly queue: QueueRecord,
    readonly push: QueuePush,
    private readonly target: PushTarget,
    guard: AddressGuard,
  ) {
    this.endpoint = new Endpoint(target.url, guard, { headers: target.headers, others: this.secrets });
  }

  /**
   * Reads a queue's receiver, or returns null if the queue is gone or does not push. Call it within one snapshot.
   * Throws `UnreadableSecret` if the secrets cannot be decrypted.
   */
  static async read(
    sql: Sql,
    queueName: string,
    guard: AddressGuard,
    keyring: Keyring,
  ): Promise<Receiver | null> {
    const queue = await findQueue(sql, queueName);
    const push = queue?.configuration.push ?? null;
    if (queue === null || push === null) return null;
    const target = await readPushTarget(sql, keyring, queue.id);
    return target === null ? null : new Receiver(queue, push, target, guard);
  }

  /**
   * The `webhook-id` of a task. It includes the enqueue time, because a new or restored database gives out the same ids
   * again.
   */
  messageIdOf({ id, enqueuedAtMs }: { readonly id: string; readonly enqueuedAtMs: number }): string {
    return enqueuedAtMs <= (this.target.shortIdsUntilMs ?? -Infinity)
      ? `task_${id}`
      : `task_${id}_${enqueuedAtMs}`;
  }

  /** Posts a task to the endpoint. `id` is the `webhook-id`, which is the same for all attempts of the task. */
  send(id: string, task: LeasedTask, timeoutMs: number): Promise<PostResult> {
    const body = Buffer.from(writeJson(task));
    const headers = {
      // `sentAtMs` comes from the replica's clock and not the database's, because the endpoint checks the signature's
      // time against its own clock.
      ...signatureHeaders(this.secrets, { id, sentAtMs: Date.now(), body }),
      ...(task.traceparent === undefined ? {} : { traceparent: task.traceparent }),
    };
    return this.endpoint.post({ headers, body, timeoutMs });
  }

  private get secrets(): string[] {
    const { secret, previous, nowMs } = this.target;
    const isOverlapping = previous !== null && nowMs + performance.now() - this.readAtMs < previous.untilMs;
    return isOverlapping ? [secret, previous.secret] : [secret];
  }
}
