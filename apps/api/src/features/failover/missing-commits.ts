import type { Logger } from 'pino';
import type { Sql } from '../../database/pipelined-session.js';
import { systemAuditContext } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { deleteMissingCommit, type MissingCommit } from '../../store/failover/missing-commits.js';
import {
  type ConfirmedCommit,
  hasMarkerOf,
  lockPrimary,
  readLostCommits,
  readServerIdentity,
  type ServerIdentity,
  storeLoss,
} from '../../store/failover/primary-server.js';

/** How long a missing commit may take to arrive. A promoted standby may still be applying what it has received. */
const arrivalMs = 10_000;

/** `since` is the time from which commits are lost. Null if this replica has decided nothing. */
type Verdict = 'arrived' | { readonly since: string } | null;

/** Deletes the row of a missing commit, and records the loss unless the commit has arrived. */
const decide = async (sql: Sql, missing: MissingCommit, seen: ServerIdentity): Promise<Verdict> => {
  // The connection is new, and the address may have moved since the check.
  const { server, isWritable } = await readServerIdentity(sql);
  if (server !== seen.server || !isWritable) return null;
  lockPrimary(sql);
  if (!(await deleteMissingCommit(sql, missing))) return null;
  if (missing.hasArrived || (await hasMarkerOf(sql, missing))) return 'arrived';
  storeLoss(sql, missing, missing.changedAtMs);
  const since = isoTime((await readLostCommits(sql))?.sinceMs ?? missing.atMs);
  recordAudit(sql, systemAuditContext('database.lose-commits'), {
    target: { type: 'database', id: null },
    reason: 'The database lacks changes that Spool has confirmed.',
    after: { server: seen.name, since },
  });
  return { since };
};

interface AwaitedCommit extends MissingCommit {
  /** By `performance.now()`. */
  readonly dueAtMs: number;
}

/**
 * Reports a missing commit as lost if it does not reach the new server in time. The wait avoids a false alarm, which
 * could not be withdrawn: all replicas share one record of the loss. The missing commits are stored, so any replica
 * can decide, also after a restart.
 */
export class MissingCommits {
  private awaited: readonly AwaitedCommit[] = [];

  constructor(private readonly logger: Logger) {}

  get isEmpty(): boolean {
    return this.awaited.length === 0;
  }

  /** Takes over the stored missing commits, as a check of the address has read them at the database's time `nowMs`. */
  update(stored: readonly MissingCommit[], nowMs: number): void {
    this.awaited = stored.map((missing) => {
      const known = this.awaited.find(({ marker }) => marker.equals(missing.marker));
      const waitMs = Math.min(arrivalMs, missing.changedAtMs + arrivalMs - nowMs);
      return {
        ...missing,
        // An arrival is remembered, because the marker of an old commit is soon pruned.
        hasArrived: missing.hasArrived || known?.hasArrived === true,
        dueAtMs: known?.dueAtMs ?? performance.now() + waitMs,
      };
    });
  }

  /** Begins the wait for a commit that this replica has just stored as missing. */
  add(commit: ConfirmedCommit, { name, nowMs }: ServerIdentity): void {
    this.update([...this.awaited, { ...commit, changedAtMs: nowMs, hasArrived: false }], nowMs);
    this.logger.warn(
      { server: name, committedAt: isoTime(commit.atMs), waitMs: arrivalMs },
      'the database lacks a commit that Spool confirmed; Spool reports a loss unless the commit arrives',
    );
  }

  async reportDue(
    seen: ServerIdentity,
    write: (work: (sql: Sql) => Promise<Verdict>) => Promise<Verdict>,
  ): Promise<void> {
    for (const missing of this.awaited) {
      if (!missing.hasArrived && performance.now() < missing.dueAtMs) continue;
      const verdict = await write((sql) => decide(sql, missing, seen));
      if (verdict === 'arrived') this.logger.info({ server: seen.name }, 'the missing commit has arrived');
      else if (verdict !== null)
        this.logger.error(
          { server: seen.name, ...verdict },
          'the database has lost commits that Spool confirmed',
        );
    }
  }
}
