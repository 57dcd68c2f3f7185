import { Tabs } from '@mantine/core';
import { JsonText } from '@spool/client';
import type { TaskDetail, TaskLog } from '@spool/contracts';
import { IconHelpCircle } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import { useAudit } from '../../api/access.js';
import { hasChain, useExplanation, useTaskLog, useTaskWithChain } from '../../api/tasks.js';
import { serviceUrl } from '../../ui/base-path.js';
import { CopyText } from '../../ui/buttons/buttons.js';
import { formatPreciseDuration } from '../../ui/format.js';
import { Section, SidePanel } from '../../ui/page/page.js';
import { JsonView } from '../../ui/text/json-view.js';
import { UntrustedBlock } from '../../ui/text/text.js';
import { useNow } from '../../ui/time/time.js';
import { auditColumns } from '../activity/audit-columns.js';
import { TaskLink } from '../addresses/links.js';
import { useMayOpen } from '../addresses/page-access.js';
import type { TaskTab } from '../addresses/search.js';
import { ErrorCause } from '../errors/error-cause.js';
import { PendingNotice } from '../operations/pending-operations.js';
import { AuthoredText } from '../reads/authored-text.js';
import { LiveTable } from '../reads/live-table.js';
import { describeError, QueryResult } from '../reads/query-result.js';
import { EndHoldAction, HeldThreadText, HoldNotice, threadOf } from '../task-actions/death-hold.js';
import { TaskActions } from '../task-actions/task-actions.js';
import {
  describeExpiry,
  describeExplanation,
  describeNextStep,
  describeOwnBackoff,
  describeReplacement,
} from '../tasks/explanation.js';
import { formatCurl } from '../tasks/task-curl.js';
import { DeathCause, lastErrorOf } from '../tasks/task-error.js';
import { TaskHeading } from '../tasks/task-heading.js';
import { isWaitingInBackoff, TaskBadge } from '../tasks/task-status.js';
import { TaskPlace } from '../threads/task-place.js';
import { AttemptTable } from './attempt-table.js';
import { EditSection } from './edit-section.js';
import { ChainSection, ChainSummary } from './task-chain.js';
import { TaskFacts } from './task-facts.js';
import { buildWaterfall, type Segment } from './waterfall.js';
import './tasks.css';

interface TaskProps {
  readonly task: TaskDetail;
}

