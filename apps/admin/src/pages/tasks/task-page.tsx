import { Tabs } from '@mantine/core';
import { useMediaQuery } from '@mantine/hooks';
import { JsonText, SpoolProblem } from '@spool/client';
import type { TaskAttempt, TaskDetail, TaskError, TaskLog } from '@spool/contracts';
import { IconHelpCircle } from '@tabler/icons-react';
import { getRouteApi, useNavigate } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useAudit } from '../../api/access.js';
import { useMissingPermission } from '../../api/session.js';
import { hasChain, useExplanation, useTaskLog, useTaskWithChain } from '../../api/tasks.js';
import { CopyIcon, CopyText } from '../../components/buttons.js';
import { EndHoldAction, HeldThreadText, HoldNotice, threadOf } from '../../components/death-hold.js';
import { JoinLink, QueueLink, TagLinks, TaskLink, ThreadLink } from '../../components/links.js';
import { Facts, Page, Section, SidePanel } from '../../components/page.js';
import { PendingNotice } from '../../components/pending-operations.js';
import { describeError, QueryResult } from '../../components/query-result.js';
import { TaskActions } from '../../components/task-actions.js';
import { isWaitingInBackoff, TaskBadge } from '../../components/task-status.js';
import {
  ErrorSummary,
  ErrorText,
  IsolatedText,
  UntrustedBlock,
  UntrustedText,
} from '../../components/text.js';
import { AbsoluteTime, RelativeTime, useNow } from '../../components/time.js';
import { formatCurl, formatPreciseDuration } from '../../format.js';
import type { TaskTab } from '../../routes/search.js';
import { DataTable, timeColumn, type Column } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { auditColumns } from '../audit/audit-columns.js';
import { describeExpiry, describeExplanation, describeNextStep, describeOwnBackoff } from './explanation.js';
import { JsonView } from './json-view.js';
import { ChainSection, ChainSummary } from './task-chain.js';
import { buildWaterfall, type Segment } from './waterfall.js';
import './tasks.css';

/** A time to the millisecond, and how long ago that is. */
const PreciseTime = ({ at }: { readonly at: string }) => (
  <span className="precise-time">
    <AbsoluteTime at={at} />
    <RelativeTime at={at} />
  </span>
);

interface CopiedIdProps {
  /** The kind of id, such as `thread`. */
  readonly label: string;
  readonly text: string;
  readonly children?: ReactNode;
}

/** An id, and the button that copies it. */
const CopiedId = ({ label, text, children }: CopiedIdProps) => (
  <span className="copied-id">
    {children ?? <UntrustedText text={text} />}
    <CopyIcon text={text} label={`Copy the ${label}`} />
  </span>
);

/** The facts of a task. */
export const TaskFacts = ({ task }: { readonly task: TaskDetail }) => {
  const { lease, restartedFrom, restartedAs, forwardedAs, deadLetter, traceId, traceUrl } = task;
  const diedAt =
    task.state === 'DEAD' && task.expired !== true ? (task.history.at(-1)?.endedAt ?? null) : null;
  return (
    <Facts
      facts={{
        Died: diedAt !== null && <PreciseTime at={diedAt} />,
        Queue: <QueueLink queue={task.queue} />,
        Thread: task.threadId !== null && (
          <CopiedId label="thread" text={task.threadId}>
            <ThreadLink threadId={task.threadId} queue={task.queue} />
          </CopiedId>
        ),
        Type: task.type !== null && <UntrustedText text={task.type} />,
        Tags: task.tags !== undefined && <TagLinks tags={task.tags} />,
        Attempt: `${task.attempt} of ${task.maxAttempts}`,
        'Refunded attempts': task.refundedAttempts,
        Priority: task.priority,
        'Limit key': task.limitKey !== undefined && <UntrustedText text={task.limitKey} />,
        Scheduled: <PreciseTime at={task.scheduledAt} />,
        Expiry: task.expiresAt !== undefined && (
          <>
            <PreciseTime at={task.expiresAt} />
            {task.expiresBeforeDue === true && ' (before it is due, so it will not run)'}
          </>
        ),
        Enqueued: <PreciseTime at={task.enqueuedAt} />,
        Finished: task.finishedAt !== undefined && <PreciseTime at={task.finishedAt} />,
        Worker: lease !== undefined && <CopiedId label="worker" text={lease.workerId} />,
        Started: lease !== undefined && <PreciseTime at={lease.startedAt} />,
        'Last heard': lease !== undefined && <PreciseTime at={lease.heardAt} />,
        'Lease lapses': lease !== undefined && <PreciseTime at={lease.expiresAt} />,
        Join: task.joinId !== undefined && <JoinLink id={task.joinId} />,
        'Final task of join': task.join !== undefined && <JoinLink id={task.join.id} />,
        'Follows from': task.followsFrom !== undefined && <TaskLink id={task.followsFrom} />,
        'Restarted from': restartedFrom !== undefined && <TaskLink id={restartedFrom} />,
        'Restarted as': restartedAs !== undefined && <TaskLink id={restartedAs} />,
        'Forwarded as': forwardedAs !== undefined && <TaskLink id={forwardedAs} />,
        'Forwarded from': deadLetter !== undefined && <TaskLink id={deadLetter.taskId} />,
        Trace: traceId !== undefined && (
          <CopiedId label="trace id" text={traceId}>
            {traceUrl === undefined ? null : (
              <a href={traceUrl} target="_blank" rel="noreferrer" title={traceId}>
                Open the trace
              </a>
            )}
          </CopiedId>
        ),
      }}
    />
  );
};

