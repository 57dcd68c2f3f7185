import type { Queue, QueueActivity, QueueConfiguration } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useLiveList } from '../live/live-list.js';
import { pollIntervalMs } from '../live/live-updates.js';
import { isUnreachable, type LiveScope } from '../live/screen.js';
import { client, type PauseChange, useChange, useRead } from './client.js';

const nameOf = ({ name }: Queue): string => name;

const queuesAndCounts: LiveScope = { changes: ['queues', 'tasks'] };

/** Queues with their counts, as a live list. */
export const useQueueList = () =>
  useLiveList(
    ['queues', 'list'],
    (page, options) => client.queues.list(page, options),
    nameOf,
    queuesAndCounts,
  );

/** A queue with its configuration and counts. */
export const useQueue = (name: string) =>
  useRead(['queues', 'detail', name], (options) => client.queues.get(name, options), {
    ...queuesAndCounts,
    queue: name,
  });

const maxQueues = 200;

const useFirstQueues = (scope: LiveScope) =>
  useRead(['queues', 'all'], (options) => client.queues.list({ limit: maxQueues }, options), scope);

/** The first 200 queues with their counts. */
export const useAllQueues = () => useFirstQueues(queuesAndCounts);

/** The names of the first 200 queues. */
export const useQueueNames = (): readonly string[] =>
  useFirstQueues({ changes: ['queues'] }).data?.items.map(nameOf) ?? [];

/** The number of dead tasks in the first 200 queues; null while it is unknown. */
export const useDeadCount = (): number | null =>
  useFirstQueues({ changes: ['dead-tasks'], minIntervalMs: 5_000 }).data?.items.reduce(
    (sum, { counts }) => sum + counts.dead,
    0,
  ) ?? null;

/** Replaces a queue's configuration; refused when its version is not `onlyVersion`. */
export const useConfigureQueue = (queue: string, onlyVersion: number) =>
  useChange((configuration: QueueConfiguration) =>
    client.queues.put(queue, configuration, { condition: { onlyVersion } }),
  );

/** Creates a queue; refused when one of that name exists. */
export const useCreateQueue = () =>
  useChange(
    ({ name, configuration }: { readonly name: string; readonly configuration: QueueConfiguration }) =>
      client.queues.put(name, configuration, { condition: { onlyCreate: true } }),
  );

export const useDeleteQueue = (queue: string) => useChange(() => client.queues.delete(queue));

/** Pauses or resumes a queue. */
export const useSetPaused = (queue: string) =>
  useChange(({ isPaused, reason }: PauseChange) =>
    isPaused
      ? client.queues.pause(queue, reason === undefined ? {} : { reason })
      : client.queues.resume(queue),
  );

/** Opens or closes the breaker of a queue. */
export const useSetBreaker = (queue: string) =>
  useChange((isOpen: boolean) =>
    isOpen ? client.queues.openBreaker(queue) : client.queues.closeBreaker(queue),
  );

/** The time that statistics cover, in milliseconds: up to now, or between two times. */
export type StatisticsSpan =
  | { readonly kind: 'latest'; readonly spanMs: number; readonly stepMs: number }
  | { readonly kind: 'fixed'; readonly fromMs: number; readonly toMs: number };

const queryOf = (span: StatisticsSpan) =>
  span.kind === 'fixed'
    ? { from: new Date(span.fromMs).toISOString(), to: new Date(span.toMs).toISOString() }
    : { from: new Date(Date.now() - span.spanMs).toISOString(), step: `${span.stepMs / 1_000}s` };

/** More frequent polls add little to steps of a minute or more. */
const minStatisticsPollMs = 10_000;
const pollsPerStep = 6;

/** Rates, latencies and depths over time, of one queue or of all. */
export const useStatistics = (span: StatisticsSpan, queue?: string) =>
  useQuery({
    queryKey: ['statistics', queue, span],
    queryFn: ({ signal }) => client.statistics.get({ queue, ...queryOf(span) }, { signal }),
    refetchInterval: ({ state }) => {
      if (isUnreachable(state.error)) return pollIntervalMs;
      return span.kind === 'latest' && Math.max(minStatisticsPollMs, span.stepMs / pollsPerStep);
    },
    meta: { isLive: false },
  });

/** The rates and depths of the first 200 queues, by queue. */
export const useQueueActivity = (): ReadonlyMap<string, QueueActivity> | undefined => {
  const { data } = useQuery({
    queryKey: ['statistics', 'queues'],
    queryFn: ({ signal }) => client.statistics.queues({ limit: maxQueues }, { signal }),
    refetchInterval: minStatisticsPollMs,
    meta: { isLive: false },
  });
  return useMemo(() => data && new Map(data.items.map((activity) => [activity.queue, activity])), [data]);
};

/** The next tasks of a queue, and those that it holds back. */
export const useNextTasks = (queue: string) =>
  useRead(['queues', 'next', queue], (options) => client.queues.next(queue, { limit: 20 }, options), {
    changes: ['tasks', 'queues'],
    minIntervalMs: 2_000,
  });
