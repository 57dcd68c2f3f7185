import { setTimeout as pause } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { DataSource } from 'typeorm';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import { noTracing, type Tracing } from '../telemetry/tracing.js';
import type {
  DatabaseErrorKind,
  DatabaseObserver,
  TransactionPurpose,
} from '../telemetry/transaction-kinds.js';
import type { CommitWatch } from './commit-watch.js';
import type { BorrowedConnection, PacketWatch } from './borrowed-connection.js';
import { ConnectionPool } from './connection-pool.js';
import { connectDataSource, type DatabaseServer, isPipelinedOn, serverOf } from './data-source.js';
import {
  adviceOn,
  adviceOnAccountLimit,
  CommitRefused,
  CommitsStalled,
  errorKindOf,
  errorNumberOf,
  isDatabaseDown,
  isFailedWrite,
  isServerError,
  keepsWritesFromWorking,
  refusedByGroup,
  TransactionStalled,
  whyUnreachable,
} from './database-error.js';
import { FailedWrites } from './failed-writes.js';
import { TransactionIdle, unlessIdle } from './idle-watch.js';
import { LivenessProbe } from './liveness.js';
import { PipelinedSession, type Sql } from './pipelined-session.js';
import { CommitMarker, CommitMarkerCheck } from './server/commit-markers.js';
import type { ServerGate, WriteRefusal } from './server-gate.js';
import { beginSnapshot } from './server/settings.js';
import { type SideRead, StallWatch } from './stall-watch.js';

/** The next step after a failed transaction. */
export type RetryDecision =
  | { readonly action: 'retry'; readonly delayMs: number }
  | { readonly action: 'unavailable' }
  | { readonly action: 'refuse' }
  | { readonly action: 'rethrow' };

const maxDeadlocks = 20;
const deadlockDelayMs = 10;
const maxDeadlockDelayMs = 200;
const maxLostConnections = 3;
const lostConnectionDelayMs = 50;
const maxInterruptions = 3;

/** Decides whether a failed transaction is retried, and after which delay. Each transaction has its own instance. */
export class RetryPolicy {
  private readonly failures = new Map<DatabaseErrorKind, number>();

  /** The transaction is given up when it has had `maxLockTimeouts` lock timeouts. */
  constructor(private readonly maxLockTimeouts = 2) {}

  /** Decides what follows a failure. `jitter` (0 to 1) spreads the retries of transactions that collided. */
  next(kind: DatabaseErrorKind, jitter: number): RetryDecision {
    const count = (this.failures.get(kind) ?? 0) + 1;
    this.failures.set(kind, count);
    const retryBelow = (max: number, delayMs: number): RetryDecision =>
      count < max ? { action: 'retry', delayMs } : { action: 'unavailable' };
    switch (kind) {
      case 'deadlock':
        return retryBelow(maxDeadlocks, jitter * Math.min(maxDeadlockDelayMs, deadlockDelayMs * count));
      case 'lock-timeout':
        return retryBelow(this.maxLockTimeouts, 0);
      case 'connection-lost':
        return retryBelow(maxLostConnections, lostConnectionDelayMs * count);
      case 'interrupted':
        return retryBelow(maxInterruptions, 0);
      case 'unreachable':
      case 'read-only':
      case 'cannot-write':
        return { action: 'unavailable' };
      case 'refused':
        return { action: 'refuse' };
      case 'duplicate-key':
      case 'other':
        return { action: 'rethrow' };
    }
  }
}

/** The COMMIT failed, and the database cannot say whether the transaction took effect. */
export class UnknownOutcome extends SpoolError {
  override readonly name = 'UnknownOutcome';

  constructor(cause: unknown, reason = 'The connection to the database was lost during the commit') {
    // Keep the wording after the colon, because the libraries of 0.13.0 match on it.
    super('unavailable', `${reason}: this may have taken effect. Check before you send it again.`, {
      retryAfterSeconds: 1,
      mayHaveTakenEffect: true,
      cause,
    });
  }
}