/** Returns the last error of a task. Only the history contains the stack, but an expiry is no attempt. */
export const lastErrorOf = (task: TaskDetail): TaskError | undefined =>
  task.expired === true && task.error !== undefined
    ? task.error
    : (task.history.findLast((attempt) => attempt.error !== undefined)?.error ?? task.error);

const attemptDuration = ({ startedAt, endedAt }: TaskAttempt): string =>
  endedAt === null ? '–' : formatPreciseDuration(Date.parse(endedAt) - Date.parse(startedAt));

const attemptColumns: readonly Column<TaskAttempt>[] = [
  { name: 'Attempt', width: 70, cell: ({ attempt }) => attempt },
  { name: 'Outcome', width: 90, cell: ({ outcome }) => outcome ?? 'running' },
  {
    name: 'Worker',
    width: 150,
    showsOnPhone: false,
    cell: ({ workerId }) => <UntrustedText text={workerId} />,
  },
  {
    name: 'Error',
    cell: ({ error }) => error !== undefined && <ErrorSummary type={null} message={error.message} />,
  },
  { name: 'Took', width: 80, align: 'end', showsOnPhone: false, cell: attemptDuration },
  timeColumn('Started', ({ startedAt }) => startedAt),
];

/** The attempts of a task, in order. */
const AttemptTable = ({ attempts }: { readonly attempts: readonly TaskAttempt[] }) =>
  attempts.length === 0 ? (
    <p className="faint section-text">It has not been dequeued yet.</p>
  ) : (
    <DataTable
      label="Attempts"
      columns={attemptColumns}
      rows={attempts}
      rowKey={({ attempt, startedAt }) => `${attempt} ${startedAt}`}
    />
  );

interface TaskProps {
  readonly task: TaskDetail;
}

const ExplanationText = ({ task }: TaskProps) => {
  const { id } = task;
  const { data, error } = useExplanation(id);
  const context = { taskId: id, nowMs: useNow() };
  const unknown = error === null ? '\u00A0' : `The reason is unknown: ${describeError(error)}`;
  const next = data?.state === 'ENQUEUED' ? ` ${describeNextStep(data.next, context)}` : '';
  const backoff = isWaitingInBackoff(task, context.nowMs)
    ? `${describeOwnBackoff(task, context.nowMs)} `
    : '';
  const explained = data === undefined ? unknown : backoff + describeExplanation(data, context) + next;
  return (
    <section className="explanation" aria-label="Explanation">
      <IconHelpCircle size={16} stroke={1.5} aria-hidden />
      <span>
        <IsolatedText text={task.expired === true ? describeExpiry(task, context.nowMs) : explained} />
        {hasChain(task) && <ChainSummary id={id} />}
      </span>
    </section>
  );
};

const describeSegment = ({ kind, fromMs, toMs }: Segment): string =>
  `${kind} ${formatPreciseDuration(toMs - fromMs)}`;

