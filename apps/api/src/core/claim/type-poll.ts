import type { ReadyPosition } from '@spool/thread-engine';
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
  /** The last rank of a task that was seen. */
  lastRank: number;
}

/**
 * Finds the types of ready tasks, for callers who wait for some types. It scans the ready index of a queue, one step a
 * call, and rests after each scan, so that a scan of any length is a twentieth of the load. Meanwhile it reads behind the
 * last task that it saw, which is where most tasks arrive.
 */
export class TypePoll {
  private readonly scans = new Map<number, QueueScan>();

  /** Takes a step in a queue with `read`; returns the types that it saw. `now` returns milliseconds. */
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
    // The last task of the scan before may have been less urgent than all that are left.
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
    if (this.scans.size >= maxQueues) this.scans.clear();
    const scan = { position: firstPosition, spentMs: 0, nextAtMs: 0, lastRank: 0 };
    this.scans.set(queueId, scan);
    return scan;
  }
}
