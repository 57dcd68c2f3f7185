import { Button } from '@mantine/core';
import { formatFilterPart, type HealthProblem, type HealthProblems } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { PartResult } from '../../components/error-notice.js';
import { TaskLink } from '../../components/links.js';
import { StatusIcon } from '../../components/task-status.js';
import { IsolatedText } from '../../components/text.js';
import { formatCounted } from '../../format.js';
import './overview.css';

/** The sentence of a problem, as a link to what has it. */
const ProblemLink = ({ problem: { kind, subject, queue, message } }: { readonly problem: HealthProblem }) => {
  const sentence = <IsolatedText text={message} />;
  if (kind === 'held-threads')
    return (
      <Link to="/threads" search={{ queue, show: 'held' }}>
        {sentence}
      </Link>
    );
  switch (subject.type) {
    case 'queue':
      return (
        <Link to="/queues/$queue" params={{ queue }}>
          {sentence}
        </Link>
      );
    case 'thread':
      return (
        <Link to="/threads/line" search={{ threadId: subject.id, queue: subject.scope ?? undefined }}>
          {sentence}
        </Link>
      );
    case 'worker': {
      const worker = formatFilterPart({ key: 'worker', value: subject.id });
      return (
        <Link to="/tasks" search={{ q: `state:running ${worker}` }}>
          {sentence}
        </Link>
      );
    }
    case 'schedule':
      return (
        <Link to="/schedules/$schedule" params={{ schedule: subject.id }}>
          {sentence}
        </Link>
      );
    case 'dead-task-group':
      return (
        <Link to="/dlq" search={{ queue, group: subject.id }}>
          {sentence}
        </Link>
      );
  }
};

const severityWords = { critical: 'Critical', warning: 'Warning', info: 'Note' } as const;

const keyOf = ({ kind, queue, subject, taskId }: HealthProblem): string =>
  `${kind} ${queue} ${subject.id} ${taskId ?? ''}`;

const HealthItem = ({ problem }: { readonly problem: HealthProblem }) => (
  <li className="health-item" data-severity={problem.severity}>
    <span className="health-severity">{severityWords[problem.severity]}</span>
    <span>
      <ProblemLink problem={problem} />
      {problem.taskId !== null && (
        <span className="faint">
          {' '}
          Task <TaskLink id={problem.taskId} />
        </span>
      )}
    </span>
  </li>
);

const initialCount = 12;

/** The problems that need an operator, and the notices of deliberate states such as a pause. */
const Findings = ({ problems: { items, more, complete } }: { readonly problems: HealthProblems }) => {
  const [isExpanded, setExpanded] = useState(false);
  const urgent = items.filter(({ severity }) => severity !== 'info');
  const intended = items.filter(({ severity }) => severity === 'info');
  const shown = isExpanded ? urgent : urgent.slice(0, initialCount);
  const isHealthy = urgent.length === 0 && complete;
  return (
    <section className="health-summary" aria-label="Health" data-healthy={isHealthy}>
      <h2>
        {isHealthy && <StatusIcon status="done" />}
        {urgent.length === 0 ? 'No problems' : formatCounted(urgent.length + more, 'problem')}
        {!complete && ' among the oldest leases and the latest errors'}
        {intended.length > 0 && <span className="faint">and {formatCounted(intended.length, 'note')}</span>}
      </h2>
      <ul>
        {shown.map((problem) => (
          <HealthItem key={keyOf(problem)} problem={problem} />
        ))}
        {urgent.length > shown.length && (
          <li>
            <Button
              variant="subtle"
              size="compact-xs"
              className="health-more"
              onClick={() => setExpanded(true)}
            >
              {urgent.length - shown.length} more
            </Button>
          </li>
        )}
        {intended.map((problem) => (
          <HealthItem key={keyOf(problem)} problem={problem} />
        ))}
      </ul>
    </section>
  );
};

/** The health of the installation; unknown until it has been read. */
export const HealthSummary = ({ query }: { readonly query: UseQueryResult<HealthProblems> }) => (
  <PartResult query={query} name="Health">
    {(problems) => <Findings problems={problems} />}
  </PartResult>
);
