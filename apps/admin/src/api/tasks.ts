import { JsonText, type NewTask, type SpoolClient } from '@spool/client';
import {
  compileFilter,
  formatFilterPart,
  limits,
  taskId,
  type FoundTask,
  type NewView,
  type SearchedPage,
  type TaskDetail,
} from '@spool/contracts';
import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query';
import { client, idOf, useChange, useRead, type Reasoned } from './client.js';
import { pageSize, useLiveList } from './live/live-list.js';
import { payloadClient } from './payload-client.js';
import { editQuery } from './payload-edit.js';

/** A task with payload and history. */
export const useTask = (id: string) =>
  useRead(['tasks', 'detail', id], (options) => client.tasks.get(id, options), {
    changes: ['tasks', 'dead-tasks', 'operations'],
  });

const logEveryMs = 2_000;

/** The log of a task. A new line causes no event, so the log of a running task is polled. */
export const useTaskLog = (id: string, isRunning: boolean) =>
  useQuery({
    queryKey: ['tasks', 'log', id],
    queryFn: ({ signal }) => client.tasks.logs(id, { signal }),
    meta: { changes: ['tasks'] },
    refetchInterval: isRunning && logEveryMs,
  });

export const explanationQuery = (id: string) =>
  queryOptions({
    queryKey: ['tasks', 'explanation', id],
    queryFn: ({ signal }) => client.tasks.explain(id, { signal }),
    meta: { changes: ['tasks', 'queues'] },
  });

/** The reasons why a task is not running. */
export const useExplanation = (id: string) => useQuery(explanationQuery(id));

/** Most tasks stand alone, and need no call. */
export const hasChain = (task: TaskDetail): boolean =>
  (task.followsFrom ??
    task.followUpIds ??
    task.restartedFrom ??
    task.restartedAs ??
    task.forwardedAs ??
    task.deadLetter) !== undefined;

/** A chain can have thousands of tasks, so changes are collected. */
const chainQuery = (id: string) =>
  queryOptions({
    queryKey: ['tasks', 'chain', id],
    queryFn: ({ signal }) => client.tasks.chain(id, { signal }),
    meta: { changes: ['tasks', 'dead-tasks', 'queues'], minIntervalMs: 3_000 },
  });

/** The tasks before and after a task. */
export const useChain = (id: string) => useQuery(chainQuery(id));

const chainPatienceMs = 1_000;

/** A task that briefly waits for the first reads of its chain and of the edit of its payload, which would push the page down. */
export const useTaskWithChain = (id: string) => {
  const queryClient = useQueryClient();
  return useRead(
    ['tasks', 'detail', id],
    async (options) => {
      const task = await client.tasks.get(id, options);
      const isUnread = ({ queryKey }: { readonly queryKey: readonly unknown[] }): boolean =>
        queryClient.getQueryState(queryKey) === undefined;
      const chain = chainQuery(id);
      const edit = editQuery(task);
      const reads = [
        ...(hasChain(task) && isUnread(chain) ? [queryClient.prefetchQuery(chain)] : []),
        ...(task.restartedFrom !== undefined && isUnread(edit) ? [queryClient.prefetchQuery(edit)] : []),
      ];
      if (reads.length > 0)
        await Promise.race([
          Promise.all(reads),
          new Promise((resolve) => void window.setTimeout(resolve, chainPatienceMs)),
        ]);
      return task;
    },
    { changes: ['tasks', 'dead-tasks'] },
  );
};

/** Changes the scheduled time of an ENQUEUED task. */
export const useReschedule = (id: string) =>
  useChange((scheduledAt: string) => client.tasks.reschedule(id, scheduledAt));

/** Changes the priority of an ENQUEUED task. */
export const useSetPriority = (id: string) =>
  useChange((priority: number) => client.tasks.setPriority(id, priority));

type TaskSetting = Pick<TaskDetail, 'scheduledAt'> | Pick<TaskDetail, 'priority'>;

