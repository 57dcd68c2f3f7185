import { changedCounts, type CurrentCounts, formatCount, type Operation } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import {
  actionWords,
  awaitsEnds,
  doneWord,
  operationStatus,
  pendingCount,
  type OperationStatus,
} from '../../features/operations/operation-text.js';
import { StatusBadge, type TaskStatus } from '../../features/tasks/task-status.js';
import { useAnnouncement } from '../../ui/announcements.js';
import { OutcomeBar, type OutcomeCount } from '../../ui/charts/outcome-bar.js';
import './operations.css';

interface OperationProps {
  readonly operation: Operation;
}

const statusIcons: Readonly<Record<OperationStatus, TaskStatus>> = {
  running: 'running',
  canary: 'scheduled',
  paused: 'paused',
  'nothing done': 'paused',
  restarted: 'waiting',
  'some failed': 'backoff',
  'failed again': 'dead',
  deleted: 'done',
  completed: 'done',
  cancelled: 'paused',
  failed: 'dead',
  undoing: 'running',
  undone: 'restarted',
};

/** The status of an operation as icon and text. */
export const OperationBadge = ({ operation }: OperationProps) => {
  const status = operationStatus(operation);
  return <StatusBadge status={statusIcons[status]} label={status} />;
};

export const OperationLink = ({ operation: { id, action } }: OperationProps) => (
  <Link to="/operations/$operationId" params={{ operationId: id }}>
    {actionWords[action].noun} <span className="untrusted">{id}</span>
  </Link>
);

export const restartOutcomes = ({ verified }: Pick<Operation, 'verified'>): OutcomeCount[] => [
  { name: 'completed', tone: 'done', count: verified.passed },
  { name: 'failed again', tone: 'dead', count: verified.failedAgain },
  { name: 'still waiting', tone: 'waiting', count: verified.waiting },
  { name: 'deleted since', tone: 'failed', count: verified.deleted },
];

const otherOutcomes = (operation: Operation): OutcomeCount[] => [
  {
    name: awaitsEnds(operation) ? 'dead again' : 'undone',
    tone: 'returned',
    count: operation.undone,
  },
  { name: 'not processed', tone: 'failed', count: operation.failed },
  {
    name: operation.state === 'cancelled' ? 'left as they were' : 'pending',
    tone: 'pending',
    count: pendingCount(operation),
  },
];

/** The tasks as they are now, once others have restarted or removed some of them. */
export const currentOutcomes = (current: CurrentCounts): OutcomeCount[] => [
  { name: 'completed', tone: 'done', count: current.completed },
  { name: 'still dead', tone: 'dead', count: current.dead },
  { name: 'still waiting', tone: 'waiting', count: current.waiting },
  { name: 'removed or not kept', tone: 'failed', count: current.removed },
  { name: 'not looked up', tone: 'returned', count: current.unchecked },
  { name: 'pending', tone: 'pending', count: current.pending },
];

const outcomesOf = (operation: Operation): OutcomeCount[] => {
  const current = changedCounts(operation);
  if (current !== null) return currentOutcomes(current);
  const processed: OutcomeCount[] = awaitsEnds(operation)
    ? restartOutcomes(operation)
    : [{ name: doneWord(operation.action), tone: 'done', count: operation.done }];
  return [...processed, ...otherOutcomes(operation)];
};

/** The outcomes of all tasks of an operation as one bar. */
export const ProgressBar = ({ operation }: OperationProps) => (
  <OutcomeBar outcomes={outcomesOf(operation)} isSlim={false} />
);

/** Announces each status of an operation once. Its counts change too often to be announced by themselves. */
export const StatusAnnouncement = ({ operation }: OperationProps) => {
  const status = `Operation ${operation.id}: ${operationStatus(operation)}`;
  const counts = outcomesOf(operation)
    .filter(({ count }) => count > 0)
    .map(({ name, count }) => `${name}: ${formatCount(count)}`);
  useAnnouncement(status, [status, ...counts].join('; '));
  return null;
};
