import type { Sql } from '../../database/pipelined-session.js';
import {
  deadTaskSearch,
  type DeadTaskSelection,
  downTo,
  endOfWindow,
  narrowToIds,
} from './dead-task-search.js';
import { msOrNull } from '../sql/column-values.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

/** The newest part of a selection of dead tasks, limited in size so that it is cheap to count. */
export interface DeathWindow {
  readonly oldestMs: number | null;
  readonly newestMs: number | null;
  /** The time of death at which the window was cut off. Null if the window covers the whole selection. */
  readonly stoppedAtMs: number | null;
  /** Counts deaths in buckets of `stepMs`, starting at `fromMs`. Returns a map from bucket index to count. */
  countBySteps(fromMs: number, stepMs: number): Promise<Map<number, number>>;
}

const emptyWindow: DeathWindow = {
  oldestMs: null,
  newestMs: null,
  stoppedAtMs: null,
  countBySteps: () => Promise.resolve(new Map()),
};

/** Returns the FROM and WHERE clauses for the selected tasks among the newest `entries` index entries. */
const findWindow = async (sql: Sql, given: Omit<DeadTaskSelection, 'rows'>, entries: number) => {
  const selection = await narrowToIds(sql, given);
  const isCut = selection.ids === undefined && (await endOfWindow(sql, selection, entries + 1)) !== null;
  const end = isCut ? await endOfWindow(sql, selection, entries) : null;
  const { index, condition, parameters } = deadTaskSearch(selection);
  const conditions: Condition[] = [[condition, ...parameters], ...(end === null ? [] : [downTo(end)])];
  const matching = `/* scan: a window of the index */ FROM dead_tasks t FORCE INDEX (${index}) WHERE ${whereOf(conditions)}`;
  return { matching, conditions, end };
};

/** The selected tasks of one error group. */
export interface GroupCount {
  readonly count: number;
  readonly threads: number;
  readonly sampleTaskId: string;
}

/** Counts the selected tasks by their error group, among the newest `entries` index entries. */
export const countByGroup = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
  entries: number,
): Promise<{ readonly counts: ReadonlyMap<string, GroupCount>; readonly isExact: boolean }> => {
  if (selection.queueIds?.length === 0) return { counts: new Map(), isExact: true };
  const { matching, conditions, end } = await findWindow(sql, selection, entries);
  const rows = await sql.rows<{
    error_group: Buffer;
    count: number | string;
    threads: number | string;
    id: string;
  }>(
    `SELECT t.error_group, COUNT(*) AS count, COUNT(DISTINCT t.thread_key) AS threads, MAX(t.id) AS id
     ${matching} AND t.error_group IS NOT NULL GROUP BY t.error_group`,
    valuesOf(conditions),
  );
  const counts = new Map(
    rows.map((row) => [
      row.error_group.toString('hex'),
      { count: Number(row.count), threads: Number(row.threads), sampleTaskId: row.id },
    ]),
  );
  return { counts, isExact: end === null };
};

/** Finds the window of selected tasks to count, which covers only the newest `entries` index entries. */
export const readDeathWindow = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
  entries: number,
): Promise<DeathWindow> => {
  if (selection.queueIds?.length === 0) return emptyWindow;
  const { matching, conditions, end } = await findWindow(sql, selection, entries);
  const [span] = await sql.rows<Record<'oldest' | 'newest', Date | null>>(
    `SELECT MIN(t.died_at) AS oldest, MAX(t.died_at) AS newest ${matching}`,
    valuesOf(conditions),
  );
  return {
    oldestMs: msOrNull(span?.oldest ?? null),
    newestMs: msOrNull(span?.newest ?? null),
    stoppedAtMs: end?.diedAtMs ?? null,
    countBySteps: async (fromMs, stepMs) => {
      const rows = await sql.rows<Record<'step' | 'count', number | string>>(
        `SELECT TIMESTAMPDIFF(MICROSECOND, ?, t.died_at) DIV ? AS step, COUNT(*) AS count ${matching} GROUP BY step`,
        [new Date(fromMs), stepMs * 1_000, ...valuesOf(conditions)],
      );
      return new Map(rows.map(({ step, count }) => [Number(step), Number(count)]));
    },
  };
};
