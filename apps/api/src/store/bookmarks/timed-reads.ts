import type { Sql } from '../../database/pipelined-session.js';

/** The result of a read, with the time that the server took. Waits for the network or the event loop do not count. */
export interface Timed<Result> {
  readonly result: Result;
  readonly tookMs: number;
  /** The database's time before the read. */
  readonly nowMs: number;
}

const selectMicroseconds = "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', NOW(6)) AS now_us";

const readPreciseClock = async (sql: Sql): Promise<number> => {
  const [row] = await sql.rows<{ now_us: string | number }>(selectMicroseconds);
  return Number(row?.now_us) / 1_000;
};

/**
 * Times a read on the database server. `read` must send its statements immediately, so that they share a packet with
 * the clock readings before and after. Without pipelining, the time includes the round trips.
 */
export const timeOnServer = async <Result>(sql: Sql, read: () => Promise<Result>): Promise<Timed<Result>> => {
  const [beforeMs, result, afterMs] = await Promise.all([
    readPreciseClock(sql),
    read(),
    readPreciseClock(sql),
  ]);
  return { result, tookMs: afterMs - beforeMs, nowMs: Math.floor(beforeMs) };
};

/** Like {@link timeOnServer}. Without pipelining, nothing is measured and both times are 0. */
export const timed = async <Result>(sql: Sql, read: () => Promise<Result>): Promise<Timed<Result>> =>
  sql.isPipelined ? await timeOnServer(sql, read) : { result: await read(), tookMs: 0, nowMs: 0 };
