import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { batchesWithin } from '@spool/contracts';
import type { Job } from '../../scheduler/job-scheduler.js';
import { inTurns } from '../../scheduler/turns.js';
import { JobBatches } from '../../core/batching/job-batches.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import {
  type DueSchedule,
  findDueSchedules,
  firstDue,
  fromSoonDue,
} from '../../store/schedules/schedules.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';
import { payloadBytesAtOnce, runDueSchedules } from './schedule-runs.js';

const schedulesPerTransaction = 100;
const pageSize = 500;
/** The time limit for one run of the job, so that a backlog does not delay shutdown. The next run starts at once. */
const longestRunMs = 1_000;

/**
 * Enqueues the schedules' tasks when they are due (R16). The job checks for due schedules once a second, and sets a
 * timer if a schedule is due sooner. Each replica skips the schedules that another replica has locked.
 */
@Injectable()
export class RunSchedules implements Job {
  readonly name = 'run-schedules';
  readonly intervalMs = 1_000;
  private readonly batches: JobBatches<number>;
  private start: () => void = () => undefined;

  constructor(
    private readonly database: Database,
    transactions: TaskTransactions,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.batches = new JobBatches(transactions, {
      keyOf: (id: number) => String(id),
      run: (ids, patience) =>
        transactions.run({ kind: 'schedule', callers: ids.length, ...patience }, (transaction) =>
          runDueSchedules(transaction, ids),
        ),
      onFailure: (scheduleId, err) => logger.error({ err, scheduleId }, 'a schedule could not be run'),
    });
  }

  workCondition(): RowSet[] {
    return [[fromSoonDue]];
  }

  listenForWork(start: () => void): void {
    this.start = start;
  }

  /** Runs the due schedules, for about a second at most. Returns how many occurrences of schedules it has handled. */
  async run(): Promise<number> {
    const deadlineMs = performance.now() + longestRunMs;
    for (let passed = 0; ;) {
      const { due, nextWaitMs } = await this.findDue();
      const now = await this.runAll(inTurns(due), deadlineMs);
      passed += now;
      const isOver = performance.now() > deadlineMs;
      if (now > 0 && !isOver) continue;
      const waitMs = now > 0 ? 0 : nextWaitMs;
      if (waitMs !== null) setTimeout(this.start, Math.ceil(waitMs)).unref();
      return passed;
    }
  }

  private async runAll(due: readonly DueSchedule[], deadlineMs: number): Promise<number> {
    let passed = 0;
    for (const batch of batchesWithin(due, payloadBytesAtOnce, bytesOf, schedulesPerTransaction)) {
      if (performance.now() > deadlineMs) break;
      passed += await this.batches.run(batch.map(({ id }) => id));
    }
    return passed;
  }

  /**
   * Returns the due schedules, and the wait until the next schedule is due. The wait is null if it is over a second.
   */
  private async findDue(): Promise<{ due: DueSchedule[]; nextWaitMs: number | null }> {
    const due: DueSchedule[] = [];
    for (let after = firstDue; ;) {
      const page = await this.database.read((sql) => findDueSchedules(sql, after, pageSize));
      due.push(...page.filter(({ waitMs }) => waitMs <= 0));
      const next = page.find(({ waitMs }) => waitMs > 0);
      const last = page.at(-1);
      if (next !== undefined || last === undefined || page.length < pageSize)
        return { due, nextWaitMs: next?.waitMs ?? null };
      after = last;
    }
  }
}

const bytesOf = ({ payloadBytes }: DueSchedule): number => payloadBytes;
