import type { SearchedPage } from '@spool/contracts';
import {
  hashKey,
  useInfiniteQuery,
  useQuery,
  useQueryClient,
  type InfiniteData,
} from '@tanstack/react-query';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { LiveScope } from './live-updates.js';

/** The number of rows in a page of a list. */
export const pageSize = 100;
/** A list that is no longer shown stays cached for this long, so that Back shows it at once. */
const inactiveListMs = 30_000;

type FetchPage<Row> = (
  page: { readonly limit: number; readonly cursor: string | undefined },
  options: { readonly signal: AbortSignal },
) => Promise<SearchedPage<Row>>;

/** The shown rows, compared with the current state of the list. */
interface MergedRows<Row> {
  /** The shown rows in their shown order, with current values. */
  readonly rows: readonly Row[];
  /** The keys of shown rows that are no longer in the list. */
  readonly removed: ReadonlySet<string>;
  /** The number of rows that are in the list and not shown. */
  readonly newCount: number;
  /** Whether the order of the list differs from the shown order. */
  readonly isReordered: boolean;
}

/** A search that has not yet found a page of rows, nor reached the end. */
export interface UnfinishedSearch {
  readonly lookedBackTo: string | undefined;
  readonly isStopped: boolean;
  readonly setStopped: (isStopped: boolean) => void;
}

/** A list whose rows keep their position while their values are kept current. */
export interface LiveList<Row> extends MergedRows<Row> {
  readonly keyOf: (row: Row) => string;
  readonly isLoading: boolean;
  /** The error of the first load; the list is then empty. */
  readonly loadError: Error | null;
  /** The error of the last refresh; the rows are still shown. */
  readonly refreshError: Error | null;
  readonly updatedAtMs: number;
  readonly hasMore: boolean;
  readonly isLoadingMore: boolean;
  readonly loadMoreError: Error | null;
  readonly loadMore: () => void;
  readonly search: UnfinishedSearch | null;
  /** Replaces the shown rows by the current state of the list. */
  readonly showNew: () => void;
  /** Fetches the list from its beginning, with every change that was made before the call. */
  readonly reload: () => void;
  readonly retry: () => void;
  /** Sets the range of rows on the screen; refreshes include it. */
  readonly setVisible: (first: number, last: number) => void;
}

/** A fetched part of a list, and the range of shown rows that it replaces. */
export interface FreshPart<Row> {
  readonly items: readonly Row[];
  readonly isLast: boolean;
  readonly from: number;
  readonly to: number;
}

interface ShownRows<Row> {
  readonly rows: readonly Row[];
  readonly isComplete: boolean;
}

const isAscending = (numbers: readonly number[]): boolean =>
  numbers.every((number, index) => index === 0 || number > (numbers[index - 1] ?? 0));

/** Unknown rows after the last known one belong to pages that are not loaded, unless the whole list is. */
const countNew = (freshKeys: readonly string[], shown: ReadonlySet<string>, isComplete: boolean): number => {
  const lastKnown = freshKeys.findLastIndex((key) => shown.has(key));
  const end = isComplete || lastKnown < 0 ? freshKeys.length : lastKnown;
  return freshKeys.slice(0, end).filter((key) => !shown.has(key)).length;
};

/** Returns the shown rows before the last known one that the part no longer contains. */
const findRemoved = (shownKeys: readonly string[], fresh: ReadonlySet<string>, isLast: boolean): string[] => {
  const lastKnown = shownKeys.findLastIndex((key) => fresh.has(key));
  const end = isLast ? shownKeys.length : lastKnown + 1;
  return shownKeys.slice(0, end).filter((key) => !fresh.has(key));
};

/**
 * Updates the shown rows in place, marks removed rows and counts new ones. No row moves. The first part is the head of
 * the list; others may follow.
 */
export const mergeRows = <Row>(
  shown: ShownRows<Row>,
  parts: readonly FreshPart<Row>[],
  keyOf: (row: Row) => string,
): MergedRows<Row> => {
  const shownKeys = shown.rows.map(keyOf);
  const positions = new Map(shownKeys.map((key, index) => [key, index]));
  const fresh = new Map(parts.flatMap(({ items }) => items.map((row) => [keyOf(row), row] as const)));
  const headKeys = parts[0]?.items.map(keyOf) ?? [];
  const removed = parts.flatMap(({ from, to, isLast, items }) =>
    findRemoved(shownKeys.slice(from, to), new Set(items.map(keyOf)), isLast),
  );
  return {
    rows: shown.rows.map((row, index) => fresh.get(shownKeys[index] ?? '') ?? row),
    removed: new Set(removed.filter((key) => !fresh.has(key))),
    newCount: countNew(headKeys, new Set(shownKeys), shown.isComplete),
    isReordered: !isAscending(headKeys.flatMap((key) => positions.get(key) ?? [])),
  };
};

