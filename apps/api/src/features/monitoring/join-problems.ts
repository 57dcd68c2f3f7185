import { counted, type HealthProblem } from '@spool/contracts';
import { indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import type { Check } from './check-parts.js';

export const findBlockedJoins: Check = ({ blockedJoins, queues }) => {
  const visible = indexBy(queues, ({ id }) => id);
  return blockedJoins.flatMap(({ id, name, queueId, createdAtMs, inDlq }): HealthProblem | [] => {
    const queue = visible.get(queueId)?.name;
    if (queue === undefined) return [];
    return {
      kind: 'blocked-join',
      severity: 'warning',
      since: isoTime(createdAtMs),
      queue,
      subject: { type: 'join', id, scope: null },
      taskId: null,
      message:
        `Join ${id}${name === null ? '' : ` (${name})`} of ${queue} waits only for ${counted(inDlq, 'dead task')}. ` +
        'Its final task is enqueued when each dead task has been restarted and completed, or deleted.',
      numbers: { deadTasks: inDlq },
    };
  });
};
