/** Task counts for open joins. Each join's counts are sharded, so that its workers do not contend for one row. */
import type { JoinCounts } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idValues } from '../sql/key-lists.js';

export interface JoinTotals extends JoinCounts {
  /**
   * The number of the join's tasks in the DLQ. The retention job need not update this count, because the job never
   * deletes a dead task that an open join waits for.
   */
  readonly inDlq: number;
  /** How many of the removed tasks were deleted while they were dead. */
  readonly deletedDead: number;
}

export const noJoinTotals: JoinTotals = {
  live: 0,
  completed: 0,
  dead: 0,
  removed: 0,
  inDlq: 0,
  deletedDead: 0,
};
const names = ['live', 'completed', 'dead', 'removed', 'inDlq', 'deletedDead'] as const;

/** The totals that responses show. */
export const shownCounts = ({ live, completed, dead, removed }: JoinCounts): JoinCounts => ({
  live,
  completed,
  dead,
  removed,
});

/** Collects one transaction's changes to join counts. */
export class JoinDelta {
  readonly byJoin = new Map<string, Record<keyof JoinTotals, number>>();

  /** Adds `change` to the counts of the task's join. Does nothing if the task has no join. */
  add({ joinId }: { readonly joinId: string | null }, change: Partial<JoinTotals>): void {
    if (joinId === null) return;
    const totals = this.byJoin.get(joinId) ?? { ...noJoinTotals };
    for (const name of names) totals[name] += change[name] ?? 0;
    this.byJoin.set(joinId, totals);
  }
}

const upsertCounts = `
  INSERT INTO join_counts (join_id, slot, live, completed, dead, removed, in_dlq, deleted_dead) VALUES ?
  ON DUPLICATE KEY UPDATE live = live + VALUES(live), completed = completed + VALUES(completed), dead = dead + VALUES(dead),
    removed = removed + VALUES(removed), in_dlq = in_dlq + VALUES(in_dlq), deleted_dead = deleted_dead + VALUES(deleted_dead)`;
const sumCounts = `
  SELECT /* scan: the shards of each join */ join_id, SUM(live) AS live, SUM(completed) AS completed, SUM(dead) AS dead,
    SUM(removed) AS removed, SUM(in_dlq) AS inDlq, SUM(deleted_dead) AS deletedDead
  FROM join_counts FORCE INDEX (PRIMARY) WHERE join_id IN (?) GROUP BY join_id`;
export const fromCountsAfter = 'FROM join_counts FORCE INDEX (PRIMARY) WHERE join_id > ?';
const selectCounted = `
  SELECT /* scan: the shards of each join */ DISTINCT join_id ${fromCountsAfter} ORDER BY join_id LIMIT ?`;
const deleteOfJoin = 'DELETE /* scan: the shards of one join */ FROM join_counts WHERE join_id = ?';

export const addToJoinCounts = (sql: Sql, shard: number, { byJoin }: JoinDelta): void => {
  if (byJoin.size === 0) return;
  const rows = [...byJoin]
    .sort(([left], [right]) => compareTaskIds(left, right))
    .map(([id, totals]) => [BigInt(id), shard, ...names.map((name) => totals[name])]);
  sql.defer(upsertCounts, [rows]);
};

/** Reads each join's totals. A single statement sums all shards, so it never sees only part of a transaction. */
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
        deletedDead: Number(row.deletedDead),
      },
    ]),
  );
};

/** Lists a page of the join ids in `join_counts`, starting after `afterId`. */
export const findCountedJoins = async (sql: Sql, afterId: string, limit: number): Promise<string[]> =>
  (await sql.rows<{ join_id: string }>(selectCounted, [BigInt(afterId), limit])).map((row) => row.join_id);

export const deleteJoinCounts = (sql: Sql, id: string): void => sql.defer(deleteOfJoin, [BigInt(id)]);
