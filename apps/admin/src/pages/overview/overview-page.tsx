import { Button } from '@mantine/core';
import {
  formatFilterPart,
  type DeadTaskGroup,
  type HealthProblem,
  type HealthProblems,
  type Operation,
  type Page as ListPage,
  type Queue,
  type QueueCounts,
  type ThreadSummary,
} from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { useProblems } from '../../api/monitoring.js';
import { useRecentOperations } from '../../api/operations.js';
import { useAllQueues } from '../../api/queues.js';
import { useOldestThreads } from '../../api/threads.js';
import { CopyText } from '../../components/buttons.js';
import { ErrorGroupTable } from '../../components/error-groups.js';
import { Member, TaskLink, threadColumn } from '../../components/links.js';
import { Page, Section } from '../../components/page.js';
import { FactSkeletons, PartResult, QueryResult } from '../../components/query-result.js';
import { StatisticsSection, TaskCountTiles } from '../../components/statistics.js';
import { StatusIcon } from '../../components/task-status.js';
import { IsolatedText, UntrustedBlock } from '../../components/text.js';
import { formatCount, formatCounted } from '../../format.js';
import { countColumn, DataTable, timeColumn, type Column } from '../../table/data-table.js';
import { OperationBadge, OperationLink } from '../operations/operation-progress.js';
import './overview.css';

/** The sentence of a problem, as a link to what has it. */
const ProblemLink = ({ problem: { kind, subject, queue, message } }: { readonly problem: HealthProblem }) => {
  const sentence = <IsolatedText text={message} />;
  if (kind === 'held-threads')
    return (
      <Link to="/threads" search={{ queue, show: 'held' }}>
        {sentence}
      </Link>
    );
  switch (subject.type) {
    case 'queue':
      return (
        <Link to="/queues/$queue" params={{ queue }}>
          {sentence}
        </Link>
      );
    case 'thread':
      return (
        <Link to="/threads/line" search={{ threadId: subject.id, queue: subject.scope ?? undefined }}>
          {sentence}
        </Link>
      );
    case 'worker': {
      const worker = formatFilterPart({ key: 'worker', value: subject.id });
      return (
        <Link to="/tasks" search={{ q: `state:running ${worker}` }}>
          {sentence}
        </Link>
      );
    }
    case 'schedule':
      return (
        <Link to="/schedules/$schedule" params={{ schedule: subject.id }}>
          {sentence}
        </Link>
      );
    case 'dead-task-group':
      return (
        <Link to="/dlq" search={{ queue, group: subject.id }}>
          {sentence}
        </Link>
      );
  }
};

const severityWords = { critical: 'Critical', warning: 'Warning', info: 'Note' } as const;

const keyOf = ({ kind, queue, subject, taskId }: HealthProblem): string =>
  `${kind} ${queue} ${subject.id} ${taskId ?? ''}`;

const HealthItem = ({ problem }: { readonly problem: HealthProblem }) => (
  <li className="health-item" data-severity={problem.severity}>
    <span className="health-severity">{severityWords[problem.severity]}</span>
    <span>
      <ProblemLink problem={problem} />
      {problem.taskId !== null && (
        <span className="faint">
          {' '}
          Task <TaskLink id={problem.taskId} />
        </span>
      )}
    </span>
  </li>
);

const initialCount = 12;

