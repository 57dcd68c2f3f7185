import { counted, type DeathHold, describeCaller, type Resolution, type ThreadHold } from '@spool/contracts';
import { useState, type ReactNode } from 'react';
import type { Reasoned } from '../../api/client.js';
import { useMissingPermission } from '../../api/session.js';
import {
  useDropTasks,
  useEndHold,
  type HoldingTask,
  type SeenHold,
  type ThreadKey,
} from '../../api/threads.js';
import { ActionButton, ConfirmedAction, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { TaskLink, ThreadLink } from '../addresses/links.js';
import { showFailure, showSuccess } from '../changes/toasts.js';
import { type NamedTask, taskNameAndId } from '../tasks/task-name.js';
import { RestartOrderNotice } from './earlier-dead.js';
import { Forecast } from './forecast.js';
import '../../ui/page/notice.css';

/** The number of tasks that wait in held threads, as a clause. */
export const describeWaiting = (waiting: number): string =>
  waiting === 0 ? 'no task waits' : counted(waiting, 'task waits', 'tasks wait');

/** A held thread and the number of its tasks that wait, as a part of a sentence. */
export const HeldThreadText = ({ hold: { threadId, queue, waiting } }: { readonly hold: DeathHold }) => (
  <>
    thread <ThreadLink threadId={threadId} queue={queue} />, in which {describeWaiting(waiting)}
  </>
);

/** The thread that a death holds, as the calls on threads name it. */
export const threadOf = ({ threadId, queue }: DeathHold): ThreadKey => ({
  threadId,
  queue: queue ?? undefined,
});

/** Who has placed a hold, when and why. */
export const HoldText = ({ hold: { heldBy, heldByName, heldAt, reason } }: { readonly hold: ThreadHold }) => (
  <p className="dialog-text">
    Held by <IsolatedText text={describeCaller(heldBy, heldByName)} /> <RelativeTime at={heldAt} />:{' '}
    <strong>
      <IsolatedText text={reason} />
    </strong>
  </p>
);

const endings = {
  release: { label: 'Release', text: 'The thread goes on.' },
  retry: { label: 'Restart in front', text: 'The dead task runs first, with a new id and fresh attempts.' },
  skip: {
    label: 'Skip',
    text: 'The thread goes on without the dead task. You can still restart that task later.',
  },
  drop: { label: 'Drop', text: 'The dead task is deleted permanently, and the thread goes on.' },
} as const;

interface EndHoldActionProps extends Pick<ActionButtonProps, 'name' | 'variant' | 'size'> {
  readonly thread: ThreadKey;
  readonly hold: SeenHold;
  /** The dead task, whose name the dialog then shows. */
  readonly task?: NamedTask | undefined;
  readonly action: Resolution | 'release';
  /** Replaces the usual description of the action. */
  readonly text?: string;
  readonly onEnded?: () => void;
}

/** Ends the hold of a thread after a forecast (R22, R23). */
export const EndHoldAction = ({
  thread,
  hold,
  task,
  action,
  text,
  onEnded,
  ...button
}: EndHoldActionProps) => {
  // The question is about the hold at the time of the click, so a live update must not replace it.
  const [seen, setSeen] = useState(hold);
  const { deadTaskId } = seen;
  const end = useEndHold(thread, seen);
  const reason = useReason();
  const { label } = endings[action];
  return (
    <ConfirmedAction
      label={label}
      title={`${label}: ${task === undefined ? `thread ${thread.threadId}` : taskNameAndId(task)}?`}
      confirmLabel={label}
      variant={action === 'retry' ? 'filled' : 'default'}
      {...button}
      isDestructive={action === 'drop'}
      disabledReason={useMissingPermission('operate')}
      isBusy={end.isPending}
      onOpen={() => setSeen(hold)}
      onConfirm={(close) =>
        end.run(
          { action, ...reason.members },
          {
            onSuccess: () => {
              reason.clear();
              onEnded?.();
            },
            onSettled: close,
            notify: ({ newId }) =>
              showSuccess(
                newId === undefined ? (
                  'The thread goes on'
                ) : (
                  <span>
                    The thread goes on with task <TaskLink id={newId} />
                  </span>
                ),
              ),
            notifyFailure: (error) => showFailure('The hold was not ended', error),
          },
        )
      }
    >
      {action === 'release' && 'heldAt' in seen && <HoldText hold={seen} />}
      {text ?? endings[action].text}
      {action === 'retry' && deadTaskId !== undefined && (
        <RestartOrderNotice id={deadTaskId} reason={reason.members} />
      )}
      <Forecast request={{ action, ...thread }} />
      {reason.field}
    </ConfirmedAction>
  );
};

/** Ends the hold of a dead task that can no longer be restarted or dropped. */
export const SkipGoneAction = ({
  deadTaskId,
  ...props
}: Pick<EndHoldActionProps, 'thread' | 'size'> & { readonly deadTaskId: string }) => (
  <EndHoldAction
    key={deadTaskId}
    {...props}
    hold={{ deadTaskId }}
    action="skip"
    text={`The thread goes on without task ${deadTaskId}, which is gone.`}
  />
);

interface HoldNoticeProps {
  readonly label: string;
  readonly actions: ReactNode;
  readonly children: ReactNode;
}

/** Says that threads are held, beside the actions that let them go on. */
export const HoldNotice = ({ label, actions, children }: HoldNoticeProps) => (
  <section className="hold-notice" aria-label={label}>
    <div>{children}</div>
    <div className="hold-notice-actions">{actions}</div>
  </section>
);

interface DeletionWarningProps {
  /** Those of the tasks to delete that hold their threads. */
  readonly tasks: readonly HoldingTask[];
  /** The reason that the operator has typed for the deletion. */
  readonly reason: Reasoned;
  readonly onDropped?: () => void;
}

/** Warns that a deletion leaves threads held, and offers to drop their dead tasks instead. */
export const DeletionWarning = ({ tasks, reason, onDropped }: DeletionWarningProps) => {
  const drop = useDropTasks();
  const [first] = tasks;
  if (first === undefined) return null;
  const isOne = tasks.length === 1;
  const name = isOne ? `task ${first.id}` : `${tasks.length} tasks`;
  const run = () =>
    drop.run(
      { tasks, ...reason },
      {
        onSuccess: () => {
          releaseEdits('dialog');
          onDropped?.();
        },
        notify: () => showSuccess(`Dropped ${name}: ${isOne ? 'its thread goes' : 'their threads go'} on`),
        notifyFailure: (error) =>
          showFailure(isOne ? 'The task was not dropped' : 'Not all tasks were dropped', error),
      },
    );
  return (
    <HoldNotice
      label="Held threads"
      actions={<ActionButton label={`Drop ${name}`} isDestructive isBusy={drop.isPending} onClick={run} />}
    >
      {tasks.map(({ id, holds }) => (
        <p key={id}>
          Task {id} holds <HeldThreadText hold={holds} />.
        </p>
      ))}
      <p>
        <strong>A deletion leaves the thread held.</strong> Drop deletes the task and lets its thread go on.
      </p>
    </HoldNotice>
  );
};
