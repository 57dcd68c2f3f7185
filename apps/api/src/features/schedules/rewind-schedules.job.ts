import { Injectable } from '@nestjs/common';
import { changeTasks } from '../../core/change/change-tasks.js';
import { loadLockedTasks } from '../../core/change/locked-tasks.js';
import { findAhead, SchedulesAhead } from '../../core/schedules/schedules-ahead.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { fromSchedules, lockFreeSchedules, storeTurns } from '../../store/schedules/schedules.js';
import { readClock } from '../../store/sql/clock.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { recurrenceOf, tasksOf, tickOf } from './schedule-runs.js';

/** The time limit for one run of the job, so that thousands of schedules do not delay shutdown. */
const longestRunMs = 2_000;

/** Lets schedules go on from now after the database's clock was set back (R16). */
@Injectable()
export class RewindSchedules implements Job {
  readonly name = 'rewind-schedules';
  readonly intervalMs = 5_000;

  constructor(
    private readonly ahead: SchedulesAhead,
    private readonly transactions: TaskTransactions,
  ) {}

  workCondition(): true | RowSet[] {
    return this.ahead.stopped.size > 0 || [[fromSchedules]];
  }

  /** Checks one page of schedules. A change of the clock concerns many of them, so a find leads on to the next page. */
  async run(): Promise<void> {
    const deadlineMs = performance.now() + longestRunMs;
    while (performance.now() < deadlineMs) {
      const { ids, hasNews } = await this.ahead.readNextPage();
      if (ids.length > 0)
        await this.transactions.run({ kind: 'schedule' }, (transaction) => rewind(transaction, ids));
      if (!hasNews) return;
    }
  }
}

const rewind = async (transaction: TaskTransaction, ids: readonly number[]): Promise<void> => {
  const { sql } = transaction;
  const [schedules, nowMs] = await Promise.all([lockFreeSchedules(sql, ids), readClock(sql)]);
  const ahead = (await findAhead(sql, schedules, nowMs)).filter(({ canGoOn }) => canGoOn);
  storeTurns(
    sql,
    ahead.map(({ schedule, nextAtMs }) => {
      const { id, runs, lastTaskId, previousTaskId } = schedule;
      return { id, runs, lastTaskId, previousTaskId, tick: tickOf(recurrenceOf(schedule), nextAtMs) };
    }),
  );
  await makeDue(
    transaction,
    ahead.flatMap(({ schedule }) => tasksOf(schedule)),
  );
};

/**
 * Makes the waiting tasks due that got their time from the wrong clock, because their schedule would skip its runs
 * for them. A task in a thread keeps its time, which is its place in the order (R4).
 */
const makeDue = async (transaction: TaskTransaction, ids: readonly string[]): Promise<void> => {
  const locked = await loadLockedTasks(transaction, ids, { areLeased: false });
  const { tasks, nowMs } = locked;
  await changeTasks(
    transaction,
    locked,
    [...tasks.values()]
      .filter(
        ({ lease, threadKey, enqueuedAtMs }) => lease === null && threadKey === null && enqueuedAtMs > nowMs,
      )
      .map(({ id, attempt }) => ({ kind: 'returned', id, scheduledAtMs: nowMs, attempt })),
  );
};