/** A write was given up while its commit hung. Such a commit usually takes effect when the stall ends. */
export class CommitOpen extends UnknownOutcome {
  /** `wasCommitted` waits until the database commits again, and throws if the outcome is still unknown then. */
  constructor(
    cause: CommitsStalled,
    readonly wasCommitted: () => Promise<boolean>,
  ) {
    super(cause, 'The database does not commit, and this commit is still open');
  }
}

/**
 * Whether a transaction for several callers may be repeated for each caller separately after this error. That requires
 * that the transaction had no effect, and that a single caller may have caused the error.
 */
export const mayBeOneCallersFault = (error: unknown): boolean =>
  !(error instanceof UnknownOutcome) && !isDatabaseDown(error);

const unavailableDetails: Readonly<Record<Exclude<DatabaseErrorKind, 'unreachable'>, string>> = {
  deadlock: 'Other transactions kept colliding with this one: try again shortly.',
  'lock-timeout': 'Another transaction holds a lock that this request needs: try again shortly.',
  interrupted: 'The database keeps ending the statement: try again shortly.',
  'connection-lost': 'The connection to the database keeps breaking: try again shortly.',
  'read-only': 'The database is read-only: try again shortly.',
  'cannot-write': 'The database cannot write; its disk may be full: try again later.',
  refused: 'The database refused this.',
  'duplicate-key': 'The database refused this: try again shortly.',
  other: 'The database could not do this: try again shortly.',
};

const unavailableDetailOf = (kind: DatabaseErrorKind, error: unknown): string => {
  const limit = adviceOnAccountLimit(error);
  if (limit !== null) return `${limit}.`;
  return kind === 'unreachable'
    ? `The database ${whyUnreachable(error)}: try again shortly.`
    : unavailableDetails[kind];
};

/** The error for a permanent refusal by the database. Nothing took effect, and a retry would be refused too. */
const refusedByDatabase = (error: unknown): SpoolError =>
  new SpoolError(
    'internal_error',
    `${adviceOn(error)}. Nothing took effect, and a retry will fail until the cause is fixed.`,
    { mayHaveTakenEffect: false, cause: error },
  );

const noObserver: DatabaseObserver = {
  transactionEnded: () => undefined,
  transactionRetried: () => undefined,
  transactionGivenUp: () => undefined,
};

/** A transaction whose COMMIT was sent. */
interface Attempt<Result> {
  readonly result: Result;
  /** The error of the COMMIT, if that error leaves open whether the transaction took effect. */
  readonly commitError: Error | null;
  readonly hasWritten: boolean;
  readonly hasUserChange: boolean;
}

/** Runs a transaction once. Throws only if the transaction certainly had no effect. */
const attemptTransaction = async <Result>(
  connection: BorrowedConnection,
  marker: CommitMarker,
  work: (session: PipelinedSession) => Promise<Result>,
): Promise<Attempt<Result>> => {
  const session = new PipelinedSession(connection, { marker });
  // Capture the result here. TypeORM drops it if the COMMIT fails, although the transaction may have committed.
  let result: Result;
  const run = async (): Promise<Result> => (result = await work(session));
  const readResult = (): Result => result;
  const commitError = await session.manager.transaction(run).then(
    () => null,
    (error: unknown) => {
      if (session.commitOutcome === 'none') throw error;
      // The commit succeeded, so the error came from a TypeORM subscriber.
      if (session.commitOutcome === 'committed') return null;
      return error instanceof Error ? error : new Error(String(error));
    },
  );
  const { hasWritten, hasUserChange } = session;
  return { result: readResult(), commitError, hasWritten, hasUserChange };
};

/**
 * Runs reads and transactions over a pool of connections. A whole transaction is retried after a deadlock or a lost
 * connection, and once after a lock timeout. If the connection is lost during the COMMIT, the transaction's marker row
 * (`server/commit-markers.ts`) shows whether it committed, so the caller learns what happened (R13).
 */
