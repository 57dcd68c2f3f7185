import type { Warn } from '../logger.js';
import type { NewTask } from '../tasks.js';

/** Whether a task asks for a shorter dedup window than the outbox allows. */
export const hasShorterWindow = (
  { dedupKey, dedupWindowMs }: Pick<NewTask, 'dedupKey' | 'dedupWindowMs'>,
  windowMs: number,
): boolean => typeof dedupKey === 'string' && typeof dedupWindowMs === 'number' && dedupWindowMs < windowMs;

export const warnOfRaisedWindow = (warn: Warn, queue: string, windowMs: number): void =>
  warn(
    { queue },
    `The outbox raises the dedup window of a task for the queue ${queue} to ${windowMs} ms. A later task with the same key is dropped within that time, or blocks its thread if it differs. Give each task a key of its own, or enqueue it through the client.`,
  );
