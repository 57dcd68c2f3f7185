import type { Sql } from '../../database/pipelined-session.js';
import { finishedState, type FinishedState } from '../tasks/finished-tasks.js';

/** Selects a queue's tasks that ended in `state` before `beforeMs`. */
export interface EndedBefore {
  readonly queueId: number;
  readonly state: FinishedState | 'DEAD';
  readonly beforeMs: number;
}

const anyOf = (condition: string, count: number): string =>
  Array<string>(count).fill(`(${condition})`).join(' OR ');
const selectAnyFinished = (count: number): string => `
  SELECT 1 FROM finished_tasks FORCE INDEX (finished_tasks_by_end)
  WHERE ${anyOf('queue_id = ? AND state = ? AND finished_at < ?', count)} LIMIT 1`;
const selectAnyDead = (count: number): string => `
  SELECT 1 FROM dead_tasks FORCE INDEX (dead_tasks_by_queue)
  WHERE ${anyOf('queue_id = ? AND died_at < ?', count)} LIMIT 1`;

/** Whether any task matches one of the ranges. It takes one statement per table. */
export const hasAnyEnded = async (sql: Sql, ranges: readonly EndedBefore[]): Promise<boolean> => {
  const finished: unknown[][] = [];
  const dead: unknown[][] = [];
  for (const { queueId, state, beforeMs } of ranges)
    if (state === 'DEAD') dead.push([queueId, new Date(beforeMs)]);
    else finished.push([queueId, finishedState[state], new Date(beforeMs)]);
  const has = async (select: (count: number) => string, values: unknown[][]): Promise<boolean> =>
    values.length > 0 && (await sql.rows(select(values.length), values.flat())).length > 0;
  return (await Promise.all([has(selectAnyFinished, finished), has(selectAnyDead, dead)])).includes(true);
};

const countDead = `
  SELECT /* scan: the dead tasks that retention must keep */ COUNT(*) AS tasks
  FROM dead_tasks FORCE INDEX (dead_tasks_by_queue) WHERE queue_id = ? AND died_at < ?`;

/** Counts the dead tasks of a queue that died before `beforeMs`. */
export const countDeadBefore = async (sql: Sql, { queueId, beforeMs }: EndedBefore): Promise<number> => {
  const [row] = await sql.rows<{ tasks: number | string }>(countDead, [queueId, new Date(beforeMs)]);
  return Number(row?.tasks ?? 0);
};
