import type { Sql } from '../../database/pipelined-session.js';
import { rowTable } from '../sql/key-lists.js';

const updateOf = (table: string): string => `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', newer: 'BIGINT' })} j
  STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id SET t.superseded_by = j.newer`;
const markLive = updateOf('tasks');
const markCancelled = updateOf('finished_tasks');

/** An older task, and the id of the newer task that takes its place. */
export interface SupersededTask {
  readonly id: string;
  readonly newerId: string;
  readonly isCancelled: boolean;
}

/** Stores the newer task in each older task, which this transaction has locked or cancelled. */
export const markSuperseded = (sql: Sql, tasks: readonly SupersededTask[]): void => {
  const mark = (statement: string, marked: readonly SupersededTask[]): void => {
    const rows = marked.map(({ id, newerId }) => ({ id, newer: newerId }));
    if (rows.length > 0) sql.defer(statement, [JSON.stringify(rows)]);
  };
  mark(
    markLive,
    tasks.filter(({ isCancelled }) => !isCancelled),
  );
  mark(
    markCancelled,
    tasks.filter(({ isCancelled }) => isCancelled),
  );
};