const WaterfallChart = ({ task }: TaskProps) => {
  const { rows, fromMs, toMs, omittedCount } = buildWaterfall(task, useNow());
  const percentPerMs = 100 / (toMs - fromMs);
  return (
    <div className="waterfall">
      {omittedCount > 0 && (
        <p className="faint section-text">{omittedCount} earlier attempts are not shown.</p>
      )}
      <ol aria-label="Waterfall">
        {rows.map(({ attempt, segments }, index) => (
          <li className="waterfall-row" key={`${attempt} ${index}`}>
            <span>Attempt {attempt}</span>
            <span className="waterfall-track" aria-hidden="true">
              {segments.map((segment) => (
                <span
                  key={`${segment.kind} ${segment.fromMs}`}
                  className="segment"
                  data-kind={segment.kind}
                  title={describeSegment(segment)}
                  style={{
                    insetInlineStart: `${(segment.fromMs - fromMs) * percentPerMs}%`,
                    width: `${(segment.toMs - segment.fromMs) * percentPerMs}%`,
                  }}
                />
              ))}
            </span>
            <span className="waterfall-text">{segments.map(describeSegment).join(' · ')}</span>
          </li>
        ))}
      </ol>
    </div>
  );
};

const errorAsText = ({ type, message, stack }: TaskError): string =>
  [type === null ? message : `${type}: ${message}`, stack ?? ''].join('\n').trim();

const ErrorTab = ({ error }: { readonly error: TaskError }) => (
  <>
    <div className="error-head">
      <ErrorText error={error} />
      <CopyText text={errorAsText(error)} label="Copy error" />
    </div>
    {error.stack !== undefined && <UntrustedBlock label="Stack" text={error.stack} />}
  </>
);

const PayloadTab = ({ task }: TaskProps) => (
  <JsonView
    label="Payload"
    value={task.payload}
    aside={<CopyText text={formatCurl(task, window.location.origin)} label="Copy as curl" />}
  />
);

const ResultTab = ({ result }: { readonly result: unknown }) =>
  result === undefined || JsonText.from(result).text === 'null' ? (
    <p className="section-text">The task completed without a result.</p>
  ) : (
    <JsonView label="Result" value={result} />
  );

const logAsText = ({ lines }: TaskLog): string =>
  lines
    .map(({ at, attempt, level, message }) => `${at}  attempt ${attempt}  ${level.padEnd(5)}  ${message}`)
    .join('\n');

const LogTab = ({ task }: TaskProps) => (
  <QueryResult query={useTaskLog(task.id, task.state === 'IN_PROGRESS')}>
    {(log) =>
      log.lines.length === 0 ? (
        <p className="section-text">The log is empty. A handler adds lines with task.log().</p>
      ) : (
        <>
          {log.dropped > 0 && (
            <p className="faint section-text">Earlier lines that are no longer kept: {log.dropped}.</p>
          )}
          <UntrustedBlock label="Lines of the log" text={logAsText(log)} />
        </>
      )
    }
  </QueryResult>
);

const AuditEntries = ({ id }: { readonly id: string }) => (
  <LiveTable
    label="Audit entries of this task"
    columns={auditColumns}
    list={useAudit({ target: `task:${id}` })}
    emptyText="There are no entries for this task alone. Bulk actions are listed under their operations."
  />
);

const AuditTab = ({ id }: { readonly id: string }) => {
  const missing = useMissingPermission('admin');
  return missing === null ? <AuditEntries id={id} /> : <p className="section-text">{missing}</p>;
};

interface TabContent {
  readonly tab: TaskTab;
  readonly label: string;
  readonly body: ReactNode;
}

const tabsOf = (task: TaskDetail): TabContent[] => {
  const { id, state, result, history } = task;
  const error = lastErrorOf(task);
  const tabs: TabContent[] = [];
  if (state === 'COMPLETED')
    tabs.push({ tab: 'result', label: 'Result', body: <ResultTab result={result} /> });
  if (error !== undefined) {
    const label = state === 'COMPLETED' ? 'Earlier error' : 'Error';
    tabs.push({ tab: 'error', label, body: <ErrorTab error={error} /> });
  }
  tabs.push({ tab: 'payload', label: 'Payload', body: <PayloadTab task={task} /> });
  const label = history.length === 0 ? 'Attempts' : `Attempts ${history.length}`;
  tabs.push({ tab: 'attempts', label, body: <AttemptTable attempts={history} /> });
  tabs.push({ tab: 'log', label: 'Log', body: <LogTab task={task} /> });
  tabs.push({ tab: 'audit', label: 'Audit', body: <AuditTab id={id} /> });
  return tabs;
};

interface TaskViewProps extends TaskProps {
  readonly tab: TaskTab | undefined;
  readonly onTab: (tab: TaskTab) => void;
  readonly onDeleted: () => void;
}

/** On a phone the tab with the error is below the first screen. */
const DeathCause = ({ task: { state, error } }: TaskProps) =>
  useMediaQuery('(max-width: 640px)', false, { getInitialValueInEffect: false }) &&
  state === 'DEAD' &&
  error !== undefined && (
    <p className="death-cause">
      <ErrorSummary type={error.type} message={error.message} />
    </p>
  );

