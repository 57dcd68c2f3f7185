import { type HealthProblem, healthProblemKind, healthProblemSeverity } from '@spool/contracts';
import type { Measured } from '../../store/monitoring/duration-sketches.js';
import type { InstallationNumbers, QueueNumbers } from '../../store/monitoring/installation-numbers.js';
import { type QueueStats, type StatsOfQueue, upperBoundsMs } from '../../store/monitoring/queue-stats.js';
import { metricText, type Sample } from './metric-text.js';

/** Queues that share a series: one queue, or all beyond the limit. */
interface QueueGroup {
  /** The value of the label `queue`. */
  readonly queue: string;
  readonly queues: readonly QueueNumbers[];
}

/** The label of the queues without series of their own. No queue can have this name. */
const otherQueues = '(other)';

/** Gives each of the oldest queues a group of its own, up to the limit, and puts the others into one group. */
export const groupQueues = (queues: readonly QueueNumbers[], limit: number): QueueGroup[] => {
  const groups = queues.slice(0, limit).map((queue) => ({ queue: queue.name, queues: [queue] }));
  const others = queues.slice(limit);
  return others.length === 0 ? groups : [...groups, { queue: otherQueues, queues: others }];
};

const phases = ['ready', 'scheduled', 'backoff', 'waiting', 'in_progress', 'dead', 'completed'] as const;

/** The limits of a queue with a series of its own; rates are tasks a second. */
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
  const gauge = (name: string, help: string, read: (queues: readonly QueueNumbers[]) => number): string =>
    metricText(
      'gauge',
      name,
      help,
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
    metricText('gauge', 'spool_schema_version', 'The last migration of the database.', version),
    metricText('gauge', 'spool_schedules_late', 'Schedules that are more than ten seconds late.', late),
    metricText('gauge', 'spool_queue_tasks', 'Tasks of a queue, by where they are.', tasks),
    metricText(
      'gauge',
      'spool_queue_limit',
      'The limits of a queue and of each of its keys: tasks in progress, tasks a second, and live tasks.',
      groups.flatMap(limitSamples),
    ),
    gauge(
      'spool_queue_oldest_ready_age_seconds',
      'For how long the oldest ready task has waited since it was enqueued and due; 0 while nothing is ready.',
      (queues) => Math.max(...queues.map(({ oldestReadyAgeMs }) => oldestReadyAgeMs)) / 1_000,
    ),
    gauge(
      'spool_queue_held_thread_age_seconds',
      'The longest time that a running task has run, among tasks that block others of their thread; 0 if there is none.',
      (queues) => Math.max(...queues.map(({ heldThreadMs }) => heldThreadMs)) / 1_000,
    ),
    gauge(
      'spool_queue_thread_holds',
      'Threads that are held, by an operator or because a task died.',
      (queues) => sum(queues.map(({ holds }) => holds.threads)),
    ),
    gauge(
      'spool_queue_workers',
      'Workers that asked for tasks of a queue in the last five minutes.',
      (queues) => sum(queues.map(({ workers }) => workers)),
    ),
    gauge(
      'spool_queue_unhandled_tasks',
      'Ready tasks whose type no worker asked for in the last five minutes, among the first 2,000 ready tasks.',
      (queues) => sum(queues.map(({ unhandledTasks }) => unhandledTasks)),
    ),
    gauge(
      'spool_queue_paused',
      'Whether a queue is paused: 1 or 0.',
      (queues) => queues.filter(({ isPaused }) => isPaused).length,
    ),
    gauge(
      'spool_queue_breaker_open',
      'Whether the breaker of a queue is open: 1 or 0.',
      (queues) => queues.filter(({ openBreaker }) => openBreaker !== null).length,
    ),
  ].join('\n');
};

/** The problems of the queues, by kind and severity; no samples when they are unknown. */
export const problemMetrics = (problems: readonly HealthProblem[] | null): string =>
  metricText(
    'gauge',
    'spool_problems',
    'Problems that need an operator, as GET /v1/problems lists them.',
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

/** Metrics of the work of this replica in queues since its start. */
export const replicaMetrics = (sinceStart: QueueStats, groups: readonly QueueGroup[]): string => {
  const series = groups.map(({ queue, queues }) => ({
    queue,
    stats: sinceStart.total(queues.map(({ id }) => id)),
  }));
  const counter = (name: string, help: string, read: (stats: StatsOfQueue) => number): string =>
    metricText(
      'counter',
      name,
      help,
      series.map(({ queue, stats }) => ({ labels: { queue }, value: read(stats) })),
    );
  const histogram = (name: string, help: string, measured: Measured): string =>
    metricText(
      'histogram',
      name,
      help,
      series.flatMap(({ queue, stats }) => histogramSamples(queue, stats, measured)),
    );
  return [
    counter('spool_tasks_enqueued_total', 'Tasks that were enqueued.', ({ counts }) => counts.enqueued),
    counter('spool_tasks_dequeued_total', 'Tasks given to workers.', ({ wait }) =>
      wait.reduce((sum, count) => sum + count, 0),
    ),
    counter('spool_tasks_completed_total', 'Tasks completed.', ({ counts }) => counts.completed),
    counter(
      'spool_tasks_retried_total',
      'Attempts that failed and are tried again.',
      ({ counts }) => counts.retried,
    ),
    counter('spool_tasks_died_total', 'Tasks whose last attempt failed.', ({ counts }) => counts.died),
    counter(
      'spool_tasks_expired_total',
      'Tasks that died or were cancelled because they expired.',
      ({ counts }) => counts.expired,
    ),
    counter(
      'spool_lease_lapses_total',
      'Attempts that failed since their worker fell silent.',
      ({ counts }) => counts.lapsed,
    ),
    counter(
      'spool_attempts_refunded_total',
      'Failed attempts that a breaker refunded.',
      ({ counts }) => counts.refunded,
    ),
    counter(
      'spool_thread_overtakes_total',
      'Attempts that ended with an earlier arrival of their thread next in line.',
      ({ counts }) => counts.overtook,
    ),
    histogram(
      'spool_task_wait_seconds',
      'Time from when a task was enqueued and due (for a retry, from the end of its backoff) until a worker got it.',
      'wait',
    ),
    histogram('spool_task_run_seconds', 'Time that a worker spent on an attempt.', 'run'),
  ].join('\n');
};
