/** The task fields that `idempotencyKeyOf` takes. */
interface KeyFields {
  readonly id: string;
  readonly enqueuedAt: string | Date;
  readonly idempotencyKey?: string | undefined;
}

/**
 * The key that a handler sends to other systems, so that they can recognise a repeated request. Unlike `task.id`, it
 * stays the same when a dead task is restarted or forwarded. A restart with a different payload gets a new key.
 *
 * It takes the task of a handler, the body of a push, or a task that you have read. The key has nothing to do with
 * the `Idempotency-Key` header that a producer sends to Spool.
 *
 * @throws {TypeError} If the task has no key, as when a test has built it without `createTestTask`.
 * @see `docs/guides/workers.md#choose-an-idempotency-key`
 */
export const idempotencyKeyOf = ({ id, idempotencyKey }: KeyFields): string => {
  if (typeof idempotencyKey === 'string') return idempotencyKey;
  throw new TypeError(`Task ${id} has no idempotencyKey. In a test, build the task with createTestTask.`);
};
