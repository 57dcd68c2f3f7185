import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import {
  type EarliestSearch,
  lockEarliestOthers,
  lockWholeEarliestOthers,
  type MemberExclusion,
  searchFromLineStarts,
} from '../../store/threads/earliest-members.js';
import { type Lease, leaseKeyOf, lockLeases } from '../../store/leases/leases.js';
import { lockQueueShared, type QueueRecord, readQueues, readQueuesNow } from '../../store/queues/queues.js';
import { type LiveTask, locateTasks, lockTasks, type TaskLocation } from '../../store/tasks/tasks.js';
import { lockThreads, type ThreadMember, type ThreadRecord } from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { TaskEvent } from '../../store/threads/task-events.js';
import type { EarlyChoice } from './early-choice.js';

/** The error of a failed attempt, cleaned and truncated. */
export interface Failure {
  readonly type: string | null;
  readonly message: string;
  readonly stack: string | null;
  /** True when the lease lapsed and no worker reported the failure (R7). */
  readonly lapsed: boolean;
}

/** The failure that makes a task dead. `group` identifies its error group, as 16 hexadecimal digits. */
export interface FatalFailure extends Failure {
  readonly group: string;
}

/** What should happen to one live task. An outcome is plain data, and is decided before anything is written. */
export type Outcome =
  | {
      readonly kind: 'completed';
      readonly id: string;
      readonly result: string | null;
      /** Why the worker could not send the result. */
      readonly resultError: string | null;
    }
  | {
      readonly kind: 'retrying';
      readonly id: string;
      readonly scheduledAtMs: number;
      readonly failure: Failure;
      /** How many attempts in a row have lapsed, after this attempt (R33). */
      readonly lapses: number;
    }
  | {
      readonly kind: 'dead';
      readonly id: string;
      readonly failure: FatalFailure;
      /** For the thread's history, if the task dies of something else than its worker's failure or a lapse (R35). */
      readonly event?: TaskEvent;
    }
  | {
      readonly kind: 'returned';
      readonly id: string;
      readonly scheduledAtMs: number;
      readonly attempt: number;
      /** Set if a restored task returns to the front of its thread (R26), or a newer task takes that place (D2). */
      readonly takesFront?: boolean;
      /** Set if the task moves because it takes the place of a cancelled task (D2). */
      readonly isSuccessor?: true;
    }
  | {
      readonly kind: 'deleted';
      readonly id: string;
      /** How the task leaves, for its thread's history. Null for an erasure and an undone restart (R35). */
      readonly event: TaskEvent | null;
      /** The task is kept as CANCELLED, with its history (R26). */
      readonly isCancelled?: true;
      /** The failed attempt that cancels a superseded task (D2). */
      readonly failure?: Failure;
    };

/** A locked live task. `lease` is null if the task is not running. */
export interface LockedTask extends LiveTask {
  readonly lease: Lease | null;
  /** If a worker settles several tasks of one lease at once, this is their total run time divided equally (A3). */
  readonly sharedRunMs?: number;
}

/** The locked rows that are needed to decide the outcomes of a batch of live tasks. */
export interface LockedTasks {
  readonly nowMs: number;
  readonly queues: ReadonlyMap<number, QueueRecord>;
  /** The queues that dead tasks are forwarded to, by name, locked against deletion. */
  readonly forwardTargets: ReadonlyMap<string, QueueRecord>;
  readonly threads: ReadonlyMap<string, ThreadRecord>;
  readonly tasks: ReadonlyMap<string, LockedTask>;
  /** The leases of these threads and tasks, by lease key. A thread's lease may be for a member outside `tasks`. */
  readonly leases: ReadonlyMap<string, Lease>;
  /** Maps a thread key to its earliest member outside `tasks`, or to null if it has none. Unread threads are absent. */
  readonly earliestOthers: ReadonlyMap<string, ThreadMember | null>;
}

/**
 * Locks and reads the live tasks with these ids, together with their threads and leases. Set `areLeased` if the tasks
 * are probably IN_PROGRESS. That also loads what is needed to end them: each thread's next member, and the queues that
 * dead tasks are forwarded to.
 */
