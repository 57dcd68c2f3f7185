import { changeAfterMs, changeTo, mayBeBlip, type ServerStanding, standingOf } from '@spool/thread-engine';
import type { Logger } from 'pino';
import type { CommitWatch } from '../../database/commit-watch.js';
import { type DatabaseServer, withPlainConnection } from '../../database/data-source.js';
import { isSignOfLife, ServerReadOnly } from '../../database/database-error.js';
import { withDatabase } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Access, GateEvent, ServerGate, WriteRefusal } from '../../database/server-gate.js';
import type { ServerType } from '../../database/server/settings.js';
import { type MissingCommit, readMissingCommits } from '../../store/failover/missing-commits.js';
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

/** What a fresh connection finds at the database's address. */
interface Sighting extends ServerFacts {
  readonly missing: readonly MissingCommit[];
}

/**
 * The timeout for checking which server the database's address leads to. It is short, so that an unresponsive server
 * does not delay the next check, which may find the promoted standby.
 */
const lookTimeoutMs = 3_000;
/**
 * Writes pause once the database's address has pointed back to a former primary for this long. A shorter period may
 * be an accident, such as a cached address. Spool never switches back to that server, because it lacks later commits.
 */
const pauseForStaleAfterMs = 3_000;

/**
 * Tracks the database server that this replica writes to, called its own server (ADR 54). {@link check} only tells
 * whether a pooled connection leads to that server. {@link follow} decides whether to switch servers. For that, it
 * takes a "look": it opens a fresh connection to see where the database's address now leads.
 *
 * Writes pause as soon as a look finds another writable server, and resume as soon as a look finds the replica's own
 * server. A switch cannot be undone, so it happens only after the address has led to the other server for a while.
 */
export class PrimaryServer implements ServerGate {
  /** Incremented each time the replica leaves a server. Starts at 1, because a pool without a `ServerGate` uses 0. */
  epoch = 1;
  confirmations = 0;
  private own: OwnPrimary | null = null;
  private isOwnReadOnly = false;
  /**
   * The time since which the replica's own server has been out of reach. A successful commit restarts this period. Null
   * while checks of the database's address find that server.
   */
  private missedSinceMs: number | null = null;
  private hasLeft = false;
  private isChanging = false;
  private lastCommit: ConfirmedCommit | null = null;
  private lastUserCommit: ConfirmedCommit | null = null;
  /** The database's clock minus `performance.now()`. */
  private clockOffsetMs = 0;
  private stale: { readonly server: string; readonly sinceMs: number } | null = null;
  private following: Promise<void> | null = null;
  private readonly refusals: WriteRefusals;
  private readonly missing: MissingCommits;
  private readonly listeners: Record<GateEvent, (() => void)[]> = { leave: [], change: [], look: [] };

  constructor(private readonly settings: PrimarySettings) {
    this.refusals = new WriteRefusals(settings.logger);
    this.missing = new MissingCommits(settings.logger);
    settings.commits.guardWith(
      async (sql) =>
        this.isChanging || ((await this.isOwn(sql)) && !(this.obeysReadOnly && this.isOwnReadOnly)),
    );
  }

  get isPaused(): boolean {
    return this.refusals.isPaused;
  }

  get refusal(): WriteRefusal | null {
    return this.refusals.current;
  }

  get obeysReadOnly(): boolean {
    return this.isFollowed && !this.settings.isPrivate;
  }

  /**
   * Whether more address checks are needed, because writes are paused, the address leads to a former primary, or a
   * commit is missing.
   */
  get isUndecided(): boolean {
    return this.isPaused || this.stale !== null || !this.missing.isEmpty;
  }