type LoadedPages<Row> = InfiniteData<SearchedPage<Row>, string | undefined>;

const pageRanges = <Row>({ pages, pageParams }: LoadedPages<Row>) => {
  let from = 0;
  return pages.map(({ items }, index) => {
    const range = { index, from, to: from + items.length, cursor: pageParams[index] };
    from = range.to;
    return range;
  });
};

/** The last page replaces every shown row after it, too: those of pages that the list no longer has. */
const freshPart = <Row>(
  { items, nextCursor }: SearchedPage<Row>,
  from: number,
  to: number,
): FreshPart<Row> => ({
  items,
  isLast: nextCursor === null,
  from,
  to: nextCursor === null ? Infinity : to,
});

/** The current state of a list: its head, and the parts of it that are on the screen. */
interface FreshList<Row> {
  readonly head: SearchedPage<Row>;
  readonly parts: readonly FreshPart<Row>[];
}

const freshHead = <Row>(head: SearchedPage<Row>): FreshList<Row> => ({
  head,
  parts: [freshPart(head, 0, head.items.length)],
});

const keysOf = (queryKey: readonly unknown[]) => ({
  pages: [...queryKey, 'pages'],
  fresh: [...queryKey, 'now'],
});

const useLoadedPages = <Row>(queryKey: readonly unknown[], fetchPage: FetchPage<Row>) => {
  const queryClient = useQueryClient();
  return useInfiniteQuery<SearchedPage<Row>, Error, LoadedPages<Row>, readonly unknown[], string | undefined>(
    {
      queryKey: keysOf(queryKey).pages,
      queryFn: async ({ pageParam, signal }) => {
        const page = await fetchPage({ limit: pageSize, cursor: pageParam }, { signal });
        if (pageParam === undefined) queryClient.setQueryData(keysOf(queryKey).fresh, freshHead(page));
        return page;
      },
      initialPageParam: undefined,
      getNextPageParam: (page) => page.nextCursor ?? undefined,
      staleTime: Infinity,
      gcTime: inactiveListMs,
      // A deep comparison of all loaded rows with each new page would block the scrolling.
      structuralSharing: false,
      meta: { isLive: false },
    },
  );
};

interface ShownPages<Row> {
  readonly scope: LiveScope;
  readonly loaded: LoadedPages<Row> | undefined;
  readonly visible: { readonly current: readonly [number, number] };
}

/** A page of a long search costs a scan, so few of them are read again, and seldom. */
const searchRefresh = { maxPages: 4, minIntervalMs: 15_000 };

const useFreshList = <Row>(
  queryKey: readonly unknown[],
  fetchPage: FetchPage<Row>,
  { loaded, visible, scope }: ShownPages<Row>,
) =>
  useQuery({
    queryKey: keysOf(queryKey).fresh,
    enabled: loaded !== undefined,
    gcTime: inactiveListMs,
    structuralSharing: false,
    meta:
      loaded?.pages.some(({ lookedBackTo }) => lookedBackTo !== undefined) === true
        ? { ...scope, minIntervalMs: searchRefresh.minIntervalMs }
        : { ...scope },
    queryFn: async ({ signal }): Promise<FreshList<Row>> => {
      const ranges = loaded === undefined ? [] : pageRanges(loaded);
      const [first, last] = visible.current;
      const shown = ranges
        .filter(({ index, from, to }) => index > 0 && from < to && from <= last && to > first)
        .slice(0, searchRefresh.maxPages);
      const fetch = (cursor?: string) => fetchPage({ limit: pageSize, cursor }, { signal });
      const [head, ...others] = await Promise.all([fetch(), ...shown.map(({ cursor }) => fetch(cursor))]);
      const parts = others.map((page, index) =>
        freshPart(page, shown[index]?.from ?? 0, shown[index]?.to ?? 0),
      );
      return { head, parts: [freshPart(head, 0, ranges[0]?.to ?? 0), ...parts] };
    },
  });

