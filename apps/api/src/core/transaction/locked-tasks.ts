import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy, idsOf } from '../../shared/collections.js';
import {
  lockEarliestOthers,
  type MemberExclusion,
  searchFromLineStarts,
} from '../../store/threads/earliest-members.js';
import { type Lease, leaseKeyOf, lockLeases } from '../../store/leases/leases.js';
import { lockQueueShared, type QueueRecord, readQueues, readQueuesNow } from '../../store/queues/queues.js';
import { type LiveTask, locateTasks, lockTasks, type TaskLocation } from '../../store/tasks/tasks.js';
import { lockThreads, type ThreadMember, type ThreadRecord } from '../../store/threads/threads.js';
import type { TaskTransaction } from './task-transactions.js';

/**
 * The order in which every transaction locks rows, so that no two wait for each other: by table in this order, and
 * by primary key within a table. The rows of a table that is left out are locked by nobody else: they are new, or
 * belong to a task or a thread that the transaction has locked. So are the rows that a task gets in `dead_tasks` and
 * `finished_tasks` when it moves there.
 *
 * A dequeue is the exception within `tasks`: it skips rows that are locked, so it waits for none. It may therefore
 * lock its tasks after the leases that an exchange ends, after a limited queue's rows of `breakers` and `rate_buckets`,
 * and after its workers' rows of `suspect_holders`.
 *
 * An election is another exception: it may lock a further member of a locked thread after the leases. Only a claim
 * can hold that row, and a claim waits for no thread.
 *
 * Whether an exact number is stored is known only at the end, so it raises `schema_floor` last. That can deadlock with
 * the installation's first use of another feature, and the transaction is then repeated.
 */
export const lockOrder = [
  'primary_server',
  'idempotency_keys',
  'operations',
  'schedules',
  'queues',
  'push_targets',
  'schema_floor',
  'overrides',
  'alert_channels',
  'alert_silences',
  'dedup_keys',
  'dead_tasks',
  'joins',
  'threads',
  'tasks',
  'leases',
  'breakers',
  'finished_tasks',
  'operation_tasks',
  'operation_creations',
  'error_group_folds',
  'error_groups',
  'change_marks',
  'rate_buckets',
  'suspect_holders',
  'lanes',
  'join_counts',
  'counters',
  'operation_counts',
  'recent_attempts',
  'slow_queues',
] as const;

/** The error of a failed attempt, cleaned and truncated. */
export interface Failure {
  readonly type: string | null;
  readonly message: string;
  readonly stack: string | null;
  /** True when the lease lapsed and no worker reported the failure (R7). */
  readonly lapsed: boolean;
}

/** The failure that ends a task, with the error group of its queue that it belongs to: 16 hexadecimal digits. */
export interface FatalFailure extends Failure {
  readonly group: string;
}

/** The decision about one live task: plain data, made before anything is written. */
export type Outcome =
  | { readonly kind: 'completed'; readonly id: string; readonly result: string | null }
  | {
      readonly kind: 'retrying';
      readonly id: string;
      readonly scheduledAtMs: number;
      readonly failure: Failure;
      /** How many attempts in a row have lapsed, after this attempt (R33). */
      readonly lapses: number;
    }
  | { readonly kind: 'dead'; readonly id: string; readonly failure: FatalFailure }
  | {
      readonly kind: 'returned';
      readonly id: string;
      readonly scheduledAtMs: number;
      readonly attempt: number;
      /** A restored task takes the front of its thread again (R26). */
      readonly takesFront?: boolean;
    }
  | {
      readonly kind: 'deleted';
      readonly id: string;
      /** The task is kept as CANCELLED, with its history (R26). */
      readonly isCancelled?: true;
    };

/** A live task with the lease that holds it, if one does. */
export interface LockedTask extends LiveTask {
  readonly lease: Lease | null;
  /** The run time of a member that was reported together with others. Their total time is divided evenly (A3). */
  readonly sharedRunMs?: number;
}

/** Everything that a decision about some live tasks depends on, locked and then read. */
export interface LockedTasks {
  readonly nowMs: number;
  readonly queues: ReadonlyMap<number, QueueRecord>;
  /** The queues that dead tasks are forwarded to, by name, locked against deletion. */
  readonly forwardTargets: ReadonlyMap<string, QueueRecord>;
  readonly threads: ReadonlyMap<string, ThreadRecord>;
  readonly tasks: ReadonlyMap<string, LockedTask>;
  /** The leases of these threads and tasks, by key; one may hold a member that is not among the tasks. */
  readonly leases: ReadonlyMap<string, Lease>;
  /** The earliest member of each thread that is not among the tasks, where it was read; null for none. */
  readonly earliestOthers: ReadonlyMap<string, ThreadMember | null>;
}

