import { Button, Group, NativeSelect } from '@mantine/core';
import { actionTraits, defaultPriority, limits, type TaskDetail } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useCancelOrRestore } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { useDeleteTask, undoTaskChange, useReschedule, useSetPriority } from '../../api/tasks.js';
import { ActionMenu } from '../../ui/buttons/action-menu.js';
import {
  ActionButton,
  ConfirmedAction,
  DialogAction,
  DialogForm,
  FormFields,
  SubmitButton,
} from '../../ui/buttons/buttons.js';
import { fromDateField, toDateField } from '../../ui/format.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { TimeField, type TypedTime } from '../../ui/forms/time-field.js';
import { guardDialogForm } from '../../ui/forms/unsaved-edits.js';
import { PageActions } from '../../ui/page/page.js';
import { serverNowMs } from '../../ui/time/clock.js';
import { useNow, useZone, zoneName } from '../../ui/time/time.js';
import { showFailure, showSuccess, showUndoable } from '../changes/toasts.js';
import { DeadDeletionNotice, SideEffectsNotice } from '../operations/side-effects.js';
import { taskNameAndId } from '../tasks/task-name.js';
import { DeletionWarning } from './death-hold.js';
import { RestartWithPayloadAction } from './edit-and-restart.js';
import { Forecast } from './forecast.js';
import { awaitsRetry, RetryNowAction } from './retry-now.js';
import { TakeBackAction } from './take-back.js';
import { RestartButton } from './task-restart.js';

interface TaskProps {
  readonly task: TaskDetail;
}

const ScheduleForm = ({
  task: { id, scheduledAt },
  onClose,
}: TaskProps & { readonly onClose: () => void }) => {
  const zone = useZone();
  const [value, setValue] = useState<TypedTime>(toDateField(scheduledAt, zone));
  const typedAt = value === null || value === '' ? null : fromDateField(value, zone);
  const reschedule = useReschedule(id);
  const submit = (at: string) =>
    reschedule.run(at, {
      onSuccess: onClose,
      notify: (changed) =>
        showUndoable({
          message: `Rescheduled task ${id}`,
          undo: async () => {
            await undoTaskChange(id, { scheduledAt: changed.scheduledAt }, { scheduledAt });
            return `Task ${id} has its previous time again`;
          },
        }),
      notifyFailure: (error) => showFailure(`Task ${id} was not rescheduled`, error),
    });
  return (
    <form
      ref={guardDialogForm}
      onSubmit={(event) => {
        event.preventDefault();
        if (typedAt !== null) submit(typedAt);
      }}
    >
      <FormFields isBusy={reschedule.isPending}>
        <TimeField
          label="Run at"
          description={zoneName(zone)}
          required
          withAsterisk={false}
          data-autofocus
          value={value}
          onChange={setValue}
        />
      </FormFields>
      {typedAt !== null && <Forecast request={{ action: 'reschedule', ids: [id], scheduledAt: typedAt }} />}
      <Group justify="flex-end" gap="xs" mt="md">
        <Button
          variant="default"
          disabled={reschedule.isPending}
          onClick={() => submit(new Date(serverNowMs()).toISOString())}
        >
          Run now
        </Button>
        <SubmitButton isBusy={reschedule.isPending} isDisabled={typedAt === null}>
          Reschedule
        </SubmitButton>
      </Group>
    </form>
  );
};

