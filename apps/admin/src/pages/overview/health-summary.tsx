import { Button } from '@mantine/core';
import type { FailingChannel, HealthProblems } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import { QueueLink } from '../../components/links.js';
import { countProblems } from '../../components/problem-count.js';
import { groupByQueue, type ProblemGroup } from '../../components/problem-groups.js';
import { FailingChannelList, ProblemList } from '../../components/problem-list.js';
import { PartResult } from '../../components/query-result.js';
import { StatusIcon } from '../../components/task-status.js';

const FailingChannels = ({ channels }: { readonly channels: readonly FailingChannel[] }) => (
  <div className="health-group">
    <h3>Alert channels</h3>
    <FailingChannelList channels={channels} />
  </div>
);

/** So that the many problems of one queue do not push the other queues off the screen. */
const initial = { queues: 8, lines: 4 } as const;

const firstOf = (groups: readonly ProblemGroup[]): ProblemGroup[] =>
  groups
    .slice(0, initial.queues)
    .map(({ queue, lines }) => ({ queue, lines: lines.slice(0, initial.lines) }));

const allLines = (groups: readonly ProblemGroup[]) => groups.flatMap(({ lines }) => lines);

/** The problems that need an operator, and the notes of deliberate states such as a pause, by queue. */
const Problems = ({ problems }: { readonly problems: HealthProblems }) => {
  const { items, failingChannels = [] } = problems;
  const [isExpanded, setExpanded] = useState(false);
  const groups = groupByQueue(items);
  const shown = isExpanded ? groups : firstOf(groups);
  const lines = allLines(groups);
  const hiddenCount = lines.length - allLines(shown).length;
  const { isHealthy, problemsText, notesText } = countProblems(problems);
  return (
    <section className="health-summary" aria-label="Health" data-healthy={isHealthy}>
      <h2>
        {isHealthy && <StatusIcon status="done" />}
        {problemsText}
        {notesText !== '' && <span className="faint">{notesText}</span>}
      </h2>
      {failingChannels.length > 0 && <FailingChannels channels={failingChannels} />}
      {shown.map((group) => (
        <div key={group.queue} className="health-group">
          <h3>
            <QueueLink queue={group.queue} />
          </h3>
          <ProblemList lines={group.lines} />
        </div>
      ))}
      {hiddenCount > 0 && (
        <Button variant="subtle" size="compact-xs" className="health-more" onClick={() => setExpanded(true)}>
          {hiddenCount} more
        </Button>
      )}
    </section>
  );
};

/** The health of the installation; unknown until it has been read. */
export const HealthSummary = ({ query }: { readonly query: UseQueryResult<HealthProblems> }) => (
  <PartResult query={query} name="Health">
    {(problems) => <Problems problems={problems} />}
  </PartResult>
);