export class Database {
  readonly pool: ConnectionPool;
  /** Whether the last write failed in a way that may keep every write from working. */
  private isWriteRefused = false;
  private readonly failedWrites = new FailedWrites();
  private gate: ServerGate | undefined;
  private logger: Logger | undefined;
  private readonly commitListeners: (() => void)[] = [];
  private commits: CommitWatch | undefined;
  private readonly waitingReads = new Set<() => void>();
  private sideRead: SideRead = (work) => this.read(work);

  constructor(
    readonly dataSource: DataSource,
    private readonly observer: DatabaseObserver = noObserver,
    liveness = new LivenessProbe(serverOf(dataSource)),
    readonly tracing: Tracing = noTracing,
  ) {
    this.pool = new ConnectionPool(dataSource, liveness);
  }

  /** Restricts writes to the database server that the gate allows. That server changes after a failover. */
  guardWith(gate: ServerGate): void {
    this.gate = gate;
    this.pool.guardWith(gate);
    const releaseReads = (): void => {
      if (gate.isPaused) for (const goOn of this.waitingReads) goOn();
    };
    gate.on('look', releaseReads);
    gate.on('leave', releaseReads);
  }

  /** Sets the logger for transactions that make no progress. */
  logTo(logger: Logger): this {
    this.logger = logger;
    return this;
  }

  /** Sets another pool for inspecting stalled transactions, because every connection in this pool may be stalled. */
  watchFrom(other: Database): this {
    this.sideRead = (work) => other.read(work);
    return this;
  }

  /** Calls `listener` after each transaction that has committed a write. */
  onCommit(listener: () => void): void {
    this.commitListeners.push(listener);
  }

  /**
   * Sets the watch that aborts writes when commits hang. Without it writes wait, which suits programs such as
   * `migrate`.
   */
  watchCommits(commits: CommitWatch): this {
    this.commits = commits;
    return this;
  }

  /** When the commits began to hang; null while there is no stall. */
  get stalledSinceMs(): number | null {
    return this.commits?.stalledSinceMs ?? null;
  }

  /** Since when the database fails to store some writes, as on a full disk; null if none has failed lately. */
  get failingSinceMs(): number | null {
    return this.failedWrites.sinceMs;
  }

  /** Why the replica refuses writes, or null if it accepts them. A stall is reported by `stalledSinceMs` instead. */
  get writeRefusal(): WriteRefusal | null {
    return this.gate?.refusal ?? null;
  }

  /**
   * Waits for a write that only serves to give the next read fresher data. If commits hang, or writes fail or are
   * refused, this returns without the write, so that the console can still load and show the cause.
   */
  async beforeRead(writing: Promise<unknown>): Promise<void> {
    await this.unlessHeldUp(writing).catch((error: unknown) => {
      if (this.writeRefusal === null && this.failingSinceMs === null) throw error;
    });
  }

  private async unlessHeldUp(writing: Promise<unknown>): Promise<void> {
    const { promise: paused, resolve: goOn } = Promise.withResolvers<void>();
    this.waitingReads.add(goOn);
    if (this.gate?.isPaused === true) goOn();
    try {
      await Promise.race([this.commits?.beforeRead(writing) ?? writing, paused]);
    } finally {
      this.waitingReads.delete(goOn);
    }
  }

  /** Whether several statements can be sent in one packet. False on OceanBase and in a Galera cluster. */
  get isPipelined(): boolean {
    return isPipelinedOn(this.dataSource);
  }

  /**
   * Runs statements outside a transaction, and retries after a lost connection. Throws `unavailable` if it has to give
   * up. Errors thrown by `work` itself are passed on.
   */
  read<Result>(work: (sql: Sql) => Promise<Result>, watch?: PacketWatch): Promise<Result> {
    return this.retried((connection) => work(new PipelinedSession(connection)), watch);
  }

