import type { Queue, TaskSummary } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useThreadHistory } from '../../api/thread-history.js';
import type { ThreadKey } from '../../api/threads.js';
import { TaskLink, ThreadLink } from '../../features/addresses/links.js';
import { RestartButton } from '../../features/task-actions/task-restart.js';
import { HistorySection } from '../../features/threads/history-section.js';
import type { TimeSpan } from '../../ui/charts/time-axis.js';
import { EnqueueSamplesButton } from './sample-threads.js';
import { failingPayload } from './sample-workers.js';
import '../../features/threads/thread.css';

const Timeline = ({ thread }: { readonly thread: ThreadKey }) => {
  const [span, setSpan] = useState<TimeSpan | null>(null);
  return (
    <HistorySection
      history={useThreadHistory(thread)}
      isRunning={false}
      selectedSpan={span}
      onSelectSpan={setSpan}
    />
  );
};

/** The last step: the timeline of the thread whose task died, and the restart of that task. */
export const FirstRestart = ({
  queue,
  samples,
}: {
  readonly queue: Queue;
  readonly samples: readonly TaskSummary[];
}) => {
  const died = samples.findLast(({ state }) => state === 'DEAD' || state === 'RESTARTED');
  if (died === undefined || died.threadId === null)
    return (
      <>
        <p>
          No sample task is dead.{' '}
          {queue.push === null
            ? 'Start the worker anew'
            : `Let your endpoint respond to the payload “${failingPayload}” with the status 500`}
          , and try again.
        </p>
        <EnqueueSamplesButton queue={queue.name} />
      </>
    );
  const { id, threadId, state } = died;
  return (
    <>
      <p>
        The timeline of <ThreadLink threadId={threadId} queue={queue.name} /> has one bar for each run. The
        bars of a thread never overlap.
      </p>
      <Timeline thread={{ threadId, queue: queue.name }} />
      {state === 'DEAD' ? (
        <p>
          Task <TaskLink id={id} /> failed its last attempt, so it is dead. Spool keeps it under{' '}
          <Link to="/dlq">Dead tasks</Link> until you decide. Restart it, and it runs again.
        </p>
      ) : (
        <p>
          <strong>You are done.</strong> The restarted task runs in the same thread, with a new id. Your own
          tasks that die will wait under <Link to="/dlq">Dead tasks</Link>.
        </p>
      )}
      <RestartButton ids={[id]} label="Restart the dead task" variant="filled" isHidden={state !== 'DEAD'} />
    </>
  );
};
