import type { PacketWatch } from './borrowed-connection.js';
import type { Sql } from './pipelined-session.js';
import { interruptStatement, readRunningStatement, type SessionId } from './server/running-statements.js';
import type { SideRead } from './stall-watch.js';

/** The work was interrupted through {@link ReadWatch.end}, and had no effect. */
export class ReadEnded extends Error {
  override readonly name = 'ReadEnded';
}

/** An interruption has no effect if it arrives between two statements, so it is repeated at this interval. */
const repeatMs = 50;

/**
 * Interrupts a connection's work on request. Closing the connection is not enough, because the server would still
 * finish the statement.
 */
export class ReadWatch implements PacketWatch {
  hasInterrupted = false;
  private isEnding = false;
  private isDone = false;
  private interruptPacket: (() => void) | null = null;

  /** `onPacket` is called whenever a packet is sent. */
  constructor(
    private readonly read: SideRead,
    private readonly onPacket: () => void,
  ) {}

  /** Makes the work fail with {@link ReadEnded}, unless the work finishes first. */
  end(): void {
    if (this.isEnding) return;
    this.isEnding = true;
    this.interruptPacket?.();
  }

  /** Runs `work`, which `end` may interrupt. Statements sent afterwards, such as a COMMIT, are never interrupted. */
  async during<Result>(work: () => Promise<Result>): Promise<Result> {
    this.isDone = false;
    const result = await work();
    if (this.hasInterrupted) throw new ReadEnded();
    this.isDone = true;
    return result;
  }

  async waitFor<Response>(session: SessionId, response: Promise<Response>): Promise<Response> {
    let isWaiting = true;
    let timer: NodeJS.Timeout | undefined;
    const query = (statement: string, parameters?: unknown[]): Promise<unknown[]> =>
      this.read(async (sql) => (isWaiting ? sql.rows(statement, parameters) : []));
    const interrupt = async (sql: Sql): Promise<void> => {
      if (!isWaiting || this.isDone) return;
      this.hasInterrupted = true;
      await interruptStatement(sql, session);
    };
    const look = async (): Promise<void> => {
      if ((await readRunningStatement(query, session)) !== null) await this.read(interrupt);
    };
    const keepLooking = (): void => {
      if (!isWaiting) return;
      void look()
        .catch(() => undefined)
        .then(() => (timer = setTimeout(keepLooking, repeatMs).unref()));
    };
    this.interruptPacket = keepLooking;
    this.onPacket();
    if (this.isEnding) timer = setTimeout(keepLooking, repeatMs);
    await response.catch(() => undefined);
    isWaiting = false;
    clearTimeout(timer);
    this.interruptPacket = null;
    // An interrupted statement can fail with any error, or return a part of its rows.
    if (this.isEnding && !this.isDone) throw new ReadEnded();
    return await response;
  }
}
