/** Records the beginnings and ends of holds (R35). */
import type { Sql } from '../../database/pipelined-session.js';
import type { Cause } from '../../shared/caller.js';
import { idValues, keyList, keyTable } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import { eventSteps } from './task-events.js';
import type { HoldRecord } from './thread-holds.js';

export interface HoldEvent extends Cause {
  readonly kind: 'held' | 'released';
  readonly hold: Pick<HoldRecord, 'key' | 'queueId' | 'deadTaskId' | 'untilMs'>;
}

const insertRows = `
  INSERT INTO hold_events (thread_key, at, dead_task_id, step, queue_id, actor, reason, expires_at) VALUES ?
  ON DUPLICATE KEY UPDATE actor = VALUES(actor), reason = VALUES(reason), expires_at = VALUES(expires_at)`;

/** Records events of locked threads. */
export const insertHoldEvents = (sql: Sql, events: readonly HoldEvent[], nowMs: number): void => {
  const rows = events.map(({ kind, hold, by, reason }) => [
    Buffer.from(hold.key, 'hex'),
    new Date(nowMs),
    BigInt(hold.deadTaskId ?? 0),
    eventSteps[kind],
    hold.queueId,
    Buffer.from(by, 'utf8'),
    reason,
    kind === 'held' && hold.untilMs !== null ? new Date(hold.untilMs) : null,
  ]);
  if (rows.length > 0) sql.defer(insertRows, [rows]);
};

const deleteWhere = (sql: Sql, threadKeys: readonly string[], conditions: readonly Condition[]): void => {
  if (threadKeys.length === 0) return;
  sql.defer(
    `DELETE /* scan: the holds of some threads */ e FROM ${keyTable} j
     STRAIGHT_JOIN hold_events e FORCE INDEX (PRIMARY) ON e.thread_key = UNHEX(j.hex) WHERE ${whereOf(conditions)}`,
    [keyList(threadKeys), ...valuesOf(conditions)],
  );
};

/** Deletes the events of the holds that the deaths of these tasks caused. */
export const eraseDeathHolds = (sql: Sql, threadKeys: readonly string[], ids: readonly string[]): void =>
  deleteWhere(sql, threadKeys, [['e.dead_task_id IN (?)', idValues(ids)]]);

/** Selects the events of holds that somebody placed. Null for `queueIds` stands for every queue. */
export interface HoldErasure {
  readonly queueIds: readonly number[] | null;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

/** Deletes the events of the holds that callers placed on these threads. Their reasons can name a customer. */
export const erasePlacedHolds = (
  sql: Sql,
  threadKeys: readonly string[],
  { queueIds, from, to }: HoldErasure,
): void => {
  const conditions: Condition[] = [['e.dead_task_id = 0']];
  if (queueIds !== null) conditions.push(['e.queue_id IN (?)', queueIds]);
  if (from !== undefined) conditions.push(['e.at >= ?', new Date(from)]);
  if (to !== undefined) conditions.push(['e.at < ?', new Date(to)]);
  if (queueIds?.length !== 0) deleteWhere(sql, threadKeys, conditions);
};
