import { type DeadTaskGroup, type DeadTaskGroupStatus, formatCount } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { countColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { ErrorCause, errorColumnOf } from '../errors/error-cause.js';
import { errorOfGroup } from '../errors/error-text.js';
import { StatusBadge, type TaskStatus } from '../tasks/task-status.js';
import '../../ui/charts/charts.css';

const widthPx = 84;
const heightPx = 18;
const gapPx = 1;

const describeDeaths = (perHour: readonly number[]): string => {
  const total = perHour.reduce((sum, count) => sum + count, 0);
  const thisHour = perHour.at(-1) ?? 0;
  const max = Math.max(...perHour, 0);
  return `Deaths in the last day: ${formatCount(total)}, ${formatCount(thisHour)} in this hour, at most ${formatCount(max)} in an hour`;
};

/** The deaths of a group in each hour of the last day, as bars. */
export const DeathsSparkline = ({ group: { deathsPerHour } }: { readonly group: DeadTaskGroup }) => {
  const max = Math.max(1, ...deathsPerHour);
  const stepPx = widthPx / Math.max(1, deathsPerHour.length);
  return (
    <svg
      className="sparkline"
      width={widthPx}
      height={heightPx}
      role="img"
      aria-label={describeDeaths(deathsPerHour)}
    >
      {deathsPerHour.map((count, index) => {
        const barPx = count === 0 ? 1 : Math.max(2, (count / max) * heightPx);
        return (
          <rect
            key={index}
            data-empty={count === 0}
            x={index * stepPx}
            y={heightPx - barPx}
            width={Math.max(1, stepPx - gapPx)}
            height={barPx}
          />
        );
      })}
    </svg>
  );
};

const groupStatuses: Readonly<Record<DeadTaskGroupStatus, TaskStatus>> = {
  open: 'ready',
  resolved: 'done',
  regressed: 'dead',
};

/** The status of a group: open, resolved, or regressed when it recurred after that. */
export const GroupStatusBadge = ({ status }: { readonly status: DeadTaskGroupStatus }) => (
  <StatusBadge status={groupStatuses[status]} label={status} />
);

const columns: readonly Column<DeadTaskGroup>[] = [
  errorColumnOf(
    (row) => (
      <Link to="/dlq" search={{ queue: row.queue, group: row.group }} title={row.sharedText ?? row.message}>
        <ErrorCause compact {...errorOfGroup(row, row.count)} />
      </Link>
    ),
    { hasTwoLines: true, hasOwnLineOnPhone: false },
  ),
  {
    name: 'Last 24 h',
    width: 104,
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: (group) => <DeathsSparkline group={group} />,
  },
  countColumn('Dead', ({ count }) => count, { width: 64 }),
  timeColumn('Last', ({ lastSeenAt }) => lastSeenAt, { showsOnPhone: false }),
];

/** A few error groups of one queue. */
export const ErrorGroupTable = ({ groups }: { readonly groups: readonly DeadTaskGroup[] }) => (
  <DataTable label="Errors" columns={columns} rows={groups} rowKey={({ group }) => group} />
);
