import { Injectable } from '@nestjs/common';
import { limits } from '@spool/contracts';
import { unavailable } from '../shared/spool-error.js';
import { type CancelTimer, timers } from '../shared/timers.js';
import { Database, UrgentDatabase } from './database.js';
import type { Sql } from './pipelined-session.js';
import { type ReadRequest, ReadLimiter } from './read-limiter.js';
import { ReadEnded, ReadWatch } from './read-watch.js';

type Work<Result> = (sql: Sql) => Promise<Result>;

/** Database access for calls that get slower as the stored data grows. `work` may be interrupted and run again. */
export interface Reads {
  read<Result>(work: Work<Result>): Promise<Result>;
  readSnapshot<Result>(work: Work<Result>): Promise<Result>;
  /** For a change that reads many rows. Once the change has started, it continues even if its caller leaves. */
  write<Result>(work: Work<Result>): Promise<Result>;
}

export interface ReadingCall extends Pick<ReadRequest, 'line' | 'queue'> {
  /** Fires when the caller disconnects or half-closes its connection. */
  readonly left: AbortSignal;
}

type Run<Result> = (watch: ReadWatch) => Promise<Result>;

const callerLeft = (): Error => unavailable('The caller has left.');

/**
 * Keeps long reads from using up the connections of a replica. Nobody knows beforehand which read will be long, so each
 * read starts as a short read. If it runs too long and the limit of long reads is reached, it is interrupted. It then
 * waits for its turn as a long read, and starts over.
 */
@Injectable()
export class LongReads {
  private readonly limiter: ReadLimiter;

  constructor(
    private readonly database: Database,
    private readonly urgent: UrgentDatabase,
  ) {
    this.limiter = new ReadLimiter(database.pool.size);
  }

  of(call: ReadingCall): Reads {
    const { database } = this;
    const watched =
      <Result>(work: Work<Result>, watch: ReadWatch): Work<Result> =>
      (sql) =>
        watch.during(() => work(sql));
    return {
      read: (work) => this.run(call, true, (watch) => database.read(watched(work, watch), watch)),
      readSnapshot: (work) =>
        this.run(call, true, (watch) => database.readSnapshot(watched(work, watch), watch)),
      write: (work) =>
        this.run(call, false, (watch) => database.write(watched(work, watch), undefined, watch)),
    };
  }

  private async run<Result>(call: ReadingCall, endsWithCaller: boolean, run: Run<Result>): Promise<Result> {
    for (let isLong = false; ; isLong = true) {
      const request = await this.waitForTurn(call, isLong);
      try {
        return await this.runInTurn(request, endsWithCaller ? call.left : null, run);
      } catch (error) {
        if (!(error instanceof ReadEnded)) throw error;
        if (call.left.aborted) throw callerLeft();
      } finally {
        this.limiter.release(request);
      }
    }
  }

  private waitForTurn({ line, queue, left }: ReadingCall, isLong: boolean): Promise<ReadRequest> {
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        this.limiter.release(request);
        reject(callerLeft());
      };
      const begin = (): void => {
        left.removeEventListener('abort', leave);
        resolve(request);
      };
      const request: ReadRequest = { line, queue, isLong, begin };
      left.addEventListener('abort', leave, { once: true });
      this.limiter.request(request);
      if (left.aborted && !this.limiter.isRunning(request)) leave();
    });
  }

  /**
   * Runs a read whose turn has come. Only a long read is aborted when `left` fires. A short read always finishes,
   * because a caller that has merely half-closed its connection may still want the response.
   */
  private async runInTurn<Result>(
    request: ReadRequest,
    left: AbortSignal | null,
    run: Run<Result>,
  ): Promise<Result> {
    let cancelTimer: CancelTimer | undefined;
    const end = (): void => watch.end();
    const becomeLong = (): void => {
      if (left?.aborted !== true && (request.isLong || this.limiter.prolong(request)))
        left?.addEventListener('abort', end);
      else end();
    };
    // The timer starts when the read sends its first packet to the database, so time spent waiting for a connection
    // does not count towards `shortReadMs`.
    const watch = new ReadWatch(
      (work) => this.urgent.read(work),
      () => (cancelTimer ??= timers.longRead(becomeLong, request.isLong ? 0 : limits.shortReadMs)),
    );
    try {
      return await run(watch);
    } finally {
      cancelTimer?.();
      left?.removeEventListener('abort', end);
    }
  }
}
