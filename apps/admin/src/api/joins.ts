import { type Join, readJoinEndings } from '@spool/contracts';
import { client, idOf, useChange, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';
import { useSession } from './session.js';

/** The tasks of a join can be in any queue. */
const members: LiveScope = { changes: ['tasks', 'dead-tasks'] };

interface JoinFilter {
  readonly queue?: string | undefined;
  readonly state?: Join['state'] | undefined;
}

/** Joins, newest first, as a live list. */
export const useJoinList = (filter: JoinFilter) =>
  useLiveList(
    ['joins', 'list', filter],
    (page, options) => client.joins.list({ ...filter, ...page }, options),
    idOf,
    members,
  );

export const useJoin = (id: string) =>
  useRead(['joins', 'detail', id], (options) => client.joins.get(id, options), members);

/** What a join waits for. The service counts its tasks, so changes are collected. */
export const useJoinExplanation = (id: string) =>
  useRead(['joins', 'explanation', id], (options) => client.joins.explain(id, options), {
    changes: ['tasks', 'dead-tasks', 'queues'],
    minIntervalMs: 3_000,
  });

/** What became of the tasks of a join that did not complete. That takes lists, so changes are collected. */
export const useJoinEndings = (id: string) => {
  const seesAll = useSession().data?.queues.includes('*') === true;
  return useRead(
    ['joins', 'endings', id, seesAll],
    async (options) =>
      readJoinEndings(
        await client.joins.get(id, options),
        (query) => client.tasks.list(query, options),
        seesAll,
      ),
    { minIntervalMs: 3_000, ...members },
  );
};

/** Enqueues the final task of a blocked join. */
export const useCloseJoin = (id: string) => useChange(() => client.joins.close(id));

/** Deletes an open join. Its tasks stay. */
export const useDeleteJoin = (id: string) => useChange(() => client.joins.delete(id));
