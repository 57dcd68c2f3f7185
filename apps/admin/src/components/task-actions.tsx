import { Button, Group, NativeSelect, Radio, Textarea, TextInput } from '@mantine/core';
import {
  actionTraits,
  defaultPriority,
  limits,
  type Operation,
  type TakeBackResult,
  type TaskDetail,
  type TaskSummary,
} from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { useRestartWithPayload } from '../api/dead-tasks.js';
import { undoRestart, useCancelOrRestore, useRestartTasks, type RestartResult } from '../api/operations.js';
import { useMissingPermission } from '../api/session.js';
import {
  useDeleteTask,
  useReschedule,
  useSetPriority,
  useTakeBack,
  useTakeBackPreview,
} from '../api/tasks.js';
import { toDateField } from '../format.js';
import {
  ActionButton,
  ConfirmedAction,
  DialogAction,
  DialogForm,
  type ActionButtonProps,
} from './buttons.js';
import { Forecast } from './forecast.js';
import { TaskLink } from './links.js';
import { PageActions, restoreFocus } from './page.js';
import { PartResult } from './query-result.js';
import { UntrustedText } from './text.js';
import { RelativeTime, useNow, zoneName } from './time.js';
import { showFailure, showRefusals, showSuccess, showUndoable } from './toasts.js';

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
        <UntrustedText text={result.workerId} /> loses the lease: its next call on the task is refused. Code
        that it runs now is not stopped.
      </li>
      {outcome === 'dead' && <li>It was the last attempt: the task dies.</li>}
      {outcome === 'retrying' && (
        <li>
          Attempt {task.attempt + 1} of {task.maxAttempts} is due{' '}
          {isDue ? 'at once' : <RelativeTime at={scheduledAt} />}.
        </li>
      )}
      {outcome === 'returned' && <li>The task may be dequeued again at once, as attempt {task.attempt}.</li>}
      {promoted !== undefined && (
        <li>
          <TaskLink id={promoted} /> runs next in the thread.
          {outcome === 'retrying' && (
            <strong> Every member that is due before the next attempt overtakes this task.</strong>
          )}
        </li>
      )}
    </ul>
  );
};

const TakeBackForm = ({ task, onClose }: { readonly task: HeldTask; readonly onClose: () => void }) => {
  const { id, lease } = task;
  const [countsAttempt, setCountsAttempt] = useState(true);
  const [reason, setReason] = useState('');
  const request = { countsAttempt, leaseStartedAt: lease.startedAt };
  const preview = useTakeBackPreview(id, request);
  const takeBack = useTakeBack(id);
  const submit = () =>
    takeBack.run(
      { ...request, ...(reason.trim() === '' ? {} : { reason: reason.trim() }) },
      {
        onSuccess: onClose,
        notify: () => showSuccess(`Took ${id} back`),
        notifyFailure: (error) => showFailure(`${id} was not taken back`, error),
      },
    );
  return (
    <DialogForm
      submitLabel="Take back"
      isBusy={takeBack.isPending}
      isDisabled={preview.data === undefined}
      onSubmit={submit}
      onClose={onClose}
    >
      <p className="dialog-text">
        It runs on <UntrustedText text={lease.workerId} />, last heard <RelativeTime at={lease.heardAt} />.
      </p>
      <Radio.Group
        label="The attempt"
        value={countsAttempt ? 'counts' : 'not'}
        onChange={(value) => setCountsAttempt(value === 'counts')}
      >
        <Radio value="counts" label="counts, as after a lapse" my={6} />
        <Radio value="not" label="does not count, and the task keeps its place" my={6} />
      </Radio.Group>
      <PartResult query={preview} name="Effect">
        {(result) => <Effect task={task} result={result} />}
      </PartResult>
      <TextInput
        label="Reason"
        description="For the audit log; optional"
        maxLength={limits.reasonCharacters}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </DialogForm>
  );
};

interface TakeBackActionProps extends Pick<ActionButtonProps, 'size'> {
  readonly task: Omit<HeldTask, 'lease'> & { readonly lease?: Lease | undefined };
}

