import { useQuery } from '@tanstack/react-query';
import { useLive } from '../live/live-updates.js';
import { client } from './client.js';

/** Many problems begin by the passing of time, without an event. */
const maxIntervalMs = 4_000;

/** The problems of all queues. Reading them costs the service more than a list. */
export const useProblems = () =>
  useQuery({
    queryKey: ['problems'],
    queryFn: ({ signal }) => client.problems.list({}, { signal }),
    refetchInterval: useLive().state === 'live' && maxIntervalMs,
    meta: { changes: ['queues', 'tasks', 'dead-tasks'], minIntervalMs: 3_000 },
  });
