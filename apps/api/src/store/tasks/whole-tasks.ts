import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import { idValues } from '../sql/key-lists.js';
import { hasPayload } from './payloads.js';
import {
  selectTexts,
  selectView,
  type StoredTexts,
  type TaskRecord,
  type TaskTable,
  type TaskTexts,
  type TaskViewRow,
  toRecords,
} from './task-views.js';

/**
 * The task tables in the order to read them. Tasks move through them in this order, so a task that moves between two
 * reads is found by a later read.
 */
const tables: readonly TaskTable[] = ['tasks', 'dead_tasks', 'finished_tasks'];

interface WholeTask {
  readonly task: TaskRecord;
  readonly texts: TaskTexts;
}

/**
 * Reads tasks in any state with their payloads and results, unsorted. Unknown ids are left out, and so are tasks that
 * have lost their payload. The number of queries does not grow with the number of ids.
 */
export const readWholeTasks = async (sql: Sql, ids: readonly string[]): Promise<WholeTask[]> => {
  const missing = new Set(ids);
  const found: WholeTask[] = [];
  for (const table of tables) {
    if (missing.size === 0) break;
    const values = [idValues(missing)];
    const [rows, textRows] = await Promise.all([
      sql.rows<TaskViewRow>(`${selectView(table)} WHERE t.id IN (?)`, values),
      sql.rows<StoredTexts>(selectTexts(table), values),
    ]);
    const textsById = indexBy(textRows.filter(hasPayload), ({ id }) => id);
    for (const task of await toRecords(sql, rows)) {
      const texts = textsById.get(task.id);
      if (texts === undefined) continue;
      found.push({ task, texts });
      missing.delete(task.id);
    }
  }
  return found;
};
