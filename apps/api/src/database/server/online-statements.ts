import { setTimeout as pause } from 'node:timers/promises';
import { ConfigError } from '../../config/config.js';
import { messageOf } from '../../shared/error-message.js';
import { errorKindOf, errorNumberOf } from '../database-error.js';
import { type MigrationLog, reportingWhile, secondsSince } from '../migration-log.js';
import { describeBlockers } from './migration-obstacles.js';
import type { Query } from './process-list.js';
import type { ServerType } from './settings.js';

/**
 * While a statement waits for an exclusive table lock, every later statement on that table waits behind it. So the wait
 * is limited to one second, the shortest limit that MySQL has. The server enforces the limit, so it also holds after
 * this process is killed.
 */
const waitBriefly = 'SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1';

/**
 * The delay between a lock timeout and the search for its cause. Queries that were stuck behind the migration's
 * statement finish in this time, so they are not mistaken for its blockers.
 */
const settleMs = 1_000;
/**
 * The longest pause between attempts. It leaves the table free for normal traffic 90% of the time, and must stay below
 * the session's wait_timeout.
 */
const longestPauseMs = 10_000;

/** The pause has jitter, so that the attempts do not keep colliding with a periodic reader. */
const pauseMsAfter = (attempt: number): number =>
  Math.min(1_000 * 2 ** attempt, longestPauseMs) * (0.8 + 0.2 * Math.random());

const unsupportedAlgorithms = new Set<number | null>([1845, 1846]);
const onlineLogTooBig = 1799;

const tableOf = (statement: string): string =>
  /\b(?:TABLE(?: IF(?: NOT)? EXISTS)?|UPDATE|INTO|FROM)\s+`?(\w+)/.exec(statement)?.[1] ?? '';

const summaryOf = (statement: string): string => statement.replaceAll(/\s+/g, ' ').replace(/(?: \(|,).*/, '');

/**
 * Turns an out-of-space error into a ConfigError, which aborts startup. A retry would repeat the whole ALTER TABLE,
 * only to run out of space again.
 */
const withAdvice = (error: unknown, statement: string): unknown => {
  const isLogFull = errorNumberOf(error) === onlineLogTooBig;
  if (!isLogFull && errorKindOf(error) !== 'cannot-write') return error;
  const advice = isLogFull
    ? 'Raise innodb_online_alter_log_max_size of the database, or wait for less traffic'
    : 'Make room in the data directory of the database and in its tmpdir';
  return new ConfigError(
    `${summaryOf(statement)} failed (${messageOf(error)}). ${advice}, and run the migration again.`,
    { cause: error },
  );
};

/** What migrations need to know about the process that runs them. */
export interface MigrationContext {
  readonly log: MigrationLog;
  /** The connection that holds the migration lock. */
  readonly lockConnectionId?: string;
}

/** Runs migration statements in a way that lets replicas keep serving meanwhile. */
export class OnlineStatements {
  private constructor(
    private readonly query: Query,
    private readonly server: ServerType,
    private readonly context: MigrationContext,
  ) {}

  static async open(query: Query, server: ServerType, context: MigrationContext): Promise<OnlineStatements> {
    // OceanBase needs no short lock timeout. Its schema changes wait for older transactions without blocking newer
    // ones.
    if (server.kind !== 'oceanbase') await query(waitBriefly);
    return new OnlineStatements(query, server, context);
  }

  /** Runs a statement. `send` may be called several times, for retries and with different ALGORITHM clauses. */
  async run<Result>(statement: string, send: (text: string) => Promise<Result>): Promise<Result> {
    const text = statement.trim();
    const runWith = (clause: string) => this.retryWhileBlocked(text, () => send(`${text}${clause}`));
    if (!text.startsWith('ALTER TABLE') || this.server.kind === 'oceanbase') return await runWith('');
    try {
      return await this.alter(text, runWith);
    } catch (error) {
      throw withAdvice(error, text);
    }
  }

  /**
   * Tries the algorithms from the least to the most blocking. Without an explicit algorithm, a server that cannot
   * change a table online silently copies the table under a lock.
   */
  private async alter<Result>(
    statement: string,
    runWith: (clause: string) => Promise<Result>,
  ): Promise<Result> {
    const { log } = this.context;
    const summary = summaryOf(statement);
    if (this.server.isClustered) {
      log.warn(`${summary}: a Galera cluster holds up all writes until this statement ends.`);
      return await runWith('');
    }
    try {
      return await runWith(', ALGORITHM=INSTANT');
    } catch (error) {
      // The error for "cannot be instant" varies by cause and version, so try the next algorithm after any refusal. An
      // unrelated error will recur there and be thrown.
      if (errorKindOf(error) !== 'refused') throw error;
    }
    try {
      log.info(`${summary}: this is not instant, and can take minutes on a large table.`);
      return await runWith(', ALGORITHM=INPLACE, LOCK=NONE');
    } catch (error) {
      if (!unsupportedAlgorithms.has(errorNumberOf(error))) throw error;
      log.warn(
        `${summary} cannot run online, so writes to the table wait until it ends: ${messageOf(error)}`,
      );
      return await runWith('');
    }
  }

  /**
   * Retries a statement until it gets its table lock. Even a nearly finished index build may have to start over: it
   * needs the exclusive lock again at its end, and the server discards the build if that wait times out.
   */
  private async retryWhileBlocked<Result>(statement: string, send: () => Promise<Result>): Promise<Result> {
    const { log, lockConnectionId } = this.context;
    const summary = summaryOf(statement);
    for (let attempt = 1; ; attempt += 1) {
      const startedMs = performance.now();
      try {
        return await reportingWhile(send(), (seconds) => log.info(`${summary}: running for ${seconds} s.`));
      } catch (error) {
        const kind = errorKindOf(error);
        if (kind !== 'lock-timeout' && kind !== 'deadlock') throw error;
      }
      const seconds = secondsSince(startedMs);
      await pause(settleMs);
      const blockers = await describeBlockers(this.query, tableOf(statement), lockConnectionId);
      log.warn(
        `${summary}: attempt ${attempt} found the table in use after ${seconds} s, and will start over. ${blockers}`,
      );
      await pause(pauseMsAfter(attempt) - settleMs);
    }
  }
}
