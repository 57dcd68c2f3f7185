/**
 * R20: which task a replica may start next. The guarantees leave the order of the keys in a round open, so the model
 * accepts each start that keeps nobody waiting for too long. The prover also uses this without the rest of the model.
 */

/** A ready task that nothing but the order keeps from starting. */
export interface Candidate {
  readonly id: number | string;
  readonly limitKey: string | null;
  readonly priority: number;
}

/** Who has been passed over among the tasks of one priority. */
interface Waits {
  /** Whether the last start had a key, if it passed over a task of the other kind. */
  readonly wasKeyed?: boolean;
  /** For the first task of each waiting key: the keys of the starts that have passed it over. */
  readonly passedBy: ReadonlyMap<Candidate['id'], readonly string[]>;
}

/** The waits by priority, for one replica, queue and set of types. */
export type Rounds = ReadonlyMap<number, Waits>;

export const noRounds: Rounds = new Map();

/** A key can miss the round in which it gets ready, and the round in which its task is moved into its lane. */
const maxStartsAhead = 3;

/** The first task of each key, and the first without a key, of the most urgent priority. */
function firstTasks<Task extends Candidate>(candidates: readonly Task[]): Task[] {
  const firsts = new Map<string | null, Task>();
  for (const task of candidates)
    if (task.priority === candidates[0]?.priority && !firsts.has(task.limitKey))
      firsts.set(task.limitKey, task);
  return [...firsts.values()];
}

const isKeyed = ({ limitKey }: Candidate): boolean => limitKey !== null;

/** The tasks that may start next. The candidates are in the order of their queue. */
export function allowedStarts<Task extends Candidate>(
  rounds: Rounds,
  candidates: readonly Task[],
  startsAhead = maxStartsAhead,
): Task[] {
  const firsts = firstTasks(candidates);
  return firsts.filter((task) => {
    const waits = rounds.get(task.priority);
    if (waits?.wasKeyed === isKeyed(task) && firsts.some((other) => isKeyed(other) !== isKeyed(task)))
      return false;
    const timesAheadOf = ({ id }: Task): number =>
      waits?.passedBy.get(id)?.filter((key) => key === task.limitKey).length ?? 0;
    return firsts.every((other) => timesAheadOf(other) < startsAhead);
  });
}

/** The task with the id `chosenId` if it may start next, or else a task whose turn it certainly is. */
export function nextStart<Task extends Candidate>(
  rounds: Rounds,
  candidates: readonly Task[],
  chosenId?: Candidate['id'],
): Task | undefined {
  const allowed = allowedStarts(rounds, candidates);
  return allowed.find(({ id }) => id === chosenId) ?? allowedStarts(rounds, allowed, 1)[0];
}

/** The rounds after one of the candidates has started. */
export function afterStart(rounds: Rounds, candidates: readonly Candidate[], started: Candidate): Rounds {
  const { limitKey, priority } = started;
  const others = firstTasks(candidates).filter((task) => task.limitKey !== limitKey);
  const before = rounds.get(priority)?.passedBy;
  const passers = limitKey === null ? [] : [limitKey];
  const passedBy = new Map(
    others.filter(isKeyed).map(({ id }) => [id, [...(before?.get(id) ?? []), ...passers]]),
  );
  const hasPassedOtherKind = others.some((other) => isKeyed(other) !== isKeyed(started));
  return new Map(rounds).set(priority, {
    passedBy,
    ...(hasPassedOtherKind && { wasKeyed: isKeyed(started) }),
  });
}
