import {
  actionTraits,
  type Operation,
  type OperationFilterOut,
  type OperationSubject,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useErrorGroup } from '../../api/dead-tasks.js';
import { QueueLink, ThreadLink } from '../../components/links.js';
import { StatusBadge, type TaskStatus } from '../../components/task-status.js';
import { IsolatedText, UntrustedText } from '../../components/text.js';
import { AbsoluteTime } from '../../components/time.js';
import { formatCount } from '../../format.js';
import {
  actionWords,
  awaitsEnds,
  operationStatus,
  pendingCount,
  type OperationStatus,
} from './operation-text.js';
import './operations.css';

interface OperationProps {
  readonly operation: Operation;
}

const statusIcons: Readonly<Record<OperationStatus, TaskStatus>> = {
  running: 'running',
  canary: 'scheduled',
  paused: 'paused',
  verifying: 'backoff',
  verified: 'done',
  deleted: 'done',
  done: 'done',
  cancelled: 'paused',
  failed: 'dead',
  undoing: 'running',
  undone: 'restarted',
};

/** The status of an operation as icon and text. */
export const OperationBadge = ({ operation }: OperationProps) => {
  const status = operationStatus(operation);
  return <StatusBadge status={statusIcons[status]} label={status} />;
};

export const OperationLink = ({ operation: { id, action } }: OperationProps) => (
  <Link to="/operations/$operationId" params={{ operationId: id }}>
    {actionWords[action].noun} <span className="untrusted">{id}</span>
  </Link>
);

/** The number of an operation's tasks with the same outcome. */
interface OutcomeCount {
  readonly name: string;
  readonly tone: 'done' | 'dead' | 'waiting' | 'returned' | 'failed' | 'pending';
  readonly count: number;
}

const restartOutcomes = ({ verified }: Operation): OutcomeCount[] => [
  { name: 'passed', tone: 'done', count: verified.passed },
  { name: 'failed again', tone: 'dead', count: verified.failedAgain },
  { name: 'still waiting', tone: 'waiting', count: verified.waiting },
  { name: 'deleted since', tone: 'failed', count: verified.deleted },
];

const otherOutcomes = (operation: Operation): OutcomeCount[] => [
  {
    name: awaitsEnds(operation) ? 'returned to the DLQ' : 'undone',
    tone: 'returned',
    count: operation.undone,
  },
  { name: 'not processed', tone: 'failed', count: operation.failed },
  {
    name: operation.state === 'cancelled' ? 'left as they were' : 'pending',
    tone: 'pending',
    count: pendingCount(operation),
  },
];

const isPresent = ({ count }: OutcomeCount): boolean => count > 0;
const outcomeText = ({ name, count }: OutcomeCount): string => `${formatCount(count)} ${name}`;

interface ProgressBarProps extends OperationProps {
  readonly isSlim?: boolean;
}

/** The outcomes of all tasks of an operation as one bar. */
export const ProgressBar = ({ operation, isSlim = false }: ProgressBarProps) => {
  const processed: OutcomeCount[] = awaitsEnds(operation)
    ? restartOutcomes(operation)
    : [{ name: actionTraits[operation.action].done, tone: 'done', count: operation.done }];
  const outcomes = [...processed, ...otherOutcomes(operation)].filter(isPresent);
  return (
    <div className="progress">
      <span className="screen-reader-only">
        Progress: {outcomes.map(outcomeText).join(', ') || 'no tasks'}
      </span>
      <div className="progress-bar" data-slim={isSlim} aria-hidden="true">
        {outcomes.map((outcome) => (
          <span
            key={outcome.name}
            data-tone={outcome.tone}
            style={{ flexGrow: outcome.count }}
            title={outcomeText(outcome)}
          />
        ))}
      </div>
    </div>
  );
};

interface ReportTermProps {
  readonly name: string;
  readonly count: number;
  readonly tone?: OutcomeCount['tone'];
  readonly sign?: '=' | '+';
}

