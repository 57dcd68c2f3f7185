/** Applies the dedup modes `replace` and `debounce` to the older tasks that have the same dedup keys. */
import { derivedIdempotencyKey, type NewTask } from '@spool/contracts';
import { debouncedAtMs, decideSuperseding, expiryOf, type OlderTask, takesPlace } from '@spool/thread-engine';
import { TransactionConflict } from '../../database/database-error.js';
import { idsOf } from '../../shared/collections.js';
import { lockDead } from '../../store/dead-tasks/dead-tasks.js';
import { hasReserved } from '../../store/leases/leases.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { updateExpiries } from '../../store/tasks/expiry-checks.js';
import { lockFinished } from '../../store/tasks/finished-tasks.js';
import { findRunnable, type RunnableTask, type SupersededTask } from '../../store/tasks/superseded-tasks.js';
import type { TaskInsert } from '../../store/tasks/task-inserts.js';
import type { TaskTable } from '../../store/tasks/task-views.js';
import { lockOrCreateThreads, type ThreadIdentity } from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks } from './change-tasks.js';
import { digestOf, isSameWork, requireSameWork } from './dedup-conflicts.js';
import { type LockedTask, type LockedTasks, lockLocated, type Outcome } from './locked-tasks.js';
import { updatePayloads } from '../../store/tasks/payloads.js';
import { cancellationOf } from './changes.js';
import { type Place, vacatePlaces } from './vacated-places.js';

/** A task from an enqueue request, with the id of the row that it created or replaced. */
export interface StoredTask extends Pick<TaskInsert, 'enqueuedAtMs' | 'scheduledAtMs'> {
  readonly id: string;
  readonly task: NewTask;
  readonly queue: QueueRecord;
}

/** A task that asks to replace the task `id`, to which its dedup key refers. */
export interface Candidate {
  readonly id: string;
  readonly task: NewTask;
  /** The digest of the older task's content, if it is known. */
  readonly digest: string | null;
  readonly isWindowOpen: boolean;
  /** The task as it was sent, before later tasks of its request replaced it. */
  readonly first: NewTask;
}

/** An older task that could not be replaced, and that the new `task` supersedes (D2, D5). */
export interface Superseded extends Omit<SupersededTask, 'newerId'> {
  readonly task: NewTask;
  readonly queueId: number;
  /** Whether this enqueue cancels the older task. */
  readonly isCancelled: boolean;
  /** Whether the older task has a thread. */
  readonly isMember: boolean;
  /** The place in the thread that the cancelled task leaves to `task`. */
  readonly place?: Place | undefined;
}

interface Replaced extends StoredTask {
  /** The task's new idempotency key, or null if it keeps its key. */
  readonly newKey: string | null;
}

export interface Replacements {
  readonly replaced: readonly Replaced[];
  readonly superseded: readonly Superseded[];
}

/** The older tasks by the ids that their keys refer to. The live ones are also in `locked`. */
interface LockedOlder {
  readonly older: ReadonlyMap<string, RunnableTask>;
  readonly locked: LockedTasks | null;
}

/** Locks the older tasks in any state. Throws {@link TransactionConflict} if one has moved to another table meanwhile. */
const lockOlder = async (
  transaction: TaskTransaction,
  ids: readonly string[],
  newThreads: readonly ThreadIdentity[],
): Promise<LockedOlder> => {
  const { sql } = transaction;
  const older = await findRunnable(sql, ids);
  if (older.size === 0) return { older, locked: null };
  const tasksIn = (wanted: TaskTable) => [...older.values()].filter(({ table }) => table === wanted);
  const dead = await lockDead(sql, idsOf(tasksIn('dead_tasks')));
  // To keep the lock order, lock the threads of new and older tasks together, before locking any task.
  if (newThreads.length > 0) lockOrCreateThreads(sql, newThreads);
  const locked = await lockLocated(transaction, { locations: tasksIn('tasks'), forwardTargets: null });
  const cancelled = await lockFinished(sql, idsOf(tasksIn('finished_tasks')));
  const lockedIn = { tasks: locked.tasks, dead_tasks: dead, finished_tasks: cancelled };
  const goneIds = [...older].flatMap(([first, { id, table }]) =>
    lockedIn[table].has(id) && (cancelled.get(id)?.state ?? 'CANCELLED') === 'CANCELLED' ? [] : first,
  );
  // Most such tasks have just completed, and then nothing is left to supersede.
  if ((await findRunnable(sql, goneIds)).size > 0)
    throw new TransactionConflict('An older task moved meanwhile.');
  for (const id of goneIds) older.delete(id);
  return { older, locked };
};

