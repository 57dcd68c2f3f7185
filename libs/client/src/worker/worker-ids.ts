/**
 * The default worker id of this process. All workers in the process share it, because a crash takes down all of them,
 * and Spool uses the worker id to separate tasks that may be causing crashes (R33). Two workers of the same queue get
 * different ids, because Spool stores a worker's task types by id.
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
