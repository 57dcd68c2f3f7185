import { counted, type HealthProblem } from '@spool/contracts';
import { indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import type { Check } from './check-parts.js';

export const findBlockedJoins: Check = ({ blockedJoins, queues }) => {
  const visible = indexBy(queues, ({ id }) => id);
  return blockedJoins.flatMap(({ id, name, queueId, createdAtMs, inDlq, abandoned }): HealthProblem | [] => {
    const queue = visible.get(queueId)?.name;
    if (queue === undefined) return [];
    const causes = [
      inDlq > 0 && counted(inDlq, 'dead task'),
      abandoned > 0 && `${counted(abandoned, 'task')} that ended without completing`,
    ];
    const remedy =
      abandoned > 0
        ? 'Close it to run its final task anyway, or delete it. Of such tasks, only a cancelled one can be restored.'
        : 'Its final task is enqueued when each dead task has been restarted and completed, or deleted.';
    return {
      kind: 'blocked-join',
      severity: 'warning',
      since: isoTime(createdAtMs),
      queue,
      subject: { type: 'join', id, scope: null },
      taskId: null,
      message: `Join ${id}${name === null ? '' : ` (${name})`} of ${queue} waits only for ${causes.filter(Boolean).join(' and ')}. ${remedy}`,
      numbers: { deadTasks: inDlq, ...(abandoned > 0 && { abandonedTasks: abandoned }) },
    };
  });
};
