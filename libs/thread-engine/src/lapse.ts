/**
 * A task whose lease has lapsed this many times in a row is a suspect: it may be what crashes its workers (R33). One
 * lapse proves nothing, because a crash makes all leases of that worker lapse.
 */
export const suspectLapses = 2;
/**
 * After this many lapses in a row, a suspect shares its worker with no other suspect, even before its last attempt. See
 * {@link isIsolated}.
 */
export const isolatedLapses = 4;

interface Lapsing {
  /** The task's lapses in a row, counted up to {@link isolatedLapses}. */
  readonly lapses: number;
}

/** A task that waits for its next attempt. */
interface Waiting extends Lapsing {
  /** The number of attempts so far. */
  readonly attempt: number;
  readonly maxAttempts: number;
}

/** Whether a task is suspected of crashing its workers (R33). */
export const isSuspect = ({ lapses }: Lapsing): boolean => lapses >= suspectLapses;

/** Whether the next attempt of a task must not share a worker with any other suspect (R33). */
export const isIsolated = (task: Waiting): boolean =>
  task.lapses >= isolatedLapses || (isSuspect(task) && task.attempt + 1 >= task.maxAttempts);

/**
 * The error message for a lapsed lease (R7). `maxRunMs` is 0 for no limit. Keepalives cannot extend a lease beyond
 * `maxRunMs`, so at that limit Spool cannot tell a crashed worker from a slow worker.
 */
export const lapseMessage = (
  { startedAtMs, expiresAtMs }: { readonly startedAtMs: number; readonly expiresAtMs: number },
  maxRunMs: number,
): string =>
  maxRunMs > 0 && expiresAtMs >= startedAtMs + maxRunMs
    ? `The worker crashed, or the attempt took longer than the maxRunMs of its queue, ${maxRunMs} ms.`
    : 'The keepalive timeout passed without a word from the worker.';

/** What the end of an attempt says about the process that ran it. `lost` means that the process may have crashed. */
export type ProcessSign = 'lost' | 'alive' | 'unknown';

/**
 * The push errors that do not show whether a task has crashed the endpoint. An endpoint or gateway that is down or slow
 * fails every task with these errors.
 */
const unansweredDeliveries = /^(?:CONNECTION_FAILED|TIMEOUT|HTTP_50[234]|HTTP_52[0-4]|HTTP_59[89])$/;

/** What the error type of a failed push says about the endpoint's process. */
export const deliverySignOf = (errorType: string): ProcessSign => {
  if (errorType === 'CONNECTION_LOST') return 'lost';
  return unansweredDeliveries.test(errorType) ? 'unknown' : 'alive';
};

/** Returns a task's new count of consecutive lapses, after an attempt that did not complete. */
export const lapsesAfter = ({ lapses }: Lapsing, sign: ProcessSign): number => {
  if (sign === 'lost') return Math.min(lapses + 1, isolatedLapses);
  return sign === 'alive' ? 0 : lapses;
};

/**
 * Which suspects a worker may still be given:
 * - `any`: all suspects, because the worker is running none.
 * - `shared`: only suspects that need no isolation, because the worker is already running such a suspect.
 * - `none`: no suspects, because the worker is running an isolated suspect.
 */
export type SuspectRoom = 'any' | 'shared' | 'none';

/** Which further suspects a worker may get after taking this suspect. Null if it may not take this suspect (R33). */
export const roomAfter = (room: SuspectRoom, suspect: Waiting): SuspectRoom | null => {
  if (isIsolated(suspect)) return room === 'any' ? 'none' : null;
  return room === 'none' ? null : 'shared';
};

/** Which suspects a worker may get while it runs the `held` tasks. Their `attempt` includes the running attempt. */
export const roomBeside = (held: readonly Waiting[]): SuspectRoom => {
  if (
    held.some(({ lapses, attempt, maxAttempts }) => isIsolated({ lapses, attempt: attempt - 1, maxAttempts }))
  )
    return 'none';
  return held.some(isSuspect) ? 'shared' : 'any';
};

/**
 * Returns the suspects that a dequeue must skip, given its worker's `room`. `suspects` must be in queue order. A worker
 * that waits behind such suspects can get a new task from another replica a few tenths of a second late.
 */
export const waitingSuspects = <Task extends Waiting>(
  suspects: readonly Task[],
  room: SuspectRoom,
): Task[] => {
  const [share = []] = shareOut(suspects, [{ max: suspects.length, holder: '' }], new Map([['', room]]));
  return suspects.slice(share.length);
};

/**
 * Divides tasks among dequeue requests, and keeps their order within each share. Tasks that no request can take are
 * left out.
 *
 * `rooms` says which suspects each worker (`holder`) may get, and a worker that is not listed gets none. Once a request
 * has to skip a suspect, it takes no later suspect either. Otherwise those could keep an isolated suspect waiting for
 * ever (R33).
 */
export const shareOut = <Task extends Waiting>(
  tasks: readonly Task[],
  requests: readonly { readonly max: number; readonly holder: string }[],
  rooms: ReadonlyMap<string, SuspectRoom>,
): Task[][] => {
  const suspects = tasks.filter(isSuspect);
  const others = tasks.filter((task) => !isSuspect(task));
  const left = new Map(rooms);
  let given = 0;
  let from = 0;
  return requests.map(({ max, holder }) => {
    const own: Task[] = [];
    for (const suspect of suspects.slice(given, given + max)) {
      const room = roomAfter(left.get(holder) ?? 'none', suspect);
      if (room === null) break;
      left.set(holder, room);
      own.push(suspect);
    }
    given += own.length;
    const share = others.slice(from, from + max - own.length);
    from += share.length;
    if (own.length === 0) return share;
    const chosen = new Set([...own, ...share]);
    return tasks.filter((task) => chosen.has(task));
  });
};
