import { counted, formatCount, type HealthProblem, unitOf } from '@spool/contracts';
import { isoTime } from '../../shared/time.js';
import type { PausedOperation } from '../../store/operations/paused-operations.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { sumOf } from './check-parts.js';

const causeOf = (operation: PausedOperation): string => {
  const { action, canary, done, failed, failedAgain, removed = 0, groups } = operation;
  if (groups !== undefined && groups.stopped > 0)
    return `was stopped by its canary: tasks of ${formatCount(groups.stopped)} of ${counted(groups.total, 'error group')} died again`;
  if (canary !== null && done - removed <= canary && failedAgain > 0)
    return `was stopped by its canary: ${formatCount(failedAgain)} of ${counted(done, 'restarted task')} died again`;
  if (failedAgain > 0) return `is paused, and ${counted(failedAgain, 'restarted task')} died again`;
  return failed > 0 ? `is paused, and could not process ${counted(failed, unitOf(action))}` : 'is paused';
};

/** A stopped operation is reported for each queue in which it has work left. */
export const findStoppedOperations = ({ operations, queues, nowMs }: ProblemFacts): HealthProblem[] => {
  const visible = new Set(queues.map(({ name }) => name));
  return operations.flatMap((operation) => {
    const { id, action, done, pending, pendingByQueue, failed, failedAgain } = operation;
    const waiting = counted(pending, `${unitOf(action)} waits`, `${unitOf(action)}s wait`);
    const remedy =
      (operation.groups?.stopped ?? 0) > 0
        ? 'resumes the group or cancels the operation'
        : 'resumes or cancels it';
    const shares =
      pendingByQueue.size > 0
        ? [...pendingByQueue]
        : operation.queues.map((queue) => [queue, pending] as const);
    const isAtLeast = sumOf(shares, ([, count]) => count) < pending;
    const shareText = (queue: string, count: number): string =>
      count >= pending ? '' : ` ${queue} has ${isAtLeast ? 'at least ' : ''}${formatCount(count)} of them.`;
    return shares
      .filter(([queue]) => visible.has(queue))
      .map(([queue, pendingInQueue]): HealthProblem => ({
        kind: 'stopped-operation',
        severity: failedAgain + failed > 0 ? 'warning' : 'info',
        since: isoTime(Math.min(nowMs, operation.lastActiveAtMs)),
        queue,
        subject: { type: 'operation', id, scope: null },
        taskId: null,
        message: `Operation ${id} ${causeOf(operation)}. ${waiting} until someone ${remedy}.${shareText(queue, pendingInQueue)}`,
        numbers: { done, pending, pendingInQueue, failed, failedAgain },
        ...(isAtLeast ? { isAtLeast } : {}),
      }));
  });
};
