import { derivedIdempotencyKey } from '@spool/contracts';
import { warningsTo } from './logger.js';

/** The task fields that determine the idempotency key. */
interface KeyFields {
  readonly id: string;
  readonly enqueuedAt: string | Date;
  readonly idempotencyKey?: string | undefined;
}

const warn = warningsTo(undefined);

/**
 * The key that a handler sends to other systems, so that they can recognise a repeated request. Unlike `task.id`, it
 * stays the same when a dead task is restarted or forwarded. A restart with a different payload gets a new key.
 *
 * It takes the task of a handler, the body of a push, or a task that you have read. The key has nothing to do with
 * the `Idempotency-Key` header that a producer sends to Spool.
 *
 * If the server is too old to send a key, this function derives one and emits a process warning once. A derived key
 * stays the same through retries, but not through a restart or a forward.
 *
 * @see `docs/guides/workers.md#choose-an-idempotency-key`
 */
export const idempotencyKeyOf = ({ id, enqueuedAt, idempotencyKey }: KeyFields): string => {
  if (typeof idempotencyKey === 'string') return idempotencyKey;
  warn(
    { taskId: id },
    'Spool has sent a task without an idempotency key, so the key is derived from its id and changes when the task is restarted or forwarded. Upgrade Spool.',
  );
  return derivedIdempotencyKey(id, new Date(enqueuedAt).getTime());
};
