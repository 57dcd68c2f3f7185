import type { Worker } from '@spool/contracts';
import { useLiveList } from '../live/live-list.js';
import type { LiveScope } from '../live/screen.js';
import { client, useRead } from './client.js';

const workerIdOf = ({ workerId }: Worker): string => workerId;

/** Calls of workers have no event of their own, but most of them change tasks. */
const leases: LiveScope = { changes: ['tasks'], minIntervalMs: 2_000 };

/** Workers that called in the last minutes, as a live list. */
export const useWorkerList = () =>
  useLiveList(['workers', 'list'], (page, options) => client.workers.list(page, options), workerIdOf, leases);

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
