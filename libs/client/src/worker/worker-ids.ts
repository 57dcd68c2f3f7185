/**
 * The default worker id of this process. Spool uses the worker id to keep apart tasks that may be causing crashes
 * (R33). A crash takes down all workers of a process, so workers of different queues share this id. A second worker of
 * the same queue adds a suffix, because Spool stores a worker's task types by id.
 */
let ofProcess: string | undefined;
const inUse = new Set<string>();

/** Takes the first id that no other worker of the queue has. */
export const takeWorkerId = (queue: string): string => {
  ofProcess ??= `worker-${process.pid}-${globalThis.crypto.randomUUID().slice(0, 8)}`;
  let id = ofProcess;
  for (let number = 2; inUse.has(`${queue} ${id}`); number += 1) id = `${ofProcess}-${number}`;
  inUse.add(`${queue} ${id}`);
  return id;
};

export const freeWorkerId = (queue: string, id: string): void => void inUse.delete(`${queue} ${id}`);