const RescheduleAction = ({ task }: TaskProps) => {
  const missing = useMissingPermission('operate');
  return (
    <DialogAction
      label="Reschedule"
      title={`Reschedule ${taskNameAndId(task)}`}
      disabledReason={missing}
      isHidden={task.state !== 'ENQUEUED'}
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
  const undo = () =>
    undoTaskChange(id, { priority: value }, { priority }).then(
      () => `Task ${id} has priority ${priority} again`,
    );
  const submit = () =>
    change.run(value, {
      onSuccess: onClose,
      notify: () => showUndoable({ message: `Task ${id} has priority ${value}`, undo }),
      notifyFailure: (error) => showFailure(`Task ${id} was not changed`, error),
    });
  return (
    <DialogForm submitLabel="Set priority" isBusy={change.isPending} onSubmit={submit}>
      <NativeSelect
        label="Priority"
        description="Priority orders the ready tasks of the queue. It does not change the order within a thread."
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
  return (
    <DialogAction
      label="Prioritize"
      title={`Prioritize ${taskNameAndId(task)}`}
      disabledReason={missing}
      isHidden={task.state !== 'ENQUEUED'}
    >
      {(close) => <PriorityForm task={task} onClose={close} />}
    </DialogAction>
  );
};

interface TaskActionsProps extends TaskProps {
  readonly onDeleted: () => void;
}

const DeleteAction = ({ task, onDeleted }: TaskActionsProps) => {
  const { id, state, holds } = task;
  const deletion = useDeleteTask(task);
  const reason = useReason();
  return (
    <ConfirmedAction
      label="Delete"
      isDestructive
      disabledReason={useMissingPermission('operate')}
      title={`Delete ${taskNameAndId(task)}?`}
      confirmLabel="Delete task"
      isBusy={deletion.isPending}
      onConfirm={(close) =>
        deletion.run(reason.members, {
          onSuccess: () => {
            close();
            onDeleted();
          },
          notify: () => showSuccess(`Deleted task ${id}`),
          notifyFailure: (error) => showFailure(`Task ${id} was not deleted`, error),
        })
      }
    >
      {state === 'IN_PROGRESS'
        ? 'Its worker loses the lease at once, and the next task of its thread may run.'
        : 'It is deleted permanently.'}
      {state === 'DEAD' && <DeadDeletionNotice ids={[id]} />}
      {holds === undefined ? (
        <Forecast request={{ action: 'delete', ids: [id] }} />
      ) : (
        <DeletionWarning tasks={[{ id, holds }]} reason={reason.members} onDropped={onDeleted} />
      )}
      {reason.field}
    </ConfirmedAction>
  );
};

const CancelOrRestoreAction = ({ task }: TaskProps) => {
  const { id, state, joinId, expiresAt, supersededBy } = task;
  const missing = useMissingPermission('operate');
  const change = useCancelOrRestore(id);
  if (state !== 'ENQUEUED' && state !== 'CANCELLED') return null;
  const action = state === 'CANCELLED' ? 'restore' : 'cancel';
  const { done } = actionTraits[action];
  const button = {
    label: action === 'cancel' ? 'Cancel task' : 'Restore',
    disabledReason: missing,
    isBusy: change.isPending,
  };
  const run = (close?: () => void) =>
    change.run(action, {
      onSuccess: () => close?.(),
      notify: (isDone) => showSuccess(`Task ${id} is ${isDone ? done : `being ${done}`}`),
      notifyFailure: (error) => showFailure(`Task ${id} was not ${done}`, error),
    });
  // Only a join, an expiry or a newer task gives the change side effects.
  if ((joinId ?? expiresAt ?? supersededBy) === undefined)
    return <ActionButton {...button} onClick={() => run()} />;
  const verb = action === 'cancel' ? 'Cancel' : 'Restore';
  return (
    <ConfirmedAction
      key={action}
      {...button}
      title={`${verb} ${taskNameAndId(task)}?`}
      confirmLabel={`${verb} task ${id}`}
      onConfirm={run}
    >
      <SideEffectsNotice operation={{ action, filter: { ids: [id] } }} />
    </ConfirmedAction>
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

/** The actions that apply to a task in its state: the likely ones as buttons, the others in a menu. */
export const TaskActions = ({ task, onDeleted }: TaskActionsProps) => {
  const { id, state, holds } = task;
  const isInBackoff = awaitsRetry(task, useNow());
  return (
    <PageActions key={id}>
      <RestartButton
        ids={[id]}
        task={task}
        label={holds === undefined ? 'Restart' : 'Restart in front'}
        variant="filled"
        isHidden={state !== 'DEAD'}
      />
      <RestartWithPayloadAction id={id} task={task} isHidden={state !== 'DEAD'} />
      <RetryNowAction ids={[id]} isHidden={!isInBackoff} />
      <RescheduleAction task={task} />
      <TakeBackAction task={task} />
      <CancelOrRestoreAction task={task} />
      <ActionMenu>
        <PriorityAction task={task} />
        <DuplicateAction task={task} />
        <DeleteAction task={task} onDeleted={onDeleted} />
      </ActionMenu>
    </PageActions>
  );
};
