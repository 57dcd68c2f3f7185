/**
 * Finds the tasks that a queue with limit keys hands out next (R20, ADR 37).
 *
 * The engine's `deal` treats tasks that have not been read like the others. Wherever it deals such a task, this class
 * reads more: of the main lane, of the ring, or of single lanes. It ends when it has read all that was dealt.
 */
import { deal, type Dealt, type KeyBacklog } from '@spool/thread-engine';
import type { FoundEntry, ReadyFilter } from '../../store/claim/ready-ranges.js';
import type { DealRequest } from './deal-request.js';
import { KeyFronts } from './key-fronts.js';
import { MainFront } from './main-front.js';

/** How often a deal may read lanes or further pages of the main lane in a shared transaction. */
const maxSharedReads = 8;

export type DealtTask = Dealt<FoundEntry> & { readonly task: FoundEntry };

export class Dealing {
  main: MainFront;
  keys: KeyFronts;
  private readonly request: DealRequest;
  private readonly skippedIds: Set<string>;
  private reads = 0;

  constructor(given: DealRequest) {
    const request = (this.request = { ...given });
    this.skippedIds = new Set(request.taken.map(({ id }) => id));
    this.main = new MainFront(request, this.skippedIds);
    this.keys = new KeyFronts(request, this.skippedIds);
  }

  /** Returns the next tasks in the order in which they start. There are fewer than wanted only if no more may start. */
  async next(filter: ReadyFilter): Promise<DealtTask[]> {
    const { cache, queue, types, wanted } = this.request;
    const { cursor } = cache.rings.of(queue.id, types);
    for (;;) {
      if (this.main.pages === 0) await this.readMainLane(filter);
      const beyond = this.beyondFrontier();
      const backlogs = [...this.keys.backlogs(this.main.byKey), ...beyond];
      const dealt = deal(this.main.backlog, backlogs, cursor, wanted);
      if (dealt.every(isRead)) return dealt;
      const unread = dealt.filter((one) => !isRead(one));
      if (unread.some(({ key }) => key === beyond[0])) await this.keys.walkOn();
      else if (unread.some(({ key }) => key === null)) await this.readMainLane(filter);
      else await this.readLanes(unread, filter);
    }
  }

  /** Makes later deals longer. Their tasks are not certain to be taken, so their reads lock nothing. */
  lengthen(wanted: number): void {
    Object.assign(this.request, { wanted, locks: undefined });
  }

  /** Leaves these tasks out of later deals, for example because another transaction has locked them. */
  skip(tasks: readonly FoundEntry[]): void {
    for (const { id } of tasks) this.skippedIds.add(id);
    // The main lane was read on the assumption that these tasks can start.
    if (this.main.hasSkippedKeys && tasks.some((task) => this.isUnparked(task)))
      this.main = new MainFront(this.request, this.skippedIds);
  }

  isSkipped(id: string): boolean {
    return this.skippedIds.has(id);
  }

  /** Whether a task with a key was found in the main lane. */
  isUnparked({ id, limitKey }: FoundEntry): boolean {
    return this.main.byKey.get(limitKey ?? '')?.some((task) => task.id === id) === true;
  }

  /** Stands for the lanes that the walk has not reached. No key lies between it and the frontier. */
  private beyondFrontier(): KeyBacklog<FoundEntry>[] {
    if (this.keys.frontier === undefined) return [];
    const { priority, place, limitKey } = this.keys.frontier;
    return [{ place, limitKey: `${limitKey}\0`, tasks: [], unread: { priority, count: 1 } }];
  }

  /** The lanes are always read after the main lane, so that a task that is being parked is found in one of them (R20). */
  private async readMainLane(filter: ReadyFilter): Promise<void> {
    this.countRead();
    this.keys = new KeyFronts(this.request, this.skippedIds);
    const reading = this.main.readMore(filter);
    // A search for several types can take further round trips, so the ring cannot follow it in the same packet.
    if ((this.request.types?.list.length ?? 0) > 1) await reading;
    await Promise.all([reading, this.keys.start()]);
    await this.keys.walkOn();
  }

  private async readLanes(unread: readonly Dealt<FoundEntry>[], filter: ReadyFilter): Promise<void> {
    this.countRead();
    const needed = new Map<string, number>();
    for (const { key } of unread)
      if (key !== null) needed.set(key.limitKey, (needed.get(key.limitKey) ?? 0) + 1);
    await this.keys.read(needed, this.main.byKey, filter);
  }

  private countRead(): void {
    this.reads += 1;
    if (this.reads > maxSharedReads) this.request.requireOwnTransaction();
  }
}

const isRead = (dealt: Dealt<FoundEntry>): dealt is DealtTask => dealt.task !== undefined;
