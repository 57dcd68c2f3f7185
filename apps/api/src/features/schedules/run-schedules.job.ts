import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import type { Job } from '../../scheduler/job-scheduler.js';
import { inTurns } from '../../scheduler/turns.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { isDatabaseDown } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import { batchesWithin } from '../../shared/collections.js';
import { type DueSchedule, findDueSchedules, firstDue } from '../../store/schedules.js';
import { LOGGER } from '../../telemetry/logger.js';
import { payloadBytesAtOnce, runDueSchedules } from './schedule-runs.js';

const schedulesPerTransaction = 100;
const pageSize = 500;
/** A run ends after this time, so that a stop does not wait for a backlog. The next run continues at once. */
const longestRunMs = 1_000;

/**
 * Enqueues the tasks of schedules at their times (R16). It reads the index of due schedules once a second, and again at a
 * time that comes before its next run. The transactions of several replicas skip each other's schedules.
 */
@Injectable()
export class RunSchedules implements Job {
  readonly name = 'run-schedules';
  readonly intervalMs = 1_000;
  private start: () => void = () => undefined;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  listenForWork(start: () => void): void {
    this.start = start;
  }

  /** Runs the schedules whose time has come, for about a second at most; returns how many times were passed. */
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
      passed += await this.runBatch(batch.map(({ id }) => id));
    }
    return passed;
  }

  /** The schedules that are due, and the milliseconds until the next one; null when it is not due within a second. */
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

  /** Runs schedules together; when that fails, in halves, so that one schedule does not delay the others. */
  private async runBatch(ids: readonly number[]): Promise<number> {
    try {
      return await this.transactions.run({ kind: 'schedule', callers: ids.length }, (transaction) =>
        runDueSchedules(transaction, ids),
      );
    } catch (error) {
      if (isDatabaseDown(error)) throw error;
      if (ids.length > 1) {
        const half = Math.ceil(ids.length / 2);
        return (await this.runBatch(ids.slice(0, half))) + (await this.runBatch(ids.slice(half)));
      }
      this.logger.error({ err: error, scheduleId: ids[0] }, 'a schedule could not be run');
      return 0;
    }
  }
}

const bytesOf = ({ payloadBytes }: DueSchedule): number => payloadBytes;
