import { changeTo, type Primary } from '@spool/thread-engine';
import { DatabaseUnavailable } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { systemAuditContext } from '../../shared/caller.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { storeMissingCommit } from '../../store/failover/missing-commits.js';
import {
  type ConfirmedCommit,
  lacksCommit,
  lockPrimary,
  type ServerFacts,
  storePrimary,
} from '../../store/failover/primary-server.js';
import { raiseIds } from '../../store/failover/raise-ids.js';

/** The server that this replica writes to. */
export interface OwnPrimary extends Primary {
  readonly name: string;
  /**
   * The value to which the AUTO_INCREMENT counters were raised at the last switch of servers. It is kept in memory as a
   * lower bound for the next switch. The next server may have lost the stored value, and its clock, from which the new
   * value is computed, may be behind.
   */
  readonly firstId: bigint;
}

export interface Departure {
  readonly from: OwnPrimary | null;
  /** The server that the replica has decided to change to. */
  readonly to: string;
  /** The replica's last commit that changed a user's data. */
  readonly lastUserCommit: ConfirmedCommit | null;
  readonly readFacts: (sql: Sql) => Promise<ServerFacts>;
  readonly raisesIds: boolean;
}

export interface RecordedChange {
  readonly primary: OwnPrimary;
  /** The name of the server that Spool wrote to before. Null if the replica is starting and the server is unchanged. */
  readonly previousName: string | null;
  /** The replica's last commit of user data, if the new server lacks that commit. Otherwise null. */
  readonly missing: ConfirmedCommit | null;
}

/**
 * Records a change of server, before the first write to that server. Replicas take turns under a lock, so only the
 * first replica raises the id counters.
 */
export const recordChange = async (sql: Sql, departure: Departure): Promise<RecordedChange> => {
  const { from, lastUserCommit: commit, raisesIds } = departure;
  lockPrimary(sql);
  const seen = await departure.readFacts(sql);
  if (seen.server !== departure.to || !seen.isWritable)
    throw new DatabaseUnavailable('The database server is changing: try again shortly.');
  const { kind, primary } = changeTo(from, seen);
  const previousName = from?.name ?? (kind === 'raise' ? seen.storedName : null);
  let firstId = from !== null && from.firstId > seen.firstId ? from.firstId : seen.firstId;
  if (kind === 'raise') {
    if (raisesIds) firstId = await raiseIds(sql, firstId, Math.max(seen.nowMs, Date.now()));
    recordAudit(sql, systemAuditContext('database.change-server'), {
      target: { type: 'database', id: null },
      before: { server: previousName },
      after: { server: seen.name, firstId: raisesIds ? String(firstId) : null },
    });
  }
  if (kind !== 'join') storePrimary(sql, primary, seen.name, firstId);
  const missing = commit !== null && (await lacksCommit(sql, commit)) ? commit : null;
  if (missing !== null) storeMissingCommit(sql, missing, seen.nowMs);
  return { primary: { ...primary, name: seen.name, firstId }, previousName, missing };
};