const noRows = { rows: [], removed: new Set<string>(), newCount: 0, isReordered: false };

const mergeLoaded = <Row>(
  loaded: LoadedPages<Row> | undefined,
  fresh: FreshList<Row> | undefined,
  keyOf: (row: Row) => string,
): MergedRows<Row> => {
  if (loaded === undefined) return noRows;
  const rows = loaded.pages.flatMap((page) => page.items);
  const isComplete = loaded.pages.at(-1)?.nextCursor === null;
  return mergeRows({ rows, isComplete }, fresh?.parts ?? [], keyOf);
};

/** Whether the last page has left the list short of its next full page of rows. */
export const isSearchUnfinished = (pages: readonly SearchedPage<unknown>[]): boolean => {
  const last = pages.at(-1);
  if (last === undefined || last.nextCursor === null) return false;
  const total = pages.reduce((sum, { items }) => sum + items.length, 0);
  return last.items.length <= total % pageSize;
};

/** The service searches for a bounded time per request. This sends the further requests, until it is stopped. */
const useSearch = <Row>(
  queryKey: readonly unknown[],
  { data, isFetching, isError, fetchNextPage }: ReturnType<typeof useLoadedPages<Row>>,
): UnfinishedSearch | null => {
  const key = hashKey(queryKey);
  const [stoppedKey, setStoppedKey] = useState<string | null>(null);
  const pages = data?.pages ?? [];
  const isUnfinished = isSearchUnfinished(pages);
  const isStopped = stoppedKey === key;
  const nextCursor =
    isUnfinished && !isStopped && !isFetching && !isError ? pages.at(-1)?.nextCursor : undefined;
  useEffect(() => {
    if (nextCursor !== undefined) void fetchNextPage({ cancelRefetch: false });
  }, [nextCursor, fetchNextPage]);
  if (!isUnfinished) return null;
  return {
    isStopped,
    lookedBackTo: pages.findLast(({ lookedBackTo }) => lookedBackTo !== undefined)?.lookedBackTo,
    setStopped: (stops) => setStoppedKey(stops ? key : null),
  };
};

/**
 * Loads a list and keeps it current. Rows do not move; new rows are counted until {@link LiveList.showNew}. `queryKey`
 * identifies the list and its filter; `keyOf` must be the same function at every call. The list is read again after the
 * changes of its scope.
 */
export const useLiveList = <Row>(
  queryKey: readonly unknown[],
  fetchPage: FetchPage<Row>,
  keyOf: (row: Row) => string,
  scope: LiveScope = {},
): LiveList<Row> => {
  const queryClient = useQueryClient();
  const visible = useRef<readonly [number, number]>([0, 0]);
  const pages = useLoadedPages(queryKey, fetchPage);
  const loaded = pages.data;
  const search = useSearch(queryKey, pages);
  const fresh = useFreshList(queryKey, fetchPage, { loaded, visible, scope });
  const merged = useMemo(() => mergeLoaded(loaded, fresh.data, keyOf), [loaded, fresh.data, keyOf]);
  const showNew = () => {
    const head = fresh.data?.head;
    if (head === undefined) return;
    const keys = keysOf(queryKey);
    queryClient.setQueryData<FreshList<Row>>(keys.fresh, freshHead(head));
    queryClient.setQueryData<LoadedPages<Row>>(keys.pages, { pages: [head], pageParams: [undefined] });
  };
  const areAllRemoved =
    merged.rows.length === merged.removed.size && (fresh.data?.head.items.length ?? 0) > 0;
  useEffect(() => {
    if (areAllRemoved) showNew();
  });
  return {
    ...merged,
    keyOf,
    isLoading: loaded === undefined && pages.error === null,
    loadError: loaded === undefined ? pages.error : null,
    refreshError: fresh.error,
    updatedAtMs: Math.max(fresh.dataUpdatedAt, pages.dataUpdatedAt),
    hasMore: pages.hasNextPage,
    isLoadingMore: pages.isFetchingNextPage,
    loadMoreError: pages.isFetchNextPageError ? pages.error : null,
    loadMore: () => {
      if (pages.hasNextPage && !pages.isFetchingNextPage) void pages.fetchNextPage();
    },
    search,
    showNew,
    reload: () => void pages.refetch(),
    retry: () => void (loaded === undefined ? pages.refetch() : fresh.refetch()),
    setVisible: (first, last) => {
      visible.current = [first, last];
    },
  };
};
