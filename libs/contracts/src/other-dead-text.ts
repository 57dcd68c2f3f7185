/** The words for the dead tasks that a restart did not cover. The console and the command line share them. */
import { counted } from './counts.js';
import type { OperationDetail, OtherDeadTasks } from './operation.js';

const holdingText = (tasks: number, threads: number, isLowerBound: boolean): string =>
  threads === 0
    ? ''
    : `, and ${tasks === 1 ? 'holds' : 'hold'} ${isLowerBound ? 'at least ' : ''}${counted(threads, 'thread', 'threads')}`;

/** Says how many similar tasks are dead, and how many threads they hold. */
export const describeOtherDead = ({
  count,
  heldThreads,
  isLowerBound,
}: Pick<OtherDeadTasks, 'count' | 'heldThreads' | 'isLowerBound'>): string =>
  `${isLowerBound ? 'At least ' : ''}${counted(count, 'similar task is', 'similar tasks are')} still dead${holdingText(count, heldThreads, isLowerBound)}.`;

/** Says why an ended restart cannot offer every similar dead task. Null if it can. */
export const describeUnoffered = ({ otherDead, finishedAt }: OperationDetail): string | null => {
  if (otherDead === undefined || finishedAt === null) return null;
  const { count, inOperations, heldInOperations, isLowerBound } = otherDead;
  if (inOperations > 0)
    return `${isLowerBound ? 'At least ' : ''}${counted(inOperations, 'similar dead task waits', 'similar dead tasks wait')} in another operation${holdingText(inOperations, heldInOperations, isLowerBound)}.`;
  return isLowerBound && count === 0 ? 'Similar tasks may still be dead: there are too many to check.' : null;
};

/** Says that a restart has left nothing to do, or that only other tasks are dead. Null unless it is certain. */
export const describeAllClear = ({ otherDead, current }: OperationDetail): string | null => {
  if (otherDead === undefined || current === undefined || otherDead.isLowerBound) return null;
  if (current.waiting + current.dead + current.pending + otherDead.count + otherDead.inOperations > 0)
    return null;
  const { matchedBy, allDead = 0 } = otherDead;
  if (matchedBy === 'filter') return 'No dead task matches the filter now.';
  // A restart by ids is often a part of a larger repair, whose other tasks have other errors or queues.
  return allDead === 0
    ? 'No task of the same queue and error is dead.'
    : `${counted(allDead, 'task with another error or queue is', 'tasks with other errors or queues are')} still dead.`;
};
