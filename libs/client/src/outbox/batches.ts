import { limits } from '@spool/contracts';
import type { OutboxRow } from './table.js';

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
    if (index < (lastOfThread.get(task.threadId) ?? 0) || batches[index]?.rows.length === limits.batchItems)
      index = batches.push({ queue, rows: [] }) - 1;
    batches[index]?.rows.push(row);
    lastOfQueue.set(queue, index);
    if (typeof task.threadId === 'string') lastOfThread.set(task.threadId, index);
  }
  return batches;
};

/** Splits a refused batch into parts of 100, 10 or 1 rows, so that one bad row does not cost a request for each row. */
export const partsOf = ({ queue, rows }: Batch): Batch[] => {
  const size = [100, 10].find((count) => count < rows.length) ?? 1;
  return Array.from({ length: Math.ceil(rows.length / size) }, (_, index) => ({
    queue,
    rows: rows.slice(index * size, (index + 1) * size),
  }));
};
