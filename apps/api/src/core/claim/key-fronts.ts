/** Reads the ring of lanes from the replica's cursor, and the first tasks of those lanes, for a deal (`dealing.ts`). */
import { comparePositions, type KeyBacklog, type ReadyPosition, splitRank } from '@spool/thread-engine';
import { groupBy, idsOf, indexBy } from '../../shared/collections.js';
import { type Front, maxFront } from '../../store/claim/lane-fronts.js';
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
  /** Whether other claims have locked all of the lane's tasks. */
  isLocked = false;

  constructor(
    readonly limitKey: string,
    public place: number,
    public priority: number,
  ) {}

  /** No unread task of the lane is more urgent than this. */
  get unreadPriority(): number {
    return this.after === firstPosition ? this.priority : priorityOf(this.after);
  }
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
    const { cache, types } = this.request;
    // Among the lanes of other types, reading only as many as are needed would take many round trips.
    const untried =
      this.countInVain() > fewLanes ? [...this.byKey.values()].filter(({ isRead }) => !isRead) : [];
    const counts = new Map([...untried.map(({ limitKey }) => [limitKey, 1] as const), ...needed]);
    // Most callers accept every task of their queue, and only a read without a filter can show that a lane is empty.
    const isPlain = !this.hasMetOtherTypes && filter.skipsSuspects !== true;
    const isMany = counts.size > fewLanes && !cache.bookmarks.isPurgeBehind;
    const reads = Array.from(counts, async ([limitKey, count]) => {
      const front = this.byKey.get(limitKey);
      if (front?.hasMore !== true) return;
      const isShort = count <= maxFront.entries && front.tasks.length <= maxFront.excludedIds;
      const isLookup = isPlain && isMany && isShort && !front.isFiltered;
      const isWhole = isLookup || (isPlain && !front.isRead);
      const isCertain = isWhole && needed.has(limitKey) && !inMainLane.has(limitKey);
      const { tasks, hasMore, isLocked } = await (isLookup
        ? this.lookUp(front, count, isCertain)
        : this.readRange(front, count, isCertain, isWhole ? {} : { ...filter, refusedKeys: undefined }));
      const matching = types === undefined ? tasks : tasks.filter(({ type }) => types.has(type));
      this.hasMetOtherTypes ||= matching.length < tasks.length;
      front.isFiltered ||= !isWhole || matching.length < tasks.length;
      front.tasks = front.isRead ? union(front.tasks, matching) : matching;
      front.after = tasks.at(-1) ?? front.after;
      [front.isRead, front.hasMore, front.isLocked] = [true, hasMore, isLocked];
    });
    await Promise.all(reads);
  }

  /** Among long lanes, the lookup of the lane's end is left out. The next visit finds such a lane empty. */
  private lookUp(front: KeyFront, entries: number, isCertain: boolean): Promise<Front> {
    const { reader, queue, locks } = this.request;
    return reader.readFront({
      queueId: queue.id,
      limitKey: front.limitKey,
      entries,
      excludedIds: idsOf(front.tasks),
      checksEnd: this.state.hasShortLanes,
      locks,
      priority: isCertain && locks !== undefined ? front.unreadPriority : undefined,
    });
  }

  /**
   * A long read locks exactly the tasks that are needed. A short one reads a task more, which tells whether the claim
   * empties the lane. A lane may begin with thousands of locked or
   * expired tasks, so the reads grow with what was skipped.
   */
  private async readRange(
    front: KeyFront,
    count: number,
    isCertain: boolean,
    given: ReadyFilter,
  ): Promise<Front> {
    const { reader, queue, cache, locks } = this.request;
    const isLocking = isCertain && locks !== undefined && count > maxFront.entries;
    const filter = isLocking ? { locking: { locks, priority: front.unreadPriority } } : given;
    const entries = isLocking
      ? count
      : count + 1 + front.tasks.filter(({ id }) => this.skippedIds.has(id)).length;
    const after = !front.isRead && cache.bookmarks.isPurgeBehind ? this.startOf(front) : front.after;
    const tasks = await reader.search({ queueId: queue.id, lane: front.limitKey, after, entries, filter });
    return { tasks, hasMore: tasks.length === entries, isLocked: false };
  }

  /** How many lanes had only tasks that the deal's filter leaves out. */
  private countInVain(): number {
    return this.count(({ tasks, isFiltered }) => tasks.length === 0 && isFiltered);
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

/** A task can be in both lists, for example if it was parked between their reads. */
const union = (left: readonly FoundEntry[], right: readonly FoundEntry[]): FoundEntry[] =>
  [...indexBy([...left, ...right], ({ id }) => id).values()].sort(comparePositions);

const priorityOf = ({ rank }: ReadyPosition): number => splitRank(rank).priority;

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
