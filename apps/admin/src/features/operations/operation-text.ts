import {
  actionTraits,
  changedCounts,
  counted,
  type CurrentCounts,
  currentPhrases,
  formatCount,
  type Operation,
  type OperationAction,
  type OperationDetail,
  unitOf,
} from '@spool/contracts';

/** The words for an action: on a button, as the name of an operation, and its effect. */
interface ActionWords {
  readonly verb: string;
  readonly noun: string;
  readonly effect?: string;
}

/** The words for each action of operations. */
export const actionWords: Readonly<Record<OperationAction, ActionWords>> = {
  restart: { verb: 'Restart', noun: 'Restart' },
  delete: { verb: 'Delete', noun: 'Deletion' },
  cancel: {
    verb: 'Cancel',
    noun: 'Cancellation',
    effect: 'You can still read cancelled tasks, and restore them.',
  },
  purge: { verb: 'Delete', noun: 'Purge', effect: 'Running tasks and dead tasks are not deleted.' },
  erase: {
    verb: 'Erase',
    noun: 'Erasure',
    effect:
      'Tasks in every state are deleted, also running ones, together with their restarts and forwarded copies. Copies that are made during the erasure are deleted too, although the count does not include them.',
  },
  reschedule: {
    verb: 'Reschedule',
    noun: 'Reschedule',
    effect:
      'A thread runs its tasks in the order of their scheduled times. Tasks with the same time run in the order in which they arrived.',
  },
  'retry-now': {
    verb: 'Retry',
    noun: 'Retry',
    effect:
      'The tasks in backoff become due now, and so do the other failed tasks of their threads. They run in the order in which they first ran. This does not end a pause, a hold or an open breaker.',
  },
  prioritize: { verb: 'Prioritize', noun: 'Priority', effect: 'The order within threads does not change.' },
  move: { verb: 'Move', noun: 'Move', effect: 'The tasks keep their ids and their places in their threads.' },
  restore: { verb: 'Restore', noun: 'Restore', effect: 'The tasks return to their places in their threads.' },
  hold: {
    verb: 'Hold',
    noun: 'Hold',
    effect: 'Spool holds every thread that has a matching live task. Running tasks continue.',
  },
  release: { verb: 'Release', noun: 'Release', effect: 'A thread that is held by a dead task stays held.' },
  retry: {
    verb: 'Restart',
    noun: 'Restart in front',
    effect: 'The dead task of each thread is restarted in front of the others.',
  },
  skip: {
    verb: 'Skip',
    noun: 'Skip',
    effect: 'Each thread goes on without its dead task. No task is deleted.',
  },
  drop: { verb: 'Drop', noun: 'Drop', effect: 'Each thread goes on, and its dead task is deleted.' },
};

export const isOnDeadTasks = (action: OperationAction): boolean =>
  actionTraits[action].subject === 'dead task';

/** Names an action on some subjects, or on all of its kind. */
export const actionTitle = (action: OperationAction, subjects?: string): string =>
  action === 'retry-now'
    ? `${actionWords[action].verb} ${subjects ?? 'failed tasks'} now`
    : `${actionWords[action].verb} ${subjects ?? `${actionTraits[action].subject}s`}`;

/** The word for what an action has done. The console calls the `retry` of a thread a restart. */
export const doneWord = (action: OperationAction): string =>
  actionTraits[action === 'retry' ? 'restart' : action].done;

/** The status of an operation. A restart stays `restarted` until the outcome of every task is known. */
export type OperationStatus =
  | Operation['state']
  | 'nothing done'
  | 'restarted'
  | 'some failed'
  | 'failed again'
  | 'deleted'
  | 'undoing'
  | 'undone';

/** Whether an operation runs dead tasks again, and counts how they end. */
export const awaitsEnds = ({ action }: Pick<Operation, 'action'>): boolean =>
  actionTraits[action].awaitsEnds === true;

const haveAllFailed = ({ passed, failedAgain }: Operation['verified']): boolean =>
  passed === 0 && failedAgain > 0;

/** The status of a restart whose tasks were restarted or removed by others since. */
const currentStatus = ({ completed, waiting, dead, unchecked }: CurrentCounts): OperationStatus => {
  if (waiting > 0) return 'restarted';
  if (dead + unchecked === 0) return 'completed';
  return completed === 0 ? 'failed again' : 'some failed';
};