const ExplanationText = ({ task }: TaskProps) => {
  const { id } = task;
  const { data, error } = useExplanation(id);
  const context = { taskId: id, nowMs: useNow() };
  const unknown = error === null ? '\u00A0' : `The reason is unknown: ${describeError(error)}`;
  const next = data?.state === 'ENQUEUED' ? ` ${describeNextStep(data.next, context, data.causes)}` : '';
  const backoff = isWaitingInBackoff(task, context.nowMs)
    ? `${describeOwnBackoff(task, context.nowMs)} `
    : '';
  const explained = data === undefined ? unknown : backoff + describeExplanation(data, context) + next;
  return (
    <section className="explanation" aria-label="Explanation">
      <IconHelpCircle size={16} stroke={1.5} aria-hidden />
      <span>
        <AuthoredText
          text={
            describeReplacement(task) ??
            (task.expired === true ? describeExpiry(task, context.nowMs) : explained)
          }
        />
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

const PayloadTab = ({ task }: TaskProps) => (
  <JsonView
    label="Payload"
    value={task.payload}
    aside={<CopyText text={formatCurl(task, serviceUrl())} label="Copy as curl" />}
  />
);

const ResultTab = ({ result, resultError }: Pick<TaskDetail, 'result' | 'resultError'>) =>
  result === undefined || JsonText.from(result).text === 'null' ? (
    <p className="section-text">
      {resultError === undefined
        ? 'The task completed without a result.'
        : `The task completed, but its result was not stored. ${resultError}`}
    </p>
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

export const AuditEntries = ({ id }: { readonly id: string }) => (
  <LiveTable
    label="Audit entries of this task"
    columns={auditColumns}
    list={useAudit({ target: `task:${id}` })}
    emptyText="There are no entries for this task alone. Bulk actions are listed under their operations."
  />
);

interface TabContent {
  readonly tab: TaskTab;
  readonly label: string;
  readonly body: ReactNode;
}

const tabsOf = (task: TaskDetail, hasAudit: boolean): TabContent[] => {
  const { id, state, result, resultError, history } = task;
  const error = lastErrorOf(task);
  const tabs: TabContent[] = [];
  if (state === 'COMPLETED')
    tabs.push({
      tab: 'result',
      label: 'Result',
      body: <ResultTab result={result} resultError={resultError} />,
    });
  // The error of a dead task is at the top of its page.
  if (error !== undefined && state !== 'DEAD') {
    const label = state === 'COMPLETED' ? 'Earlier error' : 'Error';
    tabs.push({ tab: 'error', label, body: <ErrorCause key={id} error={error} /> });
  }
  tabs.push({ tab: 'payload', label: 'Payload', body: <PayloadTab task={task} /> });
  const label = history.length === 0 ? 'Attempts' : `Attempts ${history.length}`;
  tabs.push({ tab: 'attempts', label, body: <AttemptTable task={task} /> });
  tabs.push({ tab: 'log', label: 'Log', body: <LogTab task={task} /> });
  if (hasAudit) tabs.push({ tab: 'audit', label: 'Audit', body: <AuditEntries id={id} /> });
  return tabs;
};

interface TaskViewProps extends TaskProps {
  readonly tab: TaskTab | undefined;
  readonly onTab: (tab: TaskTab) => void;
  readonly onDeleted: () => void;
}

/** The thread that a dead task holds. Its restart is among the actions of the task. */
const TaskHold = ({ task, onDeleted }: Pick<TaskViewProps, 'task' | 'onDeleted'>) => {
  const { id, holds } = task;
  if (holds === undefined) return null;
  const hold = { thread: threadOf(holds), hold: { deadTaskId: id }, task };
  return (
    <HoldNotice
      label="Hold"
      actions={
        <>
          <EndHoldAction {...hold} action="skip" />
          <EndHoldAction {...hold} action="drop" onEnded={onDeleted} />
        </>
      }
    >
      <p>
        It holds <HeldThreadText hold={holds} />.
      </p>
    </HoldNotice>
  );
};

const TaskTabs = ({ task, tab, onTab }: Omit<TaskViewProps, 'onDeleted'>) => {
  const tabs = tabsOf(task, useMayOpen()('/audit'));
  const open = tabs.find((candidate) => candidate.tab === tab) ?? tabs[0];
  return (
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
  );
};

/** One task. A dead task begins with its error, and any other task with what it waits for. */
export const TaskView = ({ task, onDeleted, ...choice }: TaskViewProps) => {
  const isDead = task.state === 'DEAD';
  const tabs = <TaskTabs task={task} {...choice} />;
  return (
    <>
      {isDead && <DeathCause task={task} />}
      {(!isDead || task.expired === true || hasChain(task)) && <ExplanationText task={task} />}
      {task.restartedFrom !== undefined && <EditSection task={task} />}
      <PendingNotice lead="This task waits for its turn in" operations={task.pendingIn} />
      <TaskHold task={task} onDeleted={onDeleted} />
      {isDead && tabs}
      <TaskFacts task={task} />
      <TaskPlace task={task} />
      {hasChain(task) && <ChainSection key={task.id} id={task.id} />}
      {(task.history.length > 0 || task.state === 'ENQUEUED') && (
        <Section title="Time">
          <WaterfallChart task={task} />
        </Section>
      )}
      {!isDead && tabs}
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
        query.data === undefined ? (
          <>
            Task <TaskLink id={id} />
          </>
        ) : (
          <TaskHeading task={query.data} id={<TaskLink id={id} />} />
        )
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
