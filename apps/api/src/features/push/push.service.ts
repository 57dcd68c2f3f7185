import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  defaultPriority,
  derivedIdempotencyKey,
  type LeasedTask,
  type PushSecret,
  type PushTest,
} from '@spool/contracts';
import { writeOnce } from '../../http/idempotency.js';
import { AddressGuard } from '../../outbound/address-guard.js';
import { toSecretResponse } from '../../http/secret-presenter.js';
import { newSigningSecret, rotated } from '../../outbound/signature.js';
import { Notifier } from '../../core/transaction/notifier.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { RawJson } from '../../http/json.js';
import { type AuditContext, coversEveryQueue } from '../../shared/caller.js';
import { Keyring } from '../../shared/keyring.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { type PushTarget, readPushTarget, storePushTarget } from '../../store/push/push-targets.js';
import { findQueue, lockQueue, type QueueRecord, storeConfiguration } from '../../store/queues/queues.js';
import { outcomeOf, startOfBody } from './delivery-outcome.js';
import { Receiver } from './receiver.js';

/** The id of the test task. No real task gets this id, and it is valid for a receiver that checks ids. */
const largestId = '9223372036854775807';
/** The timeout of a test delivery. It must expire before the API call that requested the test times out. */
const testTimeoutMs = 10_000;

const doesNotPush = (name: string): SpoolError =>
  new SpoolError('conflict', `Queue "${name}" does not push: add "push" with a "url" to its configuration.`);

const targetOf = async (
  sql: Sql,
  keyring: Keyring,
  name: string,
  queue: QueueRecord | null,
): Promise<{ readonly queue: QueueRecord; readonly target: PushTarget }> => {
  if (queue === null) throw queueNotFound(name);
  const target = await readPushTarget(sql, keyring, queue.id);
  if (target === null) throw doesNotPush(name);
  return { queue, target };
};

const auditOn = (sql: Sql, audit: AuditContext, name: string): void =>
  recordAudit(sql, audit, { target: { type: 'queue', id: name }, queue: name });

const testTaskOf = (queue: string, payload: string, nowMs: number): LeasedTask => ({
  id: largestId,
  queue,
  threadId: null,
  type: 'spool.test',
  payload: new RawJson(payload),
  attempt: 1,
  maxAttempts: 1,
  priority: defaultPriority,
  scheduledAt: isoTime(nowMs),
  enqueuedAt: isoTime(nowMs),
  idempotencyKey: derivedIdempotencyKey(largestId, nowMs),
  leaseToken: '1',
  leaseExpiresAt: isoTime(nowMs + testTimeoutMs),
});

/**
 * Manages the signing secrets of push queues, and sends test requests. Every method throws `queue_not_found` for an
 * unknown queue, and `conflict` if the queue does not push.
 */
@Injectable()
export class PushService {
  constructor(
    private readonly database: Database,
    private readonly guard: AddressGuard,
    private readonly notifier: Notifier,
    private readonly keyring: Keyring,
  ) {}

  readSecret(name: string, audit: AuditContext): Promise<PushSecret> {
    return this.database.write(async (sql) => {
      const { target } = await targetOf(sql, this.keyring, name, await findQueue(sql, name));
      auditOn(sql, audit, name);
      return toSecretResponse(target);
    });
  }

  /**
   * Rotates the signing secret and increments the queue's version. Each replica sees the new version at its next
   * dequeue, and then signs with both the old and the new secret.
   */
  async rotateSecret(name: string, audit: AuditContext): Promise<PushSecret> {
    const response = await writeOnce(this.database, audit, async (sql) => {
      const { queue, target } = await targetOf(sql, this.keyring, name, await lockQueue(sql, name));
      const secrets = rotated(target, newSigningSecret(), target.nowMs);
      storePushTarget(sql, this.keyring, queue.id, { ...target, ...secrets });
      await storeConfiguration(sql, queue, queue.configuration);
      auditOn(sql, audit, name);
      return toSecretResponse(secrets);
    });
    this.notifier.notifyPush();
    return response;
  }

  /** Posts a dummy task to the endpoint. Throws `forbidden` unless the caller has access to every queue. */
  async test(name: string, payload: string | undefined, audit: AuditContext): Promise<PushTest> {
    if (!coversEveryQueue(audit.caller))
      throw new SpoolError('forbidden', 'Only an admin of every queue may send a test request.');
    await this.database.write(async (sql) => {
      await targetOf(sql, this.keyring, name, await findQueue(sql, name));
      auditOn(sql, audit, name);
    });
    const receiver = await this.database.readSnapshot((sql) =>
      Receiver.read(sql, name, this.guard, this.keyring),
    );
    if (receiver === null) throw doesNotPush(name);
    const startedAtMs = performance.now();
    const task = testTaskOf(name, payload ?? 'null', Date.now());
    const result = await receiver.send(
      `test_${randomUUID()}`,
      task,
      Math.min(receiver.push.timeoutMs, testTimeoutMs),
    );
    receiver.endpoint.close();
    const durationMs = Math.round(performance.now() - startedAtMs);
    const outcome = outcomeOf(result, { nowMs: Date.now(), durationMs });
    const refusal = outcome.kind === 'refused' ? { type: 'ADDRESS_REFUSED', message: outcome.reason } : null;
    return {
      delivered: outcome.kind === 'completed',
      status: result.kind === 'answered' ? result.status : null,
      body: result.kind === 'answered' ? startOfBody(result) : '',
      error: outcome.kind === 'failed' ? outcome.error : refusal,
      durationMs,
    };
  }
}
