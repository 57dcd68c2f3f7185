/** Walks through the ring of lanes (see `key-lanes.ts`) without a lock, for deals, the poller and notes. */
import { isInRound, type Round } from '@spool/thread-engine';
import {
  compareInRing,
  type Lane,
  ringFront,
  type RingPosition,
  waitRateOf,
} from '../../store/claim/lanes.js';
import { type KeySearch, keySearches } from '../../store/claim/parked-keys.js';
import { firstPosition, type WantedTypes } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import { admit, type QueueRoom } from './rooms.js';

export const lanesPerPage = { first: 50, later: 1_000, growth: 3 } as const;

/** A walk looks early for the lanes of its types once it has read this many lanes in vain, and more are left. */
const fewLanes = 3;
/** The complete search is worth its cost once a walk has read this many lanes, and few of them had a task. */
const sparse = { lanes: 20, lanesPerFound: 8 } as const;

/** The lanes that follow `after` in the ring. */
export interface LanePage {
  readonly after: RingPosition;
  readonly lanes: readonly Lane[];
  readonly hasMore: boolean;
}

interface RingWalk {
  readonly cursor: ReadonlyMap<number, Round>;
  /** The size of a first page. */
  readonly entries: number;
}

interface LaneWalk {
  readonly types?: WantedTypes | undefined;
  /** Without this, the walk begins at the start of the ring. */
  readonly ring?: RingWalk;
  /** In how many lanes the caller has looked for its types. Omit this if it does so in every lane at once. */
  readonly countRead?: () => number;
  /** In how many lanes the caller has found a task so far. Omit this if the first such lane ends the walk. */
  readonly countFound?: () => number;
  /** Called with every page, including the lanes without room, once their keys' limits are loaded. */
  readonly onPage?: (lanes: readonly Lane[]) => void;
}

/** Reads a page of a queue's ring, or of the lanes of `keys`. Skips the lanes that wait until a later time. */
export const readLanes = async (
  { reader, queue }: QueueRoom,
  after: RingPosition,
  entries: number,
  keys?: readonly string[],
): Promise<LanePage> => {
  const step = { queueId: queue.id, after, entries, waitRate: waitRateOf(queue), keys };
  const lanes = keys?.length === 0 ? [] : await reader.findLanes(step);
  return { after, lanes, hasMore: lanes.length === entries };
};

type PageReader = (after: RingPosition, entries: number) => Promise<LanePage>;

/** Yields the lanes from `first` on, as long as `isWanted` holds. Returns the rest of the last page. */
const lanesWhile = async function* (
  first: LanePage,
  isWanted: (lane: Lane) => boolean,
  read: PageReader,
  { entries: firstEntries }: RingWalk,
): AsyncGenerator<readonly Lane[], LanePage> {
  for (let page = first; ;) {
    const { lanes, hasMore } = page;
    const end = lanes.findIndex((lane) => !isWanted(lane));
    yield end < 0 ? lanes : lanes.slice(0, end);
    const last = lanes.at(-1);
    if (end >= 0 || !hasMore || last === undefined)
      return { ...page, lanes: end < 0 ? [] : lanes.slice(end) };
    page = await read(
      last,
      Math.max(firstEntries, Math.min(lanesPerPage.later, lanesPerPage.growth * lanes.length)),
    );
  }
};

