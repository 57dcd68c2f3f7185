import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { systemCause } from '../../shared/caller.js';
import { readPayloads } from '../../store/tasks/payloads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks } from './change-tasks.js';
import { queueOf } from './changes.js';
import { loadLockedTasks, type Outcome } from './locked-tasks.js';

const message = 'The payload of the task is missing in the database.';
const failure = { type: 'PAYLOAD_MISSING', message, stack: null, lapsed: false };

/** Lets those of the tasks die that are enqueued and have lost their payload. Returns whether there was one. */
export const endWithoutPayload = async (
  transaction: TaskTransaction,
  ids: readonly string[],
): Promise<boolean> => {
  const locked = await loadLockedTasks(transaction, ids, { areLeased: false });
  const deaths = (await readPayloads(transaction.sql, 'tasks', ids)).flatMap(
    ({ id, payload }): Outcome | [] => {
      const task = locked.tasks.get(id);
      if (payload !== null || task?.lease !== null) return [];
      const group = fingerprintOf({ queue: queueOf(locked, task).name, ...failure });
      return {
        kind: 'dead',
        id,
        failure: { ...failure, group },
        event: { ...systemCause, kind: 'died', reason: message },
      };
    },
  );
  await changeTasks(transaction, locked, deaths);
  return deaths.length > 0;
};
