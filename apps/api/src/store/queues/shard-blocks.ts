/**
 * A queue's counters are spread over many rows, called shards. Each replica reserves a block of shards in
 * `shard_blocks`, and writes its counter changes to that block. A reservation is not a lock: it only tells other
 * replicas to prefer another block.
 */
import { randomBytes } from 'node:crypto';
import type { Sql } from '../../database/pipelined-session.js';
import { counterShards } from './counters.js';

export const shardsPerBlock = 16;
export const blockCount = counterShards / shardsPerBlock;

/**
 * True if a block's reservation has not been renewed for a minute. It is also true if the renewal time is over a minute
 * in the future, so that setting the clock back cannot leave a block reserved.
 */
const hasLapsed = '(renewed_at < NOW(3) - INTERVAL 60 SECOND OR renewed_at > NOW(3) + INTERVAL 60 SECOND)';
const renewOwn = 'UPDATE shard_blocks SET renewed_at = NOW(3) WHERE id = ? AND holder = ?';
const selectBlocks = `SELECT /* scan: at most 16 rows */ id, ${hasLapsed} AS has_lapsed FROM shard_blocks`;
const insertBlock = 'INSERT IGNORE INTO shard_blocks (id, holder, renewed_at) VALUES (?, ?, NOW(3))';
/** The first bytes of each holder that records the history of threads. The holders of earlier releases are random. */
const recordingMark = '5e0f2a7c';
/** A replica renews its block while it changes tasks, so an earlier release has changed none since this time. */
const unrecordedUntil = `IF(LEFT(holder, 4) = UNHEX('${recordingMark}'), unrecorded_until,
  GREATEST(renewed_at + INTERVAL 30 SECOND, COALESCE(unrecorded_until, renewed_at)))`;
const takeOver = `
  UPDATE shard_blocks SET unrecorded_until = ${unrecordedUntil}, holder = ?, renewed_at = NOW(3) WHERE id = ? AND ${hasLapsed}`;
const selectUnrecordedUntil = `
  SELECT /* scan: at most 16 rows */ CAST(MAX(${unrecordedUntil}) AS DATETIME(3)) AS at FROM shard_blocks`;

export const newHolder = (): Buffer => Buffer.concat([Buffer.from(recordingMark, 'hex'), randomBytes(12)]);

/** Until when tasks may have left their threads without an event (R35). 0 if no earlier release has served. */
export const readUnrecordedUntilMs = async (sql: Sql): Promise<number> =>
  (await sql.rows<{ at: Date | null }>(selectUnrecordedUntil))[0]?.at?.getTime() ?? 0;

/** Keeps a block for another minute. Returns false if `holder` does not hold the block. */
export const renewBlock = async (sql: Sql, block: number, holder: Buffer): Promise<boolean> =>
  (await sql.change(renewOwn, [block, holder])).affectedRows > 0;

/**
 * Reserves a free block for a minute, or returns null if none is free. Picks the lowest block, because every block that
 * gets used adds rows to `counters`.
 */
export const takeFreeBlock = async (sql: Sql, holder: Buffer): Promise<number | null> => {
  const rows = await sql.rows<{ id: number; has_lapsed: number | string }>(selectBlocks);
  for (let block = 0; block < blockCount; block += 1) {
    const row = rows.find(({ id }) => id === block);
    if (row !== undefined && Number(row.has_lapsed) === 0) continue;
    // If several replicas race for this block, only one write succeeds. The other replicas try the next block.
    const { affectedRows } = await (row === undefined
      ? sql.change(insertBlock, [block, holder])
      : sql.change(takeOver, [holder, block]));
    if (affectedRows > 0) return block;
  }
  return null;
};
