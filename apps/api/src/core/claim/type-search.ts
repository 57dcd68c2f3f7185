import type { ReadyPosition } from '@spool/thread-engine';
import { firstPosition, type ReadyStep, type SeenTypes } from '../../store/ready-index.js';
import type { ReadyTypes } from '../transaction/notifier.js';
import { pauseFactor } from '../transaction/type-walks.js';

const stepEntries = 4_000;
const maxQueues = 1_000;

/** The search of one queue. */
interface QueueSearch {
  /** Where the next step of the walk begins. */
  position: ReadyPosition;
  /** The duration of this walk so far. */
  spentMs: number;
  /** No walk begins before this time. */
  nextAtMs: number;
  /** The last rank of a task that was seen. */
  lastRank: number;
}

/**
 * Finds the types of ready tasks, for callers who wait for some types. It walks the ready index of a queue, one step a
 * call, and rests after each walk, so that a walk of any length is a twentieth of the load. Meanwhile it looks behind the
 * last task that it saw, which is where most tasks arrive.
 */
export class TypeSearch {
  private readonly searches = new Map<number, QueueSearch>();

  /** Takes a step in a queue with `read`; returns the types that it saw. `now` returns milliseconds. */
  async step(
    queueId: number,
    read: (step: ReadyStep) => Promise<SeenTypes>,
    now: () => number,
  ): Promise<ReadyTypes> {
    const search = this.searchOf(queueId);
    const seen = new Map<string | null, number>();
    const look = async (after: ReadyPosition): Promise<ReadyPosition | null> => {
      const { types, end, lastRank } = await read({ queueId, after, entries: stepEntries });
      for (const [type, rank] of types) seen.set(type, Math.min(rank, seen.get(type) ?? Infinity));
      search.lastRank = Math.max(search.lastRank, lastRank);
      return end;
    };
    const startedAtMs = now();
    const isWalking = startedAtMs >= search.nextAtMs;
    if (!isWalking || search.position !== firstPosition) await look({ rank: search.lastRank, id: '0' });
    if (!isWalking) return seen;
    // The last task of the walk before may have been less urgent than all that are left.
    if (search.position === firstPosition) search.lastRank = 0;
    const end = await look(search.position);
    search.position = end ?? firstPosition;
    search.spentMs += now() - startedAtMs;
    if (end !== null) return seen;
    search.nextAtMs = now() + pauseFactor * search.spentMs;
    search.spentMs = 0;
    return seen;
  }

  private searchOf(queueId: number): QueueSearch {
    const known = this.searches.get(queueId);
    if (known !== undefined) return known;
    if (this.searches.size >= maxQueues) this.searches.clear();
    const search = { position: firstPosition, spentMs: 0, nextAtMs: 0, lastRank: 0 };
    this.searches.set(queueId, search);
    return search;
  }
}
