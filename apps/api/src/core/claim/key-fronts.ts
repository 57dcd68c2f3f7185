/** Reads the ring of lanes from the replica's cursor, and the first tasks of those lanes, for a deal (`dealing.ts`). */
import { comparePositions, type KeyBacklog } from '@spool/thread-engine';
import { indexBy } from '../../shared/collections.js';
import { type Lane, ringFront, type RingPosition } from '../../store/claim/lanes.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import type { DealRequest } from './deal-request.js';
import { KeyFront, LaneReads, priorityOf } from './lane-reads.js';
import { lanesPerPage, openLanes, readLanes } from './open-lanes.js';
import { admit } from './rooms.js';

const spareLanes = 10;
/** Up to this many lanes are read by a range each. */
const fewLanes = 3;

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
    this.takenByKey = Map.groupBy(request.taken, ({ limitKey }) => limitKey);
    for (const lane of request.filled) this.frontOf(lane);
  }

  /** Sends the first read of the ring at once, so that it shares a packet with the caller's read of the main lane. */
  async start(): Promise<void> {
    const { request } = this;
    const { cache, queue, types, room, wanted, onPage } = request;
    const entries = Math.max(wanted + spareLanes, room.dependsOnKeys ? lanesPerPage.first : 0);
    const [front] = await Promise.all([
      readLanes(request, ringFront, entries),
      admit(request, request.filled),
    ]);
    this.walk = openLanes(request, front, wanted, {
      types,
      ring: { cursor: cache.rings.of(queue.id, types).cursor, entries },
      countRead: () => this.count(({ tasks, isFiltered }) => tasks.length > 0 || isFiltered),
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

  /** Reads as many further tasks of these lanes as `needed` says. */
  async read(
    needed: ReadonlyMap<string, number>,
    inMainLane: ReadonlyMap<string, unknown>,
    filter: ReadyFilter,
  ): Promise<void> {
    const { cache, queue, types } = this.request;
    // Among the lanes of other types, reading only as many as are needed would take many round trips.
    const isSparse = this.count(({ isInVain }) => isInVain) > fewLanes;
    const untried = isSparse ? [...this.byKey.values()].filter(({ isRead }) => !isRead) : [];
    const counts = new Map([...untried.map(({ limitKey }) => [limitKey, 1] as const), ...needed]);
    const reads = new LaneReads(this.request, filter, {
      isMany: counts.size > fewLanes && !cache.bookmarks.isPurgeBehind,
      hasMetOtherTypes: this.hasMetOtherTypes,
      checksEnd: cache.rings.of(queue.id, types).hasShortLanes,
      skippedIds: this.skippedIds,
    });
    const reading = Array.from(counts, async ([limitKey, count]) => {
      const front = this.byKey.get(limitKey);
      if (front?.hasMore !== true) return;
      const isCertain = needed.has(limitKey) && !inMainLane.has(limitKey);
      const { tasks, hasMore, isLocked, isFiltered } = await reads.read(front, count, isCertain);
      const matching = types === undefined ? tasks : tasks.filter(({ type }) => types.has(type));
      this.hasMetOtherTypes ||= matching.length < tasks.length;
      front.isFiltered ||= isFiltered || matching.length < tasks.length;
      front.tasks = front.isRead ? union(front.tasks, matching) : matching;
      front.after = tasks.at(-1) ?? front.after;
      [front.isRead, front.hasMore, front.isLocked] = [true, hasMore, isLocked];
    });
    await Promise.all(reading);
  }

  private frontOf({ limitKey, place, priority }: RingPosition): KeyFront {
    const front = this.byKey.get(limitKey) ?? new KeyFront(limitKey, place, priority);
    this.byKey.set(limitKey, front);
    return front;
  }

  private count(isCounted: (front: KeyFront) => boolean): number {
    return [...this.byKey.values()].filter(isCounted).length;
  }
}

/** A task can be in both lists, for example if it was parked between their reads. */
const union = (left: readonly FoundEntry[], right: readonly FoundEntry[]): FoundEntry[] =>
  [...indexBy([...left, ...right], ({ id }) => id).values()].sort(comparePositions);

/**
 * Merges a key's tasks in the main lane into those of its lane, as far as the lane has been read. No other task of the
 * key is more urgent than `priority`.
 */
const merged = (
  front: KeyFront,
  inMainLane: readonly FoundEntry[] = [],
): { readonly known: readonly FoundEntry[]; readonly priority: number } => {
  const { tasks, after, hasMore, unreadPriority: ofLane } = front;
  if (inMainLane.length === 0) return { known: tasks, priority: ofLane };
  const isKnown = (task: FoundEntry): boolean => !hasMore || comparePositions(task, after) <= 0;
  const next = inMainLane.find((task) => !isKnown(task));
  return {
    known: union(tasks, inMainLane.filter(isKnown)),
    priority: Math.min(ofLane, next === undefined ? Infinity : priorityOf(next)),
  };
};
