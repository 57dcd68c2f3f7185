import {
  changeAfterMs,
  changeTo,
  failbackAfterMs,
  mayBeBlip,
  type ServerStanding,
  standingOf,
} from '@spool/thread-engine';
import type { Logger } from 'pino';
import type { CommitWatch } from '../../database/commit-watch.js';
import { type DatabaseServer, withPlainConnection } from '../../database/data-source.js';
import { isServerError, ServerReadOnly } from '../../database/database-error.js';
import { withDatabase } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Access, GateEvent, ServerGate, WriteRefusal } from '../../database/server-gate.js';
import type { ServerType } from '../../database/server/settings.js';
import {
  type ConfirmedCommit,
  onPathOfWrites,
  readServerFacts,
  readServerIdentity,
  type ServerFacts,
} from '../../store/failover/primary-server.js';
import { MissingCommits } from './missing-commits.js';
import { type OwnPrimary, recordChange, type RecordedChange } from './record-change.js';
import { WriteRefusals } from './write-refusals.js';

export interface PrimarySettings {
  readonly server: DatabaseServer;
  readonly type: ServerType;
  readonly raisesIds: boolean;
  readonly isPrivate: boolean;
  readonly commits: CommitWatch;
  readonly logger: Logger;
}

/** A look at an unresponsive address must time out soon, so that the next look can find the standby. */
const lookTimeoutMs = 3_000;
/**
 * Writes pause when the address has led to a former primary for this long. If the address stays there, all further
 * writes to the newer primary will be lost.
 */
const pauseForStaleAfterMs = 3_000;

/**
 * The database server that this replica writes to, called its own server (ADR 54). A pooled connection only compares
 * its server with that server. Every change is decided in {@link follow} by a look, which opens a fresh connection to
 * see where the database's address leads.
 *
 * One look that finds another writable server pauses the writes, and one look that finds the own server resumes them. A
 * change of server cannot be undone, so it waits until the address has stayed with the other server for a while.
 */
export class PrimaryServer implements ServerGate {
  /**
   * Increases each time that the replica leaves a server. It starts at 1, because a pool without a gate is in epoch 0.
   */
  epoch = 1;
  confirmations = 0;
  private own: OwnPrimary | null = null;
  private isOwnReadOnly = false;
  /** Since when neither a look nor a commit has reached the replica's own server; null while the looks find it. */
  private missedSinceMs: number | null = null;
  private hasLeft = false;
  private isChanging = false;
  private lastCommit: ConfirmedCommit | null = null;
  private lastUserCommit: ConfirmedCommit | null = null;
  /** The database's clock less `performance.now()`. */
  private clockOffsetMs = 0;
  private stale: { readonly server: string; readonly sinceMs: number } | null = null;
  private following: Promise<void> | null = null;
  private readonly refusals: WriteRefusals;
  private readonly missing: MissingCommits;
  private readonly listeners: Record<GateEvent, (() => void)[]> = { leave: [], change: [], look: [] };

  constructor(private readonly settings: PrimarySettings) {
    this.refusals = new WriteRefusals(settings.logger);
    this.missing = new MissingCommits(settings.logger);
    settings.commits.guardWith(async (sql) => this.isChanging || (await this.isOwn(sql)));
  }

  get isPaused(): boolean {
    return this.refusals.isPaused;
  }

  get refusal(): WriteRefusal | null {
    return this.refusals.current;
  }

  /** Whether further looks are needed to decide about a pause, a former primary or a missing commit. */
  get isUndecided(): boolean {
    return this.isPaused || this.stale !== null || !this.missing.isEmpty;
  }

  /** The nodes of Galera and OceanBase agree on every commit, so it does not matter which of them a connection leads to. */
  private get isFollowed(): boolean {
    const { kind, isClustered } = this.settings.type;
    return kind !== 'oceanbase' && !isClustered;
  }

  on(event: GateEvent, listener: () => void): void {
    this.listeners[event].push(listener);
  }

  untilResumed(): Promise<void> {
    return this.refusals.untilResumed();
  }

  refuse(standing: Exclude<ServerStanding, 'current'>): Error {
    this.refusals.note(standing === 'new' ? 'several-servers' : standing);
    return standing === 'read-only'
      ? new ServerReadOnly('The database server is read-only.')
      : this.refusals.error();
  }

  noteReadOnly(): void {
    this.isOwnReadOnly = true;
    this.refusals.note('read-only');
  }

  noteCommit(marker: Buffer, hasUserChange: boolean): void {
    const nowMs = performance.now();
    this.lastCommit = { marker, atMs: Math.round(nowMs + this.clockOffsetMs) };
    if (hasUserChange) this.lastUserCommit = this.lastCommit;
    if (this.missedSinceMs !== null) this.missedSinceMs = nowMs;
    this.isOwnReadOnly = false;
    this.refusals.end();
  }

  async check(sql: Sql, access: Access): Promise<ServerStanding> {
    if (!this.isFollowed) return 'current';
    if (access === 'read' && (await this.isOwn(sql))) return 'current';
    const standing = standingOf(this.own, await onPathOfWrites(sql, () => this.readFacts(sql)));
    // During a pause, the job already looks often. If this look fails, the job repeats it and logs the error.
    if ((standing === 'new' || standing === 'stale') && !this.isPaused) this.follow().catch(() => undefined);
    return standing;
  }

  /**
   * Asks the replica's own server whether it has been fenced (made read-only), over a pooled connection that may still
   * lead there. An idle replica could otherwise miss the fence, and would delay a switchover.
   */
  async checkForFence(sql: Sql): Promise<void> {
    const wasReadOnly = this.isOwnReadOnly;
    if (!(await this.isOwn(sql)) || wasReadOnly || !this.isOwnReadOnly) return;
    this.follow().catch(() => undefined);
  }

