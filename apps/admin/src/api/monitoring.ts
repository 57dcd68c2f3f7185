import {
  limits,
  type HealthProblemQuery,
  type HealthProblems,
  type Page,
  type QueueActivity,
  type Worker,
} from '@spool/contracts';
import { keepPreviousData, queryOptions, useQuery } from '@tanstack/react-query';
import { client, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import { useLive, type LiveScope } from './live/live-updates.js';
import { withSamplesAsNotes } from './samples.js';

/** Many problems begin by the passing of time, without an event. */
const maxIntervalMs = 4_000;

const minProblemsIntervalMs = 3_000;

const problemsQueryOf = (filter: HealthProblemQuery, isLive: boolean) =>
  queryOptions({
    queryKey: ['problems', filter],
    queryFn: async ({ signal }) => withSamplesAsNotes(await client.problems.list(filter, { signal }), signal),
    refetchInterval: isLive && maxIntervalMs,
    meta: {
      changes: ['queues', 'tasks', 'dead-tasks', 'operations'],
      queue: filter.queue,
      minIntervalMs: minProblemsIntervalMs,
    },
  });

/** The problems of one queue or of all. Reading them costs the service more than a list. */
export const useProblems = (queue?: string) =>
  useQuery(problemsQueryOf({ queue }, useLive().state === 'live'));

/**
 * Problems that include those of a filter, so the caller still picks its own. The filter is sent only while `all`, the
 * list of all problems, is cut. That list stands in until the filtered one has arrived.
 */
export const useProblemsBeyond = (all: HealthProblems | undefined, filter: HealthProblemQuery) => {
  const isCut = filter.queue === undefined && (all?.more ?? 0) > 0;
  const own = useQuery({
    ...problemsQueryOf(filter, useLive().state === 'live'),
    enabled: isCut,
    // A row that scrolls into view reads nothing again.
    staleTime: minProblemsIntervalMs,
  });
  return isCut ? { data: own.data ?? all, isFetched: own.isFetched } : { data: all, isFetched: true };
};

/** Like {@link useProblemsBeyond}, and it reads the list of all problems too. */
export const useProblemsWith = (filter: HealthProblemQuery) => {
  const all = useProblems(filter.queue);
  const { data, isFetched } = useProblemsBeyond(all.data, filter);
  return { data, error: all.error, isFetched: all.isFetched && isFetched };
};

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

/** The first page of the workers that called in the last minutes, on one queue or on any. */
export const useFirstWorkers = (queue?: string) =>
  useRead(
    ['workers', 'first', queue],
    (options) => client.workers.list({ queue, limit: limits.listItems }, options),
    leases,
  );

/** The ids of the first page of workers. */
export const useWorkerIds = (): readonly string[] => useFirstWorkers().data?.items.map(workerIdOf) ?? [];

/** The ids of workers that contain a text. They are read only if the first page does not have every worker. */
export const useFoundWorkerIds = (name: string): readonly string[] => {
  const isCut = (useFirstWorkers().data?.nextCursor ?? null) !== null;
  const { data } = useQuery({
    queryKey: ['workers', 'found', name],
    queryFn: ({ signal }) => client.workers.list({ name }, { signal }),
    enabled: isCut && name !== '',
    placeholderData: keepPreviousData,
    meta: { isLive: false },
  });
  return name === '' ? [] : (data?.items.map(workerIdOf) ?? []);
};

const activityPollMs = 10_000;

const activityQueryOf = (queues?: readonly string[]) =>
  queryOptions({
    queryKey: ['statistics', 'queues', queues],
    queryFn: ({ signal }) => client.statistics.queues({ queues, limit: limits.listItems }, { signal }),
    refetchInterval: activityPollMs,
    meta: { isLive: false },
  });

/** The first pages of rates and of workers, which all rows of the list of queues share. */
export interface FirstActivity {
  readonly activity?: Page<QueueActivity> | undefined;
  readonly workers?: Page<Worker> | undefined;
}

export const useFirstActivity = (): FirstActivity => ({
  activity: useQuery(activityQueryOf()).data,
  workers: useFirstWorkers().data,
});

/** A row of the list of queues. The rows of one `batch` share a request for what the first pages lack. */
interface BatchedQueue {
  readonly name: string;
  readonly batch: string[];
}

/** The rates, depths and present workers of a queue. What has not arrived is undefined. */
export const useQueueActivity = (
  { name, batch }: BatchedQueue,
  { activity, workers }: FirstActivity,
): Partial<QueueActivity> => {
  const isOwn = ({ queue }: QueueActivity): boolean => queue === name;
  const first = activity?.items.find(isOwn);
  const lacksRates = first === undefined && (activity?.nextCursor ?? null) !== null;
  const lacksWorkers = (workers?.nextCursor ?? null) !== null;
  const asked = useQuery({
    ...activityQueryOf(batch),
    enabled: lacksRates || lacksWorkers,
    staleTime: activityPollMs,
  }).data?.items.find(isOwn);
  return {
    ...(first ?? asked),
    presentWorkers: lacksWorkers
      ? asked?.presentWorkers
      : workers?.items.filter(({ queues, presentIn = queues }) => presentIn.includes(name)).length,
  };
};
