import { changeTo, failbackAfterMs, type ServerStanding, standingOf } from '@spool/thread-engine';
import type { Logger } from 'pino';
import type { CommitWatch } from '../../database/commit-watch.js';
import { type DatabaseServer, withPlainConnection } from '../../database/data-source.js';
import { withDatabase } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { ServerGate } from '../../database/server-gate.js';
import type { ServerType } from '../../database/server/settings.js';
import {
  type ConfirmedCommit,
  readServerFacts,
  type ServerFacts,
} from '../../store/failover/primary-server.js';
import { type OwnPrimary, recordChange, type RecordedChange } from './record-change.js';

export interface PrimarySettings {
  readonly server: DatabaseServer;
  readonly type: ServerType;
  readonly raisesIds: boolean;
  readonly commits: CommitWatch;
  readonly logger: Logger;
}

/** A look at an address that does not respond must end in time for the next one to find the standby. */
const lookTimeoutMs = 3_000;
/** If the address stays with a stale primary, whatever the replica writes to its successor will be lost. */
const leaveAfterMs = 3_000;

/**
 * The database server that this replica writes to (ADR 54). A pooled connection only compares its server with this one.
 * Every change is decided in {@link follow}, over a fresh connection, since only that shows where the address leads now.
 */
export class PrimaryServer implements ServerGate {
  /** A pool without a gate is in epoch 0. */
  epoch = 1;
  private own: OwnPrimary | null = null;
  /** While this is set, no server takes this replica's writes. */
  private hasLeft = false;
  private lastCommit: ConfirmedCommit | null = null;
  /** The database's clock less `performance.now()`. */
  private clockOffsetMs = 0;
  private stale: { readonly server: string; readonly sinceMs: number } | null = null;
  private following: Promise<void> | null = null;
  private readonly listeners: Record<'leave' | 'change', (() => void)[]> = { leave: [], change: [] };

  constructor(private readonly settings: PrimarySettings) {}

  onLeave(listener: () => void): void {
    this.listeners.leave.push(listener);
  }

  /** The listener is called before the first write to the next server. */
  onChange(listener: () => void): void {
    this.listeners.change.push(listener);
  }

  noteCommit(marker: Buffer): void {
    this.lastCommit = { marker, atMs: Math.round(performance.now() + this.clockOffsetMs) };
  }

  async check(sql: Sql): Promise<ServerStanding> {
    if (!this.isFollowed) return 'current';
    const seen = await readServerFacts(sql, this.lastCommit);
    const standing = standingOf(this.own, seen);
    if (standing === 'current' && !this.hasLeft) return standing;
    // The job reports a failure.
    if (standing !== 'read-only') this.follow().catch(() => undefined);
    return standing === 'current' ? 'new' : standing;
  }

  /** The nodes of Galera and OceanBase agree on every commit, so it does not matter which of them a connection leads to. */
  get isFollowed(): boolean {
    const { kind, isClustered } = this.settings.type;
    return kind !== 'oceanbase' && !isClustered;
  }

  follow(): Promise<void> {
    if (!this.isFollowed) return Promise.resolve();
    this.following ??= this.look().finally(() => (this.following = null));
    return this.following;
  }

  private async look(): Promise<void> {
    const { server, type } = this.settings;
    const seen = await withPlainConnection(server, lookTimeoutMs, (rows) =>
      readServerFacts({ rows, serverKind: type.kind }, this.lastCommit),
    );
    const offsetMs = seen.nowMs - performance.now();
    const standing = standingOf(this.own, seen);
    const staleMs = this.timeStale(standing === 'stale' ? seen : null);
    if (standing === 'current') this.hasLeft = false;
    if (standing === 'new' || staleMs >= leaveAfterMs) this.leave();
    if (standing === 'new' || staleMs >= failbackAfterMs) await this.change(seen);
    if (seen.server === this.own?.server) this.clockOffsetMs = offsetMs;
  }

  /** For how long every look has found this stale primary. */
  private timeStale(seen: ServerFacts | null): number {
    if (seen === null) this.stale = null;
    else if (this.stale?.server !== seen.server) {
      this.stale = { server: seen.server, sinceMs: performance.now() };
      this.settings.logger.warn(
        { server: seen.name, waitMs: failbackAfterMs },
        'the database address leads to a former primary that lacks later commits; Spool changes to it if that lasts',
      );
    }
    return this.stale === null ? 0 : performance.now() - this.stale.sinceMs;
  }

  private leave(): void {
    if (this.hasLeft || this.own === null) return;
    this.hasLeft = true;
    this.epoch += 1;
    for (const listener of this.listeners.leave) listener();
  }

  private async record(seen: ServerFacts): Promise<RecordedChange> {
    const { own: from } = this;
    const { kind, primary } = changeTo(from, seen);
    // A start that finds nothing changed writes nothing, so it also works while commits hang.
    if (from === null && kind === 'join')
      return {
        primary: { ...primary, name: seen.name, firstId: seen.firstId },
        previousName: null,
        lostSince: null,
      };
    const { server, raisesIds, commits } = this.settings;
    // A promoted standby often waits for a semi-synchronous standby of its own, so this commit can hang.
    return await withDatabase(server, (database) =>
      database
        .watchCommits(commits)
        .write((sql) => recordChange(sql, { from, to: seen.server, lastCommit: this.lastCommit, raisesIds })),
    );
  }

  private async change(seen: ServerFacts): Promise<void> {
    const change = await this.record(seen);
    this.own = change.primary;
    this.lastCommit = null;
    this.stale = null;
    this.hasLeft = false;
    for (const listener of this.listeners.change) listener();
    this.report(change);
  }

  private report({ primary, previousName, lostSince }: RecordedChange): void {
    const { logger } = this.settings;
    if (previousName !== null)
      logger.warn(
        { from: previousName, to: primary.name, term: primary.term },
        'the database server has changed',
      );
    if (lostSince !== null)
      logger.error(
        { server: primary.name, since: lostSince },
        'the database has lost commits that Spool confirmed',
      );
  }
}
