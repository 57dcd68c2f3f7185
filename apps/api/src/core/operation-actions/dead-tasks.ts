import { countWithin } from '../../batches.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type DeadTaskRecord, lockDead } from '../../store/dead-tasks.js';
import type { CoveredTask, SubjectOutcome } from '../../store/operation-tasks.js';
import { deleteDeadTasks } from '../delete.js';
import { lockForRestart, readDeparted, restartDead, undoRestarts } from '../restart.js';
import { type Action, failureOf, outcomeOf, taskIdsOf } from './action.js';

/** The payloads of one transaction. */
const payloadBytesAtOnce = 8 * 1024 * 1024;

/** Restarts dead tasks in their order (R9). None gets a time before that of an earlier one, even when the clock steps back. */
const restart: Action = {
  async apply({ transaction, operation }, pending) {
    const { dead, queues } = await lockForRestart(transaction.sql, taskIdsOf(pending));
    const present = pending.flatMap((covered) => {
      const record = dead.get(covered.taskId);
      return record === undefined ? [] : { ...record, covered };
    });
    const restarting = present.slice(
      0,
      countWithin(present, payloadBytesAtOnce, ({ payloadBytes }) => payloadBytes),
    );
    const gone = await goneOutcomes(transaction.sql, pending, dead);
    if (restarting.length === 0) return { outcomes: gone };
    const { ids, placements } = await restartDead(transaction, restarting, queues, {
      requestedAtMs: operation.lastRestartAtMs,
      payload: null,
    });
    const restarted = restarting.map(({ covered }, index) => ({
      ...outcomeOf(covered, 'restarted'),
      newId: ids[index] ?? null,
    }));
    return {
      outcomes: [...gone, ...restarted],
      lastRestartAtMs: Math.max(
        operation.lastRestartAtMs ?? 0,
        ...placements.map(({ scheduledAtMs }) => scheduledAtMs),
      ),
    };
  },
  undo: ({ transaction }, restarted) => undoRestarts(transaction, restarted),
};

const deletion: Action = {
  async apply({ transaction }, pending) {
    const dead = await lockDead(transaction.sql, taskIdsOf(pending));
    const gone = await goneOutcomes(transaction.sql, pending, dead);
    await deleteDeadTasks(transaction, [...dead.values()]);
    const deleted = pending.filter(({ taskId }) => dead.has(taskId));
    return { outcomes: [...gone, ...deleted.map((covered) => outcomeOf(covered, 'deleted'))] };
  },
};

/** The outcomes of the tasks that are not dead any more: restarted by another call, or gone. */
const goneOutcomes = async (
  sql: Sql,
  pending: readonly CoveredTask[],
  dead: ReadonlyMap<string, DeadTaskRecord>,
): Promise<SubjectOutcome[]> => {
  const gone = pending.filter(({ taskId }) => !dead.has(taskId));
  const finished = await readDeparted(sql, taskIdsOf(gone));
  return gone.map((covered) => {
    const record = finished.get(covered.taskId);
    return record?.state === 'RESTARTED'
      ? { ...failureOf(covered, 'already_restarted'), newId: record.successorId }
      : failureOf(covered, 'task_not_found');
  });
};

/** The actions on dead tasks. */
export const deadTaskActions = { restart, delete: deletion };
