/** Applies the dedup modes `replace` and `debounce` to the live tasks that have the same dedup keys. */
import { derivedIdempotencyKey, type NewTask } from '@spool/contracts';
import { debouncedAtMs, decideReplacement, decideSuperseding, expiryOf } from '@spool/thread-engine';
import { hasReserved } from '../../store/leases/leases.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { updateExpiries } from '../../store/tasks/expiry-checks.js';
import type { TaskInsert } from '../../store/tasks/task-inserts.js';
import { updatePayloads } from '../../store/tasks/tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks } from './change-tasks.js';
import { digestOf, isSameWork, requireSameWork } from './dedup-conflicts.js';
import { loadLockedTasks, type LockedTask, type LockedTasks, type Outcome } from './locked-tasks.js';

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
}

/** An older task that could not be replaced, and that the new `task` supersedes (D2). */
export interface Superseded {
  readonly id: string;
  readonly task: NewTask;
  readonly queueId: number;
  readonly isCancelled: boolean;
}

interface Replaced extends StoredTask {
  /** The task's new idempotency key, or null if it keeps its key. */
  readonly newKey: string | null;
}

export interface Replacements {
  readonly replaced: readonly Replaced[];
  readonly superseded: readonly Superseded[];
}

/**
 * Replaces the older tasks that have not started, and cancels the other waiting ones. The caller inserts a new task for
 * each candidate that replaced none, and then stores its id in the task that it supersedes.
 */
export const replaceOlder = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  candidates: readonly Candidate[],
): Promise<Replacements> => {
  const ids = candidates.map(({ id }) => id);
  const locked = await loadLockedTasks(transaction, ids, { areLeased: false });
  const replaced: Replaced[] = [];
  const superseded: Superseded[] = [];
  for (const { id, task, digest, isWindowOpen } of candidates) {
    const older = locked.tasks.get(id);
    if (older === undefined) continue;
    const isReserved = hasReserved(locked.leases.get(older.threadKey ?? ''), id);
    const decision = decideSuperseding({
      isSameWork: isSameWork(task, older),
      isInJoin: older.joinId !== null,
      isWithWorker: older.lease !== null || isReserved,
    });
    // After the window, the key only serves to find a task that must not run after the new one.
    if (!isWindowOpen && decision === 'leave') continue;
    const mayHaveRun = older.isPossiblyRun || isReserved;
    const scheduledAtMs =
      older.queueId === queue.id
        ? decideReplacement({ mayHaveRun, ...older }, debounceOf(task, older, locked.nowMs))
        : null;
    if (scheduledAtMs !== null) {
      requireSameWork(task, older, id);
      // The handler of a released task may have spent its key, and the other system would then ignore the new payload.
      const isKeySpent = older.wasReleased && digest !== digestOf(task);
      const newKey = isKeySpent
        ? derivedIdempotencyKey(id, Math.max(locked.nowMs, older.enqueuedAtMs + 1))
        : null;
      replaced.push({ id, task, queue, scheduledAtMs, enqueuedAtMs: locked.nowMs, newKey });
    } else if (decision !== 'leave')
      superseded.push({ id, task, queueId: older.queueId, isCancelled: decision === 'cancel' });
  }
  await writeReplacements(transaction, locked, { replaced, superseded });
  return { replaced, superseded };
};

/** The time to which `task` moves the older task. Null unless its mode is `debounce`. */
const debounceOf = (task: NewTask, older: LockedTask, nowMs: number): number | null =>
  task.dedupMode === 'debounce'
    ? debouncedAtMs({
        requestedAtMs: task.scheduledAt ?? nowMs + (task.delayMs ?? 0),
        firstEnqueuedAtMs: older.enqueuedAtMs,
        maxDelayMs: task.maxDelayMs,
      })
    : null;

const writeReplacements = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  { replaced, superseded }: Replacements,
): Promise<void> => {
  const payloads = replaced.map(({ id, task: { payload }, newKey }) => ({ id, payload, newKey }));
  await updatePayloads(transaction.sql, payloads);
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
  const cancellations = superseded
    .filter(({ isCancelled }) => isCancelled)
    .map(({ id }): Outcome => ({ kind: 'deleted', id, isCancelled: true }));
  await changeTasks(transaction, locked, [...moves, ...cancellations]);
};
