import { SpoolError } from '../shared/spool-error.js';
import { times } from '../shared/timers.js';
import type { PipelinedSession } from './pipelined-session.js';

const checksPerLimit = 2;

/** A transaction sat idle, waiting for something other than the database. This indicates a bug in Spool. */
export class TransactionIdle extends SpoolError {
  override readonly name = 'TransactionIdle';

  constructor() {
    super('unavailable', 'A transaction made no progress and was rolled back: try again shortly.', {
      retryAfterSeconds: 1,
    });
  }
}

/**
 * Fails with {@link TransactionIdle} if the work stops sending statements. The server's timeouts end a statement that
 * waits, but nothing else would end an idle transaction soon. It would keep its locks and block the next batch.
 */
export const unlessIdle = <Result>(session: PipelinedSession, work: Promise<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    let seen = session.answeredPackets;
    let idleChecks = 0;
    // Count checks instead of time, so that a blocked event loop does not make a transaction look idle.
    const timer = setInterval(() => {
      const packets = session.answeredPackets;
      idleChecks = packets !== null && packets === seen ? idleChecks + 1 : 0;
      seen = packets;
      if (idleChecks < checksPerLimit) return;
      clearInterval(timer);
      reject(new TransactionIdle());
    }, times.maxIdleMs / checksPerLimit);
    void work.then(resolve, reject).finally(() => clearInterval(timer));
  });
