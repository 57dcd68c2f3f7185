import type { Schedule } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useScheduleList } from '../../api/schedules.js';
import { queueColumn } from '../../components/links.js';
import { Page } from '../../components/page.js';
import { StatusBadge } from '../../components/task-status.js';
import { IsolatedText, UntrustedText } from '../../components/text.js';
import { actionsColumn, timeColumn, type Column } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { SchedulePauseControl } from './schedule-page.js';
import { describeSpec } from './schedule-text.js';
import './schedules.css';

/** The latest outcomes as dots, oldest first; each has its outcome and time as text. */
const OutcomeDots = ({ lastRuns }: Pick<Schedule, 'lastRuns'>) => (
  <span className="outcome-dots">
    {lastRuns.toReversed().map(({ dueAt, outcome }) => (
      <span key={dueAt} className="outcome-dot" data-outcome={outcome} title={`${outcome}, ${dueAt}`}>
        <span className="screen-reader-only">{outcome} </span>
      </span>
    ))}
  </span>
);

const scheduleColumns: readonly Column<Schedule>[] = [
  {
    name: 'Schedule',
    cell: ({ name, paused, note }) => (
      <span className="member">
        <Link to="/schedules/$schedule" params={{ schedule: name }}>
          <bdi>{name}</bdi>
        </Link>
        {paused && <StatusBadge status="paused" />}
        {note !== null && <IsolatedText className="faint" title={note} text={note} />}
      </span>
    ),
  },
  {
    name: 'Times',
    showsOnPhone: false,
    cell: ({ specs }) => <UntrustedText text={specs.map(describeSpec).join('; ')} />,
  },
  queueColumn(140),
  {
    name: 'Last runs',
    width: 84,
    showsOnPhone: false,
    cell: ({ lastRuns }) => <OutcomeDots lastRuns={lastRuns} />,
  },
  timeColumn('Next run', ({ nextAt }) => nextAt),
  actionsColumn(84, (schedule) => <SchedulePauseControl schedule={schedule} />, { showsOnPhone: false }),
];

/** Schedules with their next and latest runs. */
export const SchedulesPage = () => {
  const navigate = useNavigate();
  return (
    <Page title="Schedules" isFullHeight>
      <LiveTable
        isFullHeight
        label="Schedules"
        columns={scheduleColumns}
        list={useScheduleList()}
        emptyText="Create the first schedule with PUT /v1/schedules/NAME, or with spool schedules apply."
        onOpen={({ name }) => void navigate({ to: '/schedules/$schedule', params: { schedule: name } })}
      />
    </Page>
  );
};
