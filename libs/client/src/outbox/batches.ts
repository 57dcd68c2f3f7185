import type { OutboxRow } from './table.js';

/**
 * A batch must cross a slow link before its request times out. It can also overfill a queue by its size, and a refused
 * batch costs a request for each row.
 */
const maxRows = 100;

/** The rows of one request. */
export interface Batch {
  readonly queue: string;
  readonly rows: OutboxRow[];
}

/**
 * Groups rows into batches, each for one queue. Sending the batches in order preserves the order of each thread, even
 * if the thread spans several queues.
 */
export const batchesOf = (rows: readonly OutboxRow[]): Batch[] => {
  const batches: Batch[] = [];
  const lastOfQueue = new Map<string, number>();
  const lastOfThread = new Map<unknown, number>();
  for (const row of rows) {
    const { queue, task } = row;
    let index = lastOfQueue.get(queue) ?? -1;
    if (index < (lastOfThread.get(task.threadId) ?? 0) || batches[index]?.rows.length === maxRows)
      index = batches.push({ queue, rows: [] }) - 1;
    batches[index]?.rows.push(row);
    lastOfQueue.set(queue, index);
    if (typeof task.threadId === 'string') lastOfThread.set(task.threadId, index);
  }
  return batches;
};
