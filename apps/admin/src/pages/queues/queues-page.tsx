import { formatCount, type Queue } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { useFirstActivity, useProblems } from '../../api/monitoring.js';
import { maxReadOverrides, useAllOverrides } from '../../api/overrides.js';
import { queueSort, type QueueSort } from '../../api/queue-sort.js';
import { useQueueList } from '../../api/queues.js';
import { useMissingPermission } from '../../api/session.js';
import { QueueLink } from '../../features/addresses/links.js';
import { WriteProblems } from '../../features/problems/subject-problems.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { PartUnknown } from '../../features/reads/query-result.js';
import { phaseMeanings, StatusBadge } from '../../features/tasks/task-status.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { ChoiceFilter, TextFilter } from '../../ui/forms/filters.js';
import { Page, PageActions } from '../../ui/page/page.js';
import { actionsColumn, countColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { Count, IsolatedText } from '../../ui/text/text.js';
import {
  Depths,
  PausedKeysOfQueue,
  ProblemsOfQueue,
  QueueExtras,
  Rate,
  WorkerCount,
  type RateName,
} from './queue-cells.js';
import { CreatePanel } from './queue-form.js';
import { PauseControl } from './queue-page.js';

const route = getRouteApi('/console/queues');

const countWidth = 66;
const rateWidth = 54;

const rateColumn = (name: string, rateName: RateName): Column<Queue> => ({
  name,
  width: rateWidth,
  align: 'end',
  showsOnPhone: false,
  cell: (queue) => <Rate name={queue.name} rateName={rateName} />,
});

const nameColumn: Column<Queue> = {
  name: 'Queue',
  namesOf: ({ name }) => [name],
  hasOwnLineOnPhone: true,
  cell: ({ name, paused, pauseReason, breakerStatus }) => (
    <span className="with-paused-keys">
      <span className="member queue-name" title={name}>
        <QueueLink queue={name} />
        <ProblemsOfQueue name={name} />
        {breakerStatus?.state === 'open' && <StatusBadge status="paused" label="breaker open" />}
        {paused && <StatusBadge status="paused" />}
        {pauseReason !== null && <IsolatedText className="faint" title={pauseReason} text={pauseReason} />}
      </span>
      <PausedKeysOfQueue name={name} />
    </span>
  ),
};

const deadColumn: Column<Queue> = {
  name: 'Dead',
  width: countWidth,
  align: 'end',
  cell: ({ name, counts: { dead } }) =>
    dead === 0 ? (
      <Count count={0} />
    ) : (
      <Link to="/dlq" search={{ queue: name }} className="dead-count">
        {formatCount(dead)}
      </Link>
    ),
};

const activityColumns: readonly Column<Queue>[] = [
  {
    name: 'Depth, 1 h',
    width: 94,
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: ({ name }) => <Depths name={name} />,
  },
  rateColumn('In/s', 'enqueuedPerSecond'),
  rateColumn('Out/s', 'finishedPerSecond'),
  {
    name: 'Workers',
    width: 66,
    align: 'end',
    showsOnPhone: false,
    cell: ({ name }) => <WorkerCount name={name} />,
  },
];

const columns: readonly Column<Queue>[] = [
  nameColumn,
  ...activityColumns,
  countColumn('Ready', ({ counts }) => counts.ready, { meaning: phaseMeanings.ready, width: countWidth }),
  countColumn('Running', ({ counts }) => counts.inProgress, { width: countWidth, showsOnPhone: false }),
  countColumn('Waiting', ({ counts }) => counts.waiting, {
    meaning: phaseMeanings.waiting,
    width: countWidth,
  }),
  countColumn('Scheduled', ({ counts }) => counts.scheduled, {
    meaning: phaseMeanings.scheduled,
    width: 80,
    showsOnPhone: false,
  }),
  countColumn('Backoff', ({ counts }) => counts.backoff, {
    meaning: phaseMeanings.backoff,
    width: countWidth,
    showsOnPhone: false,
  }),
  deadColumn,
  timeColumn('Oldest ready', ({ oldestReadyAt }) => oldestReadyAt, { showsOnPhone: false }),
  actionsColumn(84, (queue) => <PauseControl queue={queue} />),
];

const sortLabels: Readonly<Record<QueueSort, string>> = {
  ready: 'Most ready',
  running: 'Most running',
  waiting: 'Most waiting',
  scheduled: 'Most scheduled',
  backoff: 'Most in backoff',
  dead: 'Most dead',
  oldest: 'Oldest ready task',
};

const SortChoice = ({ sort }: { readonly sort: QueueSort | undefined }) => {
  const navigate = route.useNavigate();
  return (
    <ChoiceFilter
      label="Sort by"
      all="Name"
      value={sort}
      choices={queueSort.options.map((value) => ({ value, label: sortLabels[value] }))}
      onChange={(value) =>
        void navigate({
          search: (before) => ({ ...before, sort: queueSort.safeParse(value).data }),
          replace: true,
        })
      }
    />
  );
};

/** Queues with their counts. */
export const QueuesPage = () => {
  const { create, name: namePart, sort } = route.useSearch();
  const navigate = route.useNavigate();
  const list = useQueueList(namePart, sort);
  const { activity, workers } = useFirstActivity();
  const problems = useProblems();
  const found = problems.data;
  const { data: overrides, error: overridesError } = useAllOverrides();
  const extras = useMemo(
    () => ({ names: list.rows.map(({ name }) => name), activity, workers, problems: found, overrides }),
    [list.rows, activity, workers, found, overrides],
  );
  const open = (name: string) => void navigate({ to: '/queues/$queue', params: { queue: name } });
  return (
    <Page
      title="Queues"
      isFullHeight
      aside={
        <PageActions>
          <ActionButton
            label="Create a queue"
            disabledReason={useMissingPermission('admin')}
            onClick={() => void navigate({ search: { name: namePart, sort, create: 'yes' } })}
          />
        </PageActions>
      }
      panel={
        create !== undefined && (
          <CreatePanel onClose={() => void navigate({ search: { name: namePart, sort } })} onCreated={open} />
        )
      }
    >
      <div className="filters">
        <TextFilter
          label="Name contains"
          value={namePart}
          onChange={(name) => void navigate({ search: (before) => ({ ...before, name }), replace: true })}
        />
        <SortChoice sort={sort} />
      </div>
      <WriteProblems />
      {found === undefined && problems.error !== null && (
        <PartUnknown name="Problems" error={problems.error} />
      )}
      {overrides === undefined && overridesError !== null && (
        <PartUnknown name="Paused keys" error={overridesError} />
      )}
      {overrides?.isWhole === false && (
        <p className="page-section faint">
          Over {formatCount(maxReadOverrides)} keys are paused or limited, so this list may miss paused keys.{' '}
          <Link to="/limit-keys" search={{ show: 'overridden' }}>
            Show all paused and limited keys
          </Link>
        </p>
      )}
      <QueueExtras value={extras}>
        <LiveTable
          isFullHeight
          label="Queues"
          columns={columns}
          list={list}
          isFiltered={namePart !== undefined}
          emptyText="Create the first queue here, or with PUT /v1/queues/orders."
          onOpen={({ name }) => open(name)}
        />
      </QueueExtras>
    </Page>
  );
};