  /**
   * Like {@link read}, but all statements see one consistent snapshot, without taking locks. Use it if a task could
   * otherwise move from one table to another between two statements.
   */
  readSnapshot<Result>(work: (sql: Sql) => Promise<Result>, watch?: PacketWatch): Promise<Result> {
    return this.retried((connection) => {
      const session = new PipelinedSession(connection, { begin: beginSnapshot });
      return session.manager.transaction(() => work(session));
    }, watch);
  }

  /** Runs reads that need to change rows temporarily. The work must undo its changes with a savepoint. */
  readInTransaction<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> {
    return this.retried((connection) => {
      // A backup's lock blocks even temporary changes, so they are watched like writes.
      this.commits?.watch(connection);
      const session = new PipelinedSession(connection);
      return session.manager.transaction(() => work(session));
    });
  }

  private async retried<Result>(
    work: (connection: BorrowedConnection) => Promise<Result>,
    watch?: PacketWatch,
  ): Promise<Result> {
    const policy = new RetryPolicy();
    for (;;) {
      try {
        return await this.pool.use((connection) => {
          connection.watch = watch ?? null;
          return work(connection);
        }, 'read');
      } catch (error) {
        await this.waitOrGiveUp(policy, error);
      }
    }
  }

  /**
   * Runs `work` in a transaction. It retries after transient errors, so `work` may run several times. Throws
   * `unavailable` if it has to give up. Errors thrown by `work` itself are passed on.
   */
  async write<Result>(
    work: (sql: Sql) => Promise<Result>,
    purpose: TransactionPurpose = { kind: 'other' },
    callersWatch?: PacketWatch,
  ): Promise<Result> {
    const startedMs = performance.now();
    try {
      return await this.tracing.transaction(purpose, () => this.writeUntilDone(work, purpose, callersWatch));
    } finally {
      this.observer.transactionEnded(purpose, (performance.now() - startedMs) / 1_000);
    }
  }

  /**
   * Like {@link write}, for a transaction that makes no task ready and changes no queue, so that no poller has to read
   * anything for it. Every frequent write of that kind must use this method.
   */
  writeWithoutWaking<Result>(
    work: (sql: Sql) => Promise<Result>,
    purpose?: TransactionPurpose,
  ): Promise<Result> {
    return this.write((sql) => {
      sql.wakesOnly(() => []);
      return work(sql);
    }, purpose);
  }

  /**
   * If the last write was refused, tries a test write, and throws if that fails too. It does not throw for writes that
   * are merely delayed.
   */
  async requireWrites(): Promise<void> {
    if (this.isWriteRefused)
      await this.unlessHeldUp(this.write(async (sql) => new CommitMarker().write(sql)));
  }

  private async writeUntilDone<Result>(
    work: (sql: Sql) => Promise<Result>,
    { kind, callers, isTriedApart = false, isWatched = false, onFailure }: TransactionPurpose,
    callersWatch?: PacketWatch,
  ): Promise<Result> {
    const policy = isWatched || (isTriedApart && (callers ?? 1) > 1) ? new RetryPolicy(1) : new RetryPolicy();
    // Abort an idle transaction only if it serves batched calls, which set `callers`. Other work, such as a restore,
    // may have to wait for its input.
    const bounded =
      callers === undefined ? work : (session: PipelinedSession) => unlessIdle(session, work(session));
    for (;;) {
      const watch = isWatched ? new StallWatch(this.sideRead) : null;
      try {
        this.commits?.admit();
        const marker = new CommitMarker(this.gate?.obeysReadOnly);
        const attempt = await this.useForWrite(
          (connection) => attemptTransaction(connection, marker, bounded),
          callersWatch ?? watch,
        );
        if (attempt.commitError !== null) await this.requireCommitted(marker, attempt.commitError);
        if (attempt.hasWritten) this.isWriteRefused = false;
        if (attempt.hasWritten) for (const listener of this.commitListeners) listener();
        if (marker.isWritten) this.gate?.noteCommit(marker.value, attempt.hasUserChange);
        if (attempt.hasWritten) this.commits?.noteCommit();
        return attempt.result;
      } catch (error) {
        onFailure?.(error);
        if (error instanceof TransactionIdle)
          this.logger?.error(
            { err: error, kind, callers },
            'a transaction made no progress and was rolled back',
          );
        // An interrupted statement can fail with various errors, depending on how far it had come.
        if (watch?.hasInterrupted === true && isServerError(error) && !isDatabaseDown(error))
          throw new TransactionStalled('The transaction waited for a row.', { cause: error });
        const cause = error instanceof UnknownOutcome ? error.cause : error;
        if (isServerError(cause) && errorKindOf(cause) === 'read-only') this.gate?.noteReadOnly();
        if (isFailedWrite(cause)) this.failedWrites.note();
        this.isWriteRefused ||= keepsWritesFromWorking(errorKindOf(cause));
        await this.waitOrGiveUp(policy, error);
      }
    }
  }