/**
 * Locks the threads, tasks and leases of the live tasks among these ids, and reads them. For tasks that are most
 * likely IN_PROGRESS (`areLeased`) it also reads what their end needs: forward targets and the members behind them.
 */
export const loadLockedTasks = async (
  transaction: TaskTransaction,
  ids: readonly string[],
  { areLeased }: { readonly areLeased: boolean },
): Promise<LockedTasks> => {
  if (areLeased) return await lockLocated(transaction, await locateLeased(transaction, ids));
  const locations = await locateCached(transaction, ids);
  return await lockLocated(transaction, { locations, forwardTargets: null });
};

/** Live tasks that one packet can lock. */
export interface LocatedTasks {
  readonly locations: readonly TaskLocation[];
  /** Null if no task is expected to end. Then neither forward targets nor the threads' next members are read. */
  readonly forwardTargets: ForwardTargets | null;
}

/** The first step of {@link loadLockedTasks} for leased tasks. It usually sends no statement. */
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
): Promise<LockedTasks> => {
  const { sql, cache } = transaction;
  const queueIds = locations.map(({ queueId }) => queueId);
  const exclusions = exclusionsOf(locations);
  const [{ threads, tasks, earliestOthers, leases }, { queues, nowMs }] = await Promise.all([
    cache.bookmarks.isPurgeBehind && forwardTargets !== null
      ? lockRowsThenOthers(sql, locations, exclusions)
      : lockRows(sql, locations, exclusions, forwardTargets !== null),
    readQueuesNow(sql, queueIds),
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
  needsOthers: boolean,
): Promise<Pick<LockedTasks, 'threads' | 'leases' | 'earliestOthers'> & { tasks: Map<string, LiveTask> }> => {
  const [threads, tasks, earliestOthers, leases] = await Promise.all([
    lockThreads(
      sql,
      exclusions.map(({ threadKey }) => threadKey),
    ),
    lockTasks(sql, idsOf(locations)),
    lockEarliestOthers(sql, needsOthers ? exclusions : []),
    lockLeases(
      sql,
      locations.map(({ id, threadKey }) => leaseKeyOf(id, threadKey)),
    ),
  ]);
  return { threads, tasks, earliestOthers, leases };
};

/**
 * Reads the next members in a second packet, because each thread's row says where the search for them begins. That
 * skips the deleted index entries that the database has not purged yet.
 */
const lockRowsThenOthers = async (
  sql: Sql,
  locations: readonly TaskLocation[],
  exclusions: readonly MemberExclusion[],
): ReturnType<typeof lockRows> => {
  const locks = await lockRows(sql, locations, exclusions, false);
  const lines = exclusions.map(({ threadKey, excludedIds }) => ({
    threadKey,
    excludedIds: excludedIds.filter((id) => locks.tasks.get(id)?.threadKey === threadKey),
    thread: locks.threads.get(threadKey),
  }));
  return { ...locks, earliestOthers: await searchFromLineStarts(sql, lines, lockEarliestOthers) };
};

const exclusionsOf = (locations: readonly TaskLocation[]): MemberExclusion[] => {
  const exclusions: MemberExclusion[] = [];
  for (const [threadKey, members] of groupBy(locations, (location) => location.threadKey))
    if (threadKey !== null) exclusions.push({ threadKey, excludedIds: idsOf(members) });
  return exclusions;
};

/** Adds its lease, or null, to each task. The tasks are changed in place, because a copy costs more than their read. */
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

/** Where live tasks belong. The tasks that this replica handed out need no read. */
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
 * Starts the transaction over if a cached location was wrong, because the wrong rows were then locked. That happens
 * when a task was moved, or when its id names another task since a backup was restored.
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

/** The queues that some queues forward to, by name; null for one that does not exist. */
type ForwardTargets = ReadonlyMap<string, QueueRecord | null>;

/** Locks the queues that these queues forwarded to when they were read last. Queues that are not cached are read. */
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

/** Starts over when a queue has a new forward target, because that target must be locked first. */
const checkForwardTargets = (queues: Iterable<QueueRecord>, targets: ForwardTargets): void => {
  const missing = forwardTargetNames(queues).find((name) => !targets.has(name));
  if (missing !== undefined) throw new TransactionConflict(`A queue now forwards to ${missing}.`);
};

const existing = (targets: ForwardTargets | null): Map<string, QueueRecord> =>
  new Map([...(targets ?? [])].flatMap(([name, target]) => (target === null ? [] : [[name, target]])));
