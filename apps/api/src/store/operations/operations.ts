import type {
  ChangeKind,
  OperationAction,
  OperationFilter,
  OperationParameters,
  OperationQuery,
  OperationState,
} from '@spool/contracts';
import { hasEnded } from '@spool/thread-engine';
import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { keepAuditedTasks } from '../access/audited-tasks.js';
import { markChanged } from '../events/changes.js';
import {
  BytesTextColumn,
  EntityRows,
  FlagColumn,
  JsonColumn,
  SafeBigintColumn,
  TimeColumn,
} from '../tasks/columns.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

export interface StoredParameters extends OperationParameters {
  /**
   * For an erasure, the queues that its creator may access. Restarts, forwarded copies and originals of a matching task
   * are erased with it only if they are in these queues.
   */
  readonly queuePatterns?: readonly string[];
  readonly canaryPerGroup?: number | undefined;
  /** The operations that have restarted the dead canary tasks of this one. */
  readonly canaryRestartIds?: readonly string[];
  /** The name of the caller who began the latest undo. */
  readonly undoneBy?: string;
  /** When the latest undo ended. */
  readonly undoneAtMs?: number;
}

/** The action name that is stored instead of `restart` if the operation has `canaryPerGroup`. */
export const restartByGroup = 'recover';

/** Converts a stored action name to the name that the API uses. */
export const actionOf = <Action extends string>(stored: Action): Action | 'restart' =>
  stored === restartByGroup ? 'restart' : stored;

/** A durable operation, as stored. */
@Entity('operations')
export class OperationRecord {
  @PrimaryColumn('bigint') declare readonly id: string;
  @Column('varchar', { transformer: { from: actionOf, to: (action: string) => action } })
  declare readonly action: OperationAction;
  @Column('varchar') declare readonly state: OperationState;
  /** Selects the tasks or threads to act on. It was validated before it was stored, so reads do not check it again. */
  @JsonColumn('filter') declare readonly filter: OperationFilter;
  @JsonColumn('parameters') declare readonly parameters: StoredParameters;
  @Column('varchar') declare readonly reason: string | null;
  @BytesTextColumn('created_by') declare readonly createdBy: string;
  @Column('int', { name: 'rate_per_second' }) declare readonly ratePerSecond: number | null;
  @Column('int') declare readonly canary: number | null;
  @FlagColumn('is_past_canary') declare readonly isPastCanary: boolean;
  @Column('varchar', { name: 'undo_state' }) declare readonly undo: 'running' | 'completed' | null;
  /**
   * How far an undo has got, as a position in the operation's list of tasks. An undo goes through the list backwards.
   * Null until the undo begins.
   */
  @Column('int', { name: 'undo_place' }) declare readonly undoPlace: number | null;
  @Column('int') declare readonly total: number;
  @Column('int') declare readonly done: number;
  @Column('int') declare readonly failed: number;
  @Column('int') declare readonly undone: number;
  /** The state of the `ratePerSecond` limiter: the rate's budget is spent up to this time, in microseconds. */
  @SafeBigintColumn('paced_until_us') declare readonly pacedUntilUs: number;
  /**
   * The latest `scheduledAt` that the operation has given to a restarted task. The tasks that it restarts afterwards
   * never get an earlier time.
   */
  @TimeColumn('last_restart_at') declare readonly lastRestartAtMs: number | null;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('finished_at') declare readonly finishedAtMs: number | null;
  @TimeColumn('verified_at') declare readonly verifiedAtMs: number | null;
}

export type NewOperation = Pick<
  OperationRecord,
  | 'action'
  | 'filter'
  | 'parameters'
  | 'reason'
  | 'createdBy'
  | 'ratePerSecond'
  | 'canary'
  | 'pacedUntilUs'
  | 'createdAtMs'
>;

/**
 * What the background jobs must do for an operation. `work` means processing or undoing its tasks. `verify` means that
 * the operation has ended, but its results are not final yet.
 */
export const attention = { none: 0, verify: 1, work: 2 } as const;

const operationRows = new EntityRows(OperationRecord);
const columns = operationRows.select('o');
const selectByAttention = `
  SELECT ${columns} FROM operations o FORCE INDEX (operations_by_attention)
  WHERE o.attention = ? AND o.id > ? ORDER BY o.id LIMIT ?`;
export const fromNeedingAttention = `
  FROM operations FORCE INDEX (operations_by_attention) WHERE attention > ${attention.none}`;
const selectAnyByAttention =
  'SELECT 1 FROM operations FORCE INDEX (operations_by_attention) WHERE attention = ? AND id > ? LIMIT 1';
