import type { Logger } from 'pino';
import type { Sql } from '../../database/pipelined-session.js';
import { systemAuditContext } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  type ConfirmedCommit,
  hasMarkerOf,
  readLostCommits,
  storeLoss,
} from '../../store/failover/primary-server.js';

/** A confirmed commit that was missing on the new database server when the replica switched to that server. */
export interface MissingCommit {
  readonly commit: ConfirmedCommit;
  readonly server: string;
  /** When the replica switched servers, by the database's clock. */
  readonly changedAtMs: number;
}

/** How long a missing commit may take to arrive. A promoted standby may still be applying what it has received. */
const arrivalMs = 10_000;

/**
 * Records a commit as lost, and returns the time from which commits are missing. Returns null if the commit has arrived
 * after all.
 */
const recordLoss = async (
  sql: Sql,
  { commit, server, changedAtMs }: MissingCommit,
): Promise<string | null> => {
  if (await hasMarkerOf(sql, commit)) return null;
  storeLoss(sql, commit, changedAtMs);
  const since = isoTime((await readLostCommits(sql))?.sinceMs ?? commit.atMs);
  recordAudit(sql, systemAuditContext('database.lose-commits'), {
    target: { type: 'database', id: null },
    reason: 'The database lacks changes that Spool has confirmed.',
    after: { server, since },
  });
  return since;
};

/**
 * Reports a missing commit as lost if it does not reach the new server in time. The wait avoids a false alarm, which
 * could not be withdrawn: all replicas share one record of the loss.
 */
export class MissingCommits {
  private readonly dueAtMs = new Map<MissingCommit, number>();

  constructor(private readonly logger: Logger) {}

  get isEmpty(): boolean {
    return this.dueAtMs.size === 0;
  }

  add(missing: MissingCommit): void {
    this.dueAtMs.set(missing, performance.now() + arrivalMs);
    this.logger.warn(
      { server: missing.server, committedAt: isoTime(missing.commit.atMs), waitMs: arrivalMs },
      'the database lacks a commit that Spool confirmed; Spool reports a loss unless the commit arrives',
    );
  }

  async reportDue(
    write: (work: (sql: Sql) => Promise<string | null>) => Promise<string | null>,
  ): Promise<void> {
    for (const [missing, dueAtMs] of this.dueAtMs) {
      if (performance.now() < dueAtMs) continue;
      const since = await write((sql) => recordLoss(sql, missing));
      this.dueAtMs.delete(missing);
      const { server } = missing;
      if (since === null) this.logger.info({ server }, 'the missing commit has arrived');
      else this.logger.error({ server, since }, 'the database has lost commits that Spool confirmed');
    }
  }
}
