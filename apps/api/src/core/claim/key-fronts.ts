/** Reads the ring of lanes from the replica's cursor, and the first tasks of those lanes, for a deal (`dealing.ts`). */
import { comparePositions, type KeyBacklog, type ReadyPosition, splitRank } from '@spool/thread-engine';
import { groupBy, idsOf, indexBy } from '../../shared/collections.js';
import { maxFront } from '../../store/claim/lane-fronts.js';
import { type Lane, ringFront, type RingPosition } from '../../store/claim/lanes.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import type { RingState } from '../replica/ring-states.js';
import type { DealRequest } from './deal-request.js';
import { lanesPerPage, openLanes, readLanes, type LanePage } from './open-lanes.js';
import { admit } from './rooms.js';

const spareLanes = 10;
/** Up to this many lanes are read by a range each. */
const fewLanes = 3;

/** What a deal knows of one key's lane. */
export class KeyFront implements RingPosition {
  /** Undefined until the walk through the ring has reached the lane. */
  row: Lane | undefined;
  /** The tasks that were read and match the deal's filter, in queue order. */
  tasks: FoundEntry[] = [];
  isRead = false;
  /** The last task that was read. */
  after = firstPosition;
  hasMore = true;
  /** Whether the lane may have tasks that the deal's filter leaves out. */
  isFiltered = false;

  constructor(
    readonly limitKey: string,
    public place: number,
    public priority: number,
  ) {}
}

interface LaneRead {
  readonly count: number;
  /** Whether many other lanes are read too. */
  readonly isMany: boolean;
  readonly locked: readonly ReadyPosition[];
}

export class KeyFronts {
  readonly byKey = new Map<string, KeyFront>();
  /** Whether the walk has passed a lane whose key has no room. */
  hasRefused = false;
  /** The last lane that the walk has reached. Undefined once it has been round the whole ring. */
  frontier: RingPosition | undefined = ringFront;
  private walk: AsyncGenerator<Lane[]> | undefined;
  private hasMetOtherTypes = false;
  private readonly state: RingState;
  private readonly takenByKey: ReadonlyMap<string | null, readonly unknown[]>;

  constructor(
    private readonly request: DealRequest,
    private readonly skippedIds: ReadonlySet<string>,
  ) {
    this.state = request.cache.rings.of(request.queue.id, request.types);
    this.takenByKey = groupBy(request.taken, ({ limitKey }) => limitKey);
    for (const lane of request.filled) this.frontOf(lane);
  }

