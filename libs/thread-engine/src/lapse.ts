/** So many lapses in a row make a task a suspect. One lapse is what every task of a crashed worker gets (R33). */
export const suspectLapses = 2;
/** From so many on, a suspect is isolated although it has attempts to spare. */
export const isolatedLapses = 4;

interface Lapsing {
  /** Its lapses in a row, counted up to {@link isolatedLapses}. */
  readonly lapses: number;
}

/** A task that waits for its next attempt. */
interface Waiting extends Lapsing {
  /** The attempts that it has had. */
  readonly attempt: number;
  readonly maxAttempts: number;
}

/** Whether a task may be the one that ends its worker's process (R33). */
export const isSuspect = ({ lapses }: Lapsing): boolean => lapses >= suspectLapses;

/** Whether the next attempt of a task must not share a worker with any other suspect (R33). */
export const isIsolated = (task: Waiting): boolean =>
  task.lapses >= isolatedLapses || (isSuspect(task) && task.attempt + 1 >= task.maxAttempts);

/**
 * The error message of a lapse (R7). `maxRunMs` is 0 for no limit. A lease that reaches it does not show whether its
 * worker was still alive, because no keepalive could have extended it.
 */
export const lapseMessage = (
  { startedAtMs, expiresAtMs }: { readonly startedAtMs: number; readonly expiresAtMs: number },
  maxRunMs: number,
): string =>
  maxRunMs > 0 && expiresAtMs >= startedAtMs + maxRunMs
    ? `The worker crashed, or the attempt took longer than the maxRunMs of its queue, ${maxRunMs} ms.`
    : 'The keepalive timeout passed without a word from the worker.';

/** What the end of an attempt says about the process that ran it. */
export type ProcessSign = 'lost' | 'alive' | 'unknown';

/** An endpoint that is down or slow fails every task alike, and so does a gateway in front of it. */
const unansweredDeliveries = /^(?:CONNECTION_FAILED|TIMEOUT|HTTP_50[234]|HTTP_52[0-4]|HTTP_59[89])$/;

/** The sign in the error type of a failed push. */
export const deliverySignOf = (errorType: string): ProcessSign => {
  if (errorType === 'CONNECTION_LOST') return 'lost';
  return unansweredDeliveries.test(errorType) ? 'unknown' : 'alive';
};

/** The lapses in a row after an attempt that did not complete. */
export const lapsesAfter = ({ lapses }: Lapsing, sign: ProcessSign): number => {
  if (sign === 'lost') return Math.min(lapses + 1, isolatedLapses);
  return sign === 'alive' ? 0 : lapses;
};

/** The suspects that a worker may get: any while it holds none, and those that are not isolated beside others like them. */
export type SuspectRoom = 'any' | 'shared' | 'none';

/** The room of a worker that gets this suspect. Null if it may not get it (R33). */
export const roomAfter = (room: SuspectRoom, suspect: Waiting): SuspectRoom | null => {
  if (isIsolated(suspect)) return room === 'any' ? 'none' : null;
  return room === 'none' ? null : 'shared';
};

/** The room of a worker that holds these tasks, whose running attempts are counted already. */
export const roomBeside = (held: readonly Waiting[]): SuspectRoom => {
  if (
    held.some(({ lapses, attempt, maxAttempts }) => isIsolated({ lapses, attempt: attempt - 1, maxAttempts }))
  )
    return 'none';
  return held.some(isSuspect) ? 'shared' : 'any';
};

/** Of suspects in order, those that one dequeue skips if its worker has this room. */
export const waitingSuspects = <Task extends Waiting>(
  suspects: readonly Task[],
  room: SuspectRoom,
): Task[] => {
  const [share = []] = shareOut(suspects, [{ max: suspects.length, holder: '' }], new Map([['', room]]));
  return suspects.slice(share.length);
};

/**
 * Divides tasks among requests, and keeps their order within each share. A request gets suspects up to the first for
 * which its holder has no room, so that the suspects behind an isolated one cannot keep it waiting for ever (R33). A
 * holder that `rooms` lacks gets none. A task for which there is no room is in no share.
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