/** The problems that need an operator, and the notices of deliberate states such as a pause. */
const ProblemList = ({ problems }: { readonly problems: HealthProblems }) => {
  const { items, more, complete, failingChannels = [] } = problems;
  const [isExpanded, setExpanded] = useState(false);
  const urgent = items.filter(({ severity }) => severity !== 'info');
  const intended = items.filter(({ severity }) => severity === 'info');
  const shown = isExpanded ? urgent : urgent.slice(0, initialCount);
  const count = urgent.length + failingChannels.length;
  const isHealthy = count === 0 && complete;
  return (
    <section className="health-summary" aria-label="Health" data-healthy={isHealthy}>
      <h2>
        {isHealthy && <StatusIcon status="done" />}
        {count === 0 ? 'No problems' : formatCounted(count + more, 'problem')}
        {!complete && ' among the oldest leases and the latest errors'}
        {intended.length > 0 && <span className="faint">and {formatCounted(intended.length, 'note')}</span>}
      </h2>
      <ul>
        {failingChannels.map(({ channel, message }) => (
          <li key={channel} className="health-item" data-severity="warning">
            <span className="health-severity">{severityWords.warning}</span>
            <Link to="/alerts" search={{ open: channel }}>
              <IsolatedText text={message} />
            </Link>
          </li>
        ))}
        {shown.map((problem) => (
          <HealthItem key={keyOf(problem)} problem={problem} />
        ))}
        {urgent.length > shown.length && (
          <li>
            <Button
              variant="subtle"
              size="compact-xs"
              className="health-more"
              onClick={() => setExpanded(true)}
            >
              {urgent.length - shown.length} more
            </Button>
          </li>
        )}
        {intended.map((problem) => (
          <HealthItem key={keyOf(problem)} problem={problem} />
        ))}
      </ul>
    </section>
  );
};

/** The health of the installation; unknown until it has been read. */
const HealthSummary = ({ query }: { readonly query: UseQueryResult<HealthProblems> }) => (
  <PartResult query={query} name="Health">
    {(problems) => <ProblemList problems={problems} />}
  </PartResult>
);

const commandsFor = (url: string): string => `# a queue, and a task in it
curl -X PUT ${url}/v1/queues/orders \\
  -H "Authorization: Bearer $SPOOL_API_KEY" -H 'Content-Type: application/json' -d '{}'
curl -X POST ${url}/v1/queues/orders/tasks \\
  -H "Authorization: Bearer $SPOOL_API_KEY" -H 'Content-Type: application/json' \\
  -d '{ "payload": { "order": 7001 }, "type": "send-webhook", "threadId": "customer-42" }'`;

const FirstSteps = () => {
  const commands = commandsFor(window.location.origin);
  return (
    <div className="first-steps">
      <h2>There is no queue yet</h2>
      <p>
        These two calls create a queue and enqueue a task. The first start printed an API key; create more in
        Settings.
      </p>
      <UntrustedBlock label="First calls" text={commands} />
      <p>
        <CopyText text={commands} label="Copy the calls" />
      </p>
    </div>
  );
};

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
  countColumn('Members', ({ size }) => size),
  {
    name: 'In progress',
    width: 170,
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: ({ inProgress }) => <Member member={inProgress} />,
  },
  timeColumn('Exists since', ({ since }) => since),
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
    name: 'Done',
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
          <p className="faint section-text">No operation is kept.</p>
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
            {nextCursor === null ? 'No thread has members.' : 'None of the oldest threads is in your queues.'}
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
    groups: useTopErrorGroups({ limit: shownGroups }),
    threads: useOldestThreads(shownThreads),
    operations: useRecentOperations(shownOperations),
  };
  if (queues.length === 0) return <FirstSteps />;
  // The whole page at once: no part moves another one.
  if (Object.values(loads).some(({ isPending }) => isPending)) return <FactSkeletons />;
  return (
    <>
      <HealthSummary query={loads.problems} />
      <TaskCountTiles
        counts={totalCounts(queues)}
        shown={shownCounts}
        oldestReadyMs={oldestReadyMs(queues)}
      />
      <StatisticsSection />
      <div className="section-columns">
        <TopErrors query={loads.groups} />
        <OldestThreads query={loads.threads} />
        <RecentOperations query={loads.operations} />
      </div>
    </>
  );
};

/** The overview: problems, task counts, statistics, errors, threads and operations. */
export const OverviewPage = () => (
  <Page title="Overview">
    <QueryResult query={useAllQueues()}>{({ items }) => <Overview queues={items} />}</QueryResult>
  </Page>
);
