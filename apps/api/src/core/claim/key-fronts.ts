/** Reads the ring of lanes from the replica's cursor, and the first tasks of those lanes, for a deal (`dealing.ts`). */
import { comparePositions, type KeyBacklog, type ReadyPosition, splitRank } from '@spool/thread-engine';
import { groupBy, indexBy } from '../../shared/collections.js';
import { maxFrontEntries } from '../../store/claim/lane-fronts.js';
import { type Lane, ringFront, type RingPosition } from '../../store/claim/lanes.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import type { DealRequest } from './deal-request.js';
import { lanesPerPage, openLanes, readLanes, type LanePage } from './open-lanes.js';
import { admit } from './rooms.js';

const spareLanes = 10;
/** Up to this many lanes are read by a range each. */
const fewLanes = 3;

/** What a deal knows of one key's lane. */
export interface KeyFront extends RingPosition {
  /** Undefined until the walk through the ring has reached the lane. */
  readonly row?: Lane;
  /** The tasks that were read, and that match the deal's filter. */
  tasks: FoundEntry[];
  /** How many tasks were read in all, and the last of them. */
  read: number;
  after: ReadyPosition;
  hasMore: boolean;
  /** Whether the lane may have tasks that the deal's filter leaves out. */
  isFiltered: boolean;
}

const unread = (): Omit<KeyFront, keyof RingPosition> => ({
  tasks: [],
  read: 0,
  after: firstPosition,
  hasMore: true,
  isFiltered: false,
});

export class KeyFronts {
  readonly byKey = new Map<string, KeyFront>();
  /** Whether the walk has passed a lane whose key has no room. */
  hasRefused = false;
  /** The last lane that the walk has reached. Undefined once it has been round the whole ring. */
  frontier: RingPosition | undefined = ringFront;
  private walk: AsyncGenerator<Lane[]> | undefined;
  private hasMetOtherTypes = false;
  private readonly takenByKey: ReadonlyMap<string | null, readonly unknown[]>;

  constructor(
    private readonly request: DealRequest,
    private readonly skippedIds: ReadonlySet<string>,
  ) {
    this.takenByKey = groupBy(request.taken, ({ limitKey }) => limitKey);
    for (const lane of request.filled) this.byKey.set(lane.limitKey, { ...lane, ...unread() });
  }

  /** Sends the first reads of the ring at once, so that they share a packet with the caller's read of the main lane. */
  async start(): Promise<void> {
    const { request } = this;
    const { cache, queue, types, room, wanted, onPage } = request;
    const state = cache.rings.of(queue.id, types);
    const entries = Math.max(wanted + spareLanes, room.dependsOnKeys ? lanesPerPage.first : 0);
    const { cursor, longPriority: priority = -1 } = state;
    const round = cursor.get(priority);
    // In a long ring, the first page only has to show the most urgent priority.
    const [front, ahead] = await Promise.all([
      readLanes(request, ringFront, round === undefined || room.dependsOnKeys ? entries : 1),
      round && readLanes(request, { priority, ...round.after }, entries),
      admit(request, request.filled),
    ]);
    const isLong = ({ lanes }: LanePage): boolean => lanes.length >= entries;
    state.longPriority = isLong(front) || (ahead && isLong(ahead)) ? front.lanes[0]?.priority : undefined;
    this.walk = openLanes(request, front, wanted, {
      types,
      ring: { cursor, entries, ahead },
      countRead: () => this.count(({ read, hasMore }) => read > 0 || !hasMore),
      countFound: () => this.count(({ tasks }) => tasks.length > 0),
      onPage: (lanes) => {
        this.hasRefused ||= lanes.some(({ limitKey }) => room.ofKey(limitKey) === 0);
        onPage?.(lanes);
      },
    });
  }

  /** Goes on to the next lanes of the ring. */
  async walkOn(): Promise<void> {
    const next = await this.walk?.next();
    const rows = next?.done === false ? next.value : [];
    this.frontier = rows.at(-1);
    for (const row of rows) {
      const { limitKey, place, priority } = row;
      const known = this.byKey.get(limitKey) ?? { priority, ...unread() };
      this.byKey.set(limitKey, {
        ...known,
        limitKey,
        place,
        priority: Math.min(priority, known.priority),
        row,
      });
    }
  }

