import { harmOf, harmWords, type QueueCounts } from '@spool/contracts';
import { IconChevronDown } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { QueueLink } from '../../features/addresses/links.js';
import type { ProblemGroup } from '../../features/problems/problem-groups.js';
import { headlineOf } from '../../features/problems/problem-headline.js';
import { ProblemList } from '../../features/problems/problem-list.js';
import { actionLabelOf, targetOf } from '../../features/problems/problem-target.js';
import { Count, IsolatedText } from '../../ui/text/text.js';

const Numbers = ({ counts: { ready, waiting, backoff, dead } }: { readonly counts: QueueCounts }) => (
  <>
    <span title="Ready, waiting in a thread, or in backoff">
      <Count count={ready + waiting + backoff} /> <small>to run</small>
    </span>
    <span>
      <Count count={dead} /> <small>dead</small>
    </span>
  </>
);

interface TroubledQueueProps {
  readonly group: ProblemGroup;
  /** Undefined for a queue beyond those that the page reads. */
  readonly counts: QueueCounts | undefined;
}

/** A queue in one line: its worst problem, its numbers and where to act. All its problems unfold below. */
export const TroubledQueue = ({ group: { queue, lines }, counts }: TroubledQueueProps) => {
  const [isOpen, setOpen] = useState(false);
  const [worst, ...others] = lines;
  if (worst === undefined) return null;
  const { problem } = worst;
  const { title, detail } = headlineOf(problem);
  const harm = harmOf(worst);
  return (
    <li>
      <div className="trouble">
        <h3 title={queue}>
          <QueueLink queue={queue} />
        </h3>
        <span className="trouble-harm" data-harm={harm}>
          {harmWords[harm]}
        </span>
        <p className="trouble-headline">
          <strong>{title}</strong> <IsolatedText className="faint" title={problem.message} text={detail} />
        </p>
        <span className="trouble-numbers">{counts !== undefined && <Numbers counts={counts} />}</span>
        <Link className="trouble-action" {...targetOf(problem)}>
          {actionLabelOf(problem)}
        </Link>
        <button
          type="button"
          className="trouble-toggle"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {others.length === 0 ? 'Details' : `${others.length} more`}
          <span className="screen-reader-only"> about {queue}</span>
          <IconChevronDown size={14} aria-hidden />
        </button>
      </div>
      {isOpen && <ProblemList lines={lines} />}
    </li>
  );
};
