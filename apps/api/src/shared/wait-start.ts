/** A task begins to wait when it is enqueued or becomes due, whichever is later. */
export const waitStartMsOf = (task: {
  readonly enqueuedAtMs: number;
  readonly scheduledAtMs: number;
}): number => Math.max(task.enqueuedAtMs, task.scheduledAtMs);
