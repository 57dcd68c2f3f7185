/**
 * Translates the filters of the audit log into the values that the log stores. Users may write actors and targets the
 * way the console and the command line display them.
 */
import { auditTargetLabels, describeActor, queueName, taskId as taskIdSchema } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { systemCaller } from '../../shared/caller.js';
import type { Mention } from '../../store/access/audit-mentions.js';
import { findIdsNamed } from '../../store/access/audit-names.js';
import { selectOperationsOfTask } from '../../store/access/audited-tasks.js';

/**
 * A search for a task also returns the audit entries of bulk operations that included the task. This limits the number
 * of those operations, because each one costs a statement.
 */
const mostOperations = 20;
/** A search by name covers at most this many API keys or operators with that name. Each costs a statement. */
const mostNamed = 20;

/** If the text begins with one of `words` followed by a colon or a space, returns the rest of the text. */
const idsAfter = (words: readonly string[], text: string): string[] =>
  words.flatMap((word) =>
    text.startsWith(`${word}:`) || text.startsWith(`${word} `) ? text.slice(word.length + 1) : [],
  );

/** The console writes a key as `NAME (ID)` if another key has the same name. */
const idsInBrackets = (text: string): string[] => / \((\w+)\)$/.exec(text)?.slice(1) ?? [];

export const actorsOf = async (sql: Sql, text: string | undefined): Promise<(string | undefined)[]> => {
  if (text === undefined || text === 'system' || text.startsWith('operator:')) return [text];
  const keys = [text, ...idsAfter(['key', 'api-key'], text)];
  const keyIds = new Set([
    ...keys,
    ...idsInBrackets(text),
    ...(await findIdsNamed(sql, 'api-key', keys, mostNamed)),
  ]);
  const operators = text.startsWith('key:') ? [] : [text, ...idsAfter(['operator'], text)];
  const system = text === describeActor(systemCaller.actor) ? [systemCaller.name] : [];
  return [
    ...system,
    ...operators.map((name) => `operator:${name}`),
    ...Array.from(keyIds, (id) => `key:${id}`),
  ];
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

/**
 * Returns the stored targets that a filter can mean, and what other entries may mention. A task id also matches the
 * operations that included or created the task, and a name matches the keys and operators with that name.
 */
export const targetsOf = async (
  sql: Sql,
  text: string | undefined,
): Promise<{ readonly targets: readonly (string | undefined)[]; readonly mentions: readonly Mention[] }> => {
  if (text === undefined) return { targets: [text], mentions: [] };
  const stored = storedTargetsOf(text);
  const idsOfType = (type: string): string[] =>
    stored.flatMap((target) => (target.startsWith(`${type}:`) ? target.slice(type.length + 1) : []));
  const taskIds = idsOfType('task').filter((id) => taskIdSchema.safeParse(id).success);
  const queues = idsOfType('queue').filter((name) => queueName.safeParse(name).success);
  const keys = idsOfType('api-key')
    .flatMap(idsInBrackets)
    .map((id) => `api-key:${id}`);
  const related = await Promise.all([
    ...taskIds.map(async (id) =>
      (await selectOperationsOfTask(sql, id, mostOperations)).map((one) => `operation:${one}`),
    ),
    ...(['api-key', 'operator'] as const).map(async (type) =>
      (await findIdsNamed(sql, type, idsOfType(type), mostNamed)).map((id) => `${type}:${id}`),
    ),
  ]);
  return {
    targets: [...new Set([...stored, ...keys, ...related.flat()])],
    mentions: [...taskIds.map((taskId) => ({ taskId })), ...queues.map((queue) => ({ queue }))],
  };
};
