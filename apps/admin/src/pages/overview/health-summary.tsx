import { Button } from '@mantine/core';
import type { HealthProblems, Queue } from '@spool/contracts';
import { useState } from 'react';
import { countProblems } from '../../features/problems/problem-count.js';
import { groupByQueue } from '../../features/problems/problem-groups.js';
import { FailingChannelList, WriteOutages } from '../../features/problems/problem-list.js';
import { StatusIcon } from '../../features/tasks/task-status.js';
import { formatCount, formatCounted } from '../../ui/format.js';
import { TroubledQueue } from './troubled-queue.js';
import './health-summary.css';

/** As many as fit below the charts on a laptop. */
const initialQueues = 10;

interface HealthSummaryProps {
  readonly problems: HealthProblems;
  readonly queues: readonly Queue[];
}

/** The queues that have problems or notes, the worst first. */
export const HealthSummary = ({ problems, queues }: HealthSummaryProps) => {
  const { items, more, failingChannels = [] } = problems;
  const [isExpanded, setExpanded] = useState(false);
  const groups = groupByQueue(items);
  const { isHealthy, problemsText, notesText } = countProblems(problems);
  return (
    <section className="health-summary" aria-label="Health" data-healthy={isHealthy}>
      <header>
        <h2>
          {isHealthy && <StatusIcon status="done" />}
          {problemsText}
          {notesText !== '' && <span className="faint">{notesText}</span>}
        </h2>
        {groups.length > 1 && (
          <span className="faint">{formatCount(groups.length)} queues, the worst first</span>
        )}
      </header>
      <WriteOutages problems={problems} />
      <ol>
        {(isExpanded ? groups : groups.slice(0, initialQueues)).map((group) => (
          <TroubledQueue
            key={group.queue}
            group={group}
            counts={queues.find(({ name }) => name === group.queue)?.counts}
          />
        ))}
      </ol>
      <footer>
        {groups.length > initialQueues && (
          <Button variant="subtle" size="compact-xs" onClick={() => setExpanded(!isExpanded)}>
            Show {isExpanded ? 'fewer queues' : formatCounted(groups.length - initialQueues, 'more queue')}
          </Button>
        )}
        {more > 0 && (
          <span className="faint">
            {formatCounted(more, 'problem is', 'problems are')} listed only on the pages of the queues.
          </span>
        )}
      </footer>
      {failingChannels.length > 0 && <FailingChannelList channels={failingChannels} />}
    </section>
  );
};
