import { setTimeout as pause } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { operationAction, type OperationAction } from '@spool/contracts';
import type { Logger } from 'pino';
import type { Job } from '../../scheduler/job-scheduler.js';
import { ErrorGroupFolding } from '../../core/error-groups.js';
import { Notifier } from '../../core/transaction/notifier.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { isDatabaseDown, mayBeTooLarge } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { SpoolError } from '../../shared/spool-error.js';
import { attention, findOperations, fromNeedingAttention } from '../../store/operations/operations.js';
import { PayloadMissing } from '../../store/tasks/payloads.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';
import {
  skipTask,
  type StepCounts,
  stepOperation,
  type StepResult,
  withStepsToTake,
} from './operation-steps.js';
import { nextStepSize, stepLimits } from './step-size.js';

const pageSize = 100;
const longestPauseMs = 200;
/**
 * The time limit for one run of the job, so that a long operation does not delay shutdown. The next run continues the
 * work.
 */
const longestRunMs = 1_000;
const verifyIntervalMs = 1_000;

/** Reads a page of operations, and returns those that are ready for a step. `lastId` is set if the page was full. */
const findDue = async (sql: Sql, kind: number, afterId: string) => {
  const page = await findOperations(sql, { attention: kind, afterId, limit: pageSize });
  return { lastId: page[pageSize - 1]?.id, due: await withStepsToTake(sql, page) };
};

/** Takes single steps of operations, and counts their results. */
@Injectable()
export class OperationStepper {
  private readonly processed;
  private readonly stepSizes = new Map<OperationAction, number>();
  /** `busyMs` of the replica's transactions at the end of the last step. */
  private seenBusyMs = 0;

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly errorGroups: ErrorGroupFolding,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
  ) {
    this.processed = metrics.counter('spool_operation_subjects_total');
    for (const action of operationAction.options) this.count(action, {});
  }

  private count(action: OperationAction, counts: StepCounts): void {
    for (const result of ['done', 'failed', 'undone'] as const)
      this.processed.inc({ action, result }, counts[result] ?? 0);
  }

  /**
   * Takes a step, and then pauses for as long as the replica's other transactions have run since the last step. The
   * pause is no longer than the step, so bulk work leaves half of the time to a busy replica, and none to an idle one.
   * An operation with a rate limit always pauses, because it would otherwise take many steps of a few tasks each.
   */
  async stepGently(id: string, action: OperationAction, hasRateLimit = false): Promise<StepResult> {
    // Error groups keep error text from their tasks until the groups are next updated. This step may mark the erasure
    // as complete, so update the groups first to remove the text of erased tasks.
    if (action === 'erase') await this.errorGroups.catchUp();
    const startedAt = performance.now();
    const progress = await this.step(id, this.stepSizes.get(action) ?? stepLimits.fewest);
    if (progress === 'idle') return progress;
    const tookMs = performance.now() - startedAt;
    const { done = 0, failed = 0, undone = 0 } = progress;
    this.stepSizes.set(action, nextStepSize(done + failed + undone, tookMs));
    this.count(action, progress);
    const othersMs = this.transactions.busyMs - this.seenBusyMs;
    this.seenBusyMs += othersMs;
    const pauseMs = Math.min(hasRateLimit ? tookMs : othersMs, tookMs, longestPauseMs);
    if (pauseMs > 0) await pause(pauseMs);
    return progress;
  }

  /** Marks an ended operation as verified. This last step changes no tasks. */
  async verify(id: string): Promise<void> {
    await this.transactions.run({ kind: 'operation' }, (transaction) => stepOperation(transaction, id, 1));
  }

  /**
   * Takes a step. A step that fails is repeated with half as many tasks, so that one corrupt task does not delay the
   * others.
   */
  private async step(id: string, most: number): Promise<StepResult> {
    try {
      return await this.transactions.run({ kind: 'operation' }, (transaction) =>
        stepOperation(transaction, id, most),
      );
    } catch (error) {
      if (mayBeTooLarge(error) && most > 1) return await this.step(id, Math.ceil(most / 2));
      if (mayBeTooLarge(error) || isDatabaseDown(error)) throw error;
      // The step waited too long for locks held by other transactions. A later run of the job repeats the step.
      if (error instanceof SpoolError && !(error instanceof PayloadMissing)) return 'idle';
      if (most > 1) return await this.step(id, Math.ceil(most / 2));
      this.logger.error({ err: error, operationId: id }, 'a task of an operation could not be done');
      return await this.transactions.run({ kind: 'operation' }, (transaction) => skipTask(transaction, id));
    }
  }
}

/**
 * Runs operations round-robin, one small step at a time, on any replica. Each step changes the tasks and saves the
 * operation's state in one transaction, so a crashed replica leaves nothing to clean up.
 */
@Injectable()
export class StepOperations implements Job {
  readonly name = 'step-operations';
  readonly intervalMs = 200;
  readonly workCondition = () => [[fromNeedingAttention] as const];
  /** Where the next page of operations to verify starts, and when that page is due. */
  private verification = { afterId: '0', atMs: 0 };
  /**
   * The id of the operation that was stepped last. If a run times out, the next run resumes after this id, so that
   * later operations are not starved.
   */
  private steppedToId = '0';
  private startAgain: (() => void) | undefined;

  constructor(
    private readonly database: Database,
    private readonly stepper: OperationStepper,
    private readonly notifier: Notifier,
  ) {}

  listenForWork(start: () => void): void {
    this.notifier.onOperation(start);
    this.startAgain = start;
  }

  /** Takes the steps that are due, for a second at most, and verifies ended operations. Returns the number of steps. */
  async run(): Promise<number> {
    const deadline = performance.now() + longestRunMs;
    let steps = 0;
    for (;;) {
      const isWholeRound = this.steppedToId === '0';
      const taken = await this.stepEach(deadline);
      steps += taken;
      if ((taken === 0 && isWholeRound) || performance.now() > deadline) break;
    }
    // A run that has used up its time has left work, which need not wait for the next interval.
    if (steps > 0 && performance.now() > deadline) this.startAgain?.();
    if (performance.now() >= this.verification.atMs) await this.verifyPage();
    return steps;
  }

  /** Verifies the next page of ended operations. An operation is verified once all its restarted tasks have ended. */
  private async verifyPage(): Promise<void> {
    const { afterId } = this.verification;
    const { due, lastId } = await this.database.read((sql) => findDue(sql, attention.verify, afterId));
    this.verification = { afterId: lastId ?? '0', atMs: performance.now() + verifyIntervalMs };
    for (const { id } of due) await this.stepper.verify(id);
  }

  /** Takes one step of each due operation after `steppedToId`. Returns how many operations made progress. */
  private async stepEach(deadline: number): Promise<number> {
    let taken = 0;
    for (;;) {
      const afterId = this.steppedToId;
      const { due, lastId } = await this.database.read((sql) => findDue(sql, attention.work, afterId));
      for (const { id, action, ratePerSecond } of due) {
        if (performance.now() > deadline) return taken;
        this.steppedToId = id;
        if ((await this.stepper.stepGently(id, action, ratePerSecond !== null)) !== 'idle') taken += 1;
      }
      this.steppedToId = lastId ?? '0';
      if (lastId === undefined) return taken;
    }
  }
}
