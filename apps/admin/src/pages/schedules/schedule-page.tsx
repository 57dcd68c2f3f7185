import type { Schedule, ScheduleRun } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useNextTimes, useSchedule, useScheduleRuns } from '../../api/schedules.js';
import { QueryResult } from '../../components/error-notice.js';
import { QueueLink, TaskLink, ThreadLink } from '../../components/links.js';
import { Facts, Page, Section } from '../../components/page.js';
import { StatusBadge } from '../../components/task-status.js';
import { Dash, IsolatedText, UntrustedText } from '../../components/text.js';
import { AbsoluteTime, RelativeTime, useZone, zoneName } from '../../components/time.js';
import { formatExactDuration, formatTime } from '../../format.js';
import { timeColumn, type Column } from '../../table/column.js';
import { DataTable } from '../../table/data-table.js';
import { ScheduleActions } from './schedule-actions.js';
import { describeSpec, zoneOf } from './schedule-text.js';

const route = getRouteApi('/console/schedules/$schedule');

interface ScheduleProps {
  readonly schedule: Schedule;
}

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
  {
    name: 'Task',
    width: 96,
    cell: ({ taskId }) => (taskId === null ? <Dash /> : <TaskLink id={taskId} />),
  },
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
        <p className="faint section-text">It has had no run.</p>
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
          {schedule.paused ? 'It is paused.' : 'Its last time has passed.'}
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
  const { task } = schedule;
  return (
    <Section title="Configuration">
      <Facts
        facts={{
          Queue: <QueueLink queue={schedule.queue} />,
          Type: task.type !== null && <UntrustedText text={task.type} />,
          Thread: task.threadId !== null && <ThreadLink threadId={task.threadId} />,
          Overlap: schedule.overlap,
          'Catch-up': `${schedule.catchUp}, within ${formatExactDuration(schedule.catchUpWindowMs)}`,
          Jitter: schedule.jitterMs > 0 && formatExactDuration(schedule.jitterMs),
          From: schedule.startAt !== null && <AbsoluteTime at={schedule.startAt} />,
          To: schedule.endAt !== null && <AbsoluteTime at={schedule.endAt} />,
          Changed: <RelativeTime at={schedule.updatedAt} />,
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
  return (
    <Page
      title={name}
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
          <>
            <p className="page-text">
              <UntrustedText text={loaded.specs.map(describeSpec).join('; ')} />
            </p>
            <Configuration schedule={loaded} />
            <Runs schedule={loaded} />
          </>
        )}
      </QueryResult>
    </Page>
  );
};
