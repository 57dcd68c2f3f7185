import {
  type FailingChannel,
  formatFilterPart,
  type HealthProblem,
  type HealthProblemSeverity,
} from '@spool/contracts';
import { Link, type LinkProps } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { formatCounted } from '../format.js';
import { TaskLink } from './links.js';
import { hasDeadTasks, type ProblemLine } from './problem-groups.js';
import { IsolatedText } from './text.js';
import './problem-list.css';

/** The page that shows what has a problem. */
const targetOf = (problem: HealthProblem): Pick<LinkProps, 'to' | 'params' | 'search'> => {
  const { kind, subject, queue } = problem;
  if (kind === 'held-threads') return { to: '/threads', search: { queue, show: 'held' } };
  if (kind === 'expired-tasks') return { to: '/tasks', search: { q: `queue:${queue} state:expired` } };
  if (hasDeadTasks(problem)) return { to: '/dlq', search: { queue } };
  switch (subject.type) {
    case 'operation':
      return { to: '/operations/$operationId', params: { operationId: subject.id } };
    case 'queue':
      return { to: '/queues/$queue', params: { queue } };
    case 'thread':
      return { to: '/threads/line', search: { threadId: subject.id, queue: subject.scope ?? undefined } };
    case 'worker': {
      const among = kind === 'failing-worker' ? `queue:${queue}` : 'state:running';
      return {
        to: '/tasks',
        search: { q: `${among} ${formatFilterPart({ key: 'worker', value: subject.id })}` },
      };
    }
    case 'schedule':
      return { to: '/schedules/$schedule', params: { schedule: subject.id } };
    case 'join':
      return { to: '/joins/$joinId', params: { joinId: subject.id } };
    case 'dead-task-group':
      return { to: '/dlq', search: { queue, group: subject.id } };
  }
};

const ProblemLink = ({ problem }: { readonly problem: HealthProblem }) => (
  <Link {...targetOf(problem)}>
    <IsolatedText text={problem.message} />
  </Link>
);

const severityWords = { critical: 'Critical', warning: 'Warning', info: 'Note' } as const;

interface ProblemItemProps {
  readonly severity: HealthProblemSeverity;
  readonly children: ReactNode;
}

/** An item of a list of problems, behind its severity. */
const ProblemItem = ({ severity, children }: ProblemItemProps) => (
  <li className="problem" data-severity={severity}>
    <span className="problem-severity">{severityWords[severity]}</span>
    <div className="problem-text">{children}</div>
  </li>
);

interface ProblemListProps {
  readonly lines: readonly ProblemLine[];
  /** Whether the link of a problem would lead to the page that shows it. */
  readonly isHere?: (problem: HealthProblem) => boolean;
  readonly actionOf?: (problem: HealthProblem) => ReactNode;
}

const keyOf = ({ kind, queue, subject, taskId, severity }: HealthProblem): string =>
  `${kind} ${queue} ${subject.id} ${taskId ?? ''} ${severity}`;

const lineOf = (problem: HealthProblem): ProblemLine => ({
  problem,
  severity: problem.severity,
  related: [],
  recurrences: [],
});

const relatedText = (related: readonly HealthProblem[]): string => {
  const kinds = new Set(related.map(({ kind }) => kind.replaceAll('-', ' ')));
  return `${formatCounted(related.length, 'related problem')}: ${[...kinds].join(', ')}`;
};

/** Problems as sentences that lead to their subjects. Those with one cause are folded under it. */
export const ProblemList = ({ lines, ...options }: ProblemListProps) => (
  <ul className="problem-list">
    {lines.map(({ problem, severity, related, recurrences }) => (
      // The task of an outage changes with every failure, which must not close its fold.
      <ProblemItem key={related.length > 0 ? problem.group : keyOf(problem)} severity={severity}>
        {options.isHere?.(problem) === true ? (
          <IsolatedText text={problem.message} />
        ) : (
          <ProblemLink problem={problem} />
        )}
        {recurrences.map((recurrence) => (
          <ProblemLink key={keyOf(recurrence)} problem={recurrence} />
        ))}
        {problem.taskId !== null && (
          <span className="faint">
            Task <TaskLink id={problem.taskId} />
          </span>
        )}
        {options.actionOf?.(problem)}
        {related.length > 0 && (
          <details className="problem-fold">
            <summary>{relatedText(related)}</summary>
            <ProblemList lines={related.map(lineOf)} {...options} />
          </details>
        )}
      </ProblemItem>
    ))}
  </ul>
);

/** The alert channels that fail, as problems. */
export const FailingChannelList = ({ channels }: { readonly channels: readonly FailingChannel[] }) => (
  <ul className="problem-list">
    {channels.map(({ channel, message }) => (
      <ProblemItem key={channel} severity="warning">
        <Link to="/alerts" search={{ open: channel }}>
          <IsolatedText text={message} />
        </Link>
      </ProblemItem>
    ))}
  </ul>
);