/** Takes a task back from its worker, after a preview. */
export const TakeBackAction = ({ task, size = 'xs' }: TakeBackActionProps) => {
  const missing = useMissingPermission('operate');
  const { lease } = task;
  // The button goes with the lease.
  useEffect(() => restoreFocus, []);
  return (
    <DialogAction
      label="Take back"
      title={`Take task ${task.id} back?`}
      size={size}
      disabledReason={missing ?? (lease === undefined ? 'No worker holds this task.' : null)}
    >
      {(close) => lease !== undefined && <TakeBackForm task={{ ...task, lease }} onClose={close} />}
    </DialogAction>
  );
};

const describeUndo = ({ undone, done }: Operation, ids: readonly string[]): string => {
  if (ids.length === 1) {
    const [id = ''] = ids;
    return undone === 1 ? `${id} is back in the DLQ` : `${id} had already started and stays restarted`;
  }
  const kept = done === 0 ? '' : `, ${done} had already started`;
  return `${undone} are back in the DLQ${kept}`;
};

const RestartedTask = ({ id, newId }: { readonly id: string; readonly newId: string }) => (
  <span>
    Restarted {id} as <TaskLink id={newId} />
  </span>
);

const RestartMessage = ({ ids, newId, operation }: RestartResult) => {
  const [id = ''] = ids;
  if (ids.length === 1 && newId !== null) return <RestartedTask id={id} newId={newId} />;
  const missing = ids.length - operation.total;
  return (
    <span>
      Restarted{' '}
      <Link to="/operations/$operationId" params={{ operationId: operation.id }}>
        {`${operation.done} tasks`}
      </Link>
      {missing > 0 && `; ${missing} were no longer dead`}
    </span>
  );
};

/** Shows the result of a restart, and offers to undo it. */
export const showRestart = (restart: RestartResult): void =>
  showUndoable({
    message: <RestartMessage {...restart} />,
    undo: async () => describeUndo(await undoRestart(restart.operation.id), restart.ids),
  });

interface RestartButtonProps extends Pick<ActionButtonProps, 'name' | 'variant' | 'size'> {
  readonly id: string;
  /** Why the task cannot be restarted; null when it can. */
  readonly notDeadReason?: string | null;
  readonly onRestarted?: () => void;
}

/** Restarts one dead task without a dialog; the toast offers an undo. */
const RestartButton = ({ id, notDeadReason = null, onRestarted, ...button }: RestartButtonProps) => {
  const missing = useMissingPermission('operate');
  const restart = useRestartTasks();
  return (
    <ActionButton
      label="Restart"
      {...button}
      disabledReason={missing ?? notDeadReason}
      isBusy={restart.isPending}
      onClick={() =>
        restart.run([id], {
          notify: (result) => {
            onRestarted?.();
            showRestart(result);
          },
          notifyFailure: (error) => showFailure(`${id} was not restarted`, error),
        })
      }
    />
  );
};

/** The restart button of a row. */
export const RestartRowButton = ({ id, ...button }: Pick<RestartButtonProps, 'id' | 'onRestarted'>) => (
  <RestartButton id={id} name={`Restart ${id}`} variant="subtle" size="compact-xs" {...button} />
);

interface TaskProps {
  readonly task: TaskDetail;
}

const notDeadReasons: Record<TaskDetail['state'], string | null> = {
  ENQUEUED: 'Only a dead task can be restarted: this one is still in its queue.',
  IN_PROGRESS: 'Only a dead task can be restarted: this one is running.',
  COMPLETED: 'Only a dead task can be restarted: this one is done.',
  DEAD: null,
  RESTARTED: 'It is already restarted: see “Restarted as”.',
  FORWARDED: 'It is forwarded: see “Forwarded as”.',
  CANCELLED: 'Only a dead task can be restarted: this one is cancelled, and can be restored.',
};

/** Why a payload that was typed cannot be sent. The service checks its numbers, which a browser would round. */
export const findPayloadIssue = (text: string): string | null => {
  try {
    const bytes = new TextEncoder().encode(JSON.stringify(JSON.parse(text))).length;
    if (bytes <= limits.payloadBytes) return null;
    return `A payload has at most ${limits.payloadBytes / 1_024} KiB; this one has ${bytes} bytes.`;
  } catch (error) {
    return error instanceof Error ? error.message : 'This is not JSON.';
  }
};