  /** Each key's tasks that may start, in its lane and in the main lane. */
  backlogs(inMainLane: ReadonlyMap<string, readonly FoundEntry[]>): KeyBacklog<FoundEntry>[] {
    const { room, wanted, refusedKeys = [] } = this.request;
    for (const [limitKey, [first = firstPosition]] of inMainLane) {
      if (this.byKey.has(limitKey)) continue;
      // The key may have a lane that the walk has not reached. Without one, it stands at the start of the ring.
      const hasMore = this.frontier !== undefined;
      this.byKey.set(limitKey, { limitKey, place: 0, priority: priorityOf(first), ...unread(), hasMore });
    }
    return [...this.byKey.values()].flatMap((front) => {
      const { limitKey, place, hasMore } = front;
      const allowed = Math.min(wanted, room.ofKey(limitKey) - (this.takenByKey.get(limitKey)?.length ?? 0));
      if (allowed <= 0 || refusedKeys.includes(limitKey)) return [];
      const { known, priority } = merged(front, inMainLane.get(limitKey));
      const tasks = known.filter(({ id }) => !this.skippedIds.has(id)).slice(0, allowed);
      return {
        limitKey,
        place,
        tasks,
        unread: hasMore ? { priority, count: allowed - tasks.length } : undefined,
      };
    });
  }

  /** Reads further tasks of these lanes. One task more than is needed tells whether the claim empties its lane. */
  async read(needed: ReadonlyMap<string, number>, filter: ReadyFilter): Promise<void> {
    // Where lanes turn out to have nothing, reading only as many as are needed would take many round trips.
    const isSparse = this.count(({ tasks, hasMore }) => tasks.length === 0 && !hasMore) > fewLanes;
    const untried = isSparse
      ? [...this.byKey.values()].filter(({ read, hasMore }) => read === 0 && hasMore)
      : [];
    const counts = new Map([...untried.map(({ limitKey }) => [limitKey, 1] as const), ...needed]);
    const reads = [...counts].flatMap(([limitKey, count]) => {
      const front = this.byKey.get(limitKey);
      if (front === undefined) return [];
      // A lane may begin with thousands of locked or expired tasks, so the reads grow with what was skipped.
      const skipped = front.tasks.filter(({ id }) => this.skippedIds.has(id)).length;
      return { front, entries: count + skipped + 1 };
    });
    await Promise.all(reads.map(({ front, entries }) => this.readLane(front, entries, filter, reads.length)));
  }

  private async readLane(
    front: KeyFront,
    entries: number,
    filter: ReadyFilter,
    lanes: number,
  ): Promise<void> {
    const { reader, queue, cache, types } = this.request;
    const { limitKey, read } = front;
    const { isPurgeBehind } = cache.bookmarks;
    // Most callers accept every task of their queue, and only a read without a filter can show that a lane is empty.
    const isPlain = !this.hasMetOtherTypes && !front.isFiltered && filter.skipsSuspects !== true;
    const isLookup = isPlain && lanes > fewLanes && read + entries <= maxFrontEntries && !isPurgeBehind;
    const after = read === 0 && isPurgeBehind ? this.startOf(front) : front.after;
    const range = { queueId: queue.id, lane: limitKey, after, entries };
    const isWhole = isLookup || (isPlain && read === 0);
    const found = await (isLookup
      ? reader.readFront({ queueId: queue.id, limitKey, entries: read + entries })
      : reader.search({ ...range, filter: isWhole ? {} : { ...filter, refusedKeys: undefined } }));
    const matching = found.filter(({ type }) => types?.has(type) ?? true);
    this.hasMetOtherTypes ||= matching.length < found.length;
    front.isFiltered ||= !isWhole || matching.length < found.length;
    front.tasks = isLookup ? matching : [...front.tasks, ...matching];
    front.read = isLookup ? found.length : read + found.length;
    front.hasMore = front.read === read + entries;
    front.after = found.at(-1) ?? front.after;
  }

  /** No task of a lane is before its stored position, so a read from there skips deleted entries (ADR 49). */
  private startOf({ row, limitKey }: KeyFront): ReadyPosition {
    if (row === undefined || this.request.filled.some((lane) => lane.limitKey === limitKey))
      return firstPosition;
    return { rank: row.rank, id: String(BigInt(row.id) - 1n) };
  }

  private count(isCounted: (front: KeyFront) => boolean): number {
    return [...this.byKey.values()].filter(isCounted).length;
  }
}

const priorityOf = ({ rank }: ReadyPosition): number => splitRank(rank).priority;

/**
 * Merges a key's tasks in the main lane into those of its lane, as far as the lane has been read. No other task of the
 * key is more urgent than `priority`.
 */
const merged = (
  front: KeyFront,
  inMainLane: readonly FoundEntry[] = [],
): { readonly known: readonly FoundEntry[]; readonly priority: number } => {
  const { tasks, after, hasMore } = front;
  const ofLane = after === firstPosition ? front.priority : priorityOf(after);
  if (inMainLane.length === 0) return { known: tasks, priority: ofLane };
  const isKnown = (task: FoundEntry): boolean => !hasMore || comparePositions(task, after) <= 0;
  const next = inMainLane.find((task) => !isKnown(task));
  // A task that was parked between the two reads is in both.
  const known = indexBy([...tasks, ...inMainLane.filter(isKnown)], ({ id }) => id);
  return {
    known: [...known.values()].sort(comparePositions),
    priority: Math.min(ofLane, next === undefined ? Infinity : priorityOf(next)),
  };
};