  /** Sends the first reads of the ring at once, so that they share a packet with the caller's read of the main lane. */
  async start(): Promise<void> {
    const { request, state } = this;
    const { types, room, wanted, onPage } = request;
    const entries = Math.max(wanted + spareLanes, room.dependsOnKeys ? lanesPerPage.first : 0);
    const { cursor, longPriority: priority = -1 } = state;
    const round = cursor.get(priority);
    // The start of a long ring has the deleted rows of all lanes that were closed lately, so it is read only when needed.
    const only = round === undefined || room.dependsOnKeys ? {} : { beforePriority: priority };
    const [first, ahead] = await Promise.all([
      readLanes(request, ringFront, entries, only),
      round && readLanes(request, { priority, ...round.after }, entries),
      admit(request, request.filled),
    ]);
    const isPartial = only.beforePriority !== undefined;
    const front = isPartial ? await afterUrgent(request, first, priority, entries) : first;
    const isLong = front.unreadPriority === undefined ? front.hasMore : ahead?.hasMore === true;
    state.longPriority = isLong ? (front.unreadPriority ?? front.lanes[0]?.priority) : undefined;
    this.walk = openLanes(request, front, wanted, {
      types,
      ring: { cursor, entries, ahead },
      countRead: () => this.count(({ isRead, hasMore }) => isRead || !hasMore),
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
      const front = this.frontOf(row);
      front.row = row;
      front.place = row.place;
      front.priority = Math.min(front.priority, row.priority);
    }
  }

  /** Each key's tasks that may start, in its lane and in the main lane. */
  backlogs(inMainLane: ReadonlyMap<string, readonly FoundEntry[]>): KeyBacklog<FoundEntry>[] {
    const { room, wanted, refusedKeys = [] } = this.request;
    for (const [limitKey, [first = firstPosition]] of inMainLane) {
      if (this.byKey.has(limitKey)) continue;
      // The key may have a lane that the walk has not reached. Without one, it stands at the start of the ring.
      this.frontOf({ limitKey, place: 0, priority: priorityOf(first) }).hasMore = this.frontier !== undefined;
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

  /** Reads further tasks of these lanes. `locked` has the tasks that are known to be locked, by limit key. */
  async read(
    needed: ReadonlyMap<string, number>,
    locked: ReadonlyMap<string | null, readonly ReadyPosition[]>,
    filter: ReadyFilter,
  ): Promise<void> {
    // Where lanes turn out to have nothing, reading only as many as are needed would take many round trips.
    const isSparse = this.count(({ tasks, hasMore }) => tasks.length === 0 && !hasMore) > fewLanes;
    const untried = isSparse
      ? [...this.byKey.values()].filter(({ isRead, hasMore }) => !isRead && hasMore)
      : [];
    const counts = new Map([...untried.map(({ limitKey }) => [limitKey, 1] as const), ...needed]);
    const isMany = counts.size > fewLanes;
    const reads = Array.from(counts, async ([limitKey, count]) => {
      const front = this.byKey.get(limitKey);
      if (front !== undefined)
        await this.readLane(front, { count, isMany, locked: locked.get(limitKey) ?? [] }, filter);
    });
    await Promise.all(reads);
  }

  /** One task more than is needed tells whether the claim empties the lane. Among long lanes, that lookup is left out. */
  private async readLane(
    front: KeyFront,
    { count, isMany, locked }: LaneRead,
    filter: ReadyFilter,
  ): Promise<void> {
    const { reader, queue, cache, types } = this.request;
    const { limitKey, isRead, tasks } = front;
    const { isPurgeBehind } = cache.bookmarks;
    // Most callers accept every task of their queue, and only a read without a filter can show that a lane is empty.
    const isPlain = !this.hasMetOtherTypes && !front.isFiltered && filter.skipsSuspects !== true;
    const excludedIds = idsOf([...tasks, ...locked]);
    const isLookup =
      isPlain &&
      isMany &&
      !isPurgeBehind &&
      count < maxFront.entries &&
      excludedIds.length <= maxFront.excludedIds;
    const isWhole = isLookup || (isPlain && !isRead);
    // A lane may begin with thousands of locked or expired tasks, so the reads grow with what was skipped.
    const skipped = locked.length + tasks.filter(({ id }) => this.skippedIds.has(id)).length;
    const entries = count + (isLookup ? Number(this.state.hasShortLanes) : skipped + 1);
    const found = await (isLookup
      ? reader.readFront({ queueId: queue.id, limitKey, entries, excludedIds })
      : reader.search({
          queueId: queue.id,
          lane: limitKey,
          after: !isRead && isPurgeBehind ? this.startOf(front) : front.after,
          entries,
          filter: isWhole ? {} : { ...filter, refusedKeys: undefined },
        }));
    const matching = types === undefined ? found : found.filter(({ type }) => types.has(type));
    this.hasMetOtherTypes ||= matching.length < found.length;
    front.isFiltered ||= !isWhole || matching.length < found.length;
    front.tasks = isRead
      ? [...indexBy([...tasks, ...matching], ({ id }) => id).values()].sort(comparePositions)
      : matching;
    front.isRead = true;
    front.hasMore = found.length === entries;
    front.after = found.at(-1) ?? front.after;
  }

  private frontOf({ limitKey, place, priority }: RingPosition): KeyFront {
    const front = this.byKey.get(limitKey) ?? new KeyFront(limitKey, place, priority);
    this.byKey.set(limitKey, front);
    return front;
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

/** The start of the ring, after a read of only the lanes that are more urgent than `priority`. */
const afterUrgent = (
  request: DealRequest,
  urgent: LanePage,
  priority: number,
  entries: number,
): Promise<LanePage> =>
  urgent.lanes.length > 0
    ? readLanes(request, ringFront, entries)
    : Promise.resolve({ ...urgent, hasMore: true, unreadPriority: priority });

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
