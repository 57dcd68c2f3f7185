/** Reads the lanes of parked tasks (see `key-lanes.ts`) without a lock, for claims, the poller and forecasts. */
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy } from '../../shared/collections.js';
import {
  findParked,
  hasMoreParked,
  type Lane,
  type LaneRead,
  type ParkedEntry,
  waitRateOf,
} from '../../store/claim/lanes.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { LaneScan, LaneScans } from '../transaction/lane-scans.js';
import { exactTasks, type ScanFilter } from '../transaction/type-scans.js';
import { admit, type QueueRoom } from './rooms.js';

export const lanesPerPage = { first: 50, later: 1_000 } as const;
/** The result of a search through lanes is cached only if the search took at least this long. */
const slowReadMs = 5;

/** Reads the first page of a queue's lanes. Skips the lanes that are marked as blocked until a later time. */
export const findFirstLanes = ({ reader, queue }: QueueRoom, wanted: number): Promise<Lane[]> =>
  reader.findLanes({
    queueId: queue.id,
    after: firstPosition,
    entries: Math.max(wanted, lanesPerPage.first),
    waitRate: waitRateOf(queue),
  });

/**
 * Iterates in order over the lanes whose limit keys have room, in batches. The first batch has up to `wanted` lanes,
 * and the size then doubles. `onPage` is called with every page read from the database, including lanes without room,
 * once their keys' limits are loaded.
 */
export const openLanes = async function* (
  queueRoom: QueueRoom,
  firstLanes: readonly Lane[],
  wanted: number,
  onPage?: (lanes: readonly Lane[], page: number) => void,
): AsyncGenerator<Lane[]> {
  const { reader, queue } = queueRoom;
  let [lanes, entries, portion] = [firstLanes, Math.max(wanted, lanesPerPage.first), wanted];
  for (let page = 1; ; page += 1) {
    const open = [...(await admit(queueRoom, lanes))];
    onPage?.(lanes, page);
    for (; open.length > 0; portion *= 2) yield open.splice(0, portion);
    const after = lanes[entries - 1];
    if (after === undefined) return;
    entries = lanesPerPage.later;
    lanes = await reader.findLanes({ queueId: queue.id, after, entries, waitRate: waitRateOf(queue) });
  }
};

export interface ParkedSearch {
  readonly sql: Sql;
  readonly laneScans: LaneScans;
  readonly queueId: number;
  readonly filter: ScanFilter;
}

/**
 * A request to read a lane. It includes the position of the lane's first task, unless this transaction has changed the
 * lane.
 */
export type RankedRead = LaneRead & Partial<ReadyPosition>;

/** Finds the first parked tasks in each lane that match the filter. */
export const findParkedOfTypes = async (
  search: ParkedSearch,
  reads: readonly RankedRead[],
): Promise<ParkedEntry[]> => {
  const { sql, laneScans, queueId, filter } = search;
  const startedAtMs = performance.now();
  const known = laneScans.of(queueId, filter, startedAtMs);
  const needed = reads.flatMap((read) => {
    const scan = known?.get(read.limitKey);
    if (scan === undefined || (read.rank ?? Infinity) < scan.laneRank) return read;
    return scan.first === null ? [] : { from: scan.first, ...read };
  });
  const found = await findParked(sql, queueId, needed, filter);
  const nowMs = performance.now();
  const byLane = groupBy(found.toSorted(comparePositions), ({ limitKey }) => limitKey);
  const firstOf = ({ limitKey }: RankedRead): ParkedEntry | null => byLane.get(limitKey)?.[0] ?? null;
  const hasPassed = (read: RankedRead): boolean => firstOf(read)?.id !== (read.id ?? '');
  const scans = needed
    .filter((read) => read.rank !== undefined && hasPassed(read))
    .map((read): [string, LaneScan] => [read.limitKey, { laneRank: read.rank ?? 0, first: firstOf(read) }]);
  const spentMs = nowMs - startedAtMs;
  // Cache a slow search only if the queue has many parked tasks. A cached result can miss new tasks, which would then
  // run out of order.
  if (scans.length > 0 && spentMs >= slowReadMs && (await hasMoreParked(sql, queueId, exactTasks)))
    laneScans.keep(search, scans, { nowMs, spentMs });
  return found;
};