/** Yields each lane once: for each priority, the rest of the cursor's round, and then the others from the start. */
const pagesInRing = async function* (
  front: LanePage,
  read: PageReader,
  ring: RingWalk,
): AsyncGenerator<readonly Lane[]> {
  const pageAfter = async (start: LanePage, after: RingPosition): Promise<LanePage> => {
    if (!start.hasMore)
      return { after, lanes: start.lanes.filter((lane) => compareInRing(lane, after) > 0), hasMore: false };
    return await read(after, ring.entries);
  };
  for (let start = front; ;) {
    const priority = start.lanes[0]?.priority;
    if (priority === undefined) return;
    const round = ring.cursor.get(priority);
    const hasPriority = (lane: Lane): boolean => lane.priority === priority;
    const isAhead = (lane: Lane): boolean =>
      round !== undefined && hasPriority(lane) && isInRound(round, lane);
    if (round !== undefined)
      yield* lanesWhile(await pageAfter(start, { priority, ...round.after }), isAhead, read, ring);
    const others = lanesWhile(start, hasPriority, read, ring);
    let next = await others.next();
    for (; next.done !== true; next = await others.next()) yield next.value.filter((lane) => !isAhead(lane));
    start = next.value;
  }
};

/**
 * Iterates over the lanes whose limit keys have room, in batches. The first batch has up to `portion` lanes, and each
 * further batch twice as many. The walk may leave out the lanes that have no task of `types`.
 */
export const openLanes = async function* (
  queueRoom: QueueRoom,
  front: LanePage,
  portion: number,
  { types, ring = { cursor: new Map(), entries: lanesPerPage.first }, ...walk }: LaneWalk = {},
): AsyncGenerator<Lane[]> {
  const { reader, queue, room } = queueRoom;
  let [size, searched, given, pages] = [portion, -1, 0, 0];
  let keys: ReadonlySet<string> | undefined;
  let ofKeys: LanePage | undefined;
  const { countRead = () => given, countFound = () => 0 } = walk;
  const isSparse = (): boolean => countRead() >= Math.max(sparse.lanes, sparse.lanesPerFound * countFound());
  const isOftenInVain = (): boolean => countRead() - countFound() >= Math.max(fewLanes, 2 * countFound());
  /** Limits the walk to the lanes that have tasks of its types, if this search can list those lanes. */
  const narrow = async (search: KeySearch): Promise<void> => {
    if (types === undefined || keys !== undefined || searched >= keySearches.indexOf(search)) return;
    searched = keySearches.indexOf(search);
    const found = await reader.findParkedKeys(queue.id, types, search);
    keys = found && new Set(found);
  };
  const read: PageReader = async (after, entries) => {
    pages += 1;
    if (types !== undefined && isOftenInVain()) await narrow(isSparse() ? 'complete' : 'thorough');
    if (keys === undefined) return await readLanes(queueRoom, after, entries);
    // No index has these lanes in the order of the ring, so a read of one page would cost as much as this one.
    ofKeys ??= await readLanes(queueRoom, ringFront, keys.size, [...keys]);
    const lanes = ofKeys.lanes.filter((lane) => compareInRing(lane, after) > 0).slice(0, entries);
    return { after, lanes, hasMore: lanes.length === entries };
  };
  const mayHaveTypes = ({ limitKey }: Lane): boolean => keys?.has(limitKey) ?? true;
  for await (const lanes of pagesInRing(front, read, ring)) {
    await admit(queueRoom, lanes);
    walk.onPage?.(lanes);
    let left = lanes.filter((lane) => room.ofKey(lane.limitKey) > 0 && mayHaveTypes(lane));
    for (; left.length > 0; size *= 2) {
      const batch = left.splice(0, size);
      yield batch;
      given += batch.length;
      if (types !== undefined && left.length > fewLanes && isOftenInVain())
        await narrow(pages > 0 && isSparse() ? 'complete' : 'quick');
      left = left.filter(mayHaveTypes);
    }
  }
};

/** Reads the first `depth` tasks of each lane that match the filter. The result is unsorted. */
export const findParked = async (
  { reader, queue }: QueueRoom,
  lanes: readonly { readonly limitKey: string }[],
  filter: ReadyFilter = {},
  depth = 1,
): Promise<FoundEntry[]> => {
  const search = { queueId: queue.id, after: firstPosition, entries: depth, filter };
  return (
    await Promise.all(lanes.map(({ limitKey }) => reader.search({ ...search, lane: limitKey })))
  ).flat();
};
