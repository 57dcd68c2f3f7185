import { setTimeout as pause } from 'node:timers/promises';
import { ConfigError } from '../../config/config.js';
import { messageOf } from '../../shared/error-message.js';
import { errorKindOf, errorNumberOf } from '../database-error.js';
import { type MigrationLog, reportingWhile, secondsSince } from '../migration-log.js';
import { describeBlockers } from './migration-obstacles.js';
import type { Query } from './process-list.js';
import type { ServerType } from './settings.js';

/**
 * While a statement waits to have a table to itself, every later statement on that table waits behind it. The limit is
 * the server's, so it also holds after this process is killed. MySQL has no shorter one.
 */
const waitBriefly = 'SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1';

/** Calls that waited behind the statement get this time to end, so that they are not named as being in its way. */
const settleMs = 1_000;
/** Leaves the table to the traffic for nine tenths of a long blockage, and stays below the session's wait_timeout. */
const longestPauseMs = 10_000;

/** Random, so that the attempts do not keep meeting a periodic reader. */
const pauseMsAfter = (attempt: number): number =>
  Math.min(1_000 * 2 ** attempt, longestPauseMs) * (0.8 + 0.2 * Math.random());

const unsupportedAlgorithms = new Set<number | null>([1845, 1846]);
const onlineLogTooBig = 1799;

const tableOf = (statement: string): string =>
  /\b(?:TABLE(?: IF(?: NOT)? EXISTS)?|UPDATE|INTO|FROM)\s+`?(\w+)/.exec(statement)?.[1] ?? '';

const summaryOf = (statement: string): string => statement.replaceAll(/\s+/g, ' ').replace(/(?: \(|,).*/, '');

/** A ConfigError ends a start. Another attempt would repeat the whole build, only to run out of room again. */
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

/** Who runs migrations. */
export interface MigrationContext {
  readonly log: MigrationLog;
  /** The connection that holds the migration lock. */
  readonly lockConnectionId?: string;
}

/** Runs the statements of migrations on one session, so that replicas keep serving beside them. */
export class OnlineStatements {
  private constructor(
    private readonly query: Query,
    private readonly server: ServerType,
    private readonly context: MigrationContext,
  ) {}

  static async open(query: Query, server: ServerType, context: MigrationContext): Promise<OnlineStatements> {
    // OceanBase waits for older transactions without holding up newer ones.
    if (server.kind !== 'oceanbase') await query(waitBriefly);
    return new OnlineStatements(query, server, context);
  }

  /** `send` sends a form of the statement, and may be called several times. */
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

  /** Left to itself, a server that cannot change a table online copies it under a lock, and does not say so. */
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
      // Each limit of instant changes has its own error, which differs between versions. Any other refusal recurs below.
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

  /** A build needs the table to itself again at its end. If that wait times out, the server discards the build. */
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