  follow(): Promise<void> {
    if (!this.isFollowed) return Promise.resolve();
    this.following ??= this.look().finally(() => {
      this.following = null;
      this.emit('look');
    });
    return this.following;
  }

  private emit(event: GateEvent): void {
    for (const listener of this.listeners[event]) listener();
  }

  /** Whether a session leads to the replica's own server. Also notes whether that server is read-only. */
  private async isOwn(sql: Sql): Promise<boolean> {
    if (!this.isFollowed || this.settings.isPrivate) return true;
    const { server, isWritable } = await onPathOfWrites(sql, () => readServerIdentity(sql));
    if (server !== this.own?.server) return false;
    this.isOwnReadOnly = !isWritable;
    return true;
  }

  private async readFacts(
    sql: Pick<Sql, 'rows' | 'serverKind'>,
    commit = this.lastCommit,
  ): Promise<ServerFacts> {
    const seen = await readServerFacts(sql, commit);
    // A private database keeps its stored identity. It has no standby, and MariaDB's identity would change with the
    // random port.
    return this.settings.isPrivate ? { ...seen, server: seen.stored?.server ?? seen.server } : seen;
  }

  private async readAddress(): Promise<ServerFacts> {
    const { server, type } = this.settings;
    const startedAtMs = performance.now();
    // The last commit is taken before the read, because the read's snapshot may lack a later commit.
    const { lastCommit } = this;
    try {
      return await withPlainConnection(server, lookTimeoutMs, (rows) =>
        this.readFacts({ rows, serverKind: type.kind }, lastCommit),
      );
    } catch (error) {
      // A locked table or a limit of the account does not suggest that the server is gone.
      if (!isServerError(error)) this.missedSinceMs ??= startedAtMs;
      throw error;
    }
  }

  private async look(): Promise<void> {
    const seen = await this.readAddress();
    const nowMs = performance.now();
    const standing = standingOf(this.own, seen);
    if (seen.server === this.own?.server) this.isOwnReadOnly = !seen.isWritable;
    if (standing !== 'stale') this.stale = null;
    else if (this.stale?.server !== seen.server) this.stale = { server: seen.server, sinceMs: nowMs };
    if (standing === 'current') this.confirm(seen);
    else if (this.decide(seen, standing, nowMs) === 'change') await this.change(seen);
    if (seen.server === this.own?.server) this.clockOffsetMs = seen.nowMs - nowMs;
    if (standing === 'current' && seen.isWritable) await this.missing.reportDue((work) => this.write(work));
  }

  private confirm({ isWritable }: ServerFacts): void {
    this.confirmations += 1;
    this.missedSinceMs = null;
    this.hasLeft = false;
    this.refusals.resume();
    if (isWritable) this.refusals.endReadOnly();
  }

  /**
   * Decides what to do after a look that has not found the replica's own server. While it waits, it may pause the
   * writes.
   */
  private decide(seen: ServerFacts, standing: ServerStanding, nowMs: number): 'wait' | 'change' {
    const missedMs = nowMs - (this.missedSinceMs ??= nowMs);
    if (standing === 'read-only') {
      // A replica can start on a read-only server, so its start must not go on waiting.
      if (this.own === null) this.refusals.resume();
      return 'wait';
    }
    if (this.stale !== null) {
      const staleMs = nowMs - this.stale.sinceMs;
      if (staleMs >= failbackAfterMs) return 'change';
      if (staleMs >= pauseForStaleAfterMs) this.refusals.pauseFor('stale', seen.name);
      return 'wait';
    }
    if (missedMs >= changeAfterMs || !mayBeBlip(this.own, seen, this.isOwnReadOnly)) return 'change';
    this.refusals.pauseFor('other-server', seen.name);
    return 'wait';
  }

  /** Writes over a separate connection, because the pools lend no connection for writes during a pause. */
  private write<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> {
    const { server, commits } = this.settings;
    // A promoted standby often waits for a semi-synchronous standby of its own, so this commit can hang.
    return withDatabase(server, (database) => database.watchCommits(commits).write(work));
  }

  private leave({ name }: ServerFacts): void {
    if (this.own === null || this.hasLeft) return;
    this.refusals.pauseForChange(name);
    this.hasLeft = true;
    this.epoch += 1;
    this.emit('leave');
  }

  private async record(seen: ServerFacts): Promise<RecordedChange> {
    const { own: from } = this;
    const { kind, primary } = changeTo(from, seen);
    // A start that finds nothing changed writes nothing, so it also works while commits hang.
    if (from === null && kind === 'join')
      return {
        primary: { ...primary, name: seen.name, firstId: seen.firstId },
        previousName: null,
        missing: null,
      };
    const { raisesIds } = this.settings;
    const departure = { from, to: seen.server, raisesIds, readFacts: (sql: Sql) => this.readFacts(sql) };
    return await this.write((sql) =>
      recordChange(sql, { lastUserCommit: this.lastUserCommit, ...departure }),
    );
  }

  private async change(seen: ServerFacts): Promise<void> {
    this.leave(seen);
    this.isChanging = true;
    const { primary, previousName, missing } = await this.record(seen).finally(
      () => (this.isChanging = false),
    );
    this.own = primary;
    this.isOwnReadOnly = false;
    this.lastCommit = null;
    this.lastUserCommit = null;
    this.stale = null;
    this.emit('change');
    if (previousName !== null)
      this.settings.logger.warn(
        { from: previousName, to: primary.name, term: primary.term },
        'the database server has changed',
      );
    if (missing !== null) this.missing.add(missing);
    this.confirm(seen);
  }
}