export const loadLockedTasks = async (
  transaction: TaskTransaction,
  ids: readonly string[],
  { areLeased, early }: { readonly areLeased: boolean; readonly early?: EarlyChoice | undefined },
): Promise<LockedTasks> => {
  if (areLeased) return await lockLocated(transaction, await locateLeased(transaction, ids), early);
  const locations = await locateCached(transaction, ids);
  return await lockLocated(transaction, { locations, forwardTargets: null });
};

/** Live tasks whose queues and threads are known, so that all their rows can be locked in one round trip. */
export interface LocatedTasks {
  readonly locations: readonly TaskLocation[];
  /**
   * The queues that dead tasks are forwarded to. Null if no task is expected to end, in which case the next task of
   * each thread is not read either.
   */
  readonly forwardTargets: ForwardTargets | null;
}

/**
 * The first step of {@link loadLockedTasks} for leased tasks. It finds their queues and threads, and locks any queues
 * that they would be forwarded to on death. Thanks to the cache, it usually sends no statement.
 */
export const locateLeased = async (
  transaction: TaskTransaction,
  ids: readonly string[],
): Promise<LocatedTasks> => {
  const locations = await locateCached(transaction, ids);
  const queueIds = [...new Set(locations.map(({ queueId }) => queueId))];
  return { locations, forwardTargets: await lockForwardTargets(transaction, queueIds) };
};

/** The second step of {@link loadLockedTasks}: locks and reads the rows. */
export const lockLocated = async (
  transaction: TaskTransaction,
  { locations, forwardTargets }: LocatedTasks,
  early?: EarlyChoice,
): Promise<LockedTasks> => {
  const { sql, cache } = transaction;
  const lockOthers = early === undefined ? lockEarliestOthers : lockWholeEarliestOthers;
  const queueIds = locations.map(({ queueId }) => queueId);
  const exclusions = exclusionsOf(locations);
  const [{ threads, tasks, earliestOthers, leases }, { queues, nowMs }] = await Promise.all([
    cache.bookmarks.isPurgeBehind && forwardTargets !== null
      ? lockRowsThenOthers(sql, locations, exclusions)
      : lockRows(sql, locations, exclusions, forwardTargets === null ? undefined : lockOthers),
    readQueuesNow(sql, queueIds),
    early?.read(),
  ]);
  cache.noteQueues(queues.values());
  if (forwardTargets !== null) checkForwardTargets(queues.values(), forwardTargets);
  checkLocations(transaction, locations, tasks);
  return {
    nowMs,
    queues,
    forwardTargets: existing(forwardTargets),
    threads,
    tasks: withLeases(tasks, leases),
    leases,
    earliestOthers,
  };
};

const lockRows = async (
  sql: Sql,
  locations: readonly TaskLocation[],
  exclusions: readonly MemberExclusion[],
  lockOthers?: EarliestSearch,
): Promise<Pick<LockedTasks, 'threads' | 'leases' | 'earliestOthers'> & { tasks: Map<string, LiveTask> }> => {
  const [threads, tasks, earliestOthers, leases] = await Promise.all([
    lockThreads(
      sql,
      exclusions.map(({ threadKey }) => threadKey),
    ),
    lockTasks(sql, idsOf(locations)),
    lockOthers?.(sql, exclusions) ?? new Map<string, null>(),
    lockLeases(
      sql,
      locations.map(({ id, threadKey }) => leaseKeyOf(id, threadKey)),
    ),
  ]);
  return { threads, tasks, earliestOthers, leases };
};

/**
 * Locks the rows, then finds each thread's next task in a second round trip. By then the thread's `line_start` is
 * known, so the search can begin there and skip deleted index entries that the database has not purged yet.
 */
const lockRowsThenOthers = async (
  sql: Sql,
  locations: readonly TaskLocation[],
  exclusions: readonly MemberExclusion[],
): ReturnType<typeof lockRows> => {
  const locks = await lockRows(sql, locations, exclusions);
  const lines = exclusions.map(({ threadKey, excludedIds }) => ({
    threadKey,
    excludedIds: excludedIds.filter((id) => locks.tasks.get(id)?.threadKey === threadKey),
    thread: locks.threads.get(threadKey),
  }));
  return { ...locks, earliestOthers: await searchFromLineStarts(sql, lines, lockEarliestOthers) };
};

