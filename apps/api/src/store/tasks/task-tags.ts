import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { rowLists, rowTable } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

/** A task with its column `tags`: a JSON array, or null for none. */
export interface TaggedTask {
  readonly id: string;
  readonly tags: string | null;
}

/** Serializes tags for the `tags` column. An empty list is stored as null. */
export const storedTags = (tags: readonly string[] = []): string | null =>
  tags.length === 0 ? null : JSON.stringify(tags);

/** Parses the `tags` column. No validation is needed, because the tags were validated at enqueue. */
export const parseTags = (stored: string | null): string[] | null =>
  stored === null ? null : (JSON.parse(stored) as string[]);

const entryTable = rowTable({ hex: 'VARCHAR(200) CHARACTER SET ascii', id: 'BIGINT' });
const insertEntries = `INSERT INTO task_tags (tag, task_id) SELECT UNHEX(j.hex), j.id FROM ${entryTable} j`;
const deleteEntries = `
  DELETE /* any order */ g FROM ${entryTable} j
  STRAIGHT_JOIN task_tags g FORCE INDEX (PRIMARY) ON g.tag = UNHEX(j.hex) AND g.task_id = j.id`;

const deferForEntries = (sql: Sql, statement: string, tasks: readonly TaggedTask[]): void => {
  const entries = tasks.flatMap(({ id, tags }) =>
    (parseTags(tags) ?? []).map((tag) => ({ hex: Buffer.from(tag, 'utf8').toString('hex'), id })),
  );
  for (const list of rowLists(entries)) sql.defer(statement, [list]);
};

/** Adds new tasks to the tag index. Tasks without tags are skipped. */
export const insertTags = (sql: Sql, tasks: readonly TaggedTask[]): void =>
  deferForEntries(sql, insertEntries, tasks);

/** Removes tasks from the tag index. Call this when tasks are deleted for good, not when they move between tables. */
export const deleteTags = (sql: Sql, tasks: readonly TaggedTask[]): void =>
  deferForEntries(sql, deleteEntries, tasks);

/**
 * Builds the condition that a task `t` has `tag`. The subquery is scalar, so that the optimizer cannot turn it into a
 * join that starts from `task_tags`.
 */
export const hasTag = (tag: string): Condition => [
  `t.tags IS NOT NULL AND (
    SELECT 1 FROM task_tags g FORCE INDEX (PRIMARY) WHERE g.tag = ? AND g.task_id = t.id) IS NOT NULL`,
  Buffer.from(tag, 'utf8'),
];

/** The ids of tasks with a tag, in any state, newest first. */
export const findTagged = async (
  sql: Sql,
  tag: string,
  { bounds = [], limit }: { readonly bounds?: readonly Condition[]; readonly limit: number },
): Promise<string[]> => {
  const ranges: Condition[] = [['tag = ?', Buffer.from(tag, 'utf8')], ...bounds];
  const select = `
    SELECT task_id AS id FROM task_tags FORCE INDEX (PRIMARY) WHERE ${whereOf(ranges)} ORDER BY task_id DESC LIMIT ?`;
  return idsOf(await sql.rows<{ id: string }>(select, [...valuesOf(ranges), limit]));
};

const maxTasksOfRareTag = 5_000;

/**
 * Returns the ids of all tasks with a tag. Returns null if `tag` is undefined, or is so common that another index may
 * be more selective.
 */
export const findRarelyTagged = async (sql: Sql, tag: string | undefined): Promise<string[] | null> => {
  if (tag === undefined) return null;
  const ids = await findTagged(sql, tag, { limit: maxTasksOfRareTag + 1 });
  return ids.length > maxTasksOfRareTag ? null : ids;
};

const maxSteps = 20;
const selectNextTags = 'SELECT tag FROM task_tags FORCE INDEX (PRIMARY) WHERE tag > ? ORDER BY tag LIMIT 100';
/** Sorts after any text, because UTF-8 never contains this byte. */
const highestByte = Buffer.from([0xff]);

/**
 * Finds the first distinct `name:` prefixes among tags of the form `name:value`. Runs at most `maxSteps` queries, each
 * of which finds one prefix or skips 100 tags without a colon.
 */
const readTagNames = async (sql: Sql): Promise<string[]> => {
  const names: string[] = [];
  let after: Buffer | undefined = Buffer.alloc(0);
  for (let step = 0; step < maxSteps && after !== undefined; step += 1) {
    const rows: { tag: Buffer }[] = await sql.rows(selectNextTags, [after]);
    const named = rows.find(({ tag }) => tag.includes(':'))?.tag;
    const name = named?.subarray(0, named.indexOf(':') + 1);
    if (name !== undefined) names.push(name.toString('utf8'));
    after = name === undefined ? rows.at(-1)?.tag : Buffer.concat([name, highestByte]);
  }
  return names;
};

/** The existing tags `name:value` that have this value. Only the names from {@link readTagNames} are tried. */
export const findTagsWithValue = async (sql: Sql, value: string): Promise<string[]> => {
  const tags = (await readTagNames(sql)).map((name) => `${name}${value}`);
  const newest = await Promise.all(tags.map((tag) => findTagged(sql, tag, { limit: 1 })));
  return tags.filter((_, index) => newest[index]?.length === 1);
};
