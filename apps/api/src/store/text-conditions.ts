import { type SearchedText, taskId, type TaskState } from '@spool/contracts';
import { finishedState } from './finished-tasks.js';
import { type Condition, valuesOf } from './sql.js';
import type { TaskTable } from './task-views.js';

/** Compares a column with a searched text. */
type Comparison = (column: string) => Condition;

/** Ignores case; `*` matches any text. */
const matches = (pattern: string): Comparison => {
  const like = pattern.replaceAll(/[\\%_]/g, String.raw`\$&`).replaceAll('*', '%');
  return (column) => [`LOWER(CONVERT(${column} USING utf8mb4) COLLATE utf8mb4_bin) LIKE LOWER(?)`, like];
};

const equals =
  (text: string): Comparison =>
  (column) => [`${column} = ?`, Buffer.from(text, 'utf8')];

const anyOf = (conditions: readonly Condition[]): Condition => [
  `(${conditions.map(([text]) => text).join(' OR ')})`,
  ...valuesOf(conditions),
];

type RunField = 'worker' | 'error';

/** The columns about the last run of tasks `t` with leases `l`, and about their failed attempts `a`. */
const runColumns: Readonly<Record<TaskTable | 'failed_attempts', Record<RunField, readonly string[]>>> = {
  tasks: { worker: ['l.worker_id'], error: [] },
  dead_tasks: { worker: [], error: ['t.error_type', 't.error_message'] },
  finished_tasks: { worker: ['t.worker_id'], error: ['t.error_type', 't.error_message'] },
  failed_attempts: { worker: ['a.worker_id'], error: ['a.error_type', 'a.error_message'] },
};

/** Most tasks have never failed, and need no lookup of their attempts. */
const mayHaveFailed: Readonly<Record<TaskTable, string>> = {
  tasks: 't.attempt > 0',
  dead_tasks: 'TRUE',
  finished_tasks: `(t.attempt > 1 OR t.state <> ${finishedState.COMPLETED})`,
};

/** The subquery is scalar, because an optimizer may turn EXISTS into a read of all failed attempts. */
const inAnyRun = (table: TaskTable, fields: readonly RunField[], compare: Comparison): Condition => {
  const [failed, ...values] = anyOf(
    fields.flatMap((field) => runColumns.failed_attempts[field]).map(compare),
  );
  const inFailedAttempt = `(${mayHaveFailed[table]} AND (
    SELECT /* scan: every attempt of the task */ 1 FROM failed_attempts a FORCE INDEX (PRIMARY)
    WHERE a.task_id = t.id AND ${failed} LIMIT 1) IS NOT NULL)`;
  return anyOf([
    ...fields.flatMap((field) => runColumns[table][field]).map(compare),
    [inFailedAttempt, ...values],
  ]);
};

const nameColumns = { queue: 'q.name', type: 't.type', thread: 't.thread_id' };

const wordCondition = (table: TaskTable, word: string): Condition => {
  const contains = matches(`*${word}*`);
  const byId: Condition[] = taskId.safeParse(word).success ? [['t.id = ?', BigInt(word)]] : [];
  return anyOf([
    ...byId,
    ...Object.values(nameColumns).map(contains),
    contains('t.tags'),
    inAnyRun(table, ['worker', 'error'], contains),
  ]);
};

/**
 * The condition that a searched text sets on a view of tasks. It uses no index, so the statement must bound its rows.
 * Among tasks in progress, a worker matches only those that it holds now.
 */
export const textCondition = (
  table: TaskTable,
  { field, text }: SearchedText,
  state: TaskState | undefined,
): Condition => {
  switch (field) {
    case 'word':
      return wordCondition(table, text);
    case 'queue':
    case 'type':
    case 'thread':
      return matches(text)(nameColumns[field]);
    case 'worker': {
      const compare = text.includes('*') ? matches(text) : equals(text);
      return state === 'IN_PROGRESS' ? compare('l.worker_id') : inAnyRun(table, ['worker'], compare);
    }
    case 'error':
      return inAnyRun(table, ['error'], matches(`*${text}*`));
    case 'payload':
      return ['LOCATE(?, CAST(t.payload AS BINARY)) > 0', Buffer.from(text, 'utf8')];
  }
};