const insertOne =
  'INSERT INTO operations (action, state, attention, filter, parameters, reason, created_by, rate_per_second, canary, is_past_canary, ' +
  "total, done, failed, undone, paced_until_us, created_at) VALUES (?, 'running', ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, 0, 0, ?, ?)";
const updateOne =
  'UPDATE operations SET state = ?, attention = ?, is_past_canary = ?, undo_state = ?, undo_place = ?, total = ?, done = ?, ' +
  'failed = ?, undone = ?, paced_until_us = ?, last_restart_at = ?, finished_at = ?, verified_at = ? WHERE id = ?';

const updateParameters = 'UPDATE operations SET parameters = ? WHERE id = ?';

const attentionTo = (operation: OperationRecord): number => {
  if (operation.undo === 'running') return attention.work;
  if (hasEnded(operation)) return operation.verifiedAtMs === null ? attention.verify : attention.none;
  return operation.state === 'paused' ? attention.none : attention.work;
};

const countCreation = 'UPDATE operation_creations SET count = count + 1 WHERE id = 1';

/**
 * Serializes the creation of restart and delete operations, so that each new operation sees which tasks earlier
 * operations cover. The row is updated rather than just locked, because cluster nodes detect conflicts only between
 * writes.
 */
export const lockCreation = async (sql: Sql): Promise<void> => {
  await sql.change(countCreation);
};

/** Inserts an operation without any tasks yet, and returns its id. */
export const insertOperation = async (sql: Sql, operation: NewOperation): Promise<string> => {
  const { insertId } = await sql.change(insertOne, [
    operation.parameters.canaryPerGroup === undefined ? operation.action : restartByGroup,
    attention.work,
    JSON.stringify(operation.filter),
    JSON.stringify(operation.parameters),
    operation.reason,
    Buffer.from(operation.createdBy, 'utf8'),
    operation.ratePerSecond,
    operation.canary,
    operation.pacedUntilUs,
    new Date(operation.createdAtMs),
  ]);
  return insertId;
};

/** Reads an operation without locking it. Returns null if there is no such operation. */
export const readOperation = ({ manager }: Sql, id: string): Promise<OperationRecord | null> =>
  manager.findOneBy(OperationRecord, { id });

/** Locks and reads an operation, or returns null. This must be the first lock that the transaction takes. */
export const lockOperation = ({ manager }: Sql, id: string): Promise<OperationRecord | null> =>
  manager.findOne(OperationRecord, { where: { id }, lock: { mode: 'pessimistic_write' } });

/** Locks and reads an operation. Returns null if it does not exist, or if another transaction has locked it. */
export const lockOperationUnlessBusy = ({ manager }: Sql, id: string): Promise<OperationRecord | null> =>
  manager.findOne(OperationRecord, {
    where: { id },
    lock: { mode: 'pessimistic_write', onLocked: 'skip_locked' },
  });

/** Lists a page of the operations with the given {@link attention} value, oldest first. */
export const findOperations = async (
  sql: Sql,
  which: { readonly attention: number; readonly afterId: string; readonly limit: number },
): Promise<OperationRecord[]> => {
  // Usually nothing matches, so check with a one-column query first. The full query costs more even when it finds
  // nothing, because the database sends metadata for every column.
  if ((await sql.rows(selectAnyByAttention, [which.attention, which.afterId])).length === 0) return [];
  const parameters = [which.attention, which.afterId, which.limit];
  return (await sql.rows<Record<string, unknown>>(selectByAttention, parameters)).map(operationRows.entityOf);
};

/** Stores the state and progress of an operation. */
export const storeOperation = (sql: Sql, operation: OperationRecord): void => {
  const { lastRestartAtMs, finishedAtMs, verifiedAtMs } = operation;
  sql.defer(updateOne, [
    operation.state,
    attentionTo(operation),
    operation.isPastCanary ? 1 : 0,
    operation.undo,
    operation.undoPlace,
    operation.total,
    operation.done,
    operation.failed,
    operation.undone,
    operation.pacedUntilUs,
    lastRestartAtMs === null ? null : new Date(lastRestartAtMs),
    finishedAtMs === null ? null : new Date(finishedAtMs),
    verifiedAtMs === null ? null : new Date(verifiedAtMs),
    operation.id,
  ]);
};

/** Replaces the parameters of a locked operation. */
export const storeParameters = (sql: Sql, id: string, parameters: StoredParameters): void => {
  sql.defer(updateParameters, [JSON.stringify(parameters), id]);
};

/** Which operations to list. */
export interface OperationListSelection extends Pick<OperationQuery, 'queue' | 'action' | 'state'> {
  /** Queue names in which `*` stands for any characters. Every queue of a listed operation must match one of them. */
  readonly queuePatterns: readonly string[];
  readonly belowId: string | null;
  readonly rows: number;
}

