import type { Operation } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useOperations } from '../../api/operations.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { Page } from '../../ui/page/page.js';
import { countColumn, timeColumn, type Column } from '../../ui/tables/data-table.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { OperationBadge, OperationLink, ProgressBar } from './operation-progress.js';

const route = getRouteApi('/console/operations');

const columns: readonly Column<Operation>[] = [
  {
    name: 'Operation',
    width: 160,
    idOf: ({ id }) => id,
    widthBeforeId: 100,
    cell: (operation) => <OperationLink operation={operation} />,
  },
  { name: 'State', width: 116, cell: (operation) => <OperationBadge operation={operation} /> },
  {
    name: 'Progress',
    width: 100,
    showsOnPhone: false,
    cell: (operation) => <ProgressBar operation={operation} isSlim />,
  },
  countColumn('Tasks', ({ total }) => total),
  countColumn('Completed', ({ verified }) => verified.passed, { width: 90, showsOnPhone: false }),
  countColumn('Failed again', ({ verified }) => verified.failedAgain, { width: 96, showsOnPhone: false }),
  countColumn('Waiting', ({ verified }) => verified.waiting, {
    meaning: 'Restarted tasks that have neither completed nor died again yet.',
    showsOnPhone: false,
  }),
  {
    name: 'Reason',
    showsOnPhone: false,
    cell: ({ reason }) => (reason === null ? <Dash /> : <IsolatedText title={reason} text={reason} />),
  },
  {
    name: 'By',
    width: 110,
    showsOnPhone: false,
    cell: ({ createdBy }) => <IsolatedText title={createdBy} text={createdBy} />,
  },
  timeColumn('Started', ({ createdAt }) => createdAt),
];

/** Operations, newest first. */
export const OperationsPage = () => {
  const navigate = route.useNavigate();
  return (
    <Page title="Operations" isFullHeight>
      <LiveTable
        isFullHeight
        label="Operations"
        columns={columns}
        list={useOperations()}
        emptyText="Bulk actions on tasks and threads are listed here."
        onOpen={({ id }) => void navigate({ to: '/operations/$operationId', params: { operationId: id } })}
      />
    </Page>
  );
};
