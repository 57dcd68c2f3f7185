import {
  type BreakerStatus,
  issuesOfRetentionChange,
  type Page,
  type Queue,
  type QueueConfiguration,
  type Retention,
  withShortRetention,
} from '@spool/contracts';
import { client, useChange, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';
import { savedExcept } from './lost-answers.js';
import type { QueueSort } from './queue-sort.js';
import type { PauseChange, PauseState } from './pauses.js';

const nameOf = ({ name }: Queue): string => name;

const queuesAndCounts: LiveScope = { changes: ['queues', 'tasks'] };

/** The number of queues that a page reads at once. */
export const maxQueues = 200;

/** The API has no filter of queues, so this reads on until a page has a match. */
const findQueues = async (
  namePart: string,
  cursor: string | undefined,
  options: { readonly signal: AbortSignal },
): Promise<Page<Queue>> => {
  const { items, nextCursor } = await client.queues.list({ limit: maxQueues, cursor }, options);
  const matches = items.filter(({ name }) => name.toLowerCase().includes(namePart));
  return matches.length > 0 || nextCursor === null
    ? { items: matches, nextCursor }
    : findQueues(namePart, nextCursor, options);
};

/** The highest value comes first. */
const sortValues: Readonly<Record<QueueSort, (queue: Queue) => number>> = {
  ready: ({ counts }) => counts.ready,
  running: ({ counts }) => counts.inProgress,
  waiting: ({ counts }) => counts.waiting,
  scheduled: ({ counts }) => counts.scheduled,
  backoff: ({ counts }) => counts.backoff,
  dead: ({ counts }) => counts.dead,
  oldest: ({ oldestReadyAt }) =>
    oldestReadyAt === null ? Number.MIN_SAFE_INTEGER : -Date.parse(oldestReadyAt),
};

/** The API lists queues only by name, so another order needs all of them. */
const sortQueues = async (
  namePart: string,
  sort: QueueSort,
  options: { readonly signal: AbortSignal },
): Promise<Page<Queue>> => {
  const queues: Queue[] = [];
  let cursor: string | undefined;
  do {
    const page = await findQueues(namePart, cursor, options);
    queues.push(...page.items);
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  const valueOf = sortValues[sort];
  return { items: queues.toSorted((left, right) => valueOf(right) - valueOf(left)), nextCursor: null };
};

/** The queues whose names contain a text, with their counts, as a live list. */
export const useQueueList = (text = '', sort?: QueueSort) => {
  const namePart = text.trim().toLowerCase();
  return useLiveList(
    ['queues', 'list', namePart, sort],
    (page, options) => {
      if (sort !== undefined) return sortQueues(namePart, sort, options);
      return namePart === '' ? client.queues.list(page, options) : findQueues(namePart, page.cursor, options);
    },
    nameOf,
    queuesAndCounts,
  );
};

/** A queue with its configuration and counts. */
export const useQueue = (name: string, scope = queuesAndCounts) =>
  useRead(['queues', 'detail', name], (options) => client.queues.get(name, options), {
    ...scope,
    queue: name,
  });

const saveQueue = (name: string, configuration: QueueConfiguration, onlyVersion?: number): Promise<Queue> =>
  client.queues.put(name, withShortRetention(configuration), {
    condition: onlyVersion === undefined ? { onlyCreate: true } : { onlyVersion },
  });

/** Replaces a queue's configuration; refused when its version is not `onlyVersion`. */
export const useConfigureQueue = (queue: string, onlyVersion: number, stored: Retention) =>
  useChange(async (configuration: QueueConfiguration) => {
    const { retention } = configuration;
    if (issuesOfRetentionChange(stored, retention).length === 0)
      return await saveQueue(queue, configuration, onlyVersion);
    // The form shows `keepDead` beside the time, so the operator means both. Spool takes that only in a patch.
    const others = { ...configuration, retention: { ...retention, deadMs: stored.deadMs } };
    await saveQueue(queue, others, onlyVersion);
    const patch = { retention: { deadMs: retention.deadMs, keepDead: true } };
    return await client.queues.patch(queue, patch).catch(savedExcept('the time to keep dead tasks'));
  });

/** Creates a queue; refused when one of that name exists. */
export const useCreateQueue = () =>
  useChange(
    ({ name, configuration }: { readonly name: string; readonly configuration: QueueConfiguration }) =>
      saveQueue(name, configuration),
  );

export const useDeleteQueue = (queue: string) => useChange(() => client.queues.delete(queue));

export const pauseOfQueue = ({ paused, pauseReason, version, updatedAt }: Queue): PauseState => ({
  paused,
  reason: pauseReason,
  version,
  updatedAt,
});

/** Pauses or resumes a queue. */
export const useSetPaused = (queue: string) =>
  useChange(({ isPaused, reason, seen }: PauseChange) =>
    (isPaused ? client.queues.pause(queue, { reason, seen }) : client.queues.resume(queue, { seen })).then(
      pauseOfQueue,
    ),
  );

/** Opens a breaker that the page shows as closed, or closes one that it shows as open. */
export const useSetBreaker = (queue: string) =>
  useChange(({ state, since, reason }: BreakerStatus) => {
    const request = { seen: { state, since, reason } };
    return state === 'closed'
      ? client.queues.openBreaker(queue, request)
      : client.queues.closeBreaker(queue, request);
  });

/** The next tasks of a queue, and those that it holds back. */
export const useNextTasks = (queue: string) =>
  useRead(['queues', 'next', queue], (options) => client.queues.next(queue, { limit: 20 }, options), {
    changes: ['tasks', 'queues'],
    minIntervalMs: 2_000,
  });
