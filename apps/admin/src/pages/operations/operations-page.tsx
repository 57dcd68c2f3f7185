import { describeCaller, formatCount, type Operation } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useOperations } from '../../api/operations.js';
import { QueueName } from '../../features/addresses/queue-name.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { doneWord } from '../../features/operations/operation-text.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { Page } from '../../ui/page/page.js';
import { ageColumn, countColumn, nameListColumn, type Column } from '../../ui/tables/columns.js';
import { NameList } from '../../ui/text/name.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { OperationBadge, OperationLink } from './operation-progress.js';

const route = getRouteApi('/console/operations');

/** The figure that matters most now. The list does not follow a restart that has left many tasks dead. */
const describeResult = ({ action, done, undone, current }: Operation): string => {
  if (current === undefined)
    return undone > 0 ? `${formatCount(undone)} undone` : `${formatCount(done)} ${doneWord(action)}`;
  const dead = current.dead + current.pending;
  return dead > 0 ? `${formatCount(dead)} still dead` : `${formatCount(current.completed)} completed`;
};

const textColumn = (name: string, textOf: (operation: Operation) => string | null): Column<Operation> => ({
  name,
  showsOnPhone: false,
  cell: (operation) => {
    const text = textOf(operation);
    return text ? <IsolatedText title={text} text={text} /> : <Dash />;
  },
});

const columns: readonly Column<Operation>[] = [
  {
    name: 'Operation',
    width: 160,
    idOf: ({ id }) => id,
    widthBeforeId: 100,
    cell: (operation) => <OperationLink operation={operation} />,
  },
  { name: 'State', width: 116, cell: (operation) => <OperationBadge operation={operation} /> },
  countColumn('Tasks', ({ total }) => total, { width: 72 }),
  { ...textColumn('Result', describeResult), width: 130 },
  nameListColumn('Queues', ({ queues }) => queues, {
    cell: ({ queues }) =>
      queues.length === 0 ? (
        <Dash />
      ) : (
        <NameList names={queues} render={(queue) => <QueueName queue={queue} />} />
      ),
  }),
  errorColumnOf(
    ({ firstError }) =>
      firstError === undefined ? (
        <Dash />
      ) : (
        <ErrorCause inline error={firstError} headline={firstError.headline} />
      ),
    { name: 'First error', wishedWidth: 320, showsOnPhone: false },
  ),
  { ...textColumn('Reason', ({ reason }) => reason), width: 120 },
  {
    ...textColumn('By', ({ createdBy, createdByName }) => describeCaller(createdBy, createdByName)),
    width: 110,
  },
  ageColumn('Started', ({ createdAt }) => createdAt),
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
