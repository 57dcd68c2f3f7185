import { counted, formatCount, type HealthProblems } from '@spool/contracts';
import { useState, type CSSProperties } from 'react';
import { useQueueNames } from '../../api/queue-names.js';
import { QueueName } from '../../features/addresses/queue-name.js';
import { countProblems, describeQueues, listedQueuesOf } from '../../features/problems/problem-count.js';
import { FailingChannelList, WriteOutages } from '../../features/problems/problem-list.js';
import { StatusIcon } from '../../features/tasks/task-status.js';
import { NameList } from '../../ui/text/name.js';
import { TroubledQueue } from './troubled-queue.js';
import './health-summary.css';

/** On a laptop, these lines leave room for three threads, also below the notice of a stall. */
const initialLines = 4;

/** The queues that have problems or notes, the worst first. */
export const HealthSummary = ({ problems }: { readonly problems: HealthProblems }) => {
  const { more, failingChannels = [] } = problems;
  const [isExpanded, setExpanded] = useState(false);
  const groups = listedQueuesOf(problems);
  // The fold takes a line itself, so it never hides a single one.
  const hasFold = groups.length + failingChannels.length > initialLines + 1;
  const lineCount = hasFold && !isExpanded ? initialLines : Infinity;
  const shownChannels = failingChannels.slice(0, Math.max(0, lineCount - groups.length));
  const folded = [
    ...groups.slice(lineCount).map(({ queue }) => queue),
    ...failingChannels.slice(shownChannels.length).map(({ channel }) => `alert channel ${channel}`),
  ];
  // All queues count, so that the column keeps its width while problems come and go.
  const longestName = Math.max(0, ...useQueueNames().map(({ length }) => length));
  const { isHealthy, problemsText, notesText } = countProblems(problems);
  return (
    <section className="health-summary" aria-label="Health" data-healthy={isHealthy}>
      <header>
        <h2>
          {isHealthy && <StatusIcon status="done" />}
          {problemsText}
          {notesText !== '' && <span className="faint">{notesText}</span>}
        </h2>
        {groups.length > 1 && <span className="faint">{describeQueues(problems, groups.length)}</span>}
      </header>
      <WriteOutages problems={problems} />
      <ol style={{ '--queue-width': `${longestName}ch` } as CSSProperties}>
        {groups.slice(0, lineCount).map((group) => (
          <TroubledQueue key={group.queue} group={group} />
        ))}
      </ol>
      {shownChannels.length > 0 && <FailingChannelList channels={shownChannels} />}
      <footer>
        {hasFold && (
          <button
            type="button"
            className="health-fold"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            <span className="phrase">
              <strong>Show {isExpanded ? 'fewer' : `${formatCount(folded.length)} more`}</strong>{' '}
              <span className="faint cuts-names">
                <NameList names={folded} render={(name) => <QueueName queue={name} />} />
              </span>
            </span>
          </button>
        )}
        {more > 0 && (
          <span className="faint">
            {counted(more, 'problem is', 'problems are')} listed only on the pages of the queues.
          </span>
        )}
      </footer>
    </section>
  );
};