const PayloadForm = ({ task: { id, payload }, onClose }: TaskProps & { readonly onClose: () => void }) => {
  const [text, setText] = useState(() => JSON.stringify(payload, null, 2));
  const restart = useRestartWithPayload(id);
  const issue = findPayloadIssue(text);
  const submit = () =>
    restart.run(text, {
      onSuccess: onClose,
      notify: ({ results: [result] }) => {
        if (result?.status === 'ok') showSuccess(<RestartedTask id={result.id} newId={result.newId} />);
        else if (result !== undefined) showRefusals('not restarted', [result]);
      },
      notifyFailure: (error) => showFailure(`${id} was not restarted`, error),
    });
  return (
    <DialogForm
      submitLabel="Restart with this payload"
      isBusy={restart.isPending}
      isDisabled={issue !== null}
      onSubmit={submit}
      onClose={onClose}
    >
      <Textarea
        label="Payload"
        description="The restarted task gets this payload. The dead task keeps its own."
        autosize
        minRows={8}
        maxRows={20}
        spellCheck={false}
        data-autofocus
        classNames={{ input: 'json-input' }}
        error={issue}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
      />
      <Forecast request={{ action: 'restart', ids: [id] }} />
    </DialogForm>
  );
};

const RestartWithPayloadAction = ({ task }: TaskProps) => {
  const missing = useMissingPermission('operate');
  return (
    <DialogAction
      label="Edit and restart"
      title={`Edit and restart task ${task.id}`}
      dialogSize="lg"
      disabledReason={missing ?? notDeadReasons[task.state]}
    >
      {(close) => <PayloadForm task={task} onClose={close} />}
    </DialogAction>
  );
};

const ScheduleForm = ({
  task: { id, scheduledAt },
  onClose,
}: TaskProps & { readonly onClose: () => void }) => {
  const [value, setValue] = useState(toDateField(scheduledAt));
  const reschedule = useReschedule(id);
  const submit = (at: string) =>
    reschedule.run(at, {
      onSuccess: onClose,
      notify: () =>
        showUndoable({
          message: `Rescheduled ${id}`,
          undo: async () => {
            await reschedule.runAsync(scheduledAt);
            return `${id} has its previous time again`;
          },
        }),
      notifyFailure: (error) => showFailure(`${id} was not rescheduled`, error),
    });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit(new Date(value).toISOString());
      }}
    >
      <TextInput
        label="Run at"
        description={`Local time, ${zoneName('local')}`}
        type="datetime-local"
        step={1}
        required
        withAsterisk={false}
        data-autofocus
        value={value}
        onChange={(event) => setValue(event.currentTarget.value)}
      />
      {!Number.isNaN(Date.parse(value)) && (
        <Forecast request={{ action: 'reschedule', ids: [id], scheduledAt: new Date(value).toISOString() }} />
      )}
      <Group justify="flex-end" gap="xs" mt="md">
        <Button variant="default" onClick={() => submit(new Date().toISOString())}>
          Run now
        </Button>
        <Button type="submit" loading={reschedule.isPending}>
          Reschedule
        </Button>
      </Group>
    </form>
  );
};

const RescheduleAction = ({ task }: TaskProps) => {
  const missing = useMissingPermission('operate');
  const notEnqueued = task.state === 'ENQUEUED' ? null : 'Only an enqueued task can be rescheduled.';
  return (
    <DialogAction
      label="Reschedule"
      title={`Reschedule task ${task.id}`}
      disabledReason={missing ?? notEnqueued}
    >
      {(close) => <ScheduleForm task={task} onClose={close} />}
    </DialogAction>
  );
};

const priorityNotes = new Map([
  [0, ', most urgent'],
  [defaultPriority, ', the default'],
  [limits.leastUrgentPriority, ', least urgent'],
]);

/** The options of a field for a priority. */
export const priorityChoices = Array.from({ length: limits.leastUrgentPriority + 1 }, (_, priority) => ({
  value: String(priority),
  label: `${priority}${priorityNotes.get(priority) ?? ''}`,
}));

