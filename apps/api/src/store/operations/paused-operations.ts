import type { OperationAction } from '@spool/contracts';
import { hasDeaths } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { readOperationGroups } from './operation-groups.js';
import { readOperationCounts } from './operation-tasks.js';
import { attention, readCoveredQueues, restartByGroup } from './operations.js';

/** An operation that is waiting for an operator to resume it. */
export interface PausedOperation {
  readonly id: string;
  readonly action: OperationAction;
  readonly queues: readonly string[];
  readonly canary: number | null;
  readonly done: number;
  readonly pending: number;
  /** The number of tasks or threads that the operation could not process. */
  readonly failed: number;
  /** Restarted tasks that died again. */
  readonly failedAgain: number;
  /** Restarted tasks that were cancelled or deleted. */
  readonly removed?: number;
  /**
   * The `total` number of error groups, and how many are `stopped` because a canary task died. Set only if the
   * operation has `canaryPerGroup`.
   */
  readonly groups?: { readonly total: number; readonly stopped: number } | undefined;
  /**
   * The scheduled time of the operation's last restart, but not before its creation, because a task that held its
   * thread keeps its old time. This stands in for the time of the pause, which is not stored.
   */
  readonly lastActiveAtMs: number;
}

/**
 * The row limits of the query below. The index cannot tell paused operations from ended ones, so the query scans the
 * newest `most.idle` operations of either kind, and returns up to `most.paused` paused ones.
 */
const most = { idle: 2_000, paused: 100 } as const;
const selectPaused = `
  SELECT /* scan: the newest operations that need no job */ id, action, canary, total, done, failed, active_at
  FROM (SELECT id, action, state, canary, total, done, failed, GREATEST(COALESCE(last_restart_at, created_at), created_at) AS active_at
    FROM operations FORCE INDEX (operations_by_attention)
    WHERE attention = ${attention.none} ORDER BY id DESC LIMIT ${most.idle}) o
  WHERE state = 'paused' AND total > done + failed ORDER BY id DESC LIMIT ${most.paused}`;

interface PausedRow extends Pick<PausedOperation, 'id' | 'canary' | 'done' | 'failed'> {
  readonly action: OperationAction | typeof restartByGroup;
  readonly total: number;
  readonly active_at: Date;
}

/** The paused operations that have work left, newest first. */
export const readPausedOperations = async (sql: Sql): Promise<PausedOperation[]> => {
  const rows = await sql.rows<PausedRow>(selectPaused);
  const counts = await readOperationCounts(sql, idsOf(rows));
  const queues = await readCoveredQueues(sql, idsOf(rows));
  const groups = new Map<string, PausedOperation['groups']>();
  for (const { id } of rows.filter(({ action }) => action === restartByGroup)) {
    const all = await readOperationGroups(sql, id);
    groups.set(id, { total: all.length, stopped: all.filter((group) => hasDeaths([group])).length });
  }
  return rows.map(({ total, active_at, action, ...row }) => ({
    ...row,
    action: action === restartByGroup ? 'restart' : action,
    groups: groups.get(row.id),
    removed: counts.get(row.id)?.removed ?? 0,
    queues: queues.get(row.id) ?? [],
    pending: total - row.done - row.failed,
    failedAgain: (counts.get(row.id)?.failedAgainAlike ?? 0) + (counts.get(row.id)?.failedAgainAnew ?? 0),
    lastActiveAtMs: active_at.getTime(),
  }));
};
