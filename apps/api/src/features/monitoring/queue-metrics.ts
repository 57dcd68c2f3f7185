import { type HealthProblem, healthProblemKind, healthProblemSeverity } from '@spool/contracts';
import type { Measured } from '../../store/monitoring/duration-sketches.js';
import type { InstallationNumbers, QueueNumbers } from '../../store/monitoring/installation-numbers.js';
import { noFlow, type QueueFlow } from '../../store/monitoring/queue-flows.js';
import { type StatsOfQueue, upperBoundsMs } from '../../store/monitoring/queue-stats.js';
import type { MetricName } from '../../telemetry/declared-metrics.js';
import { metricText, type Sample } from './metric-text.js';

/** The queues behind one Prometheus series: a single queue, or all the queues beyond the `metricsQueues` limit. */
export interface QueueGroup {
  /** The value of the label `queue`. */
  readonly queue: string;
  readonly queues: readonly QueueNumbers[];
}

/** The label of the queues without series of their own. No queue can have this name. */
export const otherQueues = '(other)';

/** Gives each of the oldest queues a group of its own, up to the limit, and puts the others into one group. */
export const groupQueues = (queues: readonly QueueNumbers[], limit: number): QueueGroup[] => {
  const groups = queues.slice(0, limit).map((queue) => ({ queue: queue.name, queues: [queue] }));
  const others = queues.slice(limit);
  return others.length === 0 ? groups : [...groups, { queue: otherQueues, queues: others }];
};

const phases = ['ready', 'scheduled', 'backoff', 'waiting', 'in_progress', 'dead', 'completed'] as const;

/** Returns a queue's configured limits as samples, with rates in tasks per second. The `(other)` group has none. */
const limitSamples = ({ queue, queues: [first] }: QueueGroup): Sample[] => {
  if (first?.name !== queue) return [];
  const { maxLive } = first.limits;
  const size: Sample[] =
    maxLive === undefined ? [] : [{ labels: { queue, scope: 'queue', limit: 'live' }, value: maxLive }];
  const paces = Object.entries({ queue: first.limits, key: first.limits.perKey ?? {} }).flatMap(
    ([scope, { maxInProgress, rate }]) => [
      ...(maxInProgress === undefined
        ? []
        : [{ labels: { queue, scope, limit: 'in_progress' }, value: maxInProgress }]),
      ...(rate === undefined
        ? []
        : [{ labels: { queue, scope, limit: 'rate' }, value: (rate.tasks * 1_000) / rate.perMs }]),
    ],
  );
  return [...paces, ...size];
};

/** Metrics of queues from the database, the same on every replica. */
export const installationMetrics = (
  numbers: InstallationNumbers | null,
  groups: readonly QueueGroup[],
): string => {
  const gauge = (name: MetricName<'gauge'>, read: (queues: readonly QueueNumbers[]) => number): string =>
    metricText(
      name,
      groups.map(({ queue, queues }) => ({ labels: { queue }, value: read(queues) })),
    );
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
  const version = numbers === null ? [] : [{ labels: {}, value: numbers.schemaVersion }];
  const late = numbers === null ? [] : [{ labels: {}, value: numbers.lateSchedules }];
  const tasks = groups.flatMap(({ queue, queues }) =>
    phases.map((phase) => ({
      labels: { queue, phase },
      value: sum(queues.map((one) => one.tasks[phase])),
    })),
  );
  return [
    metricText('spool_schema_version', version),
    metricText('spool_schedules_late', late),
    metricText('spool_queue_tasks', tasks),
    metricText('spool_queue_limit', groups.flatMap(limitSamples)),
    gauge(
      'spool_queue_oldest_ready_age_seconds',
      (queues) => Math.max(...queues.map(({ oldestReadyAgeMs }) => oldestReadyAgeMs)) / 1_000,
    ),
    gauge(
      'spool_queue_held_thread_age_seconds',
      (queues) => Math.max(...queues.map(({ blockingRunMs }) => blockingRunMs)) / 1_000,
    ),
    gauge('spool_queue_thread_holds', (queues) => sum(queues.map(({ holds }) => holds.threads))),
    gauge('spool_queue_workers', (queues) => sum(queues.map(({ workers }) => workers))),
    gauge('spool_queue_unhandled_tasks', (queues) => sum(queues.map(({ unhandledTasks }) => unhandledTasks))),
    gauge('spool_queue_overridden_tasks', (queues) =>
      sum(queues.map(({ overridden }) => overridden?.count ?? 0)),
    ),
    gauge('spool_queue_paused', (queues) => queues.filter(({ isPaused }) => isPaused).length),
    gauge(
      'spool_queue_breaker_open',
      (queues) => queues.filter(({ openBreaker }) => openBreaker !== null).length,
    ),
  ].join('\n');
};

