import { times } from '../shared/timers.js';
import type { Sql } from './pipelined-session.js';
import { interruptStatement, readRunningStatement, type SessionId } from './server/running-statements.js';

/** Runs statements over a different connection from the one being watched. */
export type SideRead = <Result>(work: (sql: Sql) => Promise<Result>) => Promise<Result>;

/**
 * Interrupts a transaction that is stuck on a row lock. MySQL's own options do not fit: its shortest lock timeout takes
 * up to three seconds, and NOWAIT would also fail on normal short waits.
 *
 * A late response can also be due to a busy replica or a slow disk. So the watch asks the server what the session is
 * doing, and interrupts only if two consecutive checks find the same statement.
 */
export class StallWatch {
  /** True once the watch has sent an interruption, which may also hit any later statement of the connection. */
  hasInterrupted = false;

  constructor(private readonly read: SideRead) {}

  /**
   * Waits for the response to a packet. If the watch cannot ask the server, the server's lock timeout ends the wait.
   */
  async waitFor<Response>(session: SessionId, response: Promise<Response>): Promise<Response> {
    let isWaiting = true;
    let lastSeen: string | null = null;
    // Each query gets its own session, because a session is unusable after an error. If reading the process list fails,
    // `readRunningStatement` must still be able to run its fallback query.
    const query = (statement: string, parameters?: unknown[]): Promise<unknown[]> =>
      this.read(async (sql) => (isWaiting ? sql.rows(statement, parameters) : []));
    const interrupt = async (sql: Sql): Promise<void> => {
      if (!isWaiting) return;
      this.hasInterrupted = true;
      await interruptStatement(sql, session);
    };
    const look = async (): Promise<void> => {
      const running = await readRunningStatement(query, session);
      if (running !== null && running === lastSeen) await this.read(interrupt);
      lastSeen = running;
      if (isWaiting) timer.refresh();
    };
    const timer = setTimeout(() => void look().catch(() => undefined), times.stallMs);
    try {
      return await response;
    } finally {
      isWaiting = false;
      clearTimeout(timer);
    }
  }
}
