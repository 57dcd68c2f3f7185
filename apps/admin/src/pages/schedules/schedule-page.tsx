import { TextInput, type ButtonProps } from '@mantine/core';
import { counted, limits, type Schedule, type ScheduleRun } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { z } from 'zod';
import {
  pauseOfSchedule,
  useBackfill,
  useBackfillPreview,
  useDeleteSchedule,
  useNextTimes,
  useSchedule,
  useScheduleRuns,
  useSetSchedulePaused,
  useTrigger,
} from '../../api/schedules.js';
import { useMissingPermission } from '../../api/session.js';
import {
  LimitKeyLink,
  QueueLink,
  TagLinks,
  taskColumn,
  TaskLink,
  ThreadLink,
} from '../../features/addresses/links.js';
import { FormFailure } from '../../features/changes/form-failure.js';
import { PauseButton } from '../../features/changes/pause-button.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { BelowProblems } from '../../features/problems/subject-problems.js';
import { describeBackoff } from '../../features/queues/backoff-text.js';
import { inConsoleWords } from '../../features/reads/console-words.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { ActionMenu } from '../../ui/buttons/action-menu.js';
import { ActionButton, ConfirmedAction, DialogAction, DialogForm } from '../../ui/buttons/buttons.js';
import { formatExactDuration, formatTime } from '../../ui/format.js';
import { timeText } from '../../ui/forms/field-values.js';
import { Facts, Page, PageActions, Section } from '../../ui/page/page.js';
import { timeColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { JsonView } from '../../ui/text/json-view.js';
import { Dash, IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { AbsoluteTime, RelativeTime, timeOfField, useZone, zoneName } from '../../ui/time/time.js';
import { SchedulePanel } from './schedule-form.js';
import { catchUpWords, describeSpec, overlapWords, zoneOf } from './schedule-text.js';
import '../../features/changes/form-panel.css';
import './schedules.css';

interface ScheduleProps {
  readonly schedule: Schedule;
}

/** Pauses a schedule, with a note, or resumes it. */
export const SchedulePauseControl = ({
  schedule,
  ...look
}: ScheduleProps & Pick<ButtonProps, 'variant' | 'size'>) => (
  <PauseButton
    name={schedule.name}
    state={pauseOfSchedule(schedule)}
    action={useSetSchedulePaused(schedule.name)}
    texts={{
      effect:
        'While the schedule is paused, it enqueues no tasks. Spool does not catch up on those runs when you resume the schedule.',
      reasonLabel: 'Note',
      reasonCharacters: limits.noteCharacters,
      submitLabel: 'Pause schedule',
    }}
    {...look}
  />
);

const BackfillPlan = ({ runs }: { readonly runs: readonly ScheduleRun[] }) => (
  <>
    <p className="dialog-text">
      {counted(runs.filter(({ taskId }) => taskId === null).length, 'task')} will be enqueued. A time that
      already has a task does not get a second task.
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

const rangeTime = timeText.min(1, 'Enter a date and a time.').transform(timeOfField);
const rangeForm = z.object({ from: rangeTime, to: rangeTime });

const describeBackfill = (name: string, enqueued: number, planned: readonly ScheduleRun[]): string => {
  if (enqueued > 0) return `Backfilled ${counted(enqueued, 'run')} of ${name}`;
  // A colleague has made the missing runs since the preview.
  if (planned.some(({ taskId }) => taskId === null)) return `Each time of ${name} in this period has a task`;
  return `Nothing was backfilled: ${planned.length === 0 ? `${name} has no time in this period` : 'each time already has a task'}`;
};

const BackfillForm = ({ schedule: { name }, onClose }: ScheduleProps & { readonly onClose: () => void }) => {
  const { field, submit, refusals } = useSchemaForm(rangeForm, { from: '', to: '' });
  const preview = useBackfillPreview(name);
  const backfill = useBackfill(name);
  const zone = zoneName(useZone());
  const planned = preview.data?.runs;
  const send = submit((range) => {
    if (planned === undefined) return preview.run(range);
    backfill.run(range, {
      onSuccess: onClose,
      notify: ({ enqueued = 0 }) => showSuccess(describeBackfill(name, enqueued, planned)),
      notifyFailure: (error) => showFailure(`${name} was not backfilled`, error),
    });
  });
  const time = { type: 'datetime-local', step: 1, onInput: () => preview.reset() };
  return (
    <DialogForm
      submitLabel={planned === undefined ? 'Show times' : 'Enqueue'}
      isBusy={preview.isPending || backfill.isPending}
      onSubmit={send}
    >
      <TextInput label="From" description={zone} {...time} {...field('from')} />
      <TextInput label="To" description={`${zone}; not included`} {...time} {...field('to')} />
      <FormFailure refusals={refusals} error={preview.error} />
      {planned !== undefined && <BackfillPlan runs={planned} />}
    </DialogForm>
  );
};

/** The actions of a schedule's page. */
const ScheduleActions = ({ schedule }: ScheduleProps) => {
  const { name } = schedule;
  const navigate = useNavigate();
  const trigger = useTrigger(name);
  const deletion = useDeleteSchedule(name);
  const disabledReason = useMissingPermission('operate');
  return (
    <PageActions>
      <ActionButton
        label="Edit"
        disabledReason={useMissingPermission('admin')}
        onClick={() => void navigate({ to: '.', search: { edit: 'yes' } })}
      />
      <ActionButton
        label="Trigger"
        disabledReason={disabledReason}
        isBusy={trigger.isPending}
        onClick={() =>
          trigger.run(undefined, {
            notify: ({ taskId }) =>
              showSuccess(<span>Enqueued task {taskId !== null && <TaskLink id={taskId} />}</span>),
            notifyFailure: (error) => showFailure(`${name} was not triggered`, error),
          })
        }
      />
      <SchedulePauseControl schedule={schedule} variant="default" size="xs" />
      <ActionMenu>
        <DialogAction label="Backfill" title={`Backfill ${name}`} disabledReason={disabledReason}>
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
      </ActionMenu>
    </PageActions>
  );
};

const route = getRouteApi('/console/schedules/$schedule');

interface DueTime {
  readonly dueAt: string;
}

/** A time in the zone of the schedule, and in that of the viewer where it is another. */
const dueColumns = <Row extends DueTime>(
  zone: string | null,
  viewersZone: string,
  relativeName: string,
): readonly Column<Row>[] => [
  ...(zone === null || zone === viewersZone
    ? []
    : [{ name: 'In its zone', cell: ({ dueAt }: Row) => formatTime(dueAt, zone), showsOnPhone: false }]),
  { name: 'Time', cell: ({ dueAt }) => <AbsoluteTime at={dueAt} /> },
  timeColumn<Row>(relativeName, ({ dueAt }) => dueAt),
];

const useDueColumns = <Row extends DueTime>(schedule: Schedule, relativeName: string) =>
  dueColumns<Row>(zoneOf(schedule), zoneName(useZone()), relativeName);

const outcomeColumns: readonly Column<ScheduleRun>[] = [
  { name: 'Outcome', width: 96, cell: ({ outcome }) => outcome },
  taskColumn('Task', ({ taskId }) => taskId),
  {
    name: 'State',
    width: 110,
    showsOnPhone: false,
    cell: ({ taskId, taskState }) => (taskId === null ? <Dash /> : (taskState ?? 'gone')),
  },
];

const PastRuns = ({ schedule, runs }: ScheduleProps & { readonly runs: readonly ScheduleRun[] }) => {
  const columns = [...useDueColumns<ScheduleRun>(schedule, 'Ago'), ...outcomeColumns];
  return (
    <Section title="Past runs">
      {runs.length === 0 ? (
        <p className="faint section-text">The schedule has not run yet.</p>
      ) : (
        <DataTable label="Past runs" columns={columns} rows={runs} rowKey={({ dueAt }) => dueAt} />
      )}
    </Section>
  );
};

const NextRuns = ({ schedule, times }: ScheduleProps & { readonly times: readonly DueTime[] }) => {
  const columns = useDueColumns<DueTime>(schedule, 'In');
  return (
    <Section title="Next runs">
      {schedule.nextAt === null ? (
        <p className="faint section-text">
          {schedule.paused ? 'The schedule is paused.' : 'The schedule has no future runs.'}
        </p>
      ) : (
        <DataTable label="Next runs" columns={columns} rows={times} rowKey={({ dueAt }) => dueAt} />
      )}
    </Section>
  );
};

/** Both tables appear together, so that none moves the other. */
const Runs = ({ schedule }: ScheduleProps) => {
  const past = useScheduleRuns(schedule.name);
  const next = useNextTimes(schedule);
  return (
    <QueryResult query={past}>
      {({ items: runs }) => (
        <QueryResult query={next}>
          {({ items: times }) => (
            <>
              <NextRuns schedule={schedule} times={times} />
              <PastRuns schedule={schedule} runs={runs} />
            </>
          )}
        </QueryResult>
      )}
    </QueryResult>
  );
};

const Configuration = ({ schedule }: ScheduleProps) => {
  const { task, specs } = schedule;
  const expressions = [...new Set(specs.flatMap((spec) => ('cron' in spec ? [spec.cron] : [])))];
  return (
    <Section title="Configuration">
      <Facts
        facts={{
          Queue: <QueueLink queue={schedule.queue} />,
          Expression:
            expressions.length > 0 &&
            expressions.map((text) => (
              <div key={text}>
                <UntrustedText text={text} />
              </div>
            )),
          Type: task.type !== null && <UntrustedText text={task.type} />,
          Thread: task.threadId !== null && <ThreadLink threadId={task.threadId} />,
          Tags: task.tags !== undefined && task.tags.length > 0 && <TagLinks tags={task.tags} />,
          Attempts: task.maxAttempts,
          Backoff: task.backoff !== undefined && describeBackoff(task.backoff),
          Priority: task.priority,
          'Limit key': typeof task.limitKey === 'string' && <LimitKeyLink limitKey={task.limitKey} />,
          'Time to live': task.ttlMs !== undefined && formatExactDuration(task.ttlMs),
          Overlap: overlapWords[schedule.overlap],
          'Catch-up': `${catchUpWords[schedule.catchUp]}, within ${formatExactDuration(schedule.catchUpWindowMs)}${schedule.catchUpBeyondWindow === true && schedule.catchUp !== 'none' ? ', or else on the latest' : ''}`,
          Jitter: schedule.jitterMs > 0 && formatExactDuration(schedule.jitterMs),
          From: schedule.startAt !== null && <AbsoluteTime at={schedule.startAt} />,
          To: schedule.endAt !== null && <AbsoluteTime at={schedule.endAt} />,
          Changed: <RelativeTime at={schedule.updatedAt} />,
          Warnings: schedule.warnings?.map((warning) => <p key={warning}>{inConsoleWords(warning)}</p>),
        }}
      />
    </Section>
  );
};

/** One schedule: its times in words, its past and next runs, and its actions. */
export const SchedulePage = () => {
  const { schedule: name } = route.useParams();
  const query = useSchedule(name);
  const schedule = query.data;
  const { edit } = route.useSearch();
  const navigate = route.useNavigate();
  const close = () => void navigate({ search: {} });
  return (
    <Page
      title={name}
      panel={
        edit !== undefined &&
        schedule !== undefined && (
          <SchedulePanel key={name} schedule={schedule} onSaved={close} onClose={close} />
        )
      }
      parent={<Link to="/schedules">Schedules</Link>}
      aside={
        schedule !== undefined && (
          <>
            {schedule.paused && <StatusBadge status="paused" />}
            {schedule.note !== null && <IsolatedText className="faint" text={schedule.note} />}
            <ScheduleActions schedule={schedule} />
          </>
        )
      }
    >
      <QueryResult query={query}>
        {(loaded) => (
          <BelowProblems subject={{ type: 'schedule', id: name }}>
            <p className="page-text">
              <UntrustedText text={loaded.specs.map(describeSpec).join('; ')} />
            </p>
            <Configuration schedule={loaded} />
            <Section title="Payload">
              <JsonView label="Payload" value={loaded.task.payload} />
            </Section>
            <Runs schedule={loaded} />
          </BelowProblems>
        )}
      </QueryResult>
    </Page>
  );
};