/** Returns the status of an operation. */
export const operationStatus = (operation: Operation): OperationStatus => {
  const { state, undo, undone, action, total, verified, verifiedAt } = operation;
  if (undo === 'running') return 'undoing';
  if (undone > 0) return 'undone';
  if (state !== 'completed') return state;
  if (total === 0 && action !== 'erase') return 'nothing done';
  if (!awaitsEnds({ action })) return actionTraits[action].done === 'deleted' ? 'deleted' : 'completed';
  const current = changedCounts(operation);
  if (current !== null) return currentStatus(current);
  if (verifiedAt === null) return 'restarted';
  if (verified.failedAgain === 0) return 'completed';
  return haveAllFailed(verified) ? 'failed again' : 'some failed';
};

export const isFinished = ({ state }: Operation): boolean =>
  state === 'completed' || state === 'cancelled' || state === 'failed';

/** Returns the number of tasks that are not processed yet. */
export const pendingCount = ({ total, done, failed, undone }: Operation): number =>
  Math.max(0, total - done - failed - undone);

const joinList = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1) ?? ''}`;

const unfinished = (count: number): string =>
  `${formatCount(count)} ${count === 1 ? 'has' : 'have'} not finished`;

/** How the tasks of a restart or of one of its errors have ended, or what has become of them since. */
export const describeResults = (counts: Pick<Operation, 'verified' | 'current'>): string => {
  const current = changedCounts(counts);
  if (current !== null) return joinList(currentPhrases(current));
  const { passed, failedAgain, deleted, waiting } = counts.verified;
  return joinList([
    `${formatCount(passed)} completed`,
    ...(failedAgain === 0 ? [] : [`${formatCount(failedAgain)} failed again`]),
    ...(deleted === 0 ? [] : [`${formatCount(deleted)} were deleted`]),
    ...(waiting === 0 ? [] : [unfinished(waiting)]),
  ]);
};

const describeProgress = (operation: Operation): string => {
  const { action, done, total } = operation;
  const progress = `${formatCount(done)} of ${formatCount(total)} are ${doneWord(action)}`;
  return awaitsEnds(operation) ? `${progress}: ${describeResults(operation)}.` : `${progress}.`;
};

const describeCanary = (operation: Operation): string => {
  const canary = counted(operation.canary ?? operation.done, 'task');
  return `The canary of ${canary} is restarted: ${describeResults(operation)}. The other ${formatCount(pendingCount(operation))} follow when all of them have completed.`;
};

/** Whether a restart has only tasks left that a failed canary keeps back, so that Resume would change nothing. */
export const awaitsDecision = ({ groups }: Pick<OperationDetail, 'groups'>): boolean =>
  groups?.every(({ state, pending, blocked }) => state === 'stopped' || pending === blocked) === true;

type DescribedOperation = Operation & Pick<OperationDetail, 'groups' | 'canaryRestarts'>;

const describePaused = (operation: DescribedOperation): string => {
  if (awaitsDecision(operation)) return describeProgress(operation);
  const { canary, done, verified } = operation;
  const pending = formatCount(pendingCount(operation));
  if (canary !== null && done <= canary && verified.failedAgain > 0 && changedCounts(operation) === null)
    return `${formatCount(verified.failedAgain)} of the first ${formatCount(done)} failed again. The other ${pending} wait until you resume the operation.`;
  return `Paused: ${pending} wait until you resume the operation. ${describeProgress(operation)}`;
};

const describeCompleted = (operation: Operation): string => {
  const { action, done, total, failed, verifiedAt } = operation;
  if (total === 0 && operation.pendingIn !== undefined)
    return `Nothing was ${doneWord(action)}: every matching task was already in another operation.`;
  if (total === 0 && operation.superseded !== undefined)
    return `Nothing was ${doneWord(action)}: newer tasks supersede all matching tasks.`;
  if (total === 0) return `The filter matched no ${actionTraits[action].subject}.`;
  const failures = failed === 0 ? '' : ` ${counted(failed, unitOf(action))} could not be processed.`;
  if (!awaitsEnds(operation))
    return `${counted(done, unitOf(action))} ${done === 1 ? 'is' : 'are'} ${doneWord(action)}.${failures}`;
  return verifiedAt === null
    ? `All are restarted: ${describeResults(operation)}.${failures}`
    : `${haveAllFailed(operation.verified) ? 'The restart did not help' : 'All have finished'}: ${describeResults(operation)}.${failures}`;
};

const describeCancelled = (operation: Operation): string => {
  const pending = counted(pendingCount(operation), unitOf(operation.action));
  const place = actionTraits[operation.action].subject === 'dead task' ? 'dead' : 'unchanged';
  const progress = operation.done === 0 ? '' : ` ${describeProgress(operation)}`;
  return `Cancelled: ${pending} stay ${place}.${progress}`;
};

const describeUndo = ({ action, undo, undone, done }: Operation): string => {
  const count = counted(undone, unitOf(action));
  if (undo === 'running') return `The undo is in progress: ${count} so far.`;
  return `${undone === 0 ? 'Nothing was undone' : `Undone for ${count}`}${done === 0 ? '' : `; ${formatCount(done)} had changed since`}.`;
};

/** The counts of a restart together with those of the operations that have restarted its dead canary tasks. */
export const undoCountsOf = (operation: DescribedOperation) => {
  const { canaryRestarts = [] } = operation;
  const sumOf = (countOf: (part: Pick<Operation, 'undone' | 'verified'>) => number): number =>
    canaryRestarts.reduce((sum, part) => sum + countOf(part), countOf(operation));
  const undone = sumOf((part) => part.undone);
  const removed = sumOf(({ verified }) => verified.deleted);
  return {
    isRunning: [operation, ...canaryRestarts].some(({ undo }) => undo === 'running'),
    undone,
    removed,
    started: Math.max(0, operation.done + operation.undone - undone - removed),
    waiting: sumOf(({ verified }) => verified.waiting),
    hasPendingCanaries: canaryRestarts.some(({ state }) => state === 'running' || state === 'paused'),
  };
};

/** Says what the undo of a restart has done. */
const describeUndoneRestart = (operation: DescribedOperation): string => {
  const { isRunning, undone, removed, started, waiting } = undoCountsOf(operation);
  if (isRunning) return `Tasks that have not started become dead tasks again: ${formatCount(undone)} so far.`;
  const gone = removed === 0 ? '' : `; ${formatCount(removed)} had been cancelled or deleted`;
  const kept = started === 0 ? '' : `; ${formatCount(started)} had already started and are unchanged`;
  const effect = `The undo made ${undone === 0 ? 'no task' : counted(undone, 'task')} dead again${gone}${kept}.`;
  if (changedCounts(operation) !== null) return `${effect} Now ${describeResults(operation)}.`;
  const rest = waiting === 0 ? '' : ` Of these, ${unfinished(waiting)}.`;
  return undone === 0
    ? `${effect}${rest}`
    : `${counted(undone, 'task is', 'tasks are')} dead again${gone}${kept}.${rest}`;
};

const describeState = (operation: DescribedOperation): string => {
  if (operation.undo !== null)
    return awaitsEnds(operation) ? describeUndoneRestart(operation) : describeUndo(operation);
  switch (operation.state) {
    case 'running':
      return describeProgress(operation);
    case 'canary':
      return operation.canaryPerGroup === undefined ? describeCanary(operation) : describeProgress(operation);
    case 'paused':
      return describePaused(operation);
    case 'completed':
      return describeCompleted(operation);
    case 'cancelled':
      return describeCancelled(operation);
    case 'failed':
      return 'None of its tasks could be processed.';
  }
};

/** An ended restart whose own counts are out of date. */
const describeSince = (operation: Operation, { waiting, dead, unchecked }: CurrentCounts): string => {
  const results = describeResults(operation);
  if (operation.state === 'cancelled') return `The restart was cancelled. Now ${results}.`;
  return `${waiting + dead + unchecked === 0 ? 'All have finished' : 'So far'}: ${results}.`;
};

/** Describes the progress and the results of an operation. A restart ends with what is true now. */
export const describeOperation = (operation: DescribedOperation): string => {
  const { current, total } = operation;
  if (current === undefined || total === 0 || !isFinished(operation) || operation.undo !== null)
    return describeState(operation);
  return changedCounts(operation) === null ? describeState(operation) : describeSince(operation, current);
};

/** Returns the heading of an operation. */
export const operationTitle = ({ id, action, total }: Operation): string =>
  `${actionWords[action].noun} of ${counted(total, unitOf(action))}, operation ${id}`;
