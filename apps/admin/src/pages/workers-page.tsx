import { useWorkerList } from '../api/monitoring.js';
import { Page } from '../components/page.js';
import { LiveTable } from '../table/live-table.js';
import { workerColumns } from '../components/worker-table.js';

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
