import { type HealthProblem, unitOf } from '@spool/contracts';
import { isoTime } from '../../shared/time.js';
import type { PausedOperation } from '../../store/operations/paused-operations.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { counted, formatCount } from './problem-words.js';

const causeOf = (operation: PausedOperation): string => {
  const { action, canary, done, failed, failedAgain, removed = 0, groups } = operation;
  if (groups !== undefined && groups.stopped > 0)
    return `was stopped by its canary: tasks of ${formatCount(groups.stopped)} of ${counted(groups.total, 'error group')} died again`;
  if (canary !== null && done - removed <= canary && failedAgain > 0)
    return `was stopped by its canary: ${formatCount(failedAgain)} of ${counted(done, 'restarted task')} died again`;
  if (failedAgain > 0) return `is paused, and ${counted(failedAgain, 'restarted task')} died again`;
  return failed > 0 ? `is paused, and could not process ${counted(failed, unitOf(action))}` : 'is paused';
};

/** A stopped operation is reported for each of its queues, so that it reaches their pages and alert channels. */
export const findStoppedOperations = ({ operations, queues, nowMs }: ProblemFacts): HealthProblem[] => {
  const visible = new Set(queues.map(({ name }) => name));
  return operations.flatMap((operation) => {
    const { id, action, done, pending, failed, failedAgain } = operation;
    const waiting = counted(pending, `${unitOf(action)} waits`, `${unitOf(action)}s wait`);
    const remedy =
      (operation.groups?.stopped ?? 0) > 0
        ? 'resumes the group or cancels the operation'
        : 'resumes or cancels it';
    return operation.queues
      .filter((queue) => visible.has(queue))
      .map((queue): HealthProblem => ({
        kind: 'stopped-operation',
        severity: failedAgain + failed > 0 ? 'warning' : 'info',
        since: isoTime(Math.min(nowMs, operation.lastActiveAtMs)),
        queue,
        subject: { type: 'operation', id, scope: null },
        taskId: null,
        message: `Operation ${id} ${causeOf(operation)}. ${waiting} until someone ${remedy}.`,
        numbers: { done, pending, failed, failedAgain },
      }));
  });
};
