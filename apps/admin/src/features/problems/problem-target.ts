import { formatFilterPart, hasDeadTasks, type HealthProblem } from '@spool/contracts';
import type { LinkProps } from '@tanstack/react-router';

/** The page that shows what has a problem. */
export const targetOf = (problem: HealthProblem): Pick<LinkProps, 'to' | 'params' | 'search'> => {
  const { kind, subject, queue, deadTaskId } = problem;
  if (kind === 'held-threads') return { to: '/threads', search: { queue, show: 'held' } };
  if (kind === 'expired-tasks') return { to: '/tasks', search: { q: `queue:${queue} state:expired` } };
  if (hasDeadTasks(problem))
    return deadTaskId === undefined
      ? { to: '/dlq', search: { queue } }
      : { to: '/tasks/$taskId', params: { taskId: deadTaskId } };
  switch (subject.type) {
    case 'operation':
      return { to: '/operations/$operationId', params: { operationId: subject.id } };
    case 'queue':
      return { to: '/queues/$queue', params: { queue } };
    case 'thread':
      return { to: '/threads/line', search: { threadId: subject.id, queue: subject.scope ?? undefined } };
    case 'worker': {
      const among = kind === 'failing-worker' ? `queue:${queue}` : 'state:running';
      return {
        to: '/tasks',
        search: { q: `${among} ${formatFilterPart({ key: 'worker', value: subject.id })}` },
      };
    }
    case 'schedule':
      return { to: '/schedules/$schedule', params: { schedule: subject.id } };
    case 'join':
      return { to: '/joins/$joinId', params: { joinId: subject.id } };
    case 'dead-task-group':
      return { to: '/dlq', search: { queue, group: subject.id } };
  }
};

/** The words of a link to that page. */
export const actionLabelOf = (problem: HealthProblem): string => {
  const { to } = targetOf(problem);
  if (to === '/dlq') return 'Open dead tasks';
  if (to === '/tasks/$taskId') return 'Open task';
  if (to === '/tasks') return 'Open tasks';
  return to === '/threads' ? 'Open threads' : `Open ${problem.subject.type}`;
};