  /**
   * Whether Spool must track the primary. False for Galera and OceanBase: their nodes agree on every commit, so a
   * connection may lead to any node.
   */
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
    // This connection leads to another server, so check the database's address now. That is unnecessary while writes
    // are paused, because the `FollowPrimary` job then checks often. Errors are ignored, as that job repeats the check
    // and logs them.
    if ((standing === 'new' || standing === 'stale') && !this.isPaused) this.follow().catch(() => undefined);
    return standing;
  }

  /**
   * Checks whether the server that this replica writes to has been fenced (made read-only). Uses a pooled connection,
   * which may still lead to that server. Without this check, an idle replica could miss the fence and delay a
   * switchover.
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

  /**
   * Whether the address leads to a new server that lacks a commit of this replica. The address is checked only if the
   * replica's own server is out of reach.
   */
  async seesLoss(): Promise<boolean> {
    if (this.missedSinceMs === null || this.lastUserCommit === null) return false;
    const seen = await this.readAddress(this.lastUserCommit);
    return seen.lacksCommit && standingOf(this.own, seen) === 'new';
  }

  private emit(event: GateEvent): void {
    for (const listener of this.listeners[event]) listener();
  }

  /**
   * Whether a connection leads to the server that this replica writes to. If so, also notes whether it is read-only.
   */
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
    // A private database, which Spool starts itself, has no standby, so treat it as the server on record. Its reported
    // identity is of no use: MariaDB derives it from the port, which is random at each start.
    return this.settings.isPrivate ? { ...seen, server: seen.stored?.server ?? seen.server } : seen;
  }

  /** The last commit is taken before the read, because one made during the read could wrongly appear to be missing. */
  private async readAddress(lastCommit = this.lastCommit): Promise<Sighting> {
    const { server, type } = this.settings;
    const startedAtMs = performance.now();
    try {
      return await withPlainConnection(server, lookTimeoutMs, async (rows) => {
        const seen = await this.readFacts({ rows, serverKind: type.kind }, lastCommit);
        return { ...seen, missing: seen.hasMissingCommits ? await readMissingCommits({ rows }) : [] };
      });
    } catch (error) {
      // An error sent by the server, such as a locked table or an account limit, does not mean that the server is gone.
      if (!isSignOfLife(error)) this.missedSinceMs ??= startedAtMs;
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
    if (standing !== 'current') return;
    this.missing.update(seen.missing, seen.nowMs);
    if (seen.isWritable) await this.missing.reportDue(seen, (work) => this.write(work));
  }

  private confirm({ isWritable }: ServerFacts): void {
    this.confirmations += 1;
    this.missedSinceMs = null;
    this.hasLeft = false;
    this.refusals.resume();
    if (isWritable) this.refusals.endReadOnly();
  }

  /**
   * Decides whether to switch servers or wait, after an address check has not found the expected server. May pause
   * writes for the wait.
   */
  private decide(seen: ServerFacts, standing: ServerStanding, nowMs: number): 'wait' | 'change' {
    const missedMs = nowMs - (this.missedSinceMs ??= nowMs);
    if (standing === 'read-only') {
      // A replica is allowed to start on a read-only server, so end any pause that is holding up its startup.
      if (this.own === null) this.refusals.resume();
      return 'wait';
    }
    if (this.stale !== null) {
      if (nowMs - this.stale.sinceMs >= pauseForStaleAfterMs) this.refusals.pauseFor('stale', seen.name);
      return 'wait';
    }
    if (missedMs >= changeAfterMs || !mayBeBlip(this.own, seen, this.isOwnReadOnly)) return 'change';
    this.refusals.pauseFor('other-server', seen.name);
    return 'wait';
  }

  /** Writes over a separate connection, because the pools lend no connection for writes during a pause. */
  private write<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> {
    const { server, commits } = this.settings;
    // Watch for a hanging commit. A newly promoted server often waits for a semi-synchronous standby to acknowledge it.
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
    // If the server is unchanged at startup, write nothing. A replica can then start even while commits hang.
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

  private async change(seen: Sighting): Promise<void> {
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
    this.missing.update(seen.missing, seen.nowMs);
    if (missing !== null) this.missing.add(missing, seen);
    this.confirm(seen);
  }
}
