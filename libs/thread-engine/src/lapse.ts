/** So many lapses in a row make a task a suspect. One lapse is what every task of a crashed worker gets (R33). */
export const suspectLapses = 2;

interface Lapsing {
  /** Its lapses in a row, counted up to {@link suspectLapses}. */
  readonly lapses: number;
}

/** Whether a task may be the one that ends its worker's process (R33). */
export const isSuspect = ({ lapses }: Lapsing): boolean => lapses >= suspectLapses;

/** Why a lease has lapsed. */
export interface Lapse {
  /** False where `maxRunMs` ended the lease, which says nothing about the worker's process. */
  readonly isWorkerSilent: boolean;
  readonly message: string;
}

/** Tells a silent worker from a run that has reached its limit (R7). `maxRunMs` is 0 for no limit. */
export const decideLapse = (
  { startedAtMs, expiresAtMs }: { readonly startedAtMs: number; readonly expiresAtMs: number },
  maxRunMs: number,
): Lapse =>
  maxRunMs > 0 && expiresAtMs >= startedAtMs + maxRunMs
    ? {
        isWorkerSilent: false,
        message: `The attempt did not end within the maxRunMs of its queue, ${maxRunMs} ms.`,
      }
    : { isWorkerSilent: true, message: 'The keepalive timeout passed without a word from the worker.' };

/** The lapses in a row after an attempt that did not complete. Any other end than a silent worker breaks the row. */
export const lapsesAfter = ({ lapses }: Lapsing, isWorkerSilent: boolean): number =>
  isWorkerSilent ? Math.min(lapses + 1, suspectLapses) : 0;

/** Of tasks in order, all but the suspects behind the first `count`. */
export const admitSuspects = <Task extends Lapsing>(tasks: readonly Task[], count: number): Task[] => {
  let suspects = 0;
  return tasks.filter((task) => !isSuspect(task) || (suspects += 1) <= count);
};

/**
 * Divides tasks among requests, and keeps their order within each share. Each of the `freeWorkers` gets at most one
 * suspect, and no other worker gets any (R33). A task for which there is no room is in no share.
 */
export const shareOut = <Task extends Lapsing>(
  tasks: readonly Task[],
  requests: readonly { readonly max: number; readonly workerId: string }[],
  freeWorkers: readonly string[],
): Task[][] => {
  const suspects = tasks.filter(isSuspect);
  const others = tasks.filter((task) => !isSuspect(task));
  const free = new Set(freeWorkers);
  let from = 0;
  return requests.map(({ max, workerId }) => {
    const suspect = free.delete(workerId) ? suspects.shift() : undefined;
    const share = others.slice(from, from + max - (suspect === undefined ? 0 : 1));
    from += share.length;
    if (suspect === undefined) return share;
    const chosen = new Set([suspect, ...share]);
    return tasks.filter((task) => chosen.has(task));
  });
};
