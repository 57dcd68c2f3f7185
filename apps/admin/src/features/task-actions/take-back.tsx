import { Radio } from '@mantine/core';
import type { TakeBackResult, TaskSummary } from '@spool/contracts';
import { useState } from 'react';
import { useMissingPermission } from '../../api/session.js';
import { useTakeBack, useTakeBackPreview, useTask } from '../../api/tasks.js';
import { DialogAction, DialogForm, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { UntrustedText } from '../../ui/text/text.js';
import { RelativeTime, useNow } from '../../ui/time/time.js';
import { TaskLink } from '../addresses/links.js';
import { showFailure, showSuccess } from '../changes/toasts.js';
import { PartResult } from '../reads/query-result.js';
import { type NamedTask, taskNameAndId } from '../tasks/task-name.js';

type Lease = NonNullable<TaskSummary['lease']>;

interface HeldTask {
  readonly id: string;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly lease: Lease;
}

/** The effect on the task, and the task that runs next. */
const Effect = ({ task, result }: { readonly task: HeldTask; readonly result: TakeBackResult }) => {
  const { outcome, promoted, scheduledAt } = result;
  const isDue = Date.parse(scheduledAt ?? '') - useNow() < 1_000;
  return (
    <ul className="dialog-text" aria-label="Effect">
      <li>
        <UntrustedText text={result.workerId} /> loses the lease, so Spool refuses its next call for this
        task. Spool cannot stop a handler that is already running.
      </li>
      {outcome === 'dead' && <li>It was the last attempt: the task dies.</li>}
      {result.holdsThread === true && (
        <li>
          <strong>Its death holds the thread.</strong> No other task of the thread runs until somebody
          restarts, skips or drops this task.
        </li>
      )}
      {outcome === 'cancelled' && <li>A newer task supersedes this task, so it is cancelled.</li>}
      {outcome === 'retrying' && (
        <li>
          Attempt {task.attempt + 1} of {task.maxAttempts} is due{' '}
          {isDue ? 'at once' : <RelativeTime at={scheduledAt} />}.
        </li>
      )}
      {outcome === 'returned' && <li>The task may be dequeued again at once, as attempt {task.attempt}.</li>}
      {promoted !== undefined && (
        <li>
          Task <TaskLink id={promoted} /> runs next in the thread.
          {outcome === 'retrying' && (
            <strong>
              {' '}
              Every task of the thread that is due before the next attempt overtakes this task.
            </strong>
          )}
        </li>
      )}
    </ul>
  );
};

const TakeBackForm = ({ task, onClose }: { readonly task: HeldTask; readonly onClose: () => void }) => {
  const { id, lease } = task;
  const [countsAttempt, setCountsAttempt] = useState(true);
  const reason = useReason();
  const request = { countsAttempt, leaseStartedAt: lease.startedAt };
  const preview = useTakeBackPreview(id, request);
  const takeBack = useTakeBack(id);
  const live = useTask(id);
  const liveLease = live.isFetchedAfterMount && live.data !== undefined ? live.data.lease : lease;
  const isHeld = liveLease?.startedAt === lease.startedAt;
  const submit = () =>
    takeBack.run(
      { ...request, ...reason.members },
      {
        onSuccess: onClose,
        notify: () => showSuccess(`Took task ${id} back`),
        notifyFailure: (error) => showFailure(`Task ${id} was not taken back`, error),
      },
    );
  const effect = isHeld && (
    <PartResult query={preview} name="Effect">
      {(result) => <Effect task={task} result={result} />}
    </PartResult>
  );
  return (
    <DialogForm
      submitLabel="Take back"
      isBusy={takeBack.isPending}
      isDisabled={preview.data === undefined || !isHeld}
      onSubmit={submit}
    >
      <p className="dialog-text">
        {isHeld ? (
          <>
            It runs on <UntrustedText text={lease.workerId} />, last heard{' '}
            <RelativeTime at={liveLease.heardAt} />.
          </>
        ) : (
          <strong>This attempt has ended, so there is nothing to take back.</strong>
        )}
      </p>
      <Radio.Group
        label="The attempt"
        value={countsAttempt ? 'counts' : 'not'}
        onChange={(value) => setCountsAttempt(value === 'counts')}
      >
        <Radio value="counts" label="counts as a failed attempt" my={6} />
        {countsAttempt && effect}
        <Radio value="not" label="does not count, and the task keeps its place" my={6} />
        {!countsAttempt && effect}
      </Radio.Group>
      {reason.field}
    </DialogForm>
  );
};

interface TakeBackActionProps extends Pick<ActionButtonProps, 'size'> {
  readonly task: NamedTask & Omit<HeldTask, 'lease'> & { readonly lease?: Lease | undefined };
}

/** Takes a task back from its worker, after a preview. */
export const TakeBackAction = ({ task, size = 'xs' }: TakeBackActionProps) => {
  const missing = useMissingPermission('operate');
  const { lease } = task;
  return (
    <DialogAction
      label="Take back"
      title={`Take back ${taskNameAndId(task)}?`}
      size={size}
      disabledReason={missing}
      isHidden={lease === undefined}
    >
      {(close) => lease !== undefined && <TakeBackForm task={{ ...task, lease }} onClose={close} />}
    </DialogAction>
  );
};