const stateOf = ({ leases }: LockedTasks, live: LockedTask | undefined): OlderTask['state'] => {
  if (live === undefined) return 'ended';
  return live.lease !== null || hasReserved(leases.get(live.threadKey ?? ''), live.id)
    ? 'with-worker'
    : 'waiting';
};

/**
 * Replaces the older tasks that have not started, and cancels the other waiting ones. The caller inserts a new task for
 * each candidate that replaced none, and then stores its id in the task that it supersedes. `newThreads` has the
 * threads of all tasks that the caller may insert.
 */
export const replaceOlder = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  candidates: readonly Candidate[],
  newThreads: readonly ThreadIdentity[],
): Promise<Replacements> => {
  const { older: found, locked } = await lockOlder(transaction, idsOf(candidates), newThreads);
  const replaced: Replaced[] = [];
  const superseded: Superseded[] = [];
  if (locked === null) return { replaced, superseded };
  for (const candidate of candidates) {
    const { task, first, isWindowOpen } = candidate;
    const older = found.get(candidate.id);
    if (older === undefined) continue;
    const { id, queueId, table } = older;
    const live = locked.tasks.get(id);
    const passesPlace = takesPlace(first, locked.nowMs);
    const isMember = older.threadKey !== null;
    const decision = decideSuperseding({
      state: stateOf(locked, live),
      mayHaveRun: live === undefined || live.attempt > 0 || live.isPossiblyRun,
      isDisplaced: live?.restartedFrom !== null || queueId !== queue.id,
      isSameWork: isSameWork(task, older),
      isInJoin: older.joinId !== null,
      isWindowOpen,
    });
    if (decision === 'replace' && live !== undefined)
      replaced.push(replacedBy(candidate, live, queue, locked.nowMs));
    else if (decision === 'cancel')
      superseded.push({
        id,
        task,
        queueId,
        passesPlace,
        isMember,
        table: 'finished_tasks',
        isCancelled: true,
      });
    else if (decision === 'mark')
      superseded.push({ id, task, queueId, passesPlace, isMember, table, isCancelled: false });
  }
  const leaving = superseded.filter(({ isCancelled, passesPlace }) => isCancelled && passesPlace);
  const places = vacatePlaces(
    transaction.sql,
    locked,
    leaving.flatMap(({ id }) => locked.tasks.get(id) ?? []),
  );
  await writeReplacements(transaction, locked, { replaced, superseded });
  return { replaced, superseded: superseded.map((one) => ({ place: places.get(one.id), ...one })) };
};

/** Throws `dedup_conflict` if the type or the thread would change. */
const replacedBy = (
  { task, digest }: Candidate,
  older: LockedTask,
  queue: QueueRecord,
  nowMs: number,
): Replaced => {
  const { id, enqueuedAtMs: firstEnqueuedAtMs } = older;
  requireSameWork(task, older, id);
  const requestedAtMs = task.scheduledAt ?? nowMs + (task.delayMs ?? 0);
  const scheduledAtMs =
    task.dedupMode === 'debounce'
      ? debouncedAtMs({ requestedAtMs, firstEnqueuedAtMs, maxDelayMs: task.maxDelayMs })
      : older.scheduledAtMs;
  // A worker may have had the task and spent its key, and the other system would then ignore the new payload.
  const newKey =
    digest === digestOf(task) ? null : derivedIdempotencyKey(id, Math.max(nowMs, firstEnqueuedAtMs + 1));
  return { id, task, queue, scheduledAtMs, enqueuedAtMs: nowMs, newKey };
};

const writeReplacements = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  { replaced, superseded }: Replacements,
): Promise<void> => {
  const payloads = replaced.map(({ id, task: { payload }, newKey }) => ({
    id,
    payload,
    newKey,
    oldBytes: locked.tasks.get(id)?.payloadBytes ?? 0,
  }));
  await updatePayloads(transaction.sql, payloads, transaction.cache.storesPayloadsApart);
  const expiries = replaced
    .map(({ id, task, queue, scheduledAtMs }) => {
      const terms = { expiresAtMs: task.expiresAt ?? null, ttlMs: task.ttlMs ?? queue.configuration.ttlMs };
      return { id, expiresAtMs: expiryOf(terms, scheduledAtMs, locked.nowMs) };
    })
    .filter(({ id, expiresAtMs }) => expiresAtMs !== locked.tasks.get(id)?.expiresAtMs);
  updateExpiries(transaction.sql, expiries);
  const moves = replaced
    .filter(({ task }) => task.dedupMode === 'debounce')
    .map(({ id, scheduledAtMs }): Outcome => ({ kind: 'returned', id, scheduledAtMs, attempt: 0 }));
  const cancellations = idsOf(superseded.filter(({ isCancelled }) => isCancelled)).map(cancellationOf);
  await changeTasks(transaction, locked, [...moves, ...cancellations]);
};
