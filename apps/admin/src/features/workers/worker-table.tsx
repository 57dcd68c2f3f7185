import { formatCount, formatFilterPart, type Worker, workerAttemptMinutes } from '@spool/contracts';
import { IconAlertTriangle } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useProblemsWith } from '../../api/monitoring.js';
import { countColumn, nameColumn, nameListColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { NameList } from '../../ui/text/name.js';
import { RelativeTime, useNow } from '../../ui/time/time.js';
import { QueueLink } from '../addresses/links.js';

/** The service reports no shorter silence, so the problems are not read for it. */
const shortestSilenceMs = 60_000;

const useWorkerProblems = () => useProblemsWith({ subjectType: 'worker' }).data?.items ?? [];

interface WorkerProps {
  readonly worker: Worker;
}

/** The time of a worker's last call, highlighted while the service reports the worker as silent. */
const SilentWorkerTime = ({ worker: { workerId, lastCallAt } }: WorkerProps) => {
  const problems = useWorkerProblems();
  const isSilent = problems.some(({ kind, subject }) => kind === 'silent-worker' && subject.id === workerId);
  return (
    <span
      className={isSilent ? 'silent' : undefined}
      title={isSilent ? 'This worker has running tasks, but has stopped calling Spool' : undefined}
    >
      <RelativeTime at={lastCallAt} />
      {isSilent && <span className="screen-reader-only"> silent</span>}
    </span>
  );
};

const LastHeard = ({ worker }: WorkerProps) => {
  const silenceMs = useNow() - Date.parse(worker.lastCallAt);
  return worker.leases > 0 && silenceMs > shortestSilenceMs ? (
    <SilentWorkerTime worker={worker} />
  ) : (
    <RelativeTime at={worker.lastCallAt} />
  );
};

/** Leads to the tasks that the worker has run, and is highlighted while the service reports the worker as failing. */
const Failures = ({ worker: { workerId, queues, failed = 0 } }: WorkerProps) => {
  const isFailing = useWorkerProblems().some(
    ({ kind, queue, subject }) =>
      kind === 'failing-worker' && subject.id === workerId && queues.includes(queue),
  );
  return (
    <Link
      to="/tasks"
      search={{ q: formatFilterPart({ key: 'worker', value: workerId }) }}
      title={isFailing ? 'This worker fails far more than the others of its queue' : undefined}
    >
      {isFailing && <IconAlertTriangle size={12} color="var(--state-dead)" aria-hidden />}
      {isFailing && <span className="screen-reader-only">failing</span>} {formatCount(failed)}
    </Link>
  );
};

type Presence = Pick<Worker, 'presentIn'>;

const isAbsent = ({ presentIn }: Presence): boolean => presentIn?.length === 0;

const Idle = (worker: Presence) =>
  isAbsent(worker) ? (
    <strong title="This worker runs no task, and has not asked for one for at least half a minute">
      absent
    </strong>
  ) : (
    <span className="faint">0</span>
  );

/** The queues that count the worker, or those that it has left if there are none. */
const queuesOf = (worker: Worker): string[] =>
  (isAbsent(worker) ? undefined : worker.presentIn) ?? worker.queues;

export const workerColumns: readonly Column<Worker>[] = [
  nameColumn('Worker', ({ workerId }) => workerId, { hasOwnLineOnPhone: true }),
  nameListColumn('Queues', queuesOf, {
    wishedWidth: 400,
    cell: (worker) => <NameList names={queuesOf(worker)} render={(queue) => <QueueLink queue={queue} />} />,
  }),
  {
    name: 'Running',
    width: 72,
    align: 'end',
    cell: ({ workerId, leases, presentIn }) =>
      leases === 0 ? (
        <Idle presentIn={presentIn} />
      ) : (
        <Link
          to="/tasks"
          search={{ q: `state:running ${formatFilterPart({ key: 'worker', value: workerId })}` }}
        >
          {formatCount(leases)}
        </Link>
      ),
  },
  countColumn('Completed', ({ completed = 0 }) => completed, {
    meaning: `Attempts that completed in the last ${workerAttemptMinutes} minutes.`,
  }),
  {
    name: 'Failed',
    meaning: `Attempts that failed in the last ${workerAttemptMinutes} minutes.`,
    width: 72,
    align: 'end',
    cell: (worker) =>
      (worker.failed ?? 0) === 0 ? <span className="faint">0</span> : <Failures worker={worker} />,
  },
  {
    name: 'Last heard',
    width: 114,
    showsOnPhone: false,
    showsWhenNarrow: true,
    align: 'end',
    cell: (worker) => <LastHeard worker={worker} />,
  },
];

/** A few workers. */
export const WorkerTable = ({ workers }: { readonly workers: readonly Worker[] }) => (
  <DataTable label="Workers" columns={workerColumns} rows={workers} rowKey={({ workerId }) => workerId} />
);
