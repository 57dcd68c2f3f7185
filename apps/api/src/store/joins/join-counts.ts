/** The counts of open joins. Each is spread over the shards of the counters, so that its workers share no row. */
import type { JoinCounts } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idValues } from '../sql/key-lists.js';

export interface JoinTotals extends JoinCounts {
  /**
   * How many of the join's dead tasks are in the DLQ. Retention does not lower this count. It needs no lowering,
   * because retention spares the dead tasks that an open join waits for.
   */
  readonly inDlq: number;
}

export const noJoinTotals: JoinTotals = { live: 0, completed: 0, dead: 0, removed: 0, inDlq: 0 };
const names = ['live', 'completed', 'dead', 'removed', 'inDlq'] as const;

/** What a transaction adds to the counts of joins. */
export class JoinDelta {
  readonly byJoin = new Map<string, Record<keyof JoinTotals, number>>();

  /** A task without a join adds nothing. */
  add({ joinId }: { readonly joinId: string | null }, change: Partial<JoinTotals>): void {
    if (joinId === null) return;
    const totals = this.byJoin.get(joinId) ?? { ...noJoinTotals };
    for (const name of names) totals[name] += change[name] ?? 0;
    this.byJoin.set(joinId, totals);
  }
}

const upsertCounts = `
  INSERT INTO join_counts (join_id, slot, live, completed, dead, removed, in_dlq) VALUES ?
  ON DUPLICATE KEY UPDATE live = live + VALUES(live), completed = completed + VALUES(completed), dead = dead + VALUES(dead),
    removed = removed + VALUES(removed), in_dlq = in_dlq + VALUES(in_dlq)`;
const sumCounts = `
  SELECT /* scan: the shards of each join */ join_id, SUM(live) AS live, SUM(completed) AS completed, SUM(dead) AS dead,
    SUM(removed) AS removed, SUM(in_dlq) AS inDlq
  FROM join_counts FORCE INDEX (PRIMARY) WHERE join_id IN (?) GROUP BY join_id`;
const selectCounted = `
  SELECT /* scan: the shards of each join */ DISTINCT join_id FROM join_counts FORCE INDEX (PRIMARY)
  WHERE join_id > ? ORDER BY join_id LIMIT ?`;
const deleteOfJoin = 'DELETE /* scan: the shards of one join */ FROM join_counts WHERE join_id = ?';

export const addToJoinCounts = (sql: Sql, shard: number, { byJoin }: JoinDelta): void => {
  if (byJoin.size === 0) return;
  const rows = [...byJoin]
    .sort(([left], [right]) => compareTaskIds(left, right))
    .map(([id, totals]) => [BigInt(id), shard, ...names.map((name) => totals[name])]);
  sql.defer(upsertCounts, [rows]);
};

/** One statement sums all shards, so it sees each transaction whole or not at all. */
export const readJoinTotals = async (sql: Sql, ids: readonly string[]): Promise<Map<string, JoinTotals>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<Record<keyof JoinTotals | 'join_id', string>>(sumCounts, [idValues(ids)]);
  return new Map(
    rows.map((row) => [
      row.join_id,
      {
        live: Number(row.live),
        completed: Number(row.completed),
        dead: Number(row.dead),
        removed: Number(row.removed),
        inDlq: Number(row.inDlq),
      },
    ]),
  );
};

/** The joins that have counts, after an id. */
export const findCountedJoins = async (sql: Sql, afterId: string, limit: number): Promise<string[]> =>
  (await sql.rows<{ join_id: string }>(selectCounted, [BigInt(afterId), limit])).map((row) => row.join_id);

export const deleteJoinCounts = (sql: Sql, id: string): void => sql.defer(deleteOfJoin, [BigInt(id)]);
