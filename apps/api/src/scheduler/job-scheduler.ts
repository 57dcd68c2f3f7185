/**
 * Every job (`*.job.ts`) runs on every replica. Jobs can safely run at the same time, because they change
 * tasks through the same code and locks as API calls. The jobs expire leases and holds, run schedules and
 * bulk operations, sort dead tasks into error groups, delete old rows, and repair inconsistencies. Each step
 * of an operation or a schedule saves its progress in the same transaction as its work, so no step is
 * repeated after a crash.
 *
 * Most jobs have no work most of the time, so a job can state a condition for its work. Five times a second, one
 * statement tests the conditions that are due (`scheduler/work-check.ts`). A job without work rests: it has no timer,
 * and sends nothing. A job with work runs at its own interval, and waits neither for the check nor for another job.
 *
 * Queues take turns within a job (`scheduler/turns.ts`), so the backlog of one queue does not delay another.
 * Some jobs find their work in an index that is ordered by time. These jobs read all due items, and give each
 * queue an equal share of each transaction. The retention job instead gives each queue one transaction per
 * round. Both kinds of job look for new work while they run.
 *
 * The replicas divide a job's backlog among themselves. Jobs that delete old rows read the keys first, and
 * then lock the rows by key with `SKIP LOCKED`, because OceanBase applies a `LIMIT` before it skips. Other
 * jobs must first lock threads or queues. Before each batch, those jobs check which items are still due and
 * not locked (`store/sql/untaken-work.ts`).
 */
import {
  type BeforeApplicationShutdown,
  Inject,
  Injectable,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { SchedulerRegistry } from '@nestjs/schedule';
import type { Logger } from 'pino';
import { Database } from '../database/database.js';
import { Shutdown } from '../shared/shutdown.js';
import type { RowSet } from '../store/sql/row-sets.js';
import { LOGGER } from '../telemetry/logger.js';
import { Metrics } from '../telemetry/metrics.js';
import { WorkCheck } from './work-check.js';

/** The time between checks for work. A job with a shorter interval can rest this long before it notices work. */
export const checkEveryMs = 200;

/** Work that runs at an interval on every replica. Runs on several replicas at once are safe. */
export interface Job {
  /** The name in the log and in metrics. */
  readonly name: string;
  /** The time between runs. Null for a job that is started only through `listenForWork`. */
  readonly intervalMs: number | null;
  /** Does the work that is due. An error is logged, and the job runs again at its next interval. */
  run(): Promise<unknown>;
  /**
   * Whether a run is needed, or the sets of rows of which one must have a row for that. Build the job's own reads from
   * the same sets, so that the two cannot differ. A job without a condition never rests.
   */
  workCondition?(): boolean | readonly RowSet[];
  /** Calls `start` when there is work before the next interval. */
  listenForWork?(start: () => void): void;
}

/** The injection token of the jobs of a replica. */
export const JOBS = Symbol('Jobs');

/**
 * Runs each job at its interval, through Nest's SchedulerRegistry. `@Interval` is not enough, for five reasons. The
 * interval of `expire-leases` is a setting, jobs without work rest, runs of a job must not overlap on a replica, a
 * shutdown must wait for running jobs, and runs are measured.
 */
@Injectable()
export class JobScheduler implements OnApplicationBootstrap, BeforeApplicationShutdown {
  @Inject(Shutdown) declare private readonly shutdown: Shutdown;
  private readonly running = new Map<Job, Promise<void>>();
  private readonly startAgain = new Set<Job>();
  private readonly workCheck: WorkCheck;
  private checks = 0;
  private isStopping = false;
  private readonly seconds;
  private readonly failures;

  // oxlint-disable-next-line max-params -- Nest injects each of them.
  constructor(
    @Inject(JOBS) private readonly jobs: readonly Job[],
    private readonly registry: SchedulerRegistry,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
    database: Database,
  ) {
    this.workCheck = new WorkCheck(database);
    this.failures = metrics.counter('spool_job_failures_total');
    this.seconds = metrics.seconds('spool_job_duration_seconds');
    for (const { name } of jobs) this.failures.inc({ name }, 0);
  }

  onApplicationBootstrap(): void {
    this.registry.addInterval(
      'check-for-work',
      setInterval(() => void this.checkForWork(), checkEveryMs),
    );
    for (const job of this.jobs) {
      this.startInterval(job);
      job.listenForWork?.(() => this.startSoon(job));
    }
  }

  /** Waits for the running jobs. ScheduleModule clears the intervals itself. */
  async beforeApplicationShutdown(): Promise<void> {
    this.isStopping = true;
    await Promise.all([...this.running.values(), this.workCheck.finish()]);
  }

  /** Tests the condition of each job whose interval would otherwise end before the next check. */
  private async checkForWork(): Promise<void> {
    this.checks += 1;
    const setsByJob = new Map<Job, readonly RowSet[]>();
    for (const job of this.jobs) {
      const checksPerInterval = Math.max(1, Math.floor((job.intervalMs ?? 0) / checkEveryMs));
      if (job.workCondition === undefined || this.checks % checksPerInterval !== 0 || !this.mayStart(job))
        continue;
      const condition = job.workCondition();
      if (typeof condition === 'boolean') this.follow(job, condition);
      else setsByJob.set(job, condition);
    }
    const withWork = await this.workCheck.find(setsByJob);
    for (const job of setsByJob.keys()) this.follow(job, withWork.includes(job));
  }

  /** Starts a resting job that has work, and lets a job without work rest. */
  private follow(job: Job, hasWork: boolean): void {
    const isResting = !this.registry.doesExist('interval', job.name);
    if (hasWork && isResting) {
      this.startInterval(job);
      this.startSoon(job);
    } else if (!hasWork && !isResting) this.registry.deleteInterval(job.name);
  }

  private startInterval(job: Job): void {
    if (job.intervalMs === null || this.isStopping || this.registry.doesExist('interval', job.name)) return;
    this.registry.addInterval(
      job.name,
      setInterval(() => this.start(job), job.intervalMs),
    );
  }

  /** A retired replica, which is too old for the schema, starts no job. */
  private mayStart(_job: Job): boolean {
    return !this.isStopping && this.shutdown.retiredBy === null;
  }

  /** Starts a run, unless the job is running. */
  private start(job: Job): void {
    if (!this.mayStart(job) || this.running.has(job)) return;
    const run = this.runOnce(job).finally(() => {
      this.running.delete(job);
      if (this.startAgain.delete(job)) this.start(job);
    });
    this.running.set(job, run);
  }

  /** Starts a run at once. If the job is running, it runs again afterwards, because it may have missed the new work. */
  private startSoon(job: Job): void {
    if (this.running.has(job)) this.startAgain.add(job);
    else this.start(job);
  }

  private async runOnce(job: Job): Promise<void> {
    const end = this.seconds.startTimer({ name: job.name });
    try {
      await job.run();
    } catch (error) {
      this.failures.inc({ name: job.name });
      this.logger.warn({ err: error, job: job.name }, 'a scheduled job failed; it runs again at its time');
    } finally {
      end();
    }
  }
}
