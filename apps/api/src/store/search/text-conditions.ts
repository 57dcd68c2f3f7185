/** SQL conditions for text search. They cannot use an index, so a query that uses them must limit the rows it scans. */
import { type SearchedText, taskId, type TaskState } from '@spool/contracts';
import { finishedState } from '../tasks/finished-tasks.js';
import { anyOf, type Condition } from '../sql/statements.js';
import type { TaskTable } from '../tasks/task-views.js';
import { payloadOf } from '../tasks/payloads.js';

/** Compares a column with a searched text. */
type Comparison = (column: string) => Condition;

/** Builds a case-insensitive comparison with `pattern`, in which `*` matches any text. */
const matches = (pattern: string): Comparison => {
  const like = pattern.replaceAll(/[\\%_]/g, String.raw`\$&`).replaceAll('*', '%');
  return (column) => [`LOWER(CONVERT(${column} USING utf8mb4) COLLATE utf8mb4_bin) LIKE LOWER(?)`, like];
};

const contains = (text: string): Comparison => matches(`*${text}*`);

const equals =
  (text: string): Comparison =>
  (column) => [`${column} = ?`, Buffer.from(text, 'utf8')];

/** Matches stack frames from Java, Node and .NET, from Python (with source lines), and from Go (two lines each). */
const frameLines = [
  String.raw`[ \t]*+(?:at |\.\.\. )[^\n]*+`,
  String.raw`[ |]*+File "[^\n]*+(?:\n(?: *+\|)? {4,}+[^|+\n][^\n]*+)*+`,
  String.raw`[^\n]*+\n\t[^\n ]*\.go:[^\n]*+`,
].join('|');

/**
 * Searches the messages in a stack trace, but not its frames: `404` must not match line 404, nor `timeout` a timer
 * function. Stripping the frames is costly, so it is done only for traces that contain the text somewhere.
 */
const inCauses = (text: string): Condition => {
  // A cheap first test, with a case-insensitive collation that is three times as fast as LOWER. It also ignores
  // accents, which does no harm, because the second test does not.
  const anywhere = 'a.error_stack COLLATE utf8mb4_general_ci LIKE ?';
  const [besideFrames, like] = contains(text)("REGEXP_REPLACE(CONCAT(?, a.error_stack), ?, '')");
  return [`(${anywhere} AND ${besideFrames})`, like, '\n', `\n(?=[^\n]{3})(?:${frameLines})`, like];
};

const inErrorOf = (alias: string, text: string): Condition[] =>
  [`${alias}.error_type`, `${alias}.error_message`].map(contains(text));

/**
 * For each table, a cheap test of whether a task `t` can have failed attempts. Most tasks have never failed, so this
 * usually saves the lookup in `failed_attempts`.
 */
const mayHaveFailed: Readonly<Record<TaskTable, string>> = {
  tasks: 't.attempt > 0',
  dead_tasks: 'TRUE',
  finished_tasks: `(t.attempt > 1 OR t.state <> ${finishedState.COMPLETED})`,
};

/**
 * Builds a condition that is true if any failed attempt `a` of the task `t` meets the given condition. It uses a scalar
 * subquery, because the optimizer may turn EXISTS into a scan of the whole `failed_attempts` table.
 */
const inFailedAttempt = (table: TaskTable, [failed, ...values]: Condition): Condition => [
  `(${mayHaveFailed[table]} AND (
    SELECT /* scan: every attempt of the task */ 1 FROM failed_attempts a FORCE INDEX (PRIMARY)
    WHERE a.task_id = t.id AND ${failed} LIMIT 1) IS NOT NULL)`,
  ...values,
];

const workerColumns: Readonly<Record<TaskTable, readonly string[]>> = {
  tasks: ['l.worker_id'],
  dead_tasks: [],
  finished_tasks: ['t.worker_id'],
};

const inAnyWorker = (table: TaskTable, compare: Comparison): Condition =>
  anyOf([...workerColumns[table].map(compare), inFailedAttempt(table, compare('a.worker_id'))]);

const inAnyError = (table: TaskTable, text: string): Condition =>
  anyOf([
    ...(table === 'tasks' ? [] : inErrorOf('t', text)),
    inFailedAttempt(table, anyOf([...inErrorOf('a', text), inCauses(text)])),
  ]);

/**
 * Builds the condition that the error that a task died of contains `text`. The stack trace of the last attempt is
 * searched only if that attempt has the same error type. The types differ, for example, if the task failed and later
 * died because it expired.
 */
const inFatalError = (text: string): Condition => {
  const [inTrace, ...values] = inCauses(text);
  const isFatal = 'a.attempt = t.attempt AND a.error_type <=> t.error_type';
  return anyOf([
    ...inErrorOf('t', text),
    inFailedAttempt('dead_tasks', [`${isFatal} AND ${inTrace}`, ...values]),
  ]);
};

interface Searched {
  readonly table: TaskTable;
  readonly queueName: string;
  readonly inError: (text: string) => Condition;
}

const byWorker = (text: string): Comparison => (text.includes('*') ? matches(text) : equals(text));

const conditionOf = ({ table, queueName, inError }: Searched, { field, text }: SearchedText): Condition => {
  const names = { queue: queueName, type: 't.type', thread: 't.thread_id' };
  switch (field) {
    case 'word':
      return anyOf([
        ...(taskId.safeParse(text).success ? [['t.id = ?', BigInt(text)] as const] : []),
        ...[...Object.values(names), 't.tags'].map(contains(text)),
        equals(text)('t.limit_key'),
        inError(text),
        inAnyWorker(table, contains(text)),
      ]);
    case 'queue':
    case 'type':
    case 'thread':
      return matches(text)(names[field]);
    case 'worker':
      return inAnyWorker(table, byWorker(text));
    case 'error':
      return inError(text);
    case 'payload':
      return [`LOCATE(?, CAST(${payloadOf('t')} AS BINARY)) > 0`, Buffer.from(text, 'utf8')];
  }
};

/** Builds the condition for a search term. In a search for running tasks, `worker` matches only the current worker. */
export const textCondition = (
  table: TaskTable,
  searched: SearchedText,
  state: TaskState | undefined,
): Condition =>
  searched.field === 'worker' && state === 'IN_PROGRESS'
    ? byWorker(searched.text)('l.worker_id')
    : conditionOf({ table, queueName: 'q.name', inError: (text) => inAnyError(table, text) }, searched);

const queueOfDead = '(SELECT n.name FROM queues n FORCE INDEX (PRIMARY) WHERE n.id = t.queue_id)';

/**
 * Builds the condition for a search term on `dead_tasks t`. It searches only the error that a task died of. A user may
 * go on to delete all matches, so a task must not match because of an error in an earlier attempt.
 */
export const deadTextCondition = (searched: SearchedText): Condition =>
  conditionOf({ table: 'dead_tasks', queueName: queueOfDead, inError: inFatalError }, searched);

/**
 * Builds the condition for a search term on error groups `g` and their queues `q`. Error text is matched against each
 * group's newest task.
 */
export const groupTextCondition = ({ field, text }: SearchedText): Condition => {
  if (field === 'queue') return matches(text)('q.name');
  const [inError, ...values] = inFatalError(text);
  return anyOf([
    ...(field === 'word' ? ['q.name', 'g.note'].map(contains(text)) : []),
    [`(SELECT ${inError} FROM dead_tasks t FORCE INDEX (PRIMARY) WHERE t.id = g.sample_task_id)`, ...values],
  ]);
};
