import { isJoinOver } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { readJoinTotals } from './join-counts.js';
import { findJoinsWaitingForDead, type JoinRecord } from './joins.js';

/** An open join that has no live tasks left, but still waits for tasks in the DLQ (J3). */
export interface BlockedJoin extends Pick<JoinRecord, 'id' | 'name' | 'queueId' | 'createdAtMs'> {
  readonly inDlq: number;
}

const oldestOpenJoins = 1_000;

export const readBlockedJoins = async (sql: Sql): Promise<BlockedJoin[]> => {
  const joins = await findJoinsWaitingForDead(sql, oldestOpenJoins);
  const totals = await readJoinTotals(sql, idsOf(joins));
  return joins.flatMap((join) => {
    const { live = 0, inDlq = 0 } = totals.get(join.id) ?? {};
    return live > 0 || isJoinOver({ ...join, live, inDlq }) ? [] : { ...join, inDlq };
  });
};
