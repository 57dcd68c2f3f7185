import { useMediaQuery } from '@mantine/hooks';
import type { DeadTaskGroup, Page as ListPage, Queue, QueueCounts } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useActivity } from '../../api/access.js';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { useProblems, useRecentErrors } from '../../api/monitoring.js';
import { useAllQueues } from '../../api/queues.js';
import { useThreadStrips } from '../../api/threads.js';
import { ActivitySection, initialActivity } from '../../features/activity/activity-section.js';
import { ErrorGroupTable } from '../../features/error-lists/error-groups.js';
import { RecentErrorsSection } from '../../features/error-lists/recent-errors.js';
import { WriteProblems } from '../../features/problems/subject-problems.js';
import { FactSkeletons, PartResult, PartUnknown, QueryResult } from '../../features/reads/query-result.js';
import { StatisticsSection, TaskCountTiles } from '../../features/statistics/statistics.js';
import { StripList } from '../../features/threads/strip-list.js';
import { Page, Section } from '../../ui/page/page.js';
import { useFirstSteps } from './first-steps-progress.js';
import { FirstSteps, NoQueueNotice } from './first-steps.js';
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

/** A part of the page: the first rows of a list. */
interface PartProps<Row> {
  readonly query: UseQueryResult<ListPage<Row>>;
}

const shownGroups = 6;
const shownThreads = 5;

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

const FirstThreads = ({ query: { data, error } }: { readonly query: ReturnType<typeof useThreadStrips> }) => (
  <Section title="Threads" aside={<Link to="/threads">All threads</Link>}>
    {error !== null && <PartUnknown name="Threads" error={error} />}
    {data !== undefined && <StripList pages={data.pages} emptyText="No thread is running or stuck." />}
  </Section>
);

const Overview = ({ queues }: { readonly queues: readonly Queue[] }) => {
  const loads = {
    problems: useProblems(),
    errors: useRecentErrors(),
    groups: useTopErrorGroups({ limit: shownGroups }),
    threads: useThreadStrips({ limit: shownThreads }),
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
      {!hasQueues && <WriteProblems />}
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
          <FirstThreads query={loads.threads} />
          <RecentErrorsSection query={loads.errors} queues={queues} />
          <div className="section-columns">
            <TopErrors query={loads.groups} />
            <ActivitySection />
          </div>
        </>
      )}
    </>
  );
};

/** The overview: task counts, statistics, problems, threads and errors. */
export const OverviewPage = () => (
  <Page title="Overview">
    <QueryResult query={useAllQueues()}>{({ items }) => <Overview queues={items} />}</QueryResult>
  </Page>
);