/** How long the rule `SpoolQueueWithoutWorkers` waits before it fires. */
const withoutWorkersMs = 300_000;

/**
 * The condition of that rule. A rule over the count cannot tell one queue that lacks workers for minutes from several
 * that each lack them for a moment, so the age of the oldest ready task stands in for the rule's wait.
 */
const lacksWorkers = ({ tasks, oldestReadyAgeMs, workers, isPaused }: QueueNumbers): boolean =>
  oldestReadyAgeMs >= withoutWorkersMs && workers === 0 && tasks.in_progress === 0 && !isPaused;

/** The thresholds of the rule `SpoolDeadTasksRise`. */
export const risingDeaths = { count: 10, partOfAttempts: 0.05 } as const;

/** The statistics count an attempt when it ends, where the rule counts it when it starts. */
const hasRisingDeaths = ({ finished, died, failed }: QueueFlow): boolean =>
  died > risingDeaths.count && died > risingDeaths.partOfAttempts * (finished - died + failed);

/**
 * Counts the queues in `(other)` for which a critical rule would fire if they had series of their own. In the sum, a
 * healthy neighbour hides them. Deaths come from the database, because each replica sees only a part of them.
 */
export const foldedTroubleMetrics = (
  groups: readonly QueueGroup[] | null,
  flows: ReadonlyMap<number, QueueFlow> | null,
): string => {
  const folded = groups?.find(({ queue }) => queue === otherQueues)?.queues ?? [];
  const count = (trouble: string, isAffected: (queue: QueueNumbers) => boolean): Sample[] =>
    groups === null ? [] : [{ labels: { trouble }, value: folded.filter(isAffected).length }];
  return metricText('spool_queues_folded_in_trouble', [
    ...count('no_workers', lacksWorkers),
    ...(flows === null ? [] : count('dead_tasks_rise', ({ id }) => hasRisingDeaths(flows.get(id) ?? noFlow))),
  ]);
};

/** Counts the problems by kind and severity. The metric has no samples if `problems` is null. */
export const problemMetrics = (problems: readonly HealthProblem[] | null): string =>
  metricText(
    'spool_problems',
    healthProblemKind.options.flatMap((kind) =>
      healthProblemSeverity.options.flatMap((severity) =>
        problems === null
          ? []
          : [
              {
                labels: { kind, severity },
                value: problems.filter((one) => one.kind === kind && one.severity === severity).length,
              },
            ],
      ),
    ),
  );

const histogramSamples = (queue: string, stats: StatsOfQueue, measured: Measured): Sample[] => {
  let below = 0;
  const buckets = [...upperBoundsMs, Infinity].map((boundMs, bucket): Sample => {
    below += stats[measured][bucket] ?? 0;
    const le = boundMs === Infinity ? '+Inf' : String(boundMs / 1_000);
    return { suffix: '_bucket', labels: { queue, le }, value: below };
  });
  return [
    ...buckets,
    { suffix: '_sum', labels: { queue }, value: stats.sumMs[measured] / 1_000 },
    { suffix: '_count', labels: { queue }, value: below },
  ];
};

/** What this replica has counted for one value of the label `queue`. */
export interface QueueSeries {
  readonly queue: string;
  readonly stats: StatsOfQueue;
}

/** Per-queue metrics of the work that this replica has done since it started. */
export const replicaMetrics = (series: readonly QueueSeries[]): string => {
  const counter = (name: MetricName<'counter'>, read: (stats: StatsOfQueue) => number): string =>
    metricText(
      name,
      series.map(({ queue, stats }) => ({ labels: { queue }, value: read(stats) })),
    );
  const histogram = (name: MetricName<'histogram'>, measured: Measured): string =>
    metricText(
      name,
      series.flatMap(({ queue, stats }) => histogramSamples(queue, stats, measured)),
    );
  return [
    counter('spool_tasks_enqueued_total', ({ counts }) => counts.enqueued),
    counter('spool_tasks_dequeued_total', ({ wait }) => wait.reduce((sum, count) => sum + count, 0)),
    counter('spool_tasks_completed_total', ({ counts }) => counts.completed),
    counter('spool_tasks_retried_total', ({ counts }) => counts.retried),
    counter('spool_tasks_died_total', ({ counts }) => counts.died),
    counter('spool_tasks_expired_total', ({ counts }) => counts.expired),
    counter('spool_lease_lapses_total', ({ counts }) => counts.lapsed),
    counter('spool_attempts_refunded_total', ({ counts }) => counts.refunded),
    counter('spool_thread_overtakes_total', ({ counts }) => counts.overtook),
    histogram('spool_task_wait_seconds', 'wait'),
    histogram('spool_task_run_seconds', 'run'),
  ].join('\n');
};
