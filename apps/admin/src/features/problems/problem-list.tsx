import {
  type FailingChannel,
  type Harm,
  harmOf,
  harmWords,
  type HealthProblem,
  type HealthProblems,
  type HealthProblemSeverity,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { formatCounted } from '../../ui/format.js';
import { IsolatedText } from '../../ui/text/text.js';
import { TaskLink } from '../addresses/links.js';
import { AuthoredText } from '../reads/authored-text.js';
import { writeOutagesOf } from './problem-count.js';
import { type ProblemLine } from './problem-groups.js';
import { targetOf } from './problem-target.js';
import './problem-list.css';

const ProblemLink = ({ problem }: { readonly problem: HealthProblem }) => (
  <Link {...targetOf(problem)}>
    <AuthoredText text={problem.message} />
  </Link>
);

interface ProblemItemProps {
  readonly severity: HealthProblemSeverity;
  readonly harm: Harm;
  readonly children: ReactNode;
}

/** An item of a list of problems, behind the word for its harm. */
const ProblemItem = ({ severity, harm, children }: ProblemItemProps) => (
  <li className="problem" data-severity={severity}>
    <span className="problem-severity">{harmWords[harm]}</span>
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
      <ProblemItem
        key={related.length > 0 ? problem.group : keyOf(problem)}
        severity={severity}
        harm={harmOf({ problem, severity, related })}
      >
        {options.isHere?.(problem) === true ? (
          <AuthoredText text={problem.message} />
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

/** Why Spool cannot write, as problems; nothing while it can. */
export const WriteOutages = ({ problems }: { readonly problems: HealthProblems }) => {
  const messages = writeOutagesOf(problems);
  if (messages.length === 0) return null;
  return (
    <ul className="problem-list">
      {messages.map((message) => (
        <ProblemItem key={message} severity="critical" harm="outage">
          <IsolatedText text={message} />
        </ProblemItem>
      ))}
    </ul>
  );
};

/** The alert channels that fail, as problems. */
export const FailingChannelList = ({ channels }: { readonly channels: readonly FailingChannel[] }) => (
  <ul className="problem-list">
    {channels.map(({ channel, message }) => (
      <ProblemItem key={channel} severity="warning" harm="review">
        <Link to="/alerts" search={{ open: channel }}>
          <IsolatedText text={message} />
        </Link>
      </ProblemItem>
    ))}
  </ul>
);
