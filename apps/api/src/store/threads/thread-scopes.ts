/** Finds the keys of a thread id. Ended tasks and holds keep their keys when the `threadScope` of their queue changes. */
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
    OR ${hasKey('failed_attempts', 'failed_attempts_by_thread')}`;

/** The queues that share thread ids with other queues, but still have records of this id under their own scope. */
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

/** A key of a thread, with the queues whose tasks under that key belong to the thread. */
export interface ThreadPart {
  readonly threadKey: string;
  readonly queueIds: readonly number[];
}

/** Where the ended tasks of one thread are stored, within these queues. */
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
