import { useWorkerList } from '../../api/monitoring.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { workerColumns } from '../../features/workers/worker-table.js';
import { Page } from '../../ui/page/page.js';

/** Workers that called in the last minutes or hold tasks. */
export const WorkersPage = () => (
  <Page title="Workers" isFullHeight>
    <LiveTable
      isFullHeight
      label="Workers"
      columns={workerColumns}
      list={useWorkerList()}
      emptyText="A worker is listed while it runs tasks, and for five minutes after it last asked for tasks."
    />
  </Page>
);
