import {
  counted,
  type KeyOverride,
  limits as apiLimits,
  type Queue,
  type QueueConfiguration,
  type QueueDetail,
  type RecentError,
  type UnhandledType,
} from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { formatDuration, formatTime, type Column, type Detail } from '../../terminal.js';
import { formatGroupCause } from '../tasks/error-names.js';
import { describeAfterwards, describeLimit, describeOverride } from './limit-texts.js';
import { pushDetails } from './push.js';
import { describeBreakerStatus, describeBreaker } from './queues-breaker.js';

/** A narrower terminal has no room for the time of the oldest ready task. */
const wideColumns = 110;

const describePauses = ({ name, paused, pauseReason }: Queue, pausedKeys: readonly KeyOverride[]): string => {
  const keys = pausedKeys.filter(({ queue }) => queue === name).map(({ limitKey }) => `key ${limitKey}`);
  return [
    ...(paused ? [pauseReason ?? 'yes'] : []),
    ...(keys.length > 1 ? [counted(keys.length, 'key')] : keys),
  ].join('; ');
};

export const queueColumns = (
  room: number | null,
  pausedKeys: readonly KeyOverride[],
): readonly Column<Queue>[] => [
  { title: 'QUEUE', value: ({ name }) => name },
  ...(['ready', 'scheduled', 'backoff', 'waiting', 'inProgress', 'dead', 'completed'] as const).map(
    (count): Column<Queue> => ({
      title: count === 'inProgress' ? 'RUNNING' : count.toUpperCase(),
      value: ({ counts }) => counts[count],
      align: 'right',
    }),
  ),
  ...(room !== null && room < wideColumns
    ? []
    : [{ title: 'OLDEST READY', value: ({ oldestReadyAt }: Queue) => formatTime(oldestReadyAt) }]),
  { title: 'PAUSED', value: (queue) => describePauses(queue, pausedKeys) },
];

const describeBackoff = ({
  type,
  initialMs,
  factor,
  maxMs,
  jitter,
}: QueueConfiguration['backoff']): string => {
  const growth = type === 'fixed' ? 'always' : `times ${factor} each, ${formatDuration(maxMs)} at most;`;
  return `${formatDuration(initialMs)} ${growth} jitter ${jitter}`;
};

const describeUnhandled = (types: readonly UnhandledType[]): string =>
  types.map(({ type, ready }) => `${type ?? 'tasks without a type'} (${ready} ready)`).join(', ');

const describeRecentError = ({
  error,
  rootCause = error,
  count,
  lastAt,
  taskId,
  ...texts
}: RecentError): string =>
  `${formatGroupCause(rootCause, texts, count)} (${counted(count, 'attempt')}, last of task ${taskId} at ${formatTime(lastAt)})`;

/** The paused keys of one queue or of all. The JSON of a queue does not have them. */
export const readPausedKeys = async (
  { client, output, signal }: CommandContext,
  queue?: string,
): Promise<readonly KeyOverride[]> => {
  if (output.isJson) return [];
  const paused: KeyOverride[] = [];
  for await (const override of client.overrides.list({ queue, limit: apiLimits.listItems }, { signal }))
    if (override.pause !== null) paused.push(override);
  return paused;
};

const dayMs = 86_400_000;
const shownOverrides = 5;

/** What `queues show` prints beside the queue's own fields. */
interface Activity {
  readonly errors?: readonly RecentError[];
  /** How many tasks expired in the last 24 hours. */
  readonly expired?: number;
  readonly overrides?: readonly KeyOverride[];
}

export const readActivity = async (context: CommandContext, queue: string): Promise<Activity> => {
  const { client, output } = context;
  if (output.isJson) return {};
  const from = new Date((await context.serverNowMs()) - dayMs).toISOString();
  const [{ items: errors }, { points }, { items: overrides }] = await Promise.all([
    client.problems.recentErrors({ queue }),
    client.statistics.get({ queue, from, step: '5m' }),
    client.overrides.list({ queue, limit: shownOverrides + 1 }),
  ]);
  return { errors, overrides, expired: points.reduce((sum, { expired = 0 }) => sum + expired, 0) };
};

