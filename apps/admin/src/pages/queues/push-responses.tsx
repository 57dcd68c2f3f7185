import type { PushResponse } from '@spool/contracts';
import { usePushResponses } from '../../api/push.js';
import { TaskLink } from '../../components/links.js';
import { PartResult } from '../../components/query-result.js';
import { StatusBadge } from '../../components/task-status.js';
import { Dash, ErrorSummary } from '../../components/text.js';
import { formatPreciseDuration } from '../../format.js';
import { DataTable, timeColumn, type Column } from '../../table/data-table.js';

const columns: readonly Column<PushResponse>[] = [
  {
    name: 'Status',
    width: 80,
    cell: ({ status, error }) => (
      <StatusBadge status={error === null ? 'done' : 'backoff'} label={String(status ?? 'none')} />
    ),
  },
  { name: 'Task', width: 92, showsOnPhone: false, cell: ({ taskId }) => <TaskLink id={taskId} /> },
  { name: 'Error', cell: ({ error }) => (error === null ? <Dash /> : <ErrorSummary {...error} />) },
  {
    name: 'Took',
    width: 80,
    align: 'end',
    showsOnPhone: false,
    cell: ({ durationMs }) => formatPreciseDuration(durationMs),
  },
  timeColumn('Time', ({ at }) => at),
];

/** The last responses of a queue's receiver. */
export const PushResponses = ({ queue }: { readonly queue: string }) => (
  <PartResult query={usePushResponses(queue)} name="Last responses">
    {({ items }) =>
      items.length === 0 ? (
        <p className="faint section-text">No response is recorded yet.</p>
      ) : (
        <>
          <h3 className="push-responses">Last responses</h3>
          <DataTable
            label="Last responses"
            columns={columns}
            rows={items}
            rowKey={({ at, taskId }) => `${at} ${taskId}`}
          />
        </>
      )
    }
  </PartResult>
);
