import { Injectable } from '@nestjs/common';
import {
  type Deploy,
  limits,
  type NewDeploy,
  type Page,
  type PauseSpan,
  type QueueActivity,
  type QueueActivityQuery,
  type Statistics,
  type StatisticsPoint,
  type StatisticsQuery,
} from '@spool/contracts';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { Cursors, queueNameValue } from '../../shared/cursor.js';
import { DurationSketch } from '../../shared/duration-sketch.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit, selectAudit } from '../../store/access/audit-log.js';
import { countWorkersSeen, WorkersSeen } from '../../store/leases/workers.js';
import { type DeployRecord, insertDeploy, readDeploys } from '../../store/monitoring/deploys.js';
import type { Measured } from '../../store/monitoring/duration-sketches.js';
import {
  type Activity,
  emptyHistogram,
  everyQueueId,
  fineStatisticsKeptMs,
  quantileOf,
  readActivity,
  readStatistics,
  type StatisticsBucket,
  type StatisticsWidth,
  statisticsWidths,
} from '../../store/monitoring/queue-stats.js';
import { listQueues, visibleQueueIds } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';

/** Reads the queues' rates, durations and depths over time, and records deploys to show alongside them. */
@Injectable()
export class StatisticsService {
  constructor(
    private readonly database: Database,
    private readonly recorder: QueueStatsRecorder,
    private readonly cursors: Cursors,
    private readonly seen: WorkersSeen,
  ) {}

  /** Returns statistics for one queue or all of the caller's queues. Throws `queue_not_found`, `validation_failed`. */
  async get(query: StatisticsQuery, caller: Caller, reads: Reads): Promise<Statistics> {
    await this.recorder.flushIfStale();
    return await reads.read(async (sql) => {
      const visibleIds = await visibleQueueIds(sql, caller, query.queue);
      const queueIds = visibleIds ?? [everyQueueId];
      const steps = stepsOf(query, await readClock(sql));
      const { fromMs, toMs, stepMs } = steps;
      const points = toPointResponses(steps, await readStatistics(sql, { ...steps, queueIds }));
      const deploys = (await readDeploys(sql, { fromMs, toMs, queueIds: visibleIds })).map(toDeployResponse);
      const pauses = query.queue === undefined ? [] : await readPauses(sql, query.queue, steps);
      return { from: isoTime(fromMs), to: isoTime(toMs), stepMs, points, deploys, pauses };
    });
  }

  /**
   * Records a deploy at the current time. Throws `queue_not_found` for an unknown queue. Throws `forbidden` if no queue
   * is given and the caller lacks access to some queues.
   */
  async noteDeploy({ note, queue }: NewDeploy, audit: AuditContext): Promise<Deploy> {
    if (queue === undefined && !coversEveryQueue(audit.caller))
      throw new SpoolError(
        'forbidden',
        'You do not have access to every queue: send the "queue" of the deploy.',
      );
    return await writeOnce(this.database, audit, async (sql) => {
      const queueId = (await visibleQueueIds(sql, audit.caller, queue))?.[0] ?? null;
      const atMs = await readClock(sql);
      const id = await insertDeploy(sql, { atMs, queueId, note });
      recordAudit(sql, audit, { target: { type: 'deploy', id }, queue: queue ?? null, after: { note } });
      return toDeployResponse({ id, atMs, note, queue: queue ?? null });
    });
  }

  /** Returns a page of the queues that the caller may access, sorted by name, with their rates and depths. */
  async listActivity(query: QueueActivityQuery, caller: Caller, reads: Reads): Promise<Page<QueueActivity>> {
    const page = this.cursors.page('queue-activity', query, [queueNameValue]);
    const after = page.after?.[0] ?? '';
    // Only a caller that names its queues pays for the count of their workers.
    const countsWorkers = query.queues !== undefined;
    await Promise.all([
      countsWorkers && this.database.beforeRead(this.seen.flush()),
      this.recorder.flushIfStale(),
    ]);
    return await reads.read(async (sql) => {
      const queues = (await listQueues(sql)).filter(
        ({ name }) => name > after && coversQueue(caller, name) && (query.queues?.includes(name) ?? true),
      );
      const queueIds = queues.slice(0, query.limit).map(({ id }) => id);
      const nowMs = await readClock(sql);
      const activity = await readActivity(sql, { queueIds, nowMs, count: limits.activityDepths });
      const workers = countsWorkers ? await countWorkersSeen(sql, queueIds) : null;
      return page.of(
        queues,
        ({ id, name }) => ({
          ...toActivityResponse(name, activity.get(id) ?? noActivity),
          ...(workers === null ? {} : (workers.get(id) ?? { workers: 0, presentWorkers: 0 })),
        }),
        ({ name }) => [name],
      );
    });
  }
}

const toDeployResponse = ({ id, atMs, note, queue }: DeployRecord): Deploy => ({
  id,
  at: isoTime(atMs),
  note,
  queue,
});

const searchedAuditEntries = 200;

