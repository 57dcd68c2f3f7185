import { Button, Loader } from '@mantine/core';
import { counted } from '@spool/contracts';
import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { pageSize, type LiveList, type UnfinishedSearch } from '../../api/live/live-list.js';
import { DataTable, RowSkeletons, type DataTableProps } from '../../ui/tables/data-table.js';
import { Scroller, useHover } from '../../ui/tables/scroller.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { ErrorNotice, StaleNotice } from './query-result.js';

interface LiveTableProps<Row> extends Pick<
  DataTableProps<Row>,
  'label' | 'columns' | 'selection' | 'rowName' | 'openKey' | 'onOpen'
> {
  readonly list: LiveList<Row>;
  /** Whether a filter is set; an empty list then reports that nothing matches. */
  readonly isFiltered?: boolean;
  readonly emptyText: ReactNode;
  /** Shown below the notice that a filter has no match. */
  readonly noMatchHint?: ReactNode;
  /** Fills the page and scrolls by itself; otherwise the list scrolls with the page. */
  readonly isFullHeight?: boolean;
}

/** Takes the place of a list without rows. */
export const EmptyNotice = ({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}) => (
  <div className="notice">
    <h2>{title}</h2>
    <div className="notice-text">{children}</div>
  </div>
);

const SearchProgress = ({ lookedBackTo, isStopped, setStopped }: UnfinishedSearch) => (
  <div className="search-progress">
    {!isStopped && <Loader size={12} aria-hidden />}
    <span>
      <output>{isStopped ? 'Stopped.' : 'Searching.'}</output>
      {lookedBackTo !== undefined && (
        <>
          {' '}
          Looked back to <AbsoluteTime at={lookedBackTo} />
        </>
      )}
    </span>
    <Button size="compact-xs" variant="default" onClick={() => setStopped(!isStopped)}>
      {isStopped ? 'Continue' : 'Stop'}
    </Button>
  </div>
);

/** A line of its own, so that the button covers no row and moves none. */
const ListLine = <Row,>({ list }: { readonly list: LiveList<Row> }) => {
  const { rows, removed, hasMore, newCount, isReordered, showNew } = list;
  const search = list.loadMoreError === null ? list.search : null;
  const count = newCount >= pageSize ? `${pageSize}+` : newCount;
  return (
    <div className="list-line">
      <span className="faint row-count">
        {!hasMore && rows.length > 0 && counted(rows.length - removed.size, 'row')}
      </span>
      {search !== null && <SearchProgress {...search} />}
      {(newCount > 0 || isReordered) && (
        <Button size="compact-xs" radius="xl" onClick={showNew}>
          {newCount > 0 ? `${count} new` : 'New order'}
        </Button>
      )}
    </div>
  );
};

/** The distance from the end of the list at which the next page is loaded. */
const loadMargin = '800px';

/** Returns a ref for the end of a list. It loads the next page when the end comes near the screen. */
const useLoadMoreRef = <Row,>({ loadMore, hasMore, loadMoreError, rows }: LiveList<Row>) => {
  const isEnabled = hasMore && loadMoreError === null && rows.length > 0;
  const loadedCount = rows.length;
  const current = useRef(loadMore);
  useEffect(() => {
    current.current = loadMore;
  });
  const observer = useRef<IntersectionObserver | null>(null);
  return useCallback(
    (end: Element | null) => {
      observer.current?.disconnect();
      // A new page changes `loadedCount` and with it this ref: the end is then observed again.
      if (end === null || !isEnabled || loadedCount === 0) return;
      observer.current = new IntersectionObserver(
        ([entry]) => {
          if (entry?.isIntersecting === true) current.current();
        },
        { root: end.closest('.list-region, .page'), rootMargin: loadMargin },
      );
      observer.current.observe(end);
    },
    [isEnabled, loadedCount],
  );
};

const LoadMore = <Row,>({ list }: { readonly list: LiveList<Row> }) => {
  const end = useLoadMoreRef(list);
  if (!list.hasMore) return null;
  if (list.loadMoreError !== null) {
    return <StaleNotice error={list.loadMoreError} onRetry={list.loadMore} since={list.updatedAtMs} />;
  }
  if (list.search !== null) return null;
  return (
    <div className="load-more" ref={end}>
      <Button variant="default" loading={list.isLoadingMore} onClick={list.loadMore}>
        Load more
      </Button>
    </div>
  );
};

const LoadedRows = <Row,>(props: LiveTableProps<Row> & { readonly isHovered: boolean }) => {
  const { list, isFiltered = false, emptyText, noMatchHint, isHovered, ...table } = props;
  const keepsRemoved = isHovered && list.removed.size < list.rows.length;
  const rows =
    keepsRemoved || list.removed.size === 0
      ? list.rows
      : list.rows.filter((row) => !list.removed.has(list.keyOf(row)));
  if (rows.length > 0)
    return (
      <DataTable
        {...table}
        rows={rows}
        rowKey={list.keyOf}
        removed={list.removed}
        onVisible={list.setVisible}
      />
    );
  if (list.hasMore)
    return <EmptyNotice title="No match so far">The search has not finished.{noMatchHint}</EmptyNotice>;
  return isFiltered ? (
    <EmptyNotice title="Nothing matches">Remove a filter to see more.{noMatchHint}</EmptyNotice>
  ) : (
    <EmptyNotice title="Nothing here yet">{emptyText}</EmptyNotice>
  );
};

/**
 * A list in every state: loading, failed, empty, stale, and with more to load. New rows wait behind a button. Removed
 * rows stay, crossed out, while the mouse is over the list.
 */
export const LiveTable = <Row,>(props: LiveTableProps<Row>) => {
  const { list, isFullHeight = false } = props;
  const [isHovered, setHovered] = useState(false);
  const [part, setPart] = useState<HTMLElement | null>(null);
  useHover(part, setHovered);
  if (list.loadError !== null) return <ErrorNotice error={list.loadError} onRetry={list.retry} />;
  if (list.isLoading) {
    return (
      <div className={isFullHeight ? 'list-region' : 'list-part'}>
        <div className="list-line" />
        <RowSkeletons columns={props.columns} hasSelection={props.selection !== undefined} />
      </div>
    );
  }
  const content = (
    <>
      <ListLine list={list} />
      <LoadedRows {...props} isHovered={isHovered} />
      <LoadMore list={list} />
    </>
  );
  return (
    <>
      {list.refreshError !== null && (
        <StaleNotice error={list.refreshError} onRetry={list.retry} since={list.updatedAtMs} />
      )}
      {isFullHeight ? (
        <Scroller className="list-region" restorationId={`list ${props.label}`} onHover={setHovered}>
          {content}
        </Scroller>
      ) : (
        <div className="list-part" ref={setPart}>
          {content}
        </div>
      )}
    </>
  );
};
