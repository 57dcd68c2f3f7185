/**
 * The default ids. A task that ends the process takes the tasks of all its workers along, so they share an id, by which
 * Spool keeps the suspects of the process apart (R33). Workers of one queue differ, because Spool stores their types by id.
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