/** Returns a queue's pauses that overlap a time span. They are reconstructed from the queue's latest audit entries. */
const readPauses = async (sql: Sql, queue: string, { fromMs, toMs }: Steps): Promise<PauseSpan[]> => {
  const entries = await selectAudit(sql, {
    target: `queue:${queue}`,
    before: null,
    rows: searchedAuditEntries,
  });
  let pauses: PauseSpan[] = [];
  for (const { action, atMs, reason } of entries.toReversed()) {
    const last = pauses.at(-1);
    const isPaused = last?.to === null;
    if (action === 'queue.delete') pauses = [];
    if (action === 'queue.pause' && !isPaused) pauses.push({ from: isoTime(atMs), to: null, reason });
    if (action === 'queue.resume' && isPaused) last.to = isoTime(atMs);
  }
  return pauses.filter(({ from, to }) => Date.parse(from) < toMs && (to === null || Date.parse(to) > fromMs));
};

const noActivity: Activity = { enqueuedPerSecond: 0, finishedPerSecond: 0, depths: [] };

const toHundredths = (value: number): number => Math.round(value * 100) / 100;

const toActivityResponse = (queue: string, activity: Activity): QueueActivity => ({
  queue,
  enqueuedPerSecond: toHundredths(activity.enqueuedPerSecond),
  finishedPerSecond: toHundredths(activity.finishedPerSecond),
  depths: [...activity.depths],
});

/** A time span divided into equal steps. Each step covers a whole number of stored buckets. */
interface Steps {
  readonly width: StatisticsWidth;
  readonly fromMs: number;
  /** The end of the span, exclusive. */
  readonly toMs: number;
  readonly stepMs: number;
}

const defaultSpanMs = 3_600_000;
const defaultSteps = 60;

const roundUp = (ms: number, unitMs: number): number => Math.ceil(ms / unitMs) * unitMs;

/**
 * Rounds a query's time span and step to whole buckets of the stored statistics. Ten-second buckets exist only for the
 * last two hours, so older spans use five-minute buckets. Throws `validation_failed` for an empty span or too many
 * steps.
 */
export const stepsOf = (query: Omit<StatisticsQuery, 'queue'>, nowMs: number): Steps => {
  const requestedToMs = query.to ?? nowMs + 1;
  const requestedFromMs = query.from ?? requestedToMs - defaultSpanMs;
  if (query.from !== undefined && query.from >= requestedToMs)
    throw validationFailed([{ path: '/from', message: '"from" must be before "to", and in the past.' }]);
  const requestedStepMs = query.step ?? Math.max(1, (requestedToMs - requestedFromMs) / defaultSteps);
  const hasFineBuckets = requestedFromMs >= nowMs - fineStatisticsKeptMs;
  const width = hasFineBuckets && requestedStepMs < statisticsWidths.coarse * 1_000 ? 'fine' : 'coarse';
  const stepMs = roundUp(requestedStepMs, statisticsWidths[width] * 1_000);
  const toMs = roundUp(requestedToMs, stepMs);
  const fromMs = Math.floor(requestedFromMs / stepMs) * stepMs;
  if ((toMs - fromMs) / stepMs > limits.statisticsPoints) {
    const message = `That is more than ${limits.statisticsPoints} points: ask for a longer step or a shorter span.`;
    throw validationFailed([{ path: '/step', message }]);
  }
  return { width, fromMs, toMs, stepMs };
};

/** Returns one data point for each interval of `stepMs`, even for an interval that has no stored statistics. */
export const toPointResponses = (
  { fromMs, toMs, stepMs }: Steps,
  buckets: readonly StatisticsBucket[],
): StatisticsPoint[] => {
  const byStep = Map.groupBy(buckets, ({ atMs }) => Math.floor((atMs - fromMs) / stepMs));
  return Array.from({ length: (toMs - fromMs) / stepMs }, (_, step) =>
    toPointResponse(fromMs + step * stepMs, byStep.get(step) ?? []),
  );
};

const toPointResponse = (atMs: number, buckets: readonly StatisticsBucket[]): StatisticsPoint => {
  const sum = (count: (bucket: StatisticsBucket) => number): number =>
    buckets.reduce((total, bucket) => total + count(bucket), 0);
  const last = buckets.toSorted((left, right) => left.atMs - right.atMs).at(-1);
  return {
    at: isoTime(atMs),
    enqueued: sum(({ counts }) => counts.enqueued),
    completed: sum(({ counts }) => counts.completed),
    failed: sum(({ counts }) => counts.failed),
    died: sum(({ counts }) => counts.died),
    expired: sum(({ counts }) => counts.expired),
    wait: quantilesOf(buckets, 'wait'),
    run: quantilesOf(buckets, 'run'),
    depth: Math.max(0, last?.depth ?? 0),
    inProgress: Math.max(0, last?.inProgress ?? 0),
    dead: Math.max(0, last?.dead ?? 0),
  };
};

const quantilesOf = (buckets: readonly StatisticsBucket[], kind: Measured): StatisticsPoint['wait'] => {
  const sum = emptyHistogram().map((_, place) =>
    buckets.reduce((total, bucket) => total + (bucket[kind][place] ?? 0), 0),
  );
  const sketch = new DurationSketch();
  for (const { sketches } of buckets) if (sketches !== undefined) sketch.addAll(sketches[kind]);
  const p50Ms = quantileOf(sum, 0.5, sketch);
  const p95Ms = quantileOf(sum, 0.95, sketch);
  return p50Ms === null || p95Ms === null ? null : { p50Ms, p95Ms };
};
