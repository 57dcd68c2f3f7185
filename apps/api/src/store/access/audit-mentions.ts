/**
 * Finds the audit entries that name a task or a queue beside their target. The job `index-audit-log` copies those names
 * into `audit_mentions`, so that an audited call does not wait for that. A search reads the entries that the job has
 * not reached directly.
 */
import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { deferRows, idValues, rowTable } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import {
  auditColumns,
  type AuditRecord,
  type AuditSelection,
  conditionsOf,
  recordOf,
  selectAudit,
} from './audit-log.js';

/** A task or a queue that an entry can name beside its target. */
export type Mention = { readonly taskId: string } | { readonly queue: string };

const actionsNamingTasks: ReadonlySet<string> = new Set([
  'dead-task.restart',
  'schedule.backfill',
  'schedule.trigger',
  'thread.release',
  'thread.resolve',
]);

const textOf = (mention: Mention): string =>
  'queue' in mention ? `queue:${mention.queue}` : `task:${mention.taskId}`;

const memberOf = (state: unknown, name: string): unknown =>
  typeof state === 'object' && state !== null ? Reflect.get(state, name) : undefined;

const textsIn = (...members: unknown[]): string[] => members.flat().filter((one) => typeof one === 'string');

/** What an entry mentions, each as `task:ID` or `queue:NAME`. */
const mentionsOf = ({ action, target, before, after }: AuditRecord): Set<string> => {
  const isOfSeveral = target.type === 'operation' || (target.type === 'task' && target.id === null);
  const taskIds =
    isOfSeveral || actionsNamingTasks.has(action)
      ? textsIn(
          ...['ids', 'newIds', 'newId', 'taskId'].map((name) => memberOf(after, name)),
          memberOf(memberOf(after, 'filter'), 'ids'),
          memberOf(before, 'deadTaskId'),
        )
      : [];
  const queues = textsIn(
    isOfSeveral && memberOf(after, 'inQueues'),
    (action === 'schedule.put' || action === 'schedule.patch') && memberOf(before, 'queue'),
  );
  return new Set([
    ...taskIds.map((taskId) => textOf({ taskId })),
    ...queues.map((queue) => textOf({ queue })),
  ]);
};

const readEntries = async (sql: Sql, statement: string, values: unknown[]): Promise<AuditRecord[]> =>
  (await sql.rows<Record<string, unknown>>(statement, values)).map(recordOf);

const selectIndexed = (sql: Sql, mention: Mention, selection: AuditSelection): Promise<AuditRecord[]> => {
  const conditions: Condition[] = [
    ['m.mention = ?', Buffer.from(textOf(mention))],
    ...conditionsOf(selection, 'm'),
  ];
  const select = `
    SELECT ${auditColumns} FROM audit_mentions m FORCE INDEX (PRIMARY)
    STRAIGHT_JOIN audit_log a FORCE INDEX (PRIMARY) ON a.id = m.id
    WHERE ${whereOf(conditions)} ORDER BY m.at DESC, m.id DESC LIMIT ?`;
  return readEntries(sql, select, [...valuesOf(conditions), selection.rows]);
};

/** The server returns only the entries whose text has the name somewhere, which spares most of the parsing. */
const selectUnindexed = async (
  sql: Sql,
  mention: Mention,
  selection: AuditSelection,
): Promise<AuditRecord[]> => {
  const name = Buffer.from(JSON.stringify('queue' in mention ? mention.queue : mention.taskId));
  const found: AuditRecord[] = [];
  for (let { before } = selection; ;) {
    const conditions: Condition[] = [
      ["LOCATE(?, CAST(CONCAT_WS('', a.before_state, a.after_state) AS BINARY)) > 0", name],
      ...conditionsOf({ ...selection, before }),
    ];
    const select = `
      SELECT /* scan: the entries that wait for the job */ ${auditColumns}
      FROM audit_log a FORCE INDEX (audit_log_unindexed)
      WHERE a.is_indexed = 0 AND ${whereOf(conditions)} ORDER BY a.at DESC, a.id DESC LIMIT ?`;
    const entries = await readEntries(sql, select, [...valuesOf(conditions), selection.rows]);
    found.push(...entries.filter((entry) => mentionsOf(entry).has(textOf(mention))));
    before = entries[selection.rows - 1] ?? null;
    if (before === null || found.length >= selection.rows) return found;
  }
};

/** Finds the entries that mention a task or a queue, whatever their target is. An entry can be listed twice. */
export const selectAuditMentions = async (
  sql: Sql,
  mention: Mention,
  given: AuditSelection,
): Promise<AuditRecord[]> => {
  const selection = { ...given, target: undefined };
  // In this order, an entry that the job indexes meanwhile is found by one of the two reads.
  const found = await selectUnindexed(sql, mention, selection);
  found.push(...(await selectIndexed(sql, mention, selection)));
  if ('queue' in mention) found.push(...(await selectAudit(sql, { ...selection, queue: mention.queue })));
  return found;
};

export const fromUnindexedAudit =
  'FROM audit_log FORCE INDEX (audit_log_unindexed) WHERE is_indexed = 0 ORDER BY at';
const selectUnindexedByIds = `
  SELECT ${auditColumns} FROM audit_log a FORCE INDEX (PRIMARY) WHERE a.id IN (?) AND a.is_indexed = 0`;
const insertMentions = `
  INSERT INTO audit_mentions (mention, at, id) SELECT j.mention, j.at, j.id
  FROM ${rowTable({ mention: 'VARCHAR(110) CHARACTER SET utf8mb4', at: 'DATETIME(3)', id: 'BIGINT' })} j
  ON DUPLICATE KEY UPDATE id = audit_mentions.id`;
const markIndexed = 'UPDATE audit_log FORCE INDEX (PRIMARY) SET is_indexed = 1 WHERE id IN (?)';

const entriesPerTransaction = 200;
const mentionsPerTransaction = 5_000;

/** Indexes the oldest entries that are not indexed yet, and returns their number. */
export const indexAudit = async (sql: Sql): Promise<number> => {
  const locked = await lockOldest<{ readonly id: string }, Record<string, unknown>>(
    sql,
    [`SELECT id ${fromUnindexedAudit} LIMIT ?`, []],
    byIds(selectUnindexedByIds),
    entriesPerTransaction,
  );
  const [entries = []] = batchesWithin(
    locked.map(recordOf).map((entry) => ({ ...entry, mentions: [...mentionsOf(entry)] })),
    mentionsPerTransaction,
    ({ mentions }) => mentions.length,
  );
  if (entries.length === 0) return 0;
  const rows = entries.flatMap(({ id, atMs, mentions }) =>
    mentions.map((mention) => ({ mention, at: sqlTime(atMs), id })),
  );
  await deferRows(sql, insertMentions, rows);
  sql.defer(markIndexed, [idValues(idsOf(entries))]);
  return entries.length;
};

export const fromOldMentions = 'FROM audit_mentions WHERE at < NOW(3) - INTERVAL ? DAY ORDER BY at';

/** Deletes up to `limit` mentions by entries older than `days` days, and returns the number deleted. */
export const pruneMentions = async (sql: Sql, days: number, limit: number): Promise<number> =>
  (await sql.change(`DELETE ${fromOldMentions} LIMIT ?`, [days, limit])).affectedRows;
