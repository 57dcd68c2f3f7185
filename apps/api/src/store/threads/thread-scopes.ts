/**
 * Finds all keys that a thread id is stored under. The key depends on the queue's `threadScope`. When that setting
 * changes, the queue's ended tasks and holds keep their old keys.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { selectHours } from '../search/finished-by-thread.js';
import { listQueues, type QueueRecord, threadScopeOf } from '../queues/queues.js';
import { keyList, keyTable } from '../sql/key-lists.js';
import { threadKeyOf, type ThreadScope } from './threads.js';

const hasKey = (table: string, index: string, further = ''): string =>
  `(SELECT 1 FROM ${table} t FORCE INDEX (${index}) WHERE ${further} t.thread_key = UNHEX(k.hex) LIMIT 1) IS NOT NULL`;

const selectUsed = `
  SELECT k.hex FROM (${selectHours}) hours STRAIGHT_JOIN ${keyTable} k
  WHERE ${hasKey('finished_tasks', 'finished_tasks_by_thread', 't.finished_hour = hours.finished_hour AND')}
  UNION SELECT k.hex FROM ${keyTable} k
  WHERE ${hasKey('dead_tasks', 'dead_tasks_by_thread')} OR ${hasKey('thread_holds', 'PRIMARY')}
    OR ${hasKey('failed_attempts', 'failed_attempts_by_thread')} OR ${hasKey('task_events', 'task_events_by_thread')}
    OR ${hasKey('hold_events', 'PRIMARY')}`;

/**
 * Finds the queues that used to have their own threads but now share threads with other queues, and that still have
 * rows for `threadId` under the old thread key.
 */
const withFormerKeys = async (
  sql: Sql,
  threadId: string,
  queues: readonly QueueRecord[],
): Promise<number[]> => {
  const changed = queues.filter((queue) => threadScopeOf(queue) === 0 && queue.version > 1);
  if (changed.length === 0) return [];
  const idByKey = new Map(changed.map(({ id }) => [threadKeyOf(id, threadId), id]));
  const keys = keyList([...idByKey.keys()]);
  const rows = await sql.rows<{ hex: string | Buffer }>(selectUsed, [keys, keys]);
  return rows.flatMap(({ hex }) => idByKey.get(hex.toString()) ?? []);
};

/** The keys under which the tasks of a thread id are stored, in every scope. */
export const threadKeysOf = async (sql: Sql, threadId: string): Promise<string[]> => {
  const queues = await listQueues(sql);
  const scopes = new Set([0, ...queues.map(threadScopeOf), ...(await withFormerKeys(sql, threadId, queues))]);
  return [...scopes].map((scope) => threadKeyOf(scope, threadId));
};

/** One of the keys that a thread's tasks are stored under, and the queues to search with that key. */
export interface ThreadPart {
  readonly threadKey: string;
  readonly queueIds: readonly number[];
}

/** Returns the keys under which a thread's ended tasks are stored in the given queues. */
export const readThreadParts = async (
  sql: Sql,
  { scope, threadId }: { readonly scope: ThreadScope; readonly threadId: string },
  queues: readonly QueueRecord[],
): Promise<ThreadPart[]> => {
  const members = scope === 0 ? queues : queues.filter(({ id }) => id === scope);
  const ownIds = scope === 0 ? await withFormerKeys(sql, threadId, queues) : members.map(({ id }) => id);
  return [
    { threadKey: threadKeyOf(0, threadId), queueIds: members.map(({ id }) => id) },
    ...ownIds.map((id) => ({ threadKey: threadKeyOf(id, threadId), queueIds: [id] })),
  ];
};
