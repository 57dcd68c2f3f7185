import { Button, type ButtonProps, TextInput } from '@mantine/core';
import { limits, type Schedule, type ScheduleRun } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import {
  type Range,
  useBackfill,
  useBackfillPreview,
  useDeleteSchedule,
  useSetSchedulePaused,
  useTrigger,
} from '../../api/schedules.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, ConfirmedAction, DialogAction, DialogButtons } from '../../components/buttons.js';
import { describeError } from '../../components/error-notice.js';
import { TaskLink } from '../../components/links.js';
import { PauseButton } from '../../components/pause-button.js';
import { AbsoluteTime, useZone, zoneName } from '../../components/time.js';
import { showFailure, showSuccess } from '../../components/toasts.js';
import { formatCounted, fromDateField } from '../../format.js';
import '../../components/form-panel.css';
import './schedules.css';

interface ScheduleProps {
  readonly schedule: Schedule;
}

/** Pauses a schedule, with a note, or resumes it. */
export const SchedulePauseControl = ({
  schedule: { name, paused, note },
  ...look
}: ScheduleProps & Pick<ButtonProps, 'variant' | 'size'>) => (
  <PauseButton
    name={name}
    isPaused={paused}
    reason={note}
    action={useSetSchedulePaused(name)}
    texts={{
      effect: 'The times of the pause have no runs, and are not made up for when the schedule is resumed.',
      reasonLabel: 'Note',
      reasonCharacters: limits.noteCharacters,
      submitLabel: 'Pause schedule',
    }}
    {...look}
  />
);

interface BackfillPlanProps {
  readonly runs: readonly ScheduleRun[];
}

const BackfillPlan = ({ runs }: BackfillPlanProps) => (
  <>
    <p className="dialog-text">
      {formatCounted(runs.filter(({ taskId }) => taskId === null).length, 'task')} will be enqueued. Times
      that have a task keep it.
    </p>
    <ul className="backfill-times">
      {runs.map(({ dueAt, taskId }) => (
        <li key={dueAt}>
          <AbsoluteTime at={dueAt} /> {taskId !== null && <TaskLink id={taskId} />}
        </li>
      ))}
    </ul>
  </>
);

const BackfillForm = ({ schedule: { name }, onClose }: ScheduleProps & { readonly onClose: () => void }) => {
  const [from, setFrom] = useState('');
  const [to, setTo] = useState('');
  const preview = useBackfillPreview(name);
  const backfill = useBackfill(name);
  const zone = useZone();
  const planned = preview.data?.runs;
  const change = (set: (text: string) => void) => (event: { currentTarget: { value: string } }) => {
    set(event.currentTarget.value);
    preview.reset();
  };
  const enqueue = (range: Range) =>
    backfill.run(range, {
      onSuccess: onClose,
      notify: ({ runs }) => showSuccess(`Made up for ${formatCounted(runs.length, 'time')} of ${name}`),
      notifyFailure: (error) => showFailure(`${name} was not made up for`, error),
    });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const range = { from: fromDateField(from, zone), to: fromDateField(to, zone) };
        if (planned === undefined) preview.run(range);
        else enqueue(range);
      }}
    >
      <TextInput
        label="From"
        description={zoneName(zone)}
        type="datetime-local"
        step={1}
        required
        value={from}
        onChange={change(setFrom)}
      />
      <TextInput
        label="To"
        description="Not included"
        type="datetime-local"
        step={1}
        required
        value={to}
        onChange={change(setTo)}
      />
      {preview.error !== null && (
        <p className="form-failure" role="alert">
          {describeError(preview.error)}
        </p>
      )}
      {planned !== undefined && <BackfillPlan runs={planned} />}
      <DialogButtons onCancel={onClose}>
        <Button type="submit" loading={preview.isPending || backfill.isPending}>
          {planned === undefined ? 'Show times' : 'Enqueue'}
        </Button>
      </DialogButtons>
    </form>
  );
};

/** The actions of a schedule's page. */
export const ScheduleActions = ({ schedule }: ScheduleProps) => {
  const { name } = schedule;
  const navigate = useNavigate();
  const trigger = useTrigger(name);
  const deletion = useDeleteSchedule(name);
  const mayNotOperate = useMissingPermission('operate');
  return (
    <div className="page-heading-actions">
      <ActionButton
        label="Trigger"
        disabledReason={mayNotOperate}
        isBusy={trigger.isPending}
        onClick={() =>
          trigger.run(undefined, {
            notify: ({ taskId }) =>
              showSuccess(<span>Enqueued {taskId !== null && <TaskLink id={taskId} />}</span>),
            notifyFailure: (error) => showFailure(`${name} was not triggered`, error),
          })
        }
      />
      <SchedulePauseControl schedule={schedule} variant="default" size="xs" />
      <DialogAction label="Backfill" title={`Backfill ${name}`} disabledReason={mayNotOperate}>
        {(close) => <BackfillForm schedule={schedule} onClose={close} />}
      </DialogAction>
      <ConfirmedAction
        label="Delete"
        isDestructive
        disabledReason={useMissingPermission('admin')}
        title={`Delete schedule ${name}?`}
        confirmLabel="Delete schedule"
        isBusy={deletion.isPending}
        onConfirm={(close) =>
          deletion.run(undefined, {
            onSuccess: () => void navigate({ to: '/schedules' }),
            notify: () => showSuccess(`Deleted ${name}`),
            notifyFailure: (error) => showFailure(`${name} was not deleted`, error),
            onSettled: close,
          })
        }
      >
        The schedule and its runs are deleted permanently. The tasks that it enqueued stay.
      </ConfirmedAction>
    </div>
  );
};