  /**
   * Borrows a connection for a write, and watches it for hanging commits. Watching starts before the pool verifies the
   * connection's server, because that check reads the commit markers and can hang like a commit.
   */
  private useForWrite<Result>(
    work: (connection: BorrowedConnection) => Promise<Result>,
    watch: PacketWatch | null,
  ): Promise<Result> {
    const watchCommits = (connection: BorrowedConnection): void => this.commits?.watch(connection);
    const watched = (connection: BorrowedConnection): Promise<Result> => {
      connection.watch = watch;
      watchCommits(connection);
      return work(connection);
    };
    return this.pool.use(watched, 'write', watchCommits);
  }

  /** Throws unless the transaction took effect, although its COMMIT failed. */
  private async requireCommitted(marker: CommitMarker, commitError: Error): Promise<void> {
    if (await this.wasCommitted(marker)) return;
    if (errorNumberOf(commitError) !== refusedByGroup) throw commitError;
    // The check of the marker has just committed a row, so the server is not read-only.
    this.observer.transactionGivenUp('refused');
    throw new CommitRefused(commitError);
  }

  /** Whether the transaction with this marker committed. Throws {@link UnknownOutcome} if that cannot be determined. */
  private async wasCommitted(marker: CommitMarker): Promise<boolean> {
    const policy = new RetryPolicy();
    const check = new CommitMarkerCheck(marker);
    for (;;) {
      try {
        this.commits?.admit();
        return await this.useForWrite((connection) => check.wasCommitted(connection), null);
      } catch (error) {
        if (error instanceof CommitsStalled)
          throw new CommitOpen(error, async () => {
            await this.commits?.untilStallEnds();
            return await this.wasCommitted(marker);
          });
        const decision = policy.next(errorKindOf(error), Math.random());
        if (decision.action !== 'retry') throw new UnknownOutcome(error);
        await pause(decision.delayMs);
      }
    }
  }

  private async waitOrGiveUp(policy: RetryPolicy, error: unknown): Promise<void> {
    const kind = errorKindOf(error);
    const decision = policy.next(kind, Math.random());
    if (decision.action === 'rethrow') throw error;
    if (decision.action !== 'retry') {
      this.observer.transactionGivenUp(kind);
      throw decision.action === 'refuse'
        ? refusedByDatabase(error)
        : unavailable(unavailableDetailOf(kind, error), error);
    }
    this.observer.transactionRetried(kind);
    await pause(decision.delayMs);
  }
}

/**
 * A second, small pool to the same database, for credentials, health checks and keepalives. Slow batches may hold every
 * connection of the main pool, and that must not delay keepalives until their leases expire.
 */
export class UrgentDatabase extends Database {}

export const urgentPoolSize = 3;

/** Runs work over a single connection, and then closes the connection. Programs such as `check` use this. */
export const withDatabase = async <Result>(
  server: DatabaseServer,
  work: (database: Database) => Promise<Result>,
): Promise<Result> => {
  const dataSource = await connectDataSource({ ...server, poolSize: 1 });
  try {
    return await work(new Database(dataSource));
  } finally {
    await dataSource.destroy();
  }
};
