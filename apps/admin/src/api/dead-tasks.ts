import { JsonText, SpoolProblem } from '@spool/client';
import type { DeadTaskGroup, DeadTaskGroupQuery, ItemRefusal } from '@spool/contracts';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useCheckedChange } from './checked-change.js';
import { client, idOf, useChange, useRead, type Reasoned } from './client.js';
import { useLiveList } from './live/live-list.js';
import { payloadClient } from './payload-client.js';

interface DeadTaskFilter {
  readonly queue: string | undefined;
  readonly threadId: string | undefined;
  readonly type: string | undefined;
  readonly tag: string | undefined;
  readonly errorType: string | undefined;
  readonly group?: string | undefined;
  readonly groups?: string | undefined;
  readonly q: string | undefined;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** A search reads many rows, so an outage does not repeat it for every death. */
const refreshMsOf = (q: string | undefined): number | undefined => (q === undefined ? undefined : 5_000);

/** Dead tasks, newest first. While one of them holds a thread, the list also follows the tasks that wait. */
export const useDeadTasks = (filter: DeadTaskFilter) => {
  const [hasHolds, setHasHolds] = useState(false);
  const list = useLiveList(
    ['dead-tasks', filter],
    (page, options) => client.deadTasks.list({ ...filter, ...page }, options),
    idOf,
    {
      ...(hasHolds ? { changes: ['dead-tasks', 'tasks'] } : { changes: ['dead-tasks'], queue: filter.queue }),
      minIntervalMs: refreshMsOf(filter.q),
    },
  );
  if (list.rows.some(({ holds }) => holds !== undefined) !== hasHolds) setHasHolds(!hasHolds);
  return list;
};

/** Counting reads many rows, so an outage does not repeat it for every death. */
const histogramRefreshMs = 2_000;

/** The number of dead tasks that match, by time of death. The previous one stays while that of a new filter loads. */
export const useDeathHistogram = (filter: DeadTaskFilter) =>
  useQuery({
    queryKey: ['dead-histogram', filter],
    queryFn: ({ signal }) => client.deadTasks.histogram(filter, { signal }),
    placeholderData: keepPreviousData,
    meta: {
      changes: ['dead-tasks'],
      queue: filter.queue,
      minIntervalMs: refreshMsOf(filter.q) ?? histogramRefreshMs,
    },
  });

const keyOfGroup = ({ group, queue }: DeadTaskGroup): string => `${group} ${queue}`;

export const useErrorGroupList = (query: Pick<DeadTaskGroupQuery, 'queue' | 'q' | 'status' | 'sort'>) =>
  useLiveList(
    ['dead-groups', query],
    (page, options) => client.deadTasks.groups({ ...query, ...page }, options),
    keyOfGroup,
    { changes: ['dead-tasks'], queue: query.queue, minIntervalMs: refreshMsOf(query.q) },
  );

/** The largest error groups of one queue or of all. */
export const useTopErrorGroups = ({
  queue,
  limit,
}: {
  readonly queue?: string | undefined;
  readonly limit: number;
}) =>
  useRead(
    ['dead-tasks', 'groups', queue, limit],
    (options) => client.deadTasks.groups({ queue, limit }, options),
    { changes: ['dead-tasks'], queue },
  );

const findGroup = (group: string, signal: AbortSignal): Promise<DeadTaskGroup | null> =>
  client.deadTasks.getGroup(group, { signal }).catch((error: unknown) => {
    if (error instanceof SpoolProblem && error.code === 'not_found') return null;
    throw error;
  });

/** One error group; null when it is not found. The query is disabled while `group` is undefined. */
export const useErrorGroup = (group: string | undefined, queue: string | undefined) =>
  useQuery({
    queryKey: ['dead-group', group, queue],
    enabled: group !== undefined,
    queryFn: ({ signal }) => findGroup(group ?? '', signal),
    meta: { changes: ['dead-tasks', 'operations'], queue },
  });

const describeNote = (note: string | null): string =>
  note === null ? 'The note is gone.' : `The note is now “${note}”.`;

export const useResolveGroup = (shown: DeadTaskGroup) =>
  useCheckedChange({
    shown,
    read: () => client.deadTasks.getGroup(shown.group),
    describe: ({ note }) => describeNote(note),
    save: (note: string | null) => client.deadTasks.updateGroup(shown.group, { status: 'resolved', note }),
  });

/** Reopens an error, unless a colleague has given it a note that the page does not show. */
export const useReopenGroup = (group: string) =>
  useChange(async (shownNote: string | null) => {
    const { note } = await client.deadTasks.getGroup(group);
    if (note !== shownNote) throw new Error(`Someone else has changed this meanwhile. ${describeNote(note)}`);
    return await client.deadTasks.updateGroup(group, { status: 'open' });
  });

/** Restarts a dead task with another payload, as its JSON text. */
export const useRestartWithPayload = (id: string) =>
  useChange(({ payloadText, ...reason }: Reasoned & { readonly payloadText: string }) =>
    payloadClient().deadTasks.restart({ ids: [id], payload: new JsonText(payloadText), ...reason }),
  );

/** Deletes a dead task, and resolves to the refusal if there is one. */
const deleteDeadTask = async (id: string, reason: Reasoned): Promise<ItemRefusal[]> =>
  (await client.deadTasks.delete([id], reason)).results.filter((one) => one.status !== 'ok');

/** Deletes each task by a call of its own, which the audit log lists under the task. Returns their number and the refusals. */
const deleteEach = async ({ ids, ...reason }: Reasoned & { readonly ids: readonly string[] }) => {
  const refused: ItemRefusal[] = [];
  for (const id of ids) refused.push(...(await deleteDeadTask(id, reason)));
  return { deletedCount: ids.length - refused.length, refused };
};

/** Deletes a few dead tasks. */
export const useDeleteDeadTasks = () => useChange(deleteEach);
