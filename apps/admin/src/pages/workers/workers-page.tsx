import { getRouteApi } from '@tanstack/react-router';
import { useWorkerList } from '../../api/monitoring.js';
import { QueueFilter } from '../../features/queues/queue-filter.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { workerColumns } from '../../features/workers/worker-table.js';
import { TextFilter } from '../../ui/forms/filters.js';
import { Page } from '../../ui/page/page.js';

const route = getRouteApi('/console/workers');

/** Workers that called in the last minutes or hold tasks. */
export const WorkersPage = () => {
  const search = route.useSearch();
  const { name, queue } = search;
  const navigate = route.useNavigate();
  const change = (to: typeof search) =>
    void navigate({ search: (before) => ({ ...before, ...to }), replace: true });
  return (
    <Page title="Workers" isFullHeight>
      <search className="filters" aria-label="Filter workers">
        <TextFilter label="Name contains" value={name} onChange={(value) => change({ name: value })} />
        <QueueFilter value={queue} onChange={(value) => change({ queue: value })} />
      </search>
      <LiveTable
        isFullHeight
        label="Workers"
        columns={workerColumns}
        list={useWorkerList({ name, queue })}
        isFiltered={name !== undefined || queue !== undefined}
        emptyText="A worker is listed while it runs tasks, and for five minutes after it last asked for tasks."
      />
    </Page>
  );
};
