import type { QueueActivity, Worker } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { client, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import { useLive, type LiveScope } from './live/live-updates.js';
import { maxQueues } from './queues.js';
import { withSamplesAsNotes } from './samples.js';

/** Many problems begin by the passing of time, without an event. */
const maxIntervalMs = 4_000;

/** The problems of one queue or of all. Reading them costs the service more than a list. */
export const useProblems = (queue?: string) =>
  useQuery({
    queryKey: ['problems', queue],
    queryFn: async ({ signal }) =>
      withSamplesAsNotes(await client.problems.list({ queue }, { signal }), signal),
    refetchInterval: useLive().state === 'live' && maxIntervalMs,
    meta: { changes: ['queues', 'tasks', 'dead-tasks', 'operations'], queue, minIntervalMs: 3_000 },
  });

/** Other replicas store their errors some seconds after the event. */
export const storedLateMs = 10_000;

/** The errors of recent failed attempts, of one queue or of all. */
export const useRecentErrors = (queue?: string) =>
  useQuery({
    queryKey: ['recent-errors', queue],
    queryFn: ({ signal }) => client.problems.recentErrors({ queue }, { signal }),
    refetchInterval: useLive().state === 'live' && storedLateMs,
    meta: { changes: ['tasks'], queue, minIntervalMs: 2_000 },
  });

const workerIdOf = ({ workerId }: Worker): string => workerId;

/** Calls of workers have no event of their own, but most of them change tasks. */
const leases: LiveScope = { changes: ['tasks'], minIntervalMs: 2_000 };

/** Workers that called in the last minutes, as a live list. */
export const useWorkerList = (filter: {
  readonly name: string | undefined;
  readonly queue: string | undefined;
}) =>
  useLiveList(
    ['workers', 'list', filter],
    (page, options) => client.workers.list({ ...filter, ...page }, options),
    workerIdOf,
    leases,
  );

const maxWorkers = 200;

/** The first 200 workers that called in the last minutes, on one queue or on any. */
export const useAllWorkers = (queue?: string) =>
  useRead(
    ['workers', 'all', queue],
    (options) => client.workers.list({ queue, limit: maxWorkers }, options),
    leases,
  );

/** The ids of the first 200 workers. */
export const useWorkerIds = (): readonly string[] => useAllWorkers().data?.items.map(workerIdOf) ?? [];

const activityPollMs = 10_000;

/** The rates and depths of the first 200 queues, by queue. */
export const useQueueActivity = (): ReadonlyMap<string, QueueActivity> | undefined => {
  const { data } = useQuery({
    queryKey: ['statistics', 'queues'],
    queryFn: ({ signal }) => client.statistics.queues({ limit: maxQueues }, { signal }),
    refetchInterval: activityPollMs,
    meta: { isLive: false },
  });
  return useMemo(() => data && new Map(data.items.map((activity) => [activity.queue, activity])), [data]);
};
