import { Button } from '@mantine/core';
import { counted, limitKeySort, type LimitKeyPage, type LimitKeySort } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useLimitKeys } from '../../api/limit-keys.js';
import { limitKeysSearch, type LimitKeysSearch } from '../../features/addresses/search.js';
import { CountedAt, KeyTable, LowerBounds } from '../../features/limit-keys/key-table.js';
import { QueueFilter } from '../../features/queues/queue-filter.js';
import { EmptyNotice } from '../../features/reads/live-table.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { ChoiceFilter, TextFilter } from '../../ui/forms/filters.js';
import { Page } from '../../ui/page/page.js';
import { Scroller } from '../../ui/tables/scroller.js';

const route = getRouteApi('/console/limit-keys');

const sortLabels: Readonly<Record<Exclude<LimitKeySort, 'trouble'>, string>> = {
  ready: 'Most ready',
  waiting: 'Most waiting',
  scheduled: 'Most scheduled',
  backoff: 'Most in backoff',
  paused: 'Most in a paused queue',
  running: 'Most running',
  failing: 'Most failing',
  dead: 'Most dead',
  wait: 'Oldest ready task',
};

interface SearchProps {
  readonly search: LimitKeysSearch;
}

const Filters = ({ search: { prefix, key, queue, show, sort } }: SearchProps) => {
  const navigate = route.useNavigate();
  const change = (to: Partial<Record<keyof LimitKeysSearch, string | undefined>>) =>
    void navigate({
      search: (before) => limitKeysSearch.parse({ ...before, ...to, cursor: undefined }),
      replace: true,
    });
  return (
    <search className="filters" aria-label="Filter limit keys">
      <TextFilter
        label="Begins with"
        keepsSpaces
        value={prefix}
        onChange={(text) => change({ prefix: text, key: undefined })}
      />
      <TextFilter
        label="Complete key"
        keepsSpaces
        value={key}
        onChange={(text) => change({ key: text, prefix: undefined })}
      />
      <QueueFilter value={queue} onChange={(name) => change({ queue: name })} />
      <ChoiceFilter
        label="Show"
        all="All keys"
        value={show}
        choices={[{ value: 'overridden', label: 'Paused or limited' }]}
        onChange={(value) => change({ show: value })}
      />
      <ChoiceFilter
        label="Sort by"
        all="Worst first"
        value={sort}
        choices={limitKeySort
          .exclude(['trouble'])
          .options.map((value) => ({ value, label: sortLabels[value] }))}
        onChange={(value) => change({ sort: value })}
      />
    </search>
  );
};

interface ListProps extends SearchProps {
  readonly page: LimitKeyPage;
}

const Paging = ({ search, page: { nextCursor } }: ListProps) => {
  const navigate = route.useNavigate();
  if (search.cursor === undefined && nextCursor === null) return null;
  const look = { variant: 'default', size: 'compact-xs' };
  const open = (cursor?: string) => void navigate({ search: { ...search, cursor } });
  return (
    <Button.Group ml="auto">
      <Button {...look} aria-label="First page" disabled={search.cursor === undefined} onClick={() => open()}>
        First
      </Button>
      <Button
        {...look}
        aria-label="Next page"
        disabled={nextCursor === null}
        onClick={() => open(nextCursor ?? undefined)}
      >
        Next
      </Button>
    </Button.Group>
  );
};

const NoKeys = ({ search: { queue, prefix, key, show }, page }: ListProps) => {
  if (page.total > 0)
    return <EmptyNotice title="The list has become shorter">Go to the first page.</EmptyNotice>;
  return (
    <EmptyNotice
      title={(queue ?? prefix ?? key ?? show) === undefined ? 'Nothing here yet' : 'Nothing matches'}
    >
      A task’s limitKey names its customer. A key is listed while it has an enqueued, running or dead task, a
      pause or its own limits.
    </EmptyNotice>
  );
};

const List = ({ search, page }: ListProps) => (
  <>
    <LowerBounds page={page} />
    <Scroller className="list-region" restorationId="list Limit keys">
      <div className="list-line">
        <span className="faint">
          {page.items.length < page.total && `${page.items.length} of `}
          {counted(page.total, 'row')}
        </span>
        <CountedAt page={page} />
        <Paging search={search} page={page} />
      </div>
      {page.items.length === 0 ? (
        <NoKeys search={search} page={page} />
      ) : (
        <KeyTable page={page} hasQueues sort={search.sort} />
      )}
    </Scroller>
  </>
);

/** Each limit key in each queue with the counts of its tasks, the worst first. */
export const LimitKeysPage = () => {
  const search = route.useSearch();
  const { queue, prefix, key, show, sort, cursor } = search;
  const overridden = show === 'overridden' || undefined;
  const query = useLimitKeys({ queue, prefix, limitKey: key, overridden, sort, cursor });
  return (
    <Page title="Limit keys" isFullHeight>
      <Filters search={search} />
      <QueryResult query={query}>
        {(page) => <List key={JSON.stringify(search)} search={search} page={page} />}
      </QueryResult>
    </Page>
  );
};
