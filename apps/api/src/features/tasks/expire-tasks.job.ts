import { Inject, Injectable } from '@nestjs/common';
import { decideExpiry, isExpiredAt } from '@spool/thread-engine';
import type { Logger } from 'pino';
import { changeTasks } from '../../core/change/change-tasks.js';
import { changeOf, queueOf } from '../../core/change/changes.js';
import {
  loadLockedTasks,
  type LockedTask,
  type LockedTasks,
  type Outcome,
} from '../../core/change/locked-tasks.js';
import { JobBatches } from '../../core/batching/job-batches.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { workOffInTurns } from '../../scheduler/turns.js';
import { idsOf } from '../../shared/collections.js';
import { systemCause } from '../../shared/caller.js';
import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { deleteChecks, findDueChecks, fromDueChecks, storeChecks } from '../../store/tasks/expiry-checks.js';
import { hasReserved } from '../../store/leases/leases.js';
import { readClock } from '../../store/sql/clock.js';
import { findUntakenChecks } from '../../store/sql/untaken-work.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';

const tasksPerTransaction = 500;
/**
 * How often to recheck an expired task that a worker has reserved to run next. It cannot be removed until the
 * reservation ends. That has to be polled for, because ending a reservation does not write to the task's row.
 */
const listedAgainMs = 500;
/**
 * How often to recheck an expired task that cannot be removed yet because it is running or must wait for its turn in
 * its thread. This only has to catch changes of the queue's settings. A task that returns to its queue or becomes its
 * thread's head is rechecked at once.
 */
const othersAgainMs = 60_000;
const retryMs = 5_000;

/** Removes the ENQUEUED tasks that have expired (E2 to E4). Until they are removed, claims skip them. */
@Injectable()
export class ExpireTasks implements Job {
  readonly name = 'expire-tasks';
  readonly intervalMs = 250;
  private readonly batches: JobBatches<{ readonly id: string }>;

  constructor(
    private readonly database: Database,
    transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {
    this.batches = new JobBatches(transactions, {
      keyOf: ({ id }) => id,
      run: async (checks, patience) => {
        await transactions.run({ kind: 'expire', ...patience }, (transaction) =>
          checkIn(transaction, idsOf(checks)),
        );
        return checks.length;
      },
      findUntaken: (keys) => database.read((sql) => findUntakenChecks(sql, keys)),
      onFailure: ({ id }, error) => this.postpone([id], error),
    });
  }

  workCondition(): RowSet[] {
    return [[fromDueChecks]];
  }

  run(): Promise<void> {
    return workOffInTurns({
      batchSize: tasksPerTransaction,
      find: async (end, limit) =>
        this.batches.withoutWaiting(await this.database.read((sql) => findDueChecks(sql, end, limit))),
      keyOf: ({ id }) => id,
      work: (batch) => this.batches.run(batch),
    });
  }

  private async postpone(ids: readonly string[], error: unknown): Promise<void> {
    this.logger.error({ err: error, taskId: ids[0] }, 'an expired task could not be removed');
    await this.database.write(async (sql) => {
      const atMs = (await readClock(sql)) + retryMs;
      storeChecks(
        sql,
        ids.map((id) => ({ id, atMs })),
      );
    });
  }
}

const checkIn = async (transaction: TaskTransaction, ids: readonly string[]): Promise<void> => {
  const { sql } = transaction;
  const locked = await loadLockedTasks(transaction, ids, { areLeased: true });
  const decided = [...locked.tasks.values()].flatMap((task) => decide(locked, task) ?? []);
  const decidedIds = new Set(decided.map(({ id }) => id));
  deleteChecks(
    sql,
    ids.filter((id) => !decidedIds.has(id)),
  );
  storeChecks(
    sql,
    decided.filter((one) => 'atMs' in one),
  );
  const outcomes = decided.filter((one) => 'kind' in one);
  await changeTasks(transaction, locked, outcomes);
  for (const outcome of outcomes) transaction.stats.add(changeOf(locked, outcome).queue.id, 'expired');
};

/**
 * Returns either the outcome that removes an expired task, or the time to check the task again. Returns null if the
 * task no longer has an expiry time.
 */
const decide = (locked: LockedTasks, task: LockedTask): Outcome | { id: string; atMs: number } | null => {
  const { id, expiresAtMs, attempt } = task;
  if (expiresAtMs === null) return null;
  if (!isExpiredAt(task, locked.nowMs)) return { id, atMs: expiresAtMs };
  const queue = queueOf(locked, task);
  const isListed = hasReserved(locked.leases.get(task.threadKey ?? ''), id);
  const state = { isRunning: task.lease !== null, isListed, isEligible: task.eligibleAtMs !== null };
  const decision = decideExpiry(state, queue.configuration);
  if (decision === 'wait') return { id, atMs: locked.nowMs + (isListed ? listedAgainMs : othersAgainMs) };
  const message = `The task expired before its ${attempt === 0 && !task.isPossiblyRun ? 'first' : 'next'} attempt could start.`;
  const event = { ...systemCause, kind: 'expired', reason: message } as const;
  if (decision === 'cancel') return { kind: 'deleted', id, isCancelled: true, event };
  const failure = { type: 'EXPIRED', message, stack: null, lapsed: false };
  return {
    kind: 'dead',
    id,
    event,
    failure: { ...failure, group: fingerprintOf({ queue: queue.name, ...failure }) },
  };
};