const exclusionsOf = (locations: readonly TaskLocation[]): MemberExclusion[] => {
  const exclusions: MemberExclusion[] = [];
  for (const [threadKey, members] of Map.groupBy(locations, (location) => location.threadKey))
    if (threadKey !== null) exclusions.push({ threadKey, excludedIds: idsOf(members) });
  return exclusions;
};

/** Sets `lease` on each task, in place. Copying the tasks would cost more than it took to read them. */
export const withLeases = (
  tasks: ReadonlyMap<string, LiveTask>,
  leases: ReadonlyMap<string, Lease>,
): Map<string, LockedTask> => {
  const locked = new Map<string, LockedTask>();
  for (const task of tasks.values()) {
    const lease = leases.get(leaseKeyOf(task.id, task.threadKey));
    locked.set(task.id, Object.assign(task, { lease: lease?.taskId === task.id ? lease : null }));
  }
  return locked;
};

/** Finds each live task's queue and thread. Tasks that this replica handed out are cached, and need no query. */
const locateCached = async (
  { sql, cache }: TaskTransaction,
  ids: readonly string[],
): Promise<TaskLocation[]> => {
  const known: TaskLocation[] = [];
  const unknownIds: string[] = [];
  for (const id of new Set(ids)) {
    const location = cache.locationOf(id);
    if (location === undefined) unknownIds.push(id);
    else known.push(location);
  }
  return known.concat(await locateTasks(sql, unknownIds));
};

/**
 * Retries the transaction if a cached location was stale, because the wrong rows have then been locked. That happens if
 * a task was moved, or if its id belongs to a different task after a backup was restored.
 */
const checkLocations = (
  { cache }: TaskTransaction,
  locations: readonly TaskLocation[],
  tasks: ReadonlyMap<string, LiveTask>,
): void => {
  for (const { id, queueId, threadKey } of locations) {
    const task = tasks.get(id);
    if (task === undefined || (task.queueId === queueId && task.threadKey === threadKey)) continue;
    cache.forgetLocations(idsOf(locations));
    throw new TransactionConflict(`Task ${id} belongs elsewhere than it did.`);
  }
};

const forwardTargetNames = (queues: Iterable<QueueRecord>): string[] => {
  const names = [...queues].flatMap(({ configuration: { deadLetter } }) =>
    deadLetter.mode === 'forward' && deadLetter.queue !== undefined ? [deadLetter.queue] : [],
  );
  return [...new Set(names)].sort();
};

/** The queues that dead tasks are forwarded to, by name. The value is null if the queue does not exist. */
type ForwardTargets = ReadonlyMap<string, QueueRecord | null>;

/**
 * Locks the queues to which these queues forward dead tasks, according to the cache. Uncached queues are read first.
 */
const lockForwardTargets = async (
  { sql, cache }: TaskTransaction,
  queueIds: readonly number[],
): Promise<ForwardTargets> => {
  const unknownIds = queueIds.filter((id) => cache.queueOf(id) === undefined);
  cache.noteQueues((await readQueues(sql, unknownIds)).values());
  const targets = new Map<string, QueueRecord | null>();
  const queues = queueIds.flatMap((id) => cache.queueOf(id) ?? []);
  for (const name of forwardTargetNames(queues)) targets.set(name, await lockQueueShared(sql, name));
  return targets;
};

/** Retries the transaction if a queue has a new forward target, because the target must be locked before the tasks. */
const checkForwardTargets = (queues: Iterable<QueueRecord>, targets: ForwardTargets): void => {
  const missing = forwardTargetNames(queues).find((name) => !targets.has(name));
  if (missing !== undefined) throw new TransactionConflict(`A queue now forwards to ${missing}.`);
};

const existing = (targets: ForwardTargets | null): Map<string, QueueRecord> =>
  new Map([...(targets ?? [])].flatMap(([name, target]) => (target === null ? [] : [[name, target]])));
