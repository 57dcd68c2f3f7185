import { readRows } from '@spool/test-bed/support/database-faults.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { toTaskSummaryResponse } from '../../../src/http/task-presenter.js';
import { readWholeTasks } from '../../../src/store/tasks/whole-tasks.js';
import type { State, StoredTask } from './model.js';

/** What the calls on a stage have left in the tables. */
export interface Stored {
  readonly tasks: readonly StoredTask[];
  /** The request ids in the audit log. */
  readonly audited: readonly string[];
}

const sorted = ({ tasks, audited }: Stored): Stored => ({
  tasks: [...tasks].sort((left, right) => Number(left.id) - Number(right.id)),
  audited: [...new Set(audited)].sort(),
});

export const storedOfModel = ({ tasks, audited }: State): Stored =>
  sorted({ tasks: Array.from(tasks.values(), ({ stored }) => stored), audited: [...audited] });

const selectIds = ['tasks', 'dead_tasks', 'finished_tasks']
  .map(
    (table) =>
      `SELECT t.id, ${table === 'tasks' ? 't.awaited' : '0'} AS awaited FROM ${table} t JOIN queues q ON q.id = t.queue_id WHERE q.name IN (?)`,
  )
  .join(' UNION ALL ');

/** Reads all tasks of these queues. Returns a function that picks those of one stage. */
export const readStored = async (
  spool: TestSpool,
  queues: readonly string[],
): Promise<(state: State) => Stored> => {
  const rows = await readRows<{ id: string; awaited: number | string }>(spool, selectIds, [
    queues,
    queues,
    queues,
  ]);
  const awaitedIds = new Set(rows.filter(({ awaited }) => Number(awaited) === 1).map(({ id }) => id));
  const wholeTasks = await spool.database.read((sql) =>
    readWholeTasks(
      sql,
      rows.map(({ id }) => id),
    ),
  );
  const tasks = wholeTasks.map(({ task, texts }): StoredTask => {
    const { id, queue, threadId, type, state, attempt, ...shown } = toTaskSummaryResponse(task);
    return {
      id,
      queue,
      threadId,
      type,
      state,
      attempt,
      priority: shown.priority ?? 5,
      limitKey: shown.limitKey ?? null,
      tags: shown.tags ?? [],
      expires: shown.expiresAt !== undefined,
      isAwaited: awaitedIds.has(id),
      isJoined: shown.joinId !== undefined,
      followsFrom: shown.followsFrom ?? null,
      payload: JSON.parse(texts.payload),
      result: JSON.parse(texts.result ?? 'null'),
    };
  });
  const entries = await readRows<{ queue: string; request_id: string }>(
    spool,
    'SELECT queue, request_id FROM audit_log WHERE request_id IS NOT NULL AND action = ? AND queue IN (?)',
    ['task.complete', queues],
  );
  return (state) =>
    sorted({
      tasks: tasks.filter(({ queue }) => state.queues.has(queue)),
      audited: entries.filter(({ queue }) => state.queues.has(queue)).map((entry) => entry.request_id),
    });
};