/** Gives a task its previous time or priority, unless somebody has replaced the value that this tab has set. */
export const undoTaskChange = async (id: string, own: TaskSetting, before: TaskSetting): Promise<void> => {
  const present = await client.tasks.get(id);
  const has = (setting: TaskSetting): boolean =>
    'priority' in setting
      ? present.priority === setting.priority
      : present.scheduledAt === setting.scheduledAt;
  if (has(before)) return;
  if (!has(own)) throw new Error(`Task ${id} has changed again since, so it stays as it is.`);
  await ('priority' in before
    ? client.tasks.setPriority(id, before.priority)
    : client.tasks.reschedule(id, before.scheduledAt));
};

/** A task with its payload as JSON text. */
type TypedTask = Omit<NewTask, 'payload'> & { readonly payload: string };

/** Enqueues a task. */
export const useEnqueue = (queue: string) =>
  useChange(({ payload, ...task }: TypedTask) =>
    payloadClient().tasks.enqueue(queue, { ...task, payload: new JsonText(payload) }),
  );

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

/** Deletes a task in any state. Only the calls for several tasks take a reason. */
export const useDeleteTask = ({ id, state }: Pick<TaskDetail, 'id' | 'state'>) =>
  useChange(async ({ reason }: Reasoned) => {
    if (reason === undefined) return await client.tasks.delete(id);
    const { results } = await (state === 'DEAD'
      ? client.deadTasks.delete([id], { reason })
      : client.tasks.deleteBatch([id], { reason }));
    for (const result of results) if (result.status !== 'ok') throw new Error(result.detail);
  });

/** A search for a text reads many rows, so it is repeated less often. */
const textRefreshMs = 15_000;

const hasTexts = (q: string): boolean => compileFilter(q).texts.length > 0;

/** The task whose id is the filter comes first, however old it is. */
const searchPage = async (
  q: string,
  cursor: string | undefined,
  signal: AbortSignal,
): Promise<SearchedPage<FoundTask>> => {
  const isFirstOfId = cursor === undefined && taskId.safeParse(q).success;
  const task = isFirstOfId ? (await client.search.suggestions(q, { signal })).task : null;
  const page = await client.search.tasks({ q, limit: pageSize, cursor }, { signal });
  return { ...page, items: [...(task === null ? [] : [task]), ...page.items.filter(({ id }) => id !== q)] };
};

/** The tasks that match a filter, newest first. */
export const useTasks = (q: string) => {
  const { queue, state } = compileFilter(q).values;
  return useLiveList(['tasks', 'list', q], ({ cursor }, { signal }) => searchPage(q, cursor, signal), idOf, {
    changes: ['tasks'],
    queue,
    minIntervalMs: hasTexts(q) && state !== 'IN_PROGRESS' ? textRefreshMs : undefined,
  });
};

/** The task, queues and threads that a text may mean: read once, and not for an empty text. */
export const useSuggestions = (text: string, limitKeys = false) =>
  useQuery({
    queryKey: ['search', 'suggestions', text, limitKeys],
    queryFn: ({ signal }) => client.search.suggestions(text, { limitKeys, signal }),
    enabled: text !== '',
    meta: { isLive: false },
  });

/** A typed text as a filter: itself if it is one, else one word, such as the id `order:7`. */
export const filterOf = (text: string): string =>
  compileFilter(text).issues.length === 0 ? text : formatFilterPart({ key: '', value: text });

/** The newest tasks that one call finds for a filter: read once, and not without a filter. */
export const useFirstMatches = (q: string | null) =>
  useQuery({
    queryKey: ['search', 'first', q],
    queryFn: ({ signal }) => client.search.tasks({ q: q ?? '', limit: limits.suggestions }, { signal }),
    enabled: q !== null,
    meta: { isLive: false },
  });

/** The operator's saved views, and those that others share. */
export const useViews = () => useRead(['views'], (options) => client.views.list(options), { changes: [] });

/** Saves a view, or replaces the operator's view of that name. */
export const useSaveView = () => useChange((view: NewView) => client.views.save(view));

/** Deletes a saved view. */
export const useDeleteView = (id: string) => useChange(() => client.views.delete(id));
