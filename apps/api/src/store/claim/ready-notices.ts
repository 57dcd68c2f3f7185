import { splitRank } from '@spool/thread-engine';
import { priorities } from './ready-index.js';

/** A task's type, or undefined if the transaction has not read the type. */
type NoticedType = string | null | undefined;

/** The types of the tasks that became eligible. */
export type ReadyTypes = ReadonlySet<NoticedType>;

/**
 * The {@link ReadyTypes} value to use when existing tasks of any type may have become claimable, for example because
 * their queue was resumed.
 */
export const everyType: ReadyTypes = new Set([undefined]);

/** The tasks that a transaction has added to the ready index, and has not claimed itself. */
export class ReadyNotices {
  /** Map from queue id to rank to task types. Tasks are keyed by rank because a new task has no id yet. */
  private readonly byQueue = new Map<number, Map<number, NoticedType[]>>();

  get queueIds(): Iterable<number> {
    return this.byQueue.keys();
  }

  has(queueId: number): boolean {
    return this.byQueue.has(queueId);
  }

  add(queueId: number, type: NoticedType, rank: number): void {
    const byRank = this.byQueue.get(queueId) ?? new Map<number, NoticedType[]>();
    const types = byRank.get(rank) ?? [];
    types.push(type);
    this.byQueue.set(queueId, byRank.set(rank, types));
  }

  /** Removes the tasks that the transaction has claimed, so that its commit wakes no caller for them. */
  remove(queueId: number, claimed: readonly { readonly type: string | null; readonly rank: number }[]): void {
    const byRank = this.byQueue.get(queueId);
    if (byRank === undefined) return;
    for (const { type, rank } of claimed) {
      const types = byRank.get(rank) ?? [];
      const place = types.findLastIndex((noticed) => noticed === type || noticed === undefined);
      if (place >= 0) types.splice(place, 1);
      if (types.length === 0) byRank.delete(rank);
    }
    if (byRank.size === 0) this.byQueue.delete(queueId);
  }

  typesIn(queueId: number): ReadyTypes {
    return new Set([...(this.byQueue.get(queueId)?.values() ?? [])].flat());
  }

  /** Returns, per priority, the earliest time among the tasks added to a queue, or Infinity if none was added. */
  earliestIn(queueId: number): readonly number[] {
    const earliestMs = priorities.map(() => Infinity);
    for (const rank of this.byQueue.get(queueId)?.keys() ?? []) {
      const { priority, eligibleAtMs } = splitRank(rank);
      earliestMs[priority] = Math.min(eligibleAtMs, earliestMs[priority] ?? Infinity);
    }
    return earliestMs;
  }
}
