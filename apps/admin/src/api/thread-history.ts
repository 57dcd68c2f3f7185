import {
  entriesOf,
  limits,
  type HistoryEntry,
  type HistorySummary,
  type ThreadHistory,
  type ThreadRun,
} from '@spool/contracts';
import { useInfiniteQuery, useQuery, useQueryClient, type InfiniteData } from '@tanstack/react-query';
import { useMemo } from 'react';
import { client } from './client.js';
import { membersAndHolds, type ThreadKey } from './threads.js';

export const keyOfRun = ({ taskId, attempt }: ThreadRun): string => `${taskId}/${attempt}`;

/** Puts the current newest runs before the runs that were read earlier. */
const mergeRuns = (newest: readonly ThreadRun[], earlier: readonly ThreadRun[]): ThreadRun[] => {
  const known = new Set(newest.map(keyOfRun));
  return [...newest, ...earlier.filter((run) => run.endedAt !== null && !known.has(keyOfRun(run)))];
};

type HistoryPages = InfiniteData<ThreadHistory, string | undefined>;

/** What has changed since the pages were read. */
type Appended = Pick<ThreadHistory, 'items' | 'summary'>;

/** An entry may be committed this long after its time, so that each read overlaps the one before. */
const overlapMs = 60_000;
/** Beyond this number of appended runs the history is read anew. */
const maxAppendedRuns = 2_000;

/** The time from which entries may be missing; undefined when none is known. */
const missingFrom = ([latest]: readonly HistoryEntry[]): string | undefined => {
  if (latest === undefined) return undefined;
  const at = 'kind' in latest ? latest.at : (latest.endedAt ?? latest.startedAt);
  return new Date(Date.parse(at) - overlapMs).toISOString();
};

/** A restore, an undo and an erasure remove older entries and add none, so only the counts tell of them. */
const hasLostEntries = (before: HistorySummary | undefined, now: HistorySummary | undefined): boolean =>
  (['completed', 'notCompleted', 'restarted'] as const).some(
    (name) => (now?.[name] ?? 0) < (before?.[name] ?? 0),
  );

/**
 * The attempts and events of a thread. New attempts are appended, and older entries are loaded in pages. After an event
 * the pages are read again, because a deletion also changes the earlier entries of its task.
 */
export const useThreadHistory = ({ threadId, queue }: ThreadKey) => {
  const queryClient = useQueryClient();
  const keyOf = (part: string) => ['threads', 'history', threadId, queue, part];
  const fetchPage = (
    query: { cursor?: string | undefined; from?: string | undefined },
    signal: AbortSignal,
  ) =>
    client.threads.history(threadId, { queue, limit: limits.listItems, summary: true, ...query }, { signal });
  const pages = useInfiniteQuery({
    queryKey: keyOf('pages'),
    queryFn: ({ pageParam, signal }) => fetchPage({ cursor: pageParam }, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor ?? undefined,
    staleTime: Infinity,
    meta: { isLive: false },
  });
  const newest = useQuery({
    queryKey: keyOf('now'),
    enabled: pages.data !== undefined,
    meta: { ...membersAndHolds },
    queryFn: async ({ signal }): Promise<Appended> => {
      const appended = queryClient.getQueryData<Appended>(keyOf('now'));
      const first = queryClient.getQueryData<HistoryPages>(keyOf('pages'))?.pages[0];
      const [before, events] = [appended?.items ?? [], first?.events ?? []];
      const from = missingFrom(entriesOf({ items: mergeRuns(before, first?.items ?? []), events }));
      const { summary, ...fresh } = await fetchPage({ from }, signal);
      const items = mergeRuns(fresh.items, before);
      const hasOnlyNewRuns =
        JSON.stringify(fresh.events) === JSON.stringify(events.filter(({ at }) => at >= (from ?? ''))) &&
        !hasLostEntries((appended ?? first)?.summary, summary);
      if (hasOnlyNewRuns && fresh.nextCursor === null && items.length <= maxAppendedRuns)
        return { items, summary };
      // A refetch would cancel the read of older entries that the operator has asked for.
      if (queryClient.isFetching({ queryKey: keyOf('pages') }) > 0)
        await pages.refetch({ cancelRefetch: false });
      await pages.refetch({ throwOnError: true });
      return { items: fresh.items.filter(({ endedAt }) => endedAt === null), summary };
    },
  });
  const merged = useMemo(() => {
    const loaded = pages.data?.pages ?? [];
    const events = loaded.flatMap((page) => page.events ?? []);
    const runs = mergeRuns(
      newest.data?.items ?? [],
      loaded.flatMap(({ items }) => items),
    );
    const goneIds = new Set(events.flatMap(({ taskId, taskGone }) => (taskGone && taskId) ?? []));
    return { runs, entries: entriesOf({ items: runs, events }), goneIds };
  }, [newest.data, pages.data]);
  return {
    ...merged,
    pages,
    summary: (newest.data ?? pages.data?.pages[0])?.summary,
    lookedBackTo: pages.data?.pages.at(-1)?.lookedBackTo ?? null,
  };
};

export type ReadHistory = ReturnType<typeof useThreadHistory>;
