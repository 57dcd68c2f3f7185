import { formatCount, type Join } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useJoinList } from '../../api/joins.js';
import { JoinLink, queueColumn } from '../../features/addresses/links.js';
import { joinsSearch } from '../../features/addresses/search.js';
import { QueueFilter } from '../../features/queues/queue-filter.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { ChoiceFilter } from '../../ui/forms/filters.js';
import { Page } from '../../ui/page/page.js';
import { nameColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { JoinBadge, JoinBar } from './join-progress.js';

const describeCompleted = ({ counts: { live, completed, dead, removed } }: Join): string =>
  `${formatCount(completed)} of ${formatCount(live + completed + dead + removed)}`;

const joinColumns: readonly Column<Join>[] = [
  { name: 'Join', width: 72, idOf: ({ id }) => id, cell: ({ id }) => <JoinLink id={id} /> },
  nameColumn('Name', ({ name }) => name, { hasOwnLineOnPhone: true }),
  { name: 'State', width: 96, cell: (join) => <JoinBadge join={join} /> },
  queueColumn(),
  { name: 'Progress', cell: (join) => <JoinBar join={join} isSlim /> },
  { name: 'Completed', width: 140, align: 'end', showsOnPhone: false, cell: describeCompleted },
  timeColumn('Created', ({ createdAt }) => createdAt, { showsOnPhone: false }),
];

const states = [
  { value: 'open', label: 'Open' },
  { value: 'closed', label: 'Closed' },
];

const route = getRouteApi('/console/joins');

export const JoinsPage = () => {
  const { queue, state } = route.useSearch();
  const navigate = route.useNavigate();
  const filter = (change: object) =>
    void navigate({ search: joinsSearch.parse({ queue, state, ...change }) });
  return (
    <Page title="Joins" isFullHeight>
      <search className="filters" aria-label="Filter joins">
        <ChoiceFilter
          label="State"
          all="All"
          choices={states}
          value={state}
          onChange={(value) => filter({ state: value })}
        />
        <QueueFilter value={queue} onChange={(value) => filter({ queue: value })} />
      </search>
      <LiveTable
        isFullHeight
        label="Joins"
        columns={joinColumns}
        list={useJoinList({ queue, state })}
        isFiltered={(queue ?? state) !== undefined}
        emptyText="A join enqueues a final task when all tasks of a batch have ended. Create one with enqueueJoin, or with spool enqueue --join."
        onOpen={({ id }) => void navigate({ to: '/joins/$joinId', params: { joinId: id } })}
      />
    </Page>
  );
};