/** The thread that a dead task holds. Its restart is among the actions of the task. */
const TaskHold = ({ task: { id, holds }, onDeleted }: Pick<TaskViewProps, 'task' | 'onDeleted'>) =>
  holds !== undefined && (
    <HoldNotice
      label="Hold"
      actions={
        <>
          <EndHoldAction thread={threadOf(holds)} deadTaskId={id} action="skip" />
          <EndHoldAction thread={threadOf(holds)} deadTaskId={id} action="drop" onEnded={onDeleted} />
        </>
      }
    >
      <p>
        It holds <HeldThreadText hold={holds} />.
      </p>
    </HoldNotice>
  );

/** One task: its explanation, facts and waterfall, and tabs with its error, data, attempts and audit entries. */
const TaskView = ({ task, tab, onTab, onDeleted }: TaskViewProps) => {
  const tabs = tabsOf(task);
  const open = tabs.find((candidate) => candidate.tab === tab) ?? tabs[0];
  return (
    <>
      <ExplanationText task={task} />
      <DeathCause task={task} />
      <PendingNotice lead="This task waits for its turn in" operations={task.pendingIn} />
      <TaskHold task={task} onDeleted={onDeleted} />
      <TaskFacts task={task} />
      {hasChain(task) && <ChainSection key={task.id} id={task.id} />}
      {(task.history.length > 0 || task.state === 'ENQUEUED') && (
        <Section title="Time">
          <WaterfallChart task={task} />
        </Section>
      )}
      <Tabs
        className="page-tabs task-tabs"
        value={open?.tab ?? null}
        onChange={(value) => {
          const selected = tabs.find((candidate) => candidate.tab === value);
          if (selected !== undefined) onTab(selected.tab);
        }}
        keepMounted={false}
      >
        <Tabs.List>
          {tabs.map(({ tab: name, label }) => (
            <Tabs.Tab key={name} value={name}>
              {label}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {tabs.map(({ tab: name, body }) => (
          <Tabs.Panel key={name} value={name}>
            {body}
          </Tabs.Panel>
        ))}
      </Tabs>
    </>
  );
};

interface TaskPanelProps extends Omit<TaskViewProps, 'task' | 'onDeleted'> {
  readonly id: string;
  readonly label: string;
  readonly onClose: () => void;
}

/** The panel of a task beside its list. */
export const TaskPanel = ({ id, label, onClose, ...view }: TaskPanelProps) => {
  const query = useTaskWithChain(id);
  return (
    <SidePanel
      label={label}
      title={
        <>
          Task <TaskLink id={id} />
        </>
      }
      aside={query.data !== undefined && <TaskBadge task={query.data} />}
      onClose={onClose}
    >
      <QueryResult query={query}>
        {(task) => (
          <>
            <div className="panel-actions">
              <TaskActions task={task} onDeleted={onClose} />
            </div>
            <TaskView task={task} onDeleted={onClose} {...view} />
          </>
        )}
      </QueryResult>
    </SidePanel>
  );
};

/** The audit entries of a missing task: they show who deleted it, and when. */
const MissingTaskAudit = ({ id, error }: { readonly id: string; readonly error: Error | null }) => {
  const mayRead = useMissingPermission('admin') === null;
  if (!mayRead || !(error instanceof SpoolProblem) || error.code !== 'task_not_found') return null;
  return (
    <Section title="Audit">
      <AuditEntries id={id} />
    </Section>
  );
};

const route = getRouteApi('/console/tasks/$taskId');

/** The page of one task. */
export const TaskPage = () => {
  const { taskId } = route.useParams();
  const { tab } = route.useSearch();
  const navigate = useNavigate();
  const setSearch = route.useNavigate();
  const query = useTaskWithChain(taskId);
  const leave = () => void navigate({ to: '/tasks' });
  return (
    <Page
      title={`Task ${taskId}`}
      aside={
        query.data !== undefined && (
          <>
            <TaskBadge task={query.data} />
            <TaskActions task={query.data} onDeleted={leave} />
          </>
        )
      }
    >
      <QueryResult query={query}>
        {(task) => (
          <TaskView
            task={task}
            tab={tab}
            onDeleted={leave}
            onTab={(next) => void setSearch({ search: { tab: next }, replace: true })}
          />
        )}
      </QueryResult>
      {query.data === undefined && <MissingTaskAudit id={taskId} error={query.error} />}
    </Page>
  );
};