const PriorityForm = ({ task: { id, priority }, onClose }: TaskProps & { readonly onClose: () => void }) => {
  const [value, setValue] = useState(priority);
  const change = useSetPriority(id);
  const undo = () => change.runAsync(priority).then(() => `${id} has priority ${priority} again`);
  const submit = () =>
    change.run(value, {
      onSuccess: onClose,
      notify: () => showUndoable({ message: `${id} has priority ${value}`, undo }),
      notifyFailure: (error) => showFailure(`${id} was not changed`, error),
    });
  return (
    <DialogForm submitLabel="Set priority" isBusy={change.isPending} onSubmit={submit} onClose={onClose}>
      <NativeSelect
        label="Priority"
        description="It counts among the ready tasks of the queue, not within a thread"
        data={priorityChoices}
        data-autofocus
        value={value}
        onChange={(event) => setValue(Number(event.currentTarget.value))}
      />
      <Forecast request={{ action: 'priority', ids: [id], priority: value }} />
    </DialogForm>
  );
};

const PriorityAction = ({ task }: TaskProps) => {
  const missing = useMissingPermission('operate');
  const notEnqueued = task.state === 'ENQUEUED' ? null : 'Only an enqueued task can get another priority.';
  return (
    <DialogAction
      label="Prioritize"
      title={`Prioritize task ${task.id}`}
      disabledReason={missing ?? notEnqueued}
    >
      {(close) => <PriorityForm task={task} onClose={close} />}
    </DialogAction>
  );
};

interface TaskActionsProps extends TaskProps {
  readonly onDeleted: () => void;
}

const DeleteAction = ({ task: { id, state }, onDeleted }: TaskActionsProps) => {
  const deletion = useDeleteTask(id);
  return (
    <ConfirmedAction
      label="Delete"
      isDestructive
      disabledReason={useMissingPermission('operate')}
      title={`Delete task ${id}?`}
      confirmLabel="Delete task"
      isBusy={deletion.isPending}
      onConfirm={(close) =>
        deletion.run(undefined, {
          onSuccess: () => {
            close();
            onDeleted();
          },
          notify: () => showSuccess(`Deleted ${id}`),
          notifyFailure: (error) => showFailure(`${id} was not deleted`, error),
        })
      }
    >
      {state === 'IN_PROGRESS'
        ? 'Its worker loses the lease at once, and the next task of its thread may run.'
        : 'It is deleted permanently.'}
      <Forecast request={{ action: 'delete', ids: [id] }} />
    </ConfirmedAction>
  );
};

const CancelOrRestoreAction = ({ task: { id, state } }: TaskProps) => {
  const missing = useMissingPermission('operate');
  const change = useCancelOrRestore(id);
  if (state !== 'ENQUEUED' && state !== 'CANCELLED') return null;
  const action = state === 'CANCELLED' ? 'restore' : 'cancel';
  const { done } = actionTraits[action];
  return (
    <ActionButton
      label={action === 'cancel' ? 'Cancel task' : 'Restore'}
      disabledReason={missing}
      isBusy={change.isPending}
      onClick={() =>
        change.run(action, {
          notify: () => showSuccess(`${id} is ${done}`),
          notifyFailure: (error) => showFailure(`${id} was not ${done}`, error),
        })
      }
    />
  );
};

const DuplicateAction = ({ task: { id, queue } }: TaskProps) => {
  const navigate = useNavigate();
  return (
    <ActionButton
      label="Duplicate"
      disabledReason={useMissingPermission('enqueue')}
      onClick={() => void navigate({ to: '/queues/$queue', params: { queue }, search: { enqueue: id } })}
    />
  );
};

/** The actions on a task. An action that is not possible is disabled and shows why. */
export const TaskActions = ({ task, onDeleted }: TaskActionsProps) => (
  <PageActions>
    <RestartButton
      id={task.id}
      variant={task.state === 'DEAD' ? 'filled' : 'default'}
      notDeadReason={notDeadReasons[task.state]}
    />
    <RestartWithPayloadAction task={task} />
    <RescheduleAction task={task} />
    <PriorityAction task={task} />
    <TakeBackAction task={task} />
    <CancelOrRestoreAction task={task} />
    <DuplicateAction task={task} />
    <DeleteAction task={task} onDeleted={onDeleted} />
  </PageActions>
);
