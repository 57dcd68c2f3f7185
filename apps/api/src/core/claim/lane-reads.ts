/** Reads further tasks of lanes for a deal (`key-fronts.ts`): many short fronts by lookups, and others by ranges. */
import { comparePositions, type ReadyPosition, splitRank } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { type Front, type FrontRead, maxFront } from '../../store/claim/lane-fronts.js';
import type { Lane, RingPosition } from '../../store/claim/lanes.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import { fewTypes } from '../../store/claim/ready-search.js';
import type { DealRequest } from './deal-request.js';

export const priorityOf = ({ rank }: ReadyPosition): number => splitRank(rank).priority;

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

  /** Whether the lane's first tasks are not for this deal, and it has no others that are as urgent. */
  get isInVain(): boolean {
    const [first] = this.tasks;
    return this.isFiltered && (first === undefined || priorityOf(first) > this.priority);
  }

  /** No unread task of the lane is more urgent than this. */
  get unreadPriority(): number {
    return this.after === firstPosition ? this.priority : priorityOf(this.after);
  }
}

interface Circumstances {
  /** Whether so many lanes are read that lookups are cheaper than ranges. */
  readonly isMany: boolean;
  readonly hasMetOtherTypes: boolean;
  /** Among long lanes, the lookup of a lane's end is left out. The next visit finds such a lane empty. */
  readonly checksEnd: boolean;
  readonly skippedIds: ReadonlySet<string>;
}

/** The reads of one round trip. */
export class LaneReads {
  private readonly ofAllTypes: FrontRead;
  private readonly byType: FrontRead;
  private readonly withoutType: FrontRead;

  constructor(
    private readonly request: DealRequest,
    private readonly filter: ReadyFilter,
    private readonly circumstances: Circumstances,
  ) {
    const skipsExpired = filter.skipsExpired === true;
    this.ofAllTypes = { skipsExpired, types: 'all', locks: request.locks };
    this.byType = { skipsExpired, types: 'named' };
    this.withoutType = { skipsExpired, types: 'none' };
  }

  /** Reads `count` tasks. `isCertain` means that the deal takes them, if they are as urgent as it expects. */
  async read(
    front: KeyFront,
    count: number,
    isCertain: boolean,
  ): Promise<Front & { readonly isFiltered: boolean }> {
    const { isMany, hasMetOtherTypes } = this.circumstances;
    const { types, skipsSuspects, skipsExpired = false, expiryMarginMs = 0 } = this.filter;
    const isPlain = skipsSuspects !== true && expiryMarginMs === 0;
    const isLookup =
      isPlain && isMany && count <= maxFront.entries && front.tasks.length <= maxFront.excludedIds;
    // Most callers accept every task of their queue, and only a read of all types can show that a lane is empty.
    if (isPlain && !hasMetOtherTypes && !front.isFiltered && (isLookup || !front.isRead)) {
      const reading = isLookup
        ? this.lookUp(front, count, isCertain)
        : this.readRange(front, count, { skipsExpired });
      return { isFiltered: false, ...(await reading) };
    }
    const reading =
      isLookup && types !== undefined && types.list.length <= fewTypes
        ? this.lookUpTypes(front, count, types.list)
        : this.readRange(front, count, { ...this.filter, refusedKeys: undefined });
    return { isFiltered: true, ...(await reading) };
  }

  private lookUp(
    { limitKey, tasks, unreadPriority }: KeyFront,
    entries: number,
    isCertain: boolean,
  ): Promise<Front> {
    const { reader, queue, locks } = this.request;
    return reader.readFront({
      read: this.ofAllTypes,
      queueId: queue.id,
      limitKey,
      entries,
      excludedIds: idsOf(tasks),
      checksEnd: this.circumstances.checksEnd,
      priority: isCertain && locks !== undefined ? unreadPriority : undefined,
    });
  }

  private async lookUpTypes(
    front: KeyFront,
    entries: number,
    types: readonly (string | null)[],
  ): Promise<Front> {
    const { reader, queue } = this.request;
    const { limitKey } = front;
    const excludedIds = idsOf(front.tasks);
    const found = await Promise.all(
      types.map((type) =>
        reader.readFront({
          read: type === null ? this.withoutType : this.byType,
          queueId: queue.id,
          limitKey,
          type,
          entries,
          excludedIds,
          checksEnd: false,
        }),
      ),
    );
    const tasks = found.flatMap((one) => one.tasks).sort(comparePositions);
    return { tasks: tasks.slice(0, entries), hasMore: tasks.length >= entries, isLocked: false };
  }

  /**
   * Reads one task more than is needed, which tells whether the claim empties the lane. A lane may begin with thousands
   * of locked tasks, so the reads grow with what was skipped.
   */
  private async readRange(front: KeyFront, count: number, filter: ReadyFilter): Promise<Front> {
    const { reader, queue, cache } = this.request;
    const skipped = front.tasks.filter(({ id }) => this.circumstances.skippedIds.has(id)).length;
    const entries = count + 1 + skipped;
    const after = !front.isRead && cache.bookmarks.isPurgeBehind ? this.startOf(front) : front.after;
    const tasks = await reader.search({ queueId: queue.id, lane: front.limitKey, after, entries, filter });
    return { tasks, hasMore: tasks.length === entries, isLocked: false };
  }

  /** No task of a lane is before its stored position, so a read from there skips deleted entries (ADR 49). */
  private startOf({ row, limitKey }: KeyFront): ReadyPosition {
    if (row === undefined || this.request.filled.some((lane) => lane.limitKey === limitKey))
      return firstPosition;
    return { rank: row.rank, id: String(BigInt(row.id) - 1n) };
  }
}
