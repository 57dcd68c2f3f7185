import { counted, type JoinCause } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useJoinExplanation } from '../../api/joins.js';
import { useExplanation } from '../../api/tasks.js';
import { QueueLink, TaskLink } from '../../features/addresses/links.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { PartResult } from '../../features/reads/query-result.js';
import { describeExplanation } from '../../features/tasks/explanation.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { Section } from '../../ui/page/page.js';
import { useNow } from '../../ui/time/time.js';
import type { JoinProps } from './join-progress.js';
import './join-causes.css';

/** Each explanation costs a call, and a join can span many queues. */
const explainedCauses = 8;

/** A phase does not tell of a hold, a limit or a missing worker. The explanation of one task does. */
const Reason = ({ taskId }: { readonly taskId: string }) => {
  const { data } = useExplanation(taskId);
  const nowMs = useNow();
  return data?.state === 'ENQUEUED' && <AuthoredText text={describeExplanation(data, { taskId, nowMs })} />;
};

interface CauseProps extends JoinProps {
  readonly cause: JoinCause;
  readonly isExplained: boolean;
}

const Cause = ({ join, cause: { code, queue, count, oldestTaskId }, isExplained }: CauseProps) => (
  <li>
    <StatusBadge status={code} />
    <div>
      <Link to="/tasks" search={{ q: `join:${join.id} state:${code} queue:${queue}` }}>
        {counted(count, 'task')}
      </Link>{' '}
      in <QueueLink queue={queue} />
      <p className="faint section-text">
        The oldest is task <TaskLink id={oldestTaskId} />.{' '}
        {isExplained && code !== 'dead' && code !== 'running' && <Reason taskId={oldestTaskId} />}
      </p>
    </div>
  </li>
);

/** The tasks that keep a join open, by cause and queue. */
export const JoinCauses = ({ join }: JoinProps) => (
  <Section title="Waits for">
    <PartResult name="Causes" query={useJoinExplanation(join.id)}>
      {({ causes, others }) => (
        <>
          <ul className="join-causes">
            {causes.map((cause, place) => (
              <Cause
                key={`${cause.code} ${cause.queue}`}
                join={join}
                cause={cause}
                isExplained={place < explainedCauses}
              />
            ))}
          </ul>
          {others > 0 && (
            <p className="faint">
              Not listed: {counted(others, 'task')}, in queues that you may not read or beyond what this page
              counts.
            </p>
          )}
        </>
      )}
    </PartResult>
  </Section>
);
