import { useMediaQuery } from '@mantine/hooks';
import type {
  DeadTaskGroup,
  Operation,
  Page as ListPage,
  Queue,
  QueueCounts,
  ThreadSummary,
} from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useActivity } from '../../api/access.js';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { useProblems, useRecentErrors } from '../../api/monitoring.js';
import { useRecentOperations } from '../../api/operations.js';
import { useAllQueues } from '../../api/queues.js';
import { useOldestThreads } from '../../api/threads.js';
import { ErrorGroupTable } from '../../components/error-groups.js';
import { Member, threadColumn } from '../../components/links.js';
import { Page, Section } from '../../components/page.js';
import { FactSkeletons, PartResult, QueryResult } from '../../components/query-result.js';
import { RecentErrorsSection } from '../../components/recent-errors.js';
import { StatisticsSection, TaskCountTiles } from '../../components/statistics.js';
import { IsolatedText } from '../../components/text.js';
import { formatCount } from '../../format.js';
import { countColumn, DataTable, timeColumn, type Column } from '../../table/data-table.js';
import { ActivitySection, initialActivity } from '../audit/activity-section.js';
import { OperationBadge, OperationLink } from '../operations/operation-progress.js';
import { FirstSteps, NoQueueNotice } from './first-steps.js';
import { useFirstSteps } from './first-steps-progress.js';
import { HealthSummary } from './health-summary.js';

const noCounts: QueueCounts = {
  ready: 0,
  scheduled: 0,
  backoff: 0,
  waiting: 0,
  inProgress: 0,
  dead: 0,
  completed: 0,
};
const shownCounts = ['ready', 'inProgress', 'waiting', 'scheduled', 'backoff', 'dead'] as const;

const totalCounts = (queues: readonly Queue[]): QueueCounts => {
  const totals = { ...noCounts };
  for (const { counts } of queues) for (const name of shownCounts) totals[name] += counts[name];
  return totals;
};

const oldestReadyMs = (queues: readonly Queue[]): number | null => {
  const times = queues.flatMap(({ oldestReadyAt, paused }) =>
    oldestReadyAt === null || paused ? [] : [Date.parse(oldestReadyAt)],
  );
  return times.length === 0 ? null : Math.min(...times);
};

const threadColumns: readonly Column<ThreadSummary>[] = [
  threadColumn(),
  countColumn('Tasks', ({ size }) => size, { meaning: 'The tasks of the thread that wait or run.' }),
  {
    name: 'In progress',
    width: 170,
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: ({ inProgress }) => <Member member={inProgress} />,
  },
  timeColumn('Began', ({ since }) => since),
];

const operationColumns: readonly Column<Operation>[] = [
  {
    name: 'Operation',
    cell: (operation) => (
      <>
        <OperationLink operation={operation} />{' '}
        {operation.reason !== null && (
          <IsolatedText className="faint" title={operation.reason} text={operation.reason} />
        )}
      </>
    ),
  },
  { name: 'State', width: 110, cell: (operation) => <OperationBadge operation={operation} /> },
  {
    name: 'Processed',
    width: 120,
    align: 'end',
    cell: ({ done, total }) => `${formatCount(done)} of ${formatCount(total)}`,
  },
  timeColumn('Created', ({ createdAt }) => createdAt, { showsOnPhone: false }),
];

/** A part of the page: the first rows of a list. */
interface PartProps<Row> {
  readonly query: UseQueryResult<ListPage<Row>>;
}

const shownOperations = 5;

const RecentOperations = ({ query }: PartProps<Operation>) => (
  <Section title="Recent operations" aside={<Link to="/operations">All operations</Link>}>
    <PartResult query={query} name="Recent operations">
      {({ items }) =>
        items.length === 0 ? (
          <p className="faint section-text">There are no recent operations.</p>
        ) : (
          <DataTable
            label="Recent operations"
            columns={operationColumns}
            rows={items}
            rowKey={({ id }) => id}
          />
        )
      }
    </PartResult>
  </Section>
);

const shownGroups = 6;
const shownThreads = 6;

const TopErrors = ({ query }: PartProps<DeadTaskGroup>) => (
  <Section title="Top errors" aside={<Link to="/dlq">All dead tasks</Link>}>
    <PartResult query={query} name="Top errors">
      {({ items }) =>
        items.length === 0 ? (
          <p className="faint section-text">No task is dead.</p>
        ) : (
          <ErrorGroupTable groups={items} />
        )
      }
    </PartResult>
  </Section>
);

const OldestThreads = ({ query }: PartProps<ThreadSummary>) => (
  <Section title="Oldest threads" aside={<Link to="/threads">All threads</Link>}>
    <PartResult query={query} name="Oldest threads">
      {({ items, nextCursor }) =>
        items.length === 0 ? (
          <p className="faint section-text">
            {nextCursor === null
              ? 'No thread has a waiting or running task.'
              : 'None of the oldest threads is in your queues.'}
          </p>
        ) : (
          <DataTable
            label="Oldest threads"
            columns={threadColumns}
            rows={items}
            rowKey={({ queue, threadId }) => `${queue ?? ''} ${threadId}`}
          />
        )
      }
    </PartResult>
  </Section>
);

const Overview = ({ queues }: { readonly queues: readonly Queue[] }) => {
  const loads = {
    problems: useProblems(),
    errors: useRecentErrors(),
    groups: useTopErrorGroups({ limit: shownGroups }),
    threads: useOldestThreads(shownThreads),
    operations: useRecentOperations(shownOperations),
    activity: useActivity(initialActivity),
  };
  const { progress, isLoading } = useFirstSteps(queues);
  // One above the other, the charts would push the problems off the first screen.
  const areChartsStacked = useMediaQuery('(max-width: 1064px)', false, { getInitialValueInEffect: false });
  const hasQueues = queues.length > 0;
  // The whole page at once: no part moves another one.
  if (isLoading || Object.values(loads).some(({ isPending }) => isPending)) return <FactSkeletons />;
  return (
    <>
      {progress !== null && <FirstSteps progress={progress} />}
      {progress === null && !hasQueues && <NoQueueNotice />}
      {hasQueues && (
        <>
          <TaskCountTiles
            counts={totalCounts(queues)}
            shown={shownCounts}
            oldestReadyMs={oldestReadyMs(queues)}
          />
          {!areChartsStacked && <StatisticsSection />}
          <PartResult query={loads.problems} name="Health">
            {(problems) => <HealthSummary problems={problems} queues={queues} />}
          </PartResult>
          {areChartsStacked && <StatisticsSection />}
          <RecentErrorsSection query={loads.errors} queues={queues} />
          <div className="section-columns">
            <TopErrors query={loads.groups} />
            <OldestThreads query={loads.threads} />
            <RecentOperations query={loads.operations} />
            <ActivitySection />
          </div>
        </>
      )}
    </>
  );
};

/** The overview: task counts, statistics, problems, errors, threads and operations. */
export const OverviewPage = () => (
  <Page title="Overview">
    <QueryResult query={useAllQueues()}>{({ items }) => <Overview queues={items} />}</QueryResult>
  </Page>
);
