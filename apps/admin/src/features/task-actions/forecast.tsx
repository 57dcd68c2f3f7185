import type { BodyOf } from '@spool/client';
import {
  describeAuthor,
  describeKeyPause,
  describeSideEffects,
  formatCount,
  type LaterTask,
  type routes,
  type TaskSummary,
  type ThreadForecast,
} from '@spool/contracts';
import { Fragment, type ReactNode } from 'react';
import { useNextTasks } from '../../api/queues.js';
import { useForecast } from '../../api/threads.js';
import { DialogAction } from '../../ui/buttons/buttons.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { LimitKeyLink, TaskLink, ThreadLink } from '../addresses/links.js';
import { SideEffectsWarning } from '../operations/side-effects.js';
import { AuthoredText } from '../reads/authored-text.js';
import { PartResult } from '../reads/query-result.js';

const shownIds = 8;
const shownOvertakes = 3;

type Types = ThreadForecast['types'];

const nameOf = (id: string, types: Types): ReactNode =>
  types?.[id] === undefined ? (
    `task ${id}`
  ) : (
    <>
      <IsolatedText text={types[id]} /> ({id})
    </>
  );

const describeOrder = (ids: readonly string[], types?: Types, omitted = 0): ReactNode => {
  if (ids.length === 0) return 'no task';
  const more = Math.max(0, ids.length - shownIds) + omitted;
  return (
    <>
      {types === undefined && (ids.length + omitted === 1 ? 'task ' : 'tasks ')}
      {ids.slice(0, shownIds).map((id, index) => (
        <Fragment key={id}>
          {index > 0 && ', '}
          {types === undefined ? id : nameOf(id, types)}
        </Fragment>
      ))}
      {more > 0 && ` and ${formatCount(more)} more`}
    </>
  );
};

const describeThread = (
  isHeld: boolean,
  ids: readonly string[],
  { types, omitted }: ThreadForecast,
): ReactNode => (
  <>
    {isHeld ? 'is held, and' : 'runs'} {describeOrder(ids, types, omitted)}
    {isHeld && (ids.length + omitted > 1 ? ' wait' : ' waits')}
  </>
);

const ThreadOrder = ({ thread }: { readonly thread: ThreadForecast }) => (
  <>
    <li>
      Now thread <UntrustedText text={thread.threadId} />{' '}
      {describeThread(thread.heldBefore, thread.before, thread)}.
    </li>
    <li>
      <strong>Afterwards it {describeThread(thread.heldAfter, thread.after, thread)}.</strong>
    </li>
    {thread.overtakes.slice(0, shownOvertakes).map(({ taskId, passes }) => (
      <li key={taskId}>
        {thread.types?.[taskId] === undefined ? `Task ${taskId}` : nameOf(taskId, thread.types)} overtakes{' '}
        {describeOrder(passes, thread.types)}.
      </li>
    ))}
  </>
);

/** The order of tasks before and after a change that is not made yet. */
export const Forecast = ({ request }: { readonly request: BodyOf<typeof routes.forecast> }) => (
  <div className="forecast">
    <PartResult query={useForecast(request)} name="Forecast">
      {({ threads, queues, ...change }) => (
        <>
          <SideEffectsWarning sentences={describeSideEffects(change)} />
          <ul aria-label="Forecast">
            {queues.map(({ queue, before, after }) => (
              <li key={queue}>
                Now queue {queue} hands out {describeOrder(before)}.{' '}
                <strong>Afterwards: {describeOrder(after)}.</strong>
              </li>
            ))}
            {queues.length === 0 &&
              threads.map((thread) => <ThreadOrder key={thread.threadId} thread={thread} />)}
            {queues.length + threads.length === 0 && <li>The order within threads does not change.</li>}
          </ul>
        </>
      )}
    </PartResult>
  </div>
);

const reasonTexts: Partial<Record<LaterTask['reason'], string>> = {
  not_due: 'is not due',
  backoff: 'waits for its retry',
  behind_in_thread: 'is behind another task of its thread',
  thread_held: 'is in a held thread',
  queue_paused: 'waits until the queue is resumed',
  in_progress_limit: 'waits for the limit on tasks in progress',
  rate_limit: 'waits for the rate limit',
  breaker_open: 'waits because the breaker is open',
  breaker_ramp: 'waits while the breaker ramps up',
};

const describeReason = ({ reason, suspect, override, limitKey, queue }: LaterTask): string => {
  if (suspect === true) return 'is a suspect, and waits for other suspects to end';
  if (override === undefined) return reasonTexts[reason] ?? '';
  return reason === 'queue_paused'
    ? `waits because key ${describeKeyPause(limitKey, queue, override)}`
    : `${reasonTexts[reason] ?? ''} of key ${limitKey ?? ''}, set ${describeAuthor(override)}`;
};

const NextTask = ({ task, children }: { readonly task: TaskSummary; readonly children?: ReactNode }) => (
  <li>
    <TaskLink id={task.id} /> {task.type !== null && <UntrustedText text={task.type} />}{' '}
    {task.threadId !== null && (
      <>
        of <ThreadLink threadId={task.threadId} queue={task.queue} />{' '}
      </>
    )}
    {task.limitKey !== undefined && (
      <>
        with key <LimitKeyLink limitKey={task.limitKey} />{' '}
      </>
    )}
    {children}
  </li>
);

const NextTasks = ({ queue }: { readonly queue: string }) => (
  <PartResult query={useNextTasks(queue)} name="Next tasks">
    {({ items, later }) => (
      <>
        <p className="dialog-text">
          A dequeue gets {items.length === 0 ? 'no task now.' : 'these tasks first:'}
        </p>
        <ol aria-label="Next">
          {items.map((task) => (
            <NextTask key={task.id} task={task} />
          ))}
        </ol>
        {later.length > 0 && <p className="dialog-text">These tasks cannot run yet:</p>}
        <ul aria-label="Later">
          {later.map((task) => (
            <NextTask key={task.id} task={task}>
              <AuthoredText text={describeReason(task)} />{' '}
              {task.at !== null && (
                <>
                  (<RelativeTime at={task.at} />)
                </>
              )}
            </NextTask>
          ))}
        </ul>
      </>
    )}
  </PartResult>
);

/** Shows what a queue hands out next, and why its other tasks wait. */
export const NextTasksAction = ({ queue }: { readonly queue: string }) => (
  <DialogAction label="What runs next" title={`Next in ${queue}`} dialogSize="lg">
    {() => <NextTasks queue={queue} />}
  </DialogAction>
);
