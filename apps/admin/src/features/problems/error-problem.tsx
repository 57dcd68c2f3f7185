import type { HealthProblem } from '@spool/contracts';
import { IconChevronDown } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useState, type ReactNode } from 'react';
import { IsolatedText } from '../../ui/text/text.js';
import { InQueue } from '../addresses/queue-name.js';
import { shortTypeOf } from '../errors/error-text.js';
import { headlineOf } from './problem-headline.js';
import { actionLabelOf, targetOf } from './problem-target.js';

interface ErrorProblemProps {
  readonly problem: HealthProblem;
  /** Whether the error had been resolved before these deaths. */
  readonly hasRecurred: boolean;
  readonly showsQueue: boolean;
  /** Whether the link would lead to the page that shows the row. */
  readonly isHere: boolean;
  readonly action: ReactNode;
  /** The whole message, which unfolds below the row. */
  readonly children: ReactNode;
}

/** A problem about an error as a row: the headline of the error, the figures, and where to act. */
export const ErrorProblem = ({
  problem,
  hasRecurred,
  showsQueue,
  isHere,
  action,
  children,
}: ErrorProblemProps) => {
  const [isOpen, setOpen] = useState(false);
  const { title, facts, error, keys } = headlineOf(problem);
  const type = shortTypeOf(problem.errorType ?? '');
  const figures = [
    title,
    facts,
    keys,
    hasRecurred ? 'came back after it was resolved' : '',
    type === error ? '' : type,
  ]
    .filter((part) => part !== '')
    .join(' · ');
  return (
    <>
      <div className="error-problem">
        <div className="error-lines">
          <IsolatedText className="error-headline" title={error} text={error} />{' '}
          <IsolatedText className="faint error-problem-figures" title={figures} text={figures} />{' '}
          {showsQueue && <InQueue queue={problem.queue} />}
        </div>
        {!isHere && (
          <Link className="trouble-action" {...targetOf(problem)}>
            {actionLabelOf(problem)}
          </Link>
        )}
        {action}
        <button
          type="button"
          className="trouble-toggle"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          Message
          <span className="screen-reader-only">{` about ${error} (${title}${showsQueue && problem.queue ? ` in ${problem.queue}` : ''})`}</span>
          <IconChevronDown size={14} aria-hidden />
        </button>
      </div>
      {isOpen && children}
    </>
  );
};
