import { formatCount, type Queue, type ThreadStripPage } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { useProblems, useRecentErrors } from '../../api/monitoring.js';
import { useFirstQueues, useQueueTotals } from '../../api/queue-names.js';
import { useThreadStrips } from '../../api/threads.js';
import { WriteProblems } from '../../features/problems/subject-problems.js';
import { FactSkeletons, PartResult, PartUnknown, QueryResult } from '../../features/reads/query-result.js';
import { oldestReadyOf } from '../../features/statistics/oldest-ready.js';
import { StatisticsSection, TaskCountTiles } from '../../features/statistics/statistics.js';
import { StripList } from '../../features/threads/strip-list.js';
import { Page, Section } from '../../ui/page/page.js';
import { ErrorsSection, readGroups } from './errors-section.js';
import { useFirstSteps } from './first-steps-progress.js';
import { FirstSteps, NoQueueNotice } from './first-steps.js';
import { HealthSummary } from './health-summary.js';
import { sumsOfQueues, sumsOfTotals } from './queue-sums.js';
import './overview-page.css';

const shownCounts = ['ready', 'inProgress', 'waiting', 'scheduled', 'backoff', 'dead'] as const;

const shownThreads = 5;

/** The number on the tab Stuck of the page Threads, to which it leads. */
const StuckCount = ({ count, isAtLeast }: ThreadStripPage['stuck']) =>
  count > 0 && (
    <Link className="stuck-count" to="/threads" search={{ show: 'stuck' }}>
      {`${formatCount(count)}${isAtLeast ? '+' : ''} stuck`}
    </Link>
  );

const FirstThreads = ({ query: { data, error } }: { readonly query: ReturnType<typeof useThreadStrips> }) => (
  <Section
    title="Threads"
    aside={
      <>
        {data?.stuck !== undefined && <StuckCount {...data.stuck} />}
        <Link to="/threads">All threads</Link>
      </>
    }
  >
    {error !== null && <PartUnknown name="Threads" error={error} />}
    {data !== undefined && <StripList pages={data.pages} emptyText="No thread is running or stuck." />}
  </Section>
);

/** `queues` is null if one page cannot hold them all. The service then sums their counts. */
const Overview = ({ queues }: { readonly queues: readonly Queue[] | null }) => {
  const loads = {
    problems: useProblems(),
    errors: useRecentErrors(),
    groups: useTopErrorGroups({ limit: readGroups }),
    threads: useThreadStrips({ limit: shownThreads }),
  };
  const { progress, isLoading } = useFirstSteps(queues);
  // The page does not wait for the totals: a lock that stops all writes can stop them too, and the page must say so.
  const totals = useQueueTotals(queues === null);
  const sums = queues === null ? totals.data && sumsOfTotals(totals.data) : sumsOfQueues(queues);
  const hasQueues = queues?.length !== 0;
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
            counts={sums?.counts}
            estimated={sums?.estimated}
            shown={shownCounts}
            oldestReady={oldestReadyOf(sums?.oldest ?? [], loads.problems.data)}
          />
          {queues === null && totals.error !== null && (
            <PartResult query={totals} name="Task counts">
              {() => null}
            </PartResult>
          )}
          <PartResult query={loads.problems} name="Health">
            {(problems) => <HealthSummary problems={problems} />}
          </PartResult>
          <FirstThreads query={loads.threads} />
          <StatisticsSection />
          <ErrorsSection recent={loads.errors} groups={loads.groups} queues={sums?.troubled} />
        </>
      )}
    </>
  );
};

/** The overview: task counts, problems, threads, charts and errors. */
export const OverviewPage = () => {
  const { query, hasMore } = useFirstQueues();
  return (
    <Page title="Overview">
      {hasMore ? (
        <Overview queues={null} />
      ) : (
        <QueryResult query={query}>{({ items }) => <Overview queues={items} />}</QueryResult>
      )}
    </Page>
  );
};
