import {
  counted,
  type FailingChannel,
  type Harm,
  harmOf,
  harmWords,
  type HealthProblem,
  type HealthProblems,
  type HealthProblemSeverity,
  type ProblemLine,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { IsolatedText } from '../../ui/text/text.js';
import { TaskLink } from '../addresses/links.js';
import { useMayOpen } from '../addresses/page-access.js';
import { AuthoredText } from '../reads/authored-text.js';
import { ErrorProblem } from './error-problem.js';
import { writeOutagesOf } from './problem-count.js';
import { headlineOf } from './problem-headline.js';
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
  /** The queue that is named above the list, and which its rows need not repeat. */
  readonly queue?: string | undefined;
  /** Whether the link of a problem would lead to the page that shows it. */
  readonly isHere?: (problem: HealthProblem) => boolean;
  readonly actionOf?: (problem: HealthProblem) => ReactNode;
}

/** The task of an error changes with every failure, which must not close the message or the fold of its problem. */
const keyOf = (problem: HealthProblem): string => {
  const { kind, queue, subject, taskId, severity } = problem;
  const task = headlineOf(problem).error === '' ? taskId : null;
  return `${kind} ${queue} ${subject.id} ${task ?? ''} ${severity}`;
};

const lineOf = (problem: HealthProblem): ProblemLine => ({
  problem,
  severity: problem.severity,
  related: [],
  recurrences: [],
});

const relatedText = (related: readonly HealthProblem[]): string => {
  const kinds = new Set(related.map(({ kind }) => kind.replaceAll('-', ' ')));
  return `${counted(related.length, 'related problem')}: ${[...kinds].join(', ')}`;
};

interface ProblemContentProps extends Omit<ProblemListProps, 'lines'> {
  readonly line: ProblemLine;
}

/** A problem as its message. The message of an error is too long for a list, and waits behind a row. */
const ProblemContent = ({ line: { problem, recurrences }, queue, ...options }: ProblemContentProps) => {
  const isHere = options.isHere?.(problem) === true;
  const action = options.actionOf?.(problem);
  const isOfError = headlineOf(problem).error !== '';
  const message = (
    <>
      {isHere || isOfError ? <AuthoredText text={problem.message} /> : <ProblemLink problem={problem} />}
      {recurrences.map((recurrence) => (
        <ProblemLink key={keyOf(recurrence)} problem={recurrence} />
      ))}
      {problem.taskId !== null && (
        <span className="faint">
          Task <TaskLink id={problem.taskId} />
        </span>
      )}
      {!isOfError && action}
    </>
  );
  if (!isOfError) return message;
  const row = {
    problem,
    isHere,
    action,
    hasRecurred: recurrences.length > 0,
    showsQueue: problem.queue !== queue,
  };
  return <ErrorProblem {...row}>{message}</ErrorProblem>;
};

/** Problems that lead to their subjects. Those with one cause are folded under it. */
export const ProblemList = ({ lines, ...options }: ProblemListProps) => (
  <ul className="problem-list">
    {lines.map((line) => (
      <ProblemItem
        key={line.related.length > 0 ? line.problem.group : keyOf(line.problem)}
        severity={line.severity}
        harm={harmOf(line)}
      >
        <ProblemContent line={line} {...options} />
        {line.related.length > 0 && (
          <details className="problem-fold">
            <summary>{relatedText(line.related)}</summary>
            <ProblemList lines={line.related.map(lineOf)} {...options} />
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
export const FailingChannelList = ({ channels }: { readonly channels: readonly FailingChannel[] }) => {
  const hasLinks = useMayOpen()('/alerts');
  return (
    <ul className="problem-list">
      {channels.map(({ channel, message }) => (
        <ProblemItem key={channel} severity="warning" harm="review">
          {hasLinks ? (
            <Link to="/alerts" search={{ open: channel }}>
              <IsolatedText text={message} />
            </Link>
          ) : (
            <IsolatedText text={message} />
          )}
        </ProblemItem>
      ))}
    </ul>
  );
};

/** Says that a list of problems is cut. */
export const UnlistedProblems = ({ problems: { more } }: { readonly problems: HealthProblems }) =>
  more > 0 && (
    <p className="faint section-text">{counted(more, 'more problem is', 'more problems are')} not listed.</p>
  );
