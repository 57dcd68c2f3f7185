/**
 * Translates the filters of the audit log into the values that the log stores. Users may write actors and targets the
 * way the console and the command line display them.
 */
import { auditTargetLabels, taskId as taskIdSchema } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { findKeysNamed } from '../../store/access/audit-log.js';
import { selectOperationsOfTask } from '../../store/operations/operation-tasks.js';

/**
 * A search for a task also returns the audit entries of bulk operations that included the task. This limits the number
 * of those operations, because each one costs a statement.
 */
const mostOperations = 20;
/** A search by key name covers at most this many API keys with that name. Each key costs a statement. */
const mostKeys = 20;

/** If the text begins with one of `words` followed by a colon or a space, returns the rest of the text. */
const idsAfter = (words: readonly string[], text: string): string[] =>
  words.flatMap((word) =>
    text.startsWith(`${word}:`) || text.startsWith(`${word} `) ? text.slice(word.length + 1) : [],
  );

export const actorsOf = async (sql: Sql, text: string | undefined): Promise<(string | undefined)[]> => {
  if (text === undefined || text === 'system' || text.startsWith('operator:')) return [text];
  const keys = [text, ...idsAfter(['key', 'api-key'], text)];
  const keyIds = new Set([...keys, ...(await findKeysNamed(sql, keys, mostKeys))]);
  const operators = text.startsWith('key:') ? [] : [text, ...idsAfter(['operator'], text)];
  return [...operators.map((name) => `operator:${name}`), ...Array.from(keyIds, (id) => `key:${id}`)];
};

const storedTargetsOf = (text: string): string[] => {
  const types = Object.entries(auditTargetLabels);
  if (types.some(([type]) => text.startsWith(`${type}:`))) return [text];
  return types.flatMap(([type, label]) => [
    ...[text, ...idsAfter([type, label], text)].map((id) => `${type}:${id}`),
    // An entry about several targets stores only their type, without an id.
    ...(text === label ? [type] : []),
  ]);
};

/** Returns the stored targets that a filter can mean. A task id also matches the operations that included the task. */
export const targetsOf = async (
  sql: Sql,
  text: string | undefined,
): Promise<{ readonly targets: readonly (string | undefined)[]; readonly taskId?: string }> => {
  if (text === undefined) return { targets: [text] };
  const targets = [...new Set(storedTargetsOf(text))];
  const taskId = targets
    .flatMap((target) => idsAfter(['task'], target))
    .find((id) => taskIdSchema.safeParse(id).success);
  if (taskId === undefined) return { targets };
  const operations = await selectOperationsOfTask(sql, taskId, mostOperations);
  return { targets: [...targets, ...operations.map((operation) => `operation:${operation}`)], taskId };
};