const overrideDetails = (overrides: readonly KeyOverride[], { limits }: Queue): Detail[] =>
  overrides.map((override, index) => [
    'override',
    index < shownOverrides
      ? `${override.limitKey} is ${describeOverride(override)}${describeAfterwards(override, limits)}`
      : `and more; list them with: spool queues overrides list --queue ${override.queue}`,
  ]);

/** The lines of `queues show` for every setting but the description. */
export const settingDetails = (queue: Queue): Detail[] => {
  const { deadLetter } = queue;
  return [
    ['attempts', queue.maxAttempts],
    ['backoff', describeBackoff(queue.backoff)],
    ['keepalive timeout', formatDuration(queue.keepaliveTimeoutMs)],
    ['longest run', queue.maxRunMs === 0 ? 'unbounded' : formatDuration(queue.maxRunMs)],
    [
      'dead letter',
      deadLetter.queue === undefined ? deadLetter.mode : `${deadLetter.mode} to ${deadLetter.queue}`,
    ],
    ['keeps completed', formatDuration(queue.retention.completedMs)],
    ['keeps dead', queue.retention.keepDead === true ? 'forever' : formatDuration(queue.retention.deadMs)],
    ['keeps restarted', formatDuration(queue.retention.deadMs)],
    ['keeps cancelled', formatDuration(queue.retention.cancelledMs ?? queue.retention.deadMs)],
    ['dedup window', formatDuration(queue.dedupWindowMs)],
    ['time to live', queue.ttlMs === null ? 'none' : formatDuration(queue.ttlMs)],
    ['on expiry', queue.onExpiry],
    ['ordering', queue.ordering],
    ['retry order', queue.retryOrder],
    ['on death', queue.onDeath],
    ['inherits priority', queue.inheritPriority ? 'yes' : 'no'],
    ['lookahead', queue.lookahead],
    ['max live tasks', queue.limits.maxLive ?? 'no limit'],
    ['limit', describeLimit(queue.limits)],
    ['limit of a key', describeLimit(queue.limits.perKey)],
    ['breaker', describeBreaker(queue)],
    ...pushDetails(queue),
    ['thread scope', queue.threadScope],
  ];
};

export const showQueue = async (
  { output }: CommandContext,
  queue: Queue & Partial<Pick<QueueDetail, 'unhandledTypes'>>,
  { errors = [], expired = 0, overrides = [] }: Activity = {},
): Promise<void> => {
  if (output.isJson) return await output.document(queue);
  const { counts, unhandledTypes = [] } = queue;
  await output.details([
    ['queue', queue.name],
    ['description', queue.description],
    ['paused', queue.paused ? (queue.pauseReason ?? 'yes') : 'no'],
    ...overrideDetails(overrides, queue),
    ['breaker state', describeBreakerStatus(queue)],
    ['enqueued', counts.ready + counts.scheduled + counts.backoff + counts.waiting],
    ['  ready', counts.ready],
    ['  scheduled', counts.scheduled],
    ['  in backoff', counts.backoff],
    ['  waiting', counts.waiting],
    ['in progress', counts.inProgress],
    ['dead', counts.dead],
    ['completed', counts.completed],
    ...(expired === 0 ? [] : [['expired in 24 h', expired] as const]),
    ['oldest ready', formatTime(queue.oldestReadyAt)],
    ...(unhandledTypes.length === 0
      ? []
      : [['types without a worker', describeUnhandled(unhandledTypes)] as const]),
    ...errors.map((one) => ['recent error', describeRecentError(one)] as const),
    ...settingDetails(queue),
    ['version', queue.version],
    ['changed', formatTime(queue.updatedAt)],
  ]);
};

export const showBacklog = async ({ client, output }: CommandContext, queue: string): Promise<void> => {
  const backlog = await client.queues.backlog(queue);
  if (output.isJson) return await output.document(backlog);
  const bound = backlog.estimated ? 'at least ' : '';
  const keys = backlog.keys.map(({ limitKey, enqueued }): Detail => [
    'limit key',
    `${limitKey} (${bound}${counted(enqueued, 'task')})`,
  ]);
  await output.details([
    ['enqueued', `${bound}${counted(backlog.enqueued, 'task')}`],
    ...(keys.length === 0 ? [['limit key', 'none found'] as const] : keys),
  ]);
};
