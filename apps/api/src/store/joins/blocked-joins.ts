import { countAbandoned, isJoinBlocked } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { noJoinTotals, readJoinTotals } from './join-counts.js';
import { findJoinsWaitingForDead, type JoinRecord } from './joins.js';

/** An open join that has no live tasks left, but whose tasks have not all completed (J3). */
export interface BlockedJoin extends Pick<JoinRecord, 'id' | 'name' | 'queueId' | 'createdAtMs'> {
  readonly inDlq: number;
  readonly abandoned: number;
}

const oldestOpenJoins = 1_000;

export const readBlockedJoins = async (sql: Sql): Promise<BlockedJoin[]> => {
  const joins = await findJoinsWaitingForDead(sql, oldestOpenJoins);
  const totals = await readJoinTotals(sql, idsOf(joins));
  return joins
    .map((join) => ({ ...join, ...(totals.get(join.id) ?? noJoinTotals) }))
    .filter(isJoinBlocked)
    .map((join) => ({ ...join, abandoned: countAbandoned(join) }));
};
