import type { BodyOf, SpoolClient } from '@spool/client';
import { limits, type Page, type routes, type TaskSummary } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import type { TaskFilter } from '../components/task-filter.js';
import { pageSize, useLiveList } from '../live/live-list.js';
import { bodyWithPayload, client, idOf, useChange, useRead } from './client.js';

/** With predicates a response may contain few matches: this many responses are searched for one page. */
const maxSearchedPages = 5;

/** Fetches until a page is full, the list ends or enough was searched. The cursor continues the search. */
const searchPage = async (
  { query, predicates }: TaskFilter,
  cursor: string | undefined,
  signal: AbortSignal,
): Promise<Page<TaskSummary>> => {
  const items: TaskSummary[] = [];
  let nextCursor: string | null = cursor ?? null;
  for (let page = 0; page < maxSearchedPages && items.length < pageSize; page += 1) {
    const limit = predicates.length === 0 ? pageSize - items.length : limits.listItems;
    const request = { ...query, limit, cursor: nextCursor ?? undefined };
    const found = await client.tasks.list(request, { signal });
    items.push(...found.items.filter((task) => predicates.every((matches) => matches(task))));
    nextCursor = found.nextCursor;
    if (nextCursor === null) break;
  }
  return { items, nextCursor };
};

/** Tasks, newest first. `filterText` is the filter as it is typed and identifies the query. */
export const useTasks = (filter: TaskFilter, filterText: string) =>
  useLiveList(
    ['tasks', 'list', filterText],
    ({ cursor }, { signal }) => searchPage(filter, cursor, signal),
    idOf,
    { changes: ['tasks'], queue: filter.query.queue },
  );

/** A task with payload and history. */
export const useTask = (id: string) =>
  useRead(['tasks', 'detail', id], (options) => client.tasks.get(id, options), { changes: ['tasks'] });

/** A task as a search finds it: read once. */
export const useFoundTask = (id: string | null) =>
  useQuery({
    queryKey: ['tasks', 'found', id],
    queryFn: ({ signal }) => client.tasks.get(id ?? '', { signal }),
    enabled: id !== null,
    meta: { isLive: false },
  });

/** The reasons why a task is not running. */
export const useExplanation = (id: string) =>
  useRead(['tasks', 'explanation', id], (options) => client.tasks.explain(id, options), {
    changes: ['tasks', 'queues'],
  });

/** Changes the scheduled time of an ENQUEUED task. */
export const useReschedule = (id: string) =>
  useChange((scheduledAt: string) => client.tasks.reschedule(id, scheduledAt));

/** Changes the priority of an ENQUEUED task. */
export const useSetPriority = (id: string) =>
  useChange((priority: number) => client.tasks.setPriority(id, priority));

/** A task with its payload as JSON text. */
type NewTask = Omit<BodyOf<typeof routes.enqueueTask>, 'payload'> & { readonly payload: string };

/** Enqueues a task. */
export const useEnqueue = (queue: string) =>
  useChange(({ payload, ...task }: NewTask) => client.tasks.enqueue(queue, bodyWithPayload(task, payload)));

type TakeBackRequest = NonNullable<Parameters<SpoolClient['tasks']['takeBack']>[1]>;

/** The effect of taking a task back from its worker. It describes one moment, and each one costs a transaction. */
export const useTakeBackPreview = (id: string, request: TakeBackRequest) =>
  useQuery({
    queryKey: ['tasks', 'take-back', id, request],
    queryFn: ({ signal }) => client.tasks.takeBack(id, { ...request, dryRun: true }, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

/** Takes a task back from its worker. */
export const useTakeBack = (id: string) =>
  useChange((request: TakeBackRequest) => client.tasks.takeBack(id, request));

/** Deletes a task in any state. */
export const useDeleteTask = (id: string) => useChange(() => client.tasks.delete(id));
