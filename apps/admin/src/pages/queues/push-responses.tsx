import type { PushResponse } from '@spool/contracts';
import { usePushResponses } from '../../api/push.js';
import { taskColumn } from '../../features/addresses/links.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { PartResult } from '../../features/reads/query-result.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { formatPreciseDuration } from '../../ui/format.js';
import { timeColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Dash } from '../../ui/text/text.js';
import { RelativeTime, useNow } from '../../ui/time/time.js';

const columns: readonly Column<PushResponse>[] = [
  {
    name: 'Status',
    width: 80,
    cell: ({ status, error }) => (
      <StatusBadge status={error === null ? 'done' : 'backoff'} label={String(status ?? 'none')} />
    ),
  },
  taskColumn('Task', ({ taskId }) => taskId, { showsOnPhone: false }),
  errorColumnOf(({ error, headline }) =>
    error === null ? <Dash /> : <ErrorCause inline error={error} headline={headline} />,
  ),
  {
    name: 'Took',
    width: 80,
    align: 'end',
    showsOnPhone: false,
    cell: ({ durationMs }) => formatPreciseDuration(durationMs),
  },
  timeColumn('Time', ({ at }) => at),
];

const Rest = ({ until }: { readonly until: string }) => {
  const nowMs = useNow();
  return (
    Date.parse(until) > nowMs && (
      <p className="banner push-rest">
        <span>
          Spool has suspended deliveries, because the endpoint responded to several tasks with 429. Deliveries
          resume <RelativeTime at={until} />.
        </span>
      </p>
    )
  );
};

/** The last responses of a queue's receiver. */
export const PushResponses = ({ queue }: { readonly queue: string }) => (
  <PartResult query={usePushResponses(queue)} name="Last responses">
    {({ items, restingUntil }) =>
      items.length === 0 ? (
        <p className="faint section-text">No response is recorded yet.</p>
      ) : (
        <>
          {restingUntil !== null && <Rest until={restingUntil} />}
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