const likeOf = (pattern: string): string =>
  pattern.replaceAll(/[\\%_]/g, String.raw`\$&`).replaceAll('*', '%');

const conditionsOf = ({
  queue,
  action,
  state,
  queuePatterns,
  belowId,
}: OperationListSelection): Condition[] => {
  const conditions: Condition[] = [];
  if (belowId !== null) conditions.push(['o.id < ?', belowId]);
  if (action !== undefined)
    conditions.push(['o.action IN (?)', action === 'restart' ? [action, restartByGroup] : [action]]);
  if (state !== undefined) conditions.push(['o.state = ?', state]);
  const queues = 'SELECT 1 FROM operation_queues n WHERE n.operation_id = o.id';
  if (queue !== undefined) conditions.push([`EXISTS (${queues} AND n.name = ?)`, queue]);
  if (!queuePatterns.includes('*')) {
    const matches = queuePatterns.map(() => 'n.name LIKE ?').join(' OR ');
    conditions.push([`NOT EXISTS (${queues} AND NOT (${matches}))`, ...queuePatterns.map(likeOf)]);
  }
  return conditions;
};

/** Reads operations, newest first. */
export const selectOperations = async (
  sql: Sql,
  selection: OperationListSelection,
): Promise<OperationRecord[]> => {
  const conditions = conditionsOf(selection);
  const rows = await sql.rows<Record<string, unknown>>(
    `SELECT /* scan: operations are few, and are read newest first */ ${columns}
     FROM operations o FORCE INDEX (PRIMARY) WHERE ${whereOf(conditions)} ORDER BY o.id DESC LIMIT ?`,
    [...valuesOf(conditions), selection.rows],
  );
  return rows.map(operationRows.entityOf);
};

const selectSomeQueueIds = 'SELECT queue_id FROM operation_queues WHERE operation_id = ? LIMIT ?';
const maxMarkedQueues = 100;
const noQueueInParticular = 0;

/**
 * Records a change to an operation in each of its queues, for live updates. If the operation has no queues or more than
 * 100, records a single change that is not tied to a queue.
 */
export const markOperationChanged = async (
  sql: Sql,
  operationId: string,
  kinds: readonly ChangeKind[] = ['operations'],
): Promise<void> => {
  const rows = await sql.rows<{ queue_id: number }>(selectSomeQueueIds, [operationId, maxMarkedQueues + 1]);
  const areMarked = rows.length > 0 && rows.length <= maxMarkedQueues;
  const queueIds = areMarked ? rows.map(({ queue_id }) => queue_id) : [noQueueInParticular];
  await Promise.all(kinds.map((kind) => markChanged(sql, kind, queueIds)));
};

const selectQueueNames =
  'SELECT /* scan: all queues of each operation */ operation_id, name FROM operation_queues WHERE operation_id IN (?) ORDER BY operation_id, name';

/** Returns a map from operation id to the names of the operation's queues. */
export const readCoveredQueues = async (
  sql: Sql,
  operationIds: readonly string[],
): Promise<Map<string, string[]>> => {
  const names = new Map(operationIds.map((id): [string, string[]] => [id, []]));
  if (operationIds.length === 0) return names;
  const rows = await sql.rows<{ operation_id: string; name: string }>(selectQueueNames, [operationIds]);
  for (const { operation_id, name } of rows) names.get(operation_id)?.push(name);
  return names;
};

const selectOldOperation = `
  SELECT /* scan: the operations of thirty days */ id, finished_at FROM operations FORCE INDEX (operations_by_attention)
  WHERE attention = ${attention.none} AND finished_at < NOW(3) - INTERVAL 30 DAY ORDER BY id LIMIT 1`;
const deleteSomeTasks = 'DELETE FROM operation_tasks WHERE operation_id = ? ORDER BY place LIMIT ?';
const deleteRest = [
  'DELETE FROM operation_counts WHERE operation_id = ?',
  'DELETE /* scan: all queues of the operation */ FROM operation_queues WHERE operation_id = ?',
  'DELETE FROM operations WHERE id = ?',
];

/**
 * Prunes one verified operation that finished more than 30 days ago. Deletes up to `limit` of its task rows, and the
 * operation itself once none are left. Returns the number of task and operation rows deleted.
 */
export const pruneOperations = async (sql: Sql, limit: number): Promise<number> => {
  const [old] = await sql.rows<{ id: string; finished_at: Date }>(selectOldOperation);
  if (old === undefined) return 0;
  await keepAuditedTasks(sql, old, limit);
  const { affectedRows } = await sql.change(deleteSomeTasks, [old.id, limit]);
  if (affectedRows === limit) return affectedRows;
  for (const statement of deleteRest) await sql.change(statement, [old.id]);
  return affectedRows + 1;
};
