/** Counts the ready tasks of a queue's paused and limited keys. */
import type { Sql } from '../../../database/pipelined-session.js';
import {
  countOf,
  estimateRestricted,
  type GroupRow,
  hasBacklog,
  keyOf,
  type MainLane,
  pageRows,
} from './ready-sample.js';
import { type Restricted, restricts } from './restricted-keys.js';

const countRestrictedParked = `
  SELECT /* scan: index entries, up to a limit */ COUNT(*) AS tasks FROM (SELECT 1 FROM overrides o FORCE INDEX (PRIMARY)
    STRAIGHT_JOIN tasks t FORCE INDEX (tasks_ready) ON t.queue_id = o.queue_id AND t.lane = o.limit_key
    WHERE o.queue_id = ? AND ${restricts} AND t.ready_at <= NOW(3) LIMIT ${pageRows}) r`;

const countParked = async (sql: Sql, queueId: number, { values }: Restricted): Promise<number> => {
  const [row] = await sql.rows<Pick<GroupRow, 'tasks'>>(countRestrictedParked, [queueId, ...values]);
  return Number(row?.tasks ?? 0);
};

/** What earlier statements have found in a queue. */
interface Found {
  readonly ready: number;
  readonly main: MainLane;
  /** The number of tasks whose keys are neither paused nor limited. */
  readonly others: number;
  readonly hasAllOthers: boolean;
}

interface Count {
  readonly count: number;
  readonly isEstimate: boolean;
}

/** The most tasks that the restricted keys can have, or an estimate if too many tasks are unread. */
const countAtMost = async (
  sql: Sql,
  queueId: number,
  restricted: Restricted,
  { ready, main, hasAllOthers, seen }: Found & { readonly seen: number },
): Promise<Count> => {
  const { restricted: inMainLane, endsInBacklog } = main;
  if (seen < pageRows && !endsInBacklog) return { count: seen, isEstimate: false };
  if (hasAllOthers) return { count: ready, isEstimate: false };
  // The unread tasks of a limited key may well have room, unless the key is known to have a backlog.
  const byKey = Map.groupBy(inMainLane, keyOf);
  const withBacklog = [...restricted.keys].filter(
    ([key, one]) =>
      one.isPause || one.laneSinceMs !== undefined || hasBacklog(one, countOf(byKey.get(key) ?? [])),
  );
  const keys = new Set(withBacklog.map(([key]) => key));
  const ofOtherKeys = countOf(inMainLane.filter((group) => !keys.has(keyOf(group))));
  if (keys.size === 0) return { count: ofOtherKeys, isEstimate: false };
  const { count, isEstimate } = await estimateRestricted(sql, queueId, ready, keys);
  return { count: Math.max(Math.min(seen, pageRows), count + ofOtherKeys), isEstimate };
};

/**
 * Subtracts the other tasks from the ready ones. The two numbers come from different moments, so the difference is off
 * in a busy queue. The result therefore stays within what was read of the restricted keys themselves.
 */
export const countRestricted = async (
  sql: Sql,
  queueId: number,
  restricted: Restricted,
  found: Found,
): Promise<Count> => {
  const inMainLane = countOf(found.main.restricted);
  // Both bounds need the tasks only up to one page.
  const parked = inMainLane < pageRows ? await countParked(sql, queueId, restricted) : 0;
  // A task that was parked between the two reads is in both numbers. Beyond one page, `inMainLane` is a sample.
  const atLeast = Math.min(pageRows, Math.max(inMainLane, parked));
  const atMost = await countAtMost(sql, queueId, restricted, { ...found, seen: inMainLane + parked });
  return { ...atMost, count: Math.max(atLeast, Math.min(atMost.count, found.ready - found.others)) };
};