const ReportTerm = ({ name, count, tone, sign }: ReportTermProps) => (
  <div
    className="report-term"
    data-sign={sign}
    data-tone={tone}
    data-none={tone !== undefined && count === 0}
  >
    <dt>{name}</dt>
    <dd>{formatCount(count)}</dd>
  </div>
);

/** The restarted tasks as the sum of their outcomes, and the other tasks. */
export const OperationReport = ({ operation }: OperationProps) => {
  const { action, done, total } = operation;
  const restarted = restartOutcomes(operation).filter(
    ({ name, count }) => count > 0 || name !== 'deleted since',
  );
  return (
    <div className="report">
      {awaitsEnds(operation) && (
        <dl className="report-sum" aria-label="Outcomes of the restarted tasks">
          <ReportTerm name={actionTraits[action].done} count={done} />
          {restarted.map((outcome, index) => (
            <ReportTerm key={outcome.name} {...outcome} sign={index === 0 ? '=' : '+'} />
          ))}
        </dl>
      )}
      <dl className="report-rest">
        {!awaitsEnds(operation) && <ReportTerm name={actionTraits[action].done} tone="done" count={done} />}
        {otherOutcomes(operation)
          .filter(isPresent)
          .map((outcome) => (
            <ReportTerm key={outcome.name} {...outcome} />
          ))}
        <ReportTerm name="total" count={total} />
      </dl>
    </div>
  );
};

const GroupLink = ({ group, queue }: { readonly group: string; readonly queue: string | undefined }) => {
  const found = useErrorGroup(group, queue).data;
  return (
    <Link to="/dlq" search={{ group, queue }}>
      {found === null || found === undefined ? (
        <UntrustedText text={group} />
      ) : (
        <>
          {found.errorType !== null && <UntrustedText text={found.errorType} />}{' '}
          <IsolatedText text={found.message} />
        </>
      )}
    </Link>
  );
};

/** The event whose time the filter bounds. */
const events: Readonly<Record<OperationSubject, string>> = {
  'dead task': 'died',
  'enqueued task': 'enqueued',
  'cancelled task': 'cancelled',
  thread: 'enqueued',
  'held thread': 'held',
  'failed thread': 'held',
};

const partsOf = (filter: OperationFilterOut, event: string): Readonly<Record<string, ReactNode>> => {
  const { ids, queue, threadId, type, tag, errorType, group, from, to } = filter;
  return {
    tasks: ids !== undefined && (ids.length === 1 ? ids[0] : `${ids.length} selected`),
    queue: queue !== undefined && <QueueLink queue={queue} />,
    thread: threadId !== undefined && <ThreadLink threadId={threadId} queue={queue ?? null} />,
    type: type !== undefined && <UntrustedText text={type} />,
    tag: tag !== undefined && <UntrustedText text={tag} />,
    phase: filter.phase ?? false,
    priority: filter.priority ?? false,
    'limit key': filter.limitKey !== undefined && <UntrustedText text={filter.limitKey} />,
    'error type': errorType !== undefined && <UntrustedText text={errorType} />,
    error: group !== undefined && <GroupLink group={group} queue={queue} />,
    [`${event} from`]: from !== undefined && <AbsoluteTime at={from} />,
    [`${event} before`]: to !== undefined && <AbsoluteTime at={to} />,
  };
};

/** The filter of an operation as a list. */
export const OperationFilter = ({ action, filter }: Pick<Operation, 'action' | 'filter'>) => {
  const { subject } = actionTraits[action];
  const parts = Object.entries(partsOf(filter, events[subject])).filter(([, value]) => value !== false);
  if (parts.length === 0) return `every ${subject}`;
  return (
    <ul className="operation-filter">
      {parts.map(([name, value]) => (
        <li key={name}>
          {name} {value}
        </li>
      ))}
    </ul>
  );
};
