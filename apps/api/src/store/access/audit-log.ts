import { type AuditAction, type AuditActor, type AuditTarget, limits } from '@spool/contracts';
import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { sqlTime } from '../../shared/time.js';
import { BytesTextColumn, EntityRows, JsonColumn, TimeColumn } from '../tasks/columns.js';
import { bytesOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

type State = Readonly<Record<string, unknown>>;

/** Formats a target as `type:id`, or as `type` if it has no id. */
const targetText = ({ type, id }: AuditTarget): string => (id === null ? type : `${type}:${id}`);

// The cast is safe, because this service wrote the text from the contract's own type.
const parseTarget = (text: string): AuditTarget => {
  const colon = text.indexOf(':');
  const type = (colon === -1 ? text : text.slice(0, colon)) as AuditTarget['type'];
  return { type, id: colon === -1 ? null : text.slice(colon + 1) };
};

/** An entry of the log as stored. */
@Entity('audit_log')
export class AuditRow {
  @PrimaryColumn('bigint') declare readonly id: string;
  @TimeColumn('at') declare readonly atMs: number;
  @Column('varchar', { name: 'actor_type' }) declare readonly actorType: AuditActor['type'];
  @Column('varchar', { name: 'actor_id' }) declare readonly actorId: string | null;
  @BytesTextColumn('actor_name') declare readonly actorName: string;
  @Column('varchar') declare readonly action: AuditAction;
  @BytesTextColumn('target') declare readonly target: string;
  @Column('varchar') declare readonly queue: string | null;
  @Column('varchar') declare readonly reason: string | null;
  @JsonColumn('before_state') declare readonly before: State | null;
  @JsonColumn('after_state') declare readonly after: State | null;
  @Column('varchar', { name: 'request_id' }) declare readonly requestId: string | null;
  @BytesTextColumn('address') declare readonly address: string | null;
}

/** An entry of the log. */
export interface AuditRecord extends Omit<AuditRow, 'actorType' | 'actorId' | 'actorName' | 'target'> {
  readonly actor: AuditActor;
  readonly target: AuditTarget;
}

/** A change to record in the audit log. It uses the API's field names, and contains no payloads or secrets. */
export interface AuditedAction extends Partial<
  Pick<AuditRow, 'action' | 'queue' | 'reason' | 'before' | 'after'>
> {
  readonly target: AuditTarget;
}

/** The filters for reading the audit log. `before` is the cursor: the last entry of the previous page. */
export interface AuditSelection {
  readonly id?: string | undefined;
  /** A caller's name, for example `operator:ann`. */
  readonly actor?: string | undefined;
  readonly action?: AuditAction | undefined;
  readonly target?: string | undefined;
  readonly queue?: string | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly before: { readonly atMs: number; readonly id: string } | null;
  readonly rows: number;
}

const auditRows = new EntityRows(AuditRow);
export const auditColumns = auditRows.select('a');
const insert = `
  INSERT INTO audit_log (at, actor, actor_type, actor_id, actor_name, action, target, queue, reason, before_state,
    after_state, request_id, address)
  VALUES (NOW(3), ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`;
export const fromOldAudit = `FROM audit_log WHERE at < NOW(3) - INTERVAL ? DAY ORDER BY at`;
const deleteOld = `DELETE ${fromOldAudit} LIMIT ?`;

export const recordOf = (row: Readonly<Record<string, unknown>>): AuditRecord => {
  const { actorType, actorId, actorName, target, ...rest } = auditRows.entityOf(row);
  return { ...rest, actor: { type: actorType, id: actorId, name: actorName }, target: parseTarget(target) };
};

const jsonOrNull = (state: State | null | undefined): string | null =>
  state === null || state === undefined ? null : JSON.stringify(state);

/** Audited actions that change nothing a user would miss. If a failover loses them, nobody has to repeat them. */
const actionsWithoutChange: ReadonlySet<AuditAction> = new Set([
  'alert-channel.read-secret',
  'alert-channel.test',
  'database.change-server',
  'database.lose-commits',
  'dead-task.export',
  'queue.read-push-secret',
  'queue.test-push',
  'session.begin',
  'session.refuse',
]);

/**
 * Records a change within the transaction that makes it, so the change cannot commit without its entry. Writes nothing
 * for a call that is not audited.
 */
export const recordAudit = (
  sql: Sql,
  { isAudited, caller, requestId, address, ...context }: AuditContext,
  { target, action = context.action, queue = null, reason = null, before, after }: AuditedAction,
): void => {
  if (!isAudited) return;
  if (!actionsWithoutChange.has(action)) sql.noteUserChange();
  sql.defer(insert, [
    Buffer.from(caller.name, 'utf8'),
    caller.actor.type,
    caller.actor.id,
    Buffer.from(caller.actor.name, 'utf8'),
    action,
    Buffer.from(targetText(target), 'utf8'),
    queue,
    reason,
    jsonOrNull(before),
    jsonOrNull(after),
    requestId,
    bytesOrNull(address),
  ]);
};

/** The `queue` of an entry about these queues. If there are several, `after` lists them as `inQueues`. */
export const auditedQueuesOf = (queues: Iterable<string>) => {
  const names = [...new Set(queues)].sort();
  return {
    queue: names.length === 1 ? (names[0] ?? null) : null,
    listed: names.length > 1 ? { inQueues: names } : {},
  };
};

/** A change of tasks to record. */
export interface AuditedTaskAction extends Pick<AuditedAction, 'reason' | 'before' | 'after'> {
  readonly ids: readonly string[];
  /** The queues of the tasks. */
  readonly queues: Iterable<string>;
}

/** Writes one audit entry for a change to several tasks, with their number and ids. Does nothing if `ids` is empty. */
export const recordAuditOfTasks = (
  sql: Sql,
  context: AuditContext,
  { ids, queues, reason = null, before, after }: AuditedTaskAction,
): void => {
  const [id = null] = ids;
  if (id === null) return;
  const { queue, listed } = auditedQueuesOf(queues);
  recordAudit(sql, context, {
    target: { type: 'task', id: ids.length === 1 ? id : null },
    queue,
    reason,
    before: before ?? null,
    after: { ...after, ...listed, tasks: ids.length, ids: ids.slice(0, limits.auditIds) },
  });
};

const indexFor = ({ id, actor, action, target, queue }: AuditSelection): string => {
  if (id !== undefined) return 'PRIMARY';
  if (target !== undefined) return 'audit_log_by_target';
  if (queue !== undefined) return 'audit_log_by_queue';
  if (actor !== undefined) return 'audit_log_by_actor';
  return action === undefined ? 'audit_log_by_time' : 'audit_log_by_action';
};

/** The conditions on an entry `a`. Those on its time and id apply to the table `ordered`. */
export const conditionsOf = (selection: AuditSelection, ordered = 'a'): Condition[] => {
  const { id, actor, action, target, queue, from, to, before } = selection;
  const conditions: Condition[] = [];
  if (id !== undefined) conditions.push(['a.id = ?', BigInt(id)]);
  if (target !== undefined) conditions.push(['a.target = ?', Buffer.from(target, 'utf8')]);
  if (queue !== undefined)
    conditions.push(['a.queue = ? AND CAST(a.queue AS BINARY) = ?', queue, Buffer.from(queue)]);
  if (actor !== undefined) conditions.push(['a.actor = ?', Buffer.from(actor, 'utf8')]);
  if (action !== undefined) conditions.push(['a.action = ?', action]);
  if (from !== undefined) conditions.push([`${ordered}.at >= ?`, sqlTime(from)]);
  if (to !== undefined) conditions.push([`${ordered}.at < ?`, sqlTime(to)]);
  if (before !== null) {
    const at = sqlTime(before.atMs);
    conditions.push([`${ordered}.at <= ? AND (${ordered}.at < ? OR ${ordered}.id < ?)`, at, at, before.id]);
  }
  return conditions;
};

/** Reads the audit entries that match all filters, newest first. Uses the index of the most selective filter. */
export const selectAudit = async (sql: Sql, selection: AuditSelection): Promise<AuditRecord[]> => {
  const conditions = conditionsOf(selection);
  const rows = await sql.rows<Record<string, unknown>>(
    `SELECT ${auditColumns} FROM audit_log a FORCE INDEX (${indexFor(selection)})
     WHERE ${whereOf(conditions)} ORDER BY a.at DESC, a.id DESC LIMIT ?`,
    [...valuesOf(conditions), selection.rows],
  );
  return rows.map(recordOf);
};

/** The fields of an audit entry that say what was changed and when, without the details. */
export type AuditHead = Pick<AuditRecord, 'id' | 'atMs' | 'action' | 'target' | 'queue'>;

/** Reads the {@link AuditHead} of each entry, newest first. */
export const selectAuditHeads = async (
  sql: Sql,
  selection: Pick<AuditSelection, 'before' | 'rows'>,
): Promise<AuditHead[]> => {
  const conditions = conditionsOf(selection);
  const rows = await sql.rows<Pick<AuditRow, 'id' | 'action' | 'queue'> & { at: Date; target: Buffer }>(
    `SELECT a.id, a.at, a.action, a.target, a.queue FROM audit_log a FORCE INDEX (audit_log_by_time)
     WHERE ${whereOf(conditions)} ORDER BY a.at DESC, a.id DESC LIMIT ?`,
    [...valuesOf(conditions), selection.rows],
  );
  return rows.map(({ id, at, action, target, queue }) => ({
    id,
    atMs: at.getTime(),
    action,
    target: parseTarget(target.toString('utf8')),
    queue,
  }));
};

/** Reads audit entries in the order of `ids`. Unknown ids are left out. */
export const readAudit = async (sql: Sql, ids: readonly string[]): Promise<AuditRecord[]> => {
  if (ids.length === 0) return [];
  const rows = await sql.rows<Record<string, unknown>>(
    `SELECT ${auditColumns} FROM audit_log a FORCE INDEX (PRIMARY) WHERE a.id IN (?)`,
    [idValues(ids)],
  );
  const byId = new Map(rows.map(recordOf).map((record) => [record.id, record]));
  return ids.flatMap((id) => byId.get(id) ?? []);
};

/** Deletes up to `limit` audit entries older than `days` days, and returns the number deleted. */
export const pruneAudit = async (sql: Sql, days: number, limit: number): Promise<number> =>
  (await sql.change(deleteOld, [days, limit])).affectedRows;
