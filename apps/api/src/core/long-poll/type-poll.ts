import type { ReadyPosition } from '@spool/thread-engine';
import { BoundedMap } from '../../shared/collections.js';
import { firstPosition, type ReadyStep, type SeenTypes } from '../../store/claim/ready-index.js';
import type { ReadyTypes } from '../../store/claim/ready-notices.js';
import { pauseFactor } from '../transaction/type-scans.js';

const stepEntries = 4_000;
const maxQueues = 1_000;

/** The scan of one queue. */
interface QueueScan {
  /** Where the next step of the scan begins. */
  position: ReadyPosition;
  /** The duration of this scan so far. */
  spentMs: number;
  /** No scan begins before this time. */
  nextAtMs: number;
  /** The highest rank seen so far, which is the position furthest back in the queue. */
  lastRank: number;
}

/**
 * Finds which task types are ready, for callers that filter by type. Each call scans one page of a queue's ready index.
 * A pause follows each full scan, so scanning takes about 5% of the time. Calls also check the end of the queue, even
 * during the pause, because most new tasks arrive there.
 */
export class TypePoll {
  private readonly scans = new BoundedMap<number, QueueScan>(maxQueues);

  /** Scans the next page of a queue with `read`, and returns the task types found. `now` is a clock in milliseconds. */
  async step(
    queueId: number,
    read: (step: ReadyStep) => Promise<SeenTypes>,
    now: () => number,
  ): Promise<ReadyTypes> {
    const scan = this.scanOf(queueId);
    const seen = new Map<string | null, number>();
    const readAfter = async (after: ReadyPosition): Promise<ReadyPosition | null> => {
      const { types, end, lastRank } = await read({ queueId, after, entries: stepEntries });
      for (const [type, rank] of types) seen.set(type, Math.min(rank, seen.get(type) ?? Infinity));
      scan.lastRank = Math.max(scan.lastRank, lastRank);
      return end;
    };
    const startedAtMs = now();
    const isScanning = startedAtMs >= scan.nextAtMs;
    if (!isScanning || scan.position !== firstPosition) await readAfter({ rank: scan.lastRank, id: '0' });
    if (!isScanning) return seen;
    // Reset `lastRank` for a new scan, because it may belong to a low-priority task that has since left the queue.
    if (scan.position === firstPosition) scan.lastRank = 0;
    const end = await readAfter(scan.position);
    scan.position = end ?? firstPosition;
    scan.spentMs += now() - startedAtMs;
    if (end !== null) return seen;
    scan.nextAtMs = now() + pauseFactor * scan.spentMs;
    scan.spentMs = 0;
    return seen;
  }

  private scanOf(queueId: number): QueueScan {
    const known = this.scans.get(queueId);
    if (known !== undefined) return known;
    const scan = { position: firstPosition, spentMs: 0, nextAtMs: 0, lastRank: 0 };
    this.scans.set(queueId, scan);
    return scan;
  }
}
