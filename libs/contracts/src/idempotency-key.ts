/**
 * The `idempotencyKey` of a task that no restart or forward has passed a key to. A restored database can give out an id
 * again, but not at the same time.
 */
export const derivedIdempotencyKey = (id: string, enqueuedAtMs: number): string =>
  `task_${id}_${enqueuedAtMs}`;
