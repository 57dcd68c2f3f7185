/**
 * Limit keys take turns among the ready tasks of one priority (R20). The keys form a ring, and a claim deals one task
 * of each key, then a second, and so on. Tasks without a key get every other start.
 */
import { comparePositions, type ReadyPosition, splitRank } from './ordering.js';

/** Where a key stands in the ring. A key gets its place when it gets its first ready task, behind all other keys. */
export interface RingPlace {
  readonly place: number;
  readonly limitKey: string;
}

/** Tasks that the caller has not read yet. They are dealt like the others, which tells the caller what to read. */
export interface Unread {
  /** No unread task is more urgent than this. */
  readonly priority: number;
  readonly count: number;
}

/** The tasks of one key, or those without a key, that may start. They are in queue order, and the unread ones follow. */
export interface Backlog<Task> {
  readonly tasks: readonly Task[];
  readonly unread?: Unread | undefined;
}

export type KeyBacklog<Task> = Backlog<Task> & RingPlace;

/** How far the dealing of one priority has come. */
export interface Round {
  /** The key that was served last. */
  readonly after: RingPlace;
  /** The last place of this round. Later keys wait for the next round, or new keys could keep a round from ending. */
  readonly lastPlace: number;
  readonly isKeyNext: boolean;
}

/** The rounds of one queue and one set of task types, by priority. */
export type RingCursor = Map<number, Round>;

export interface Dealt<Task> {
  /** Undefined for an unread task. */
  readonly task: Task | undefined;
  readonly priority: number;
  /** Null for a task without a key. */
  readonly key: RingPlace | null;
  /** Whether the task belongs to a later round than the cursor's. */
  readonly isInNewRound: boolean;
}

export const ringStart: RingPlace = { place: -1, limitKey: '' };
const noRound: Round = { after: ringStart, lastPlace: -1, isKeyNext: false };

/** Compares by code points, which is the order of the keys' UTF-8 bytes in the database. */
const compareKeys = (left: string, right: string): number => {
  let at = 0;
  while (at < left.length && left[at] === right[at]) at += 1;
  return (left.codePointAt(at) ?? -1) - (right.codePointAt(at) ?? -1);
};

export const comparePlaces = (left: RingPlace, right: RingPlace): number =>
  left.place - right.place || compareKeys(left.limitKey, right.limitKey);

/** Whether a key has yet to be served in this round. */
export const isInRound = ({ after, lastPlace }: Round, key: RingPlace): boolean =>
  key.place <= lastPlace && comparePlaces(key, after) > 0;

/** Hands out the tasks of a backlog one by one. */
class Remaining<Task extends ReadyPosition> {
  private given = 0;

  constructor(private readonly backlog: Backlog<Task>) {}

  /** The priority of the next task, or Infinity if none is left. */
  get priority(): number {
    const { tasks, unread } = this.backlog;
    const task = tasks[this.given];
    if (task !== undefined) return splitRank(task.rank).priority;
    return unread !== undefined && this.given < tasks.length + unread.count ? unread.priority : Infinity;
  }

  next(): Task | undefined {
    this.given += 1;
    return this.backlog.tasks[this.given - 1];
  }
}

interface RemainingOfKey<Task extends ReadyPosition> {
  readonly key: RingPlace;
  readonly remaining: Remaining<Task>;
}

const dealKeys = function* <Task extends ReadyPosition>(
  ring: readonly RemainingOfKey<Task>[],
  priority: number,
  round: Round,
): Generator<Dealt<Task>, undefined> {
  const withTasks = (keys: readonly RemainingOfKey<Task>[]): RemainingOfKey<Task>[] =>
    keys.filter(({ remaining }) => remaining.priority === priority);
  for (const { key, remaining } of withTasks(ring))
    if (isInRound(round, key)) yield { task: remaining.next(), priority, key, isInNewRound: false };
  for (let keys = withTasks(ring); keys.length > 0; keys = withTasks(keys))
    for (const { key, remaining } of keys)
      yield { task: remaining.next(), priority, key, isInNewRound: true };
};

/** Returns the next `count` tasks in the order in which they start. The cursor does not move: see {@link advance}. */
export const deal = <Task extends ReadyPosition>(
  withoutKey: Backlog<Task>,
  ofKeys: readonly KeyBacklog<Task>[],
  cursor: ReadonlyMap<number, Round>,
  count: number,
): Dealt<Task>[] => {
  const unkeyed = new Remaining(withoutKey);
  const ring = ofKeys.toSorted(comparePlaces).map((key) => ({ key, remaining: new Remaining(key) }));
  const dealt: Dealt<Task>[] = [];
  while (dealt.length < count) {
    const priority = ring.reduce(
      (most, { remaining }) => Math.min(most, remaining.priority),
      unkeyed.priority,
    );
    if (priority === Infinity) break;
    const round = cursor.get(priority) ?? noRound;
    const keyed = dealKeys(ring, priority, round);
    const nextUnkeyed = (): Dealt<Task> | undefined =>
      unkeyed.priority === priority
        ? { task: unkeyed.next(), priority, key: null, isInNewRound: false }
        : undefined;
    for (let { isKeyNext } = round; dealt.length < count;) {
      const next = isKeyNext ? (keyed.next().value ?? nextUnkeyed()) : (nextUnkeyed() ?? keyed.next().value);
      if (next === undefined) break;
      dealt.push(next);
      isKeyNext = next.key === null;
    }
  }
  return dealt;
};

/** Moves the cursor past the dealt tasks that have started. `lastPlace` is the latest place that a key can have now. */
export const advance = (cursor: RingCursor, started: readonly Dealt<unknown>[], lastPlace: number): void => {
  for (const { priority, key, isInNewRound } of started) {
    const round = cursor.get(priority) ?? noRound;
    cursor.set(priority, {
      after: key === null ? round.after : { place: key.place, limitKey: key.limitKey },
      lastPlace: isInNewRound ? lastPlace : round.lastPlace,
      isKeyNext: key === null,
    });
  }
};

/**
 * Deals from a complete list of the tasks that may start. Without `placeOf`, the keys stand in the order of their first
 * tasks in the list.
 */
export const dealAll = <Task extends ReadyPosition & { readonly limitKey: string | null }>(
  tasks: readonly Task[],
  cursor: ReadonlyMap<number, Round>,
  placeOf?: (limitKey: string) => number,
): (Dealt<Task> & { readonly task: Task })[] => {
  const byKey = new Map<string | null, Task[]>();
  for (const task of tasks) {
    const ofKey = byKey.get(task.limitKey) ?? [];
    byKey.set(task.limitKey, ofKey);
    ofKey.push(task);
  }
  for (const ofKey of byKey.values()) ofKey.sort(comparePositions);
  const ofKeys = [...byKey].flatMap(([limitKey, ofKey], index) =>
    limitKey === null ? [] : { limitKey, place: placeOf?.(limitKey) ?? index, tasks: ofKey },
  );
  return deal({ tasks: byKey.get(null) ?? [] }, ofKeys, cursor, tasks.length).flatMap(({ task, ...dealt }) =>
    task === undefined ? [] : { task, ...dealt },
  );
};
