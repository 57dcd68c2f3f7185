import { minuteMs } from '../../shared/time.js';
import { type AttemptCounts, otherWorkers, type WorkerCounts } from '../../store/leases/worker-attempts.js';

/**
 * The maximum number of workers that are counted individually, per queue and minute. The limit is needed because some
 * callers send a new worker id with every call.
 */
const mostWorkers = 1_000;

type Counts = Record<keyof AttemptCounts, number>;

/** Counts each worker's completed and failed attempts in memory, until the replica stores the counts. */
export class WorkerTally {
  /** Counts by queue id and worker id. Entries stay until the minute ends, so `mostWorkers` applies per minute. */
  private readonly byQueue = new Map<number, Map<string, Counts>>();
  private minute = 0;

  addAll(added: readonly WorkerCounts[]): void {
    for (const { queueId, workerId, completed, failed } of added) {
      const counts = this.of(queueId, workerId);
      counts.completed += completed;
      counts.failed += failed;
    }
  }

  /** Returns the counts, and starts again from zero. */
  take(nowMs: number): WorkerCounts[] {
    const taken: WorkerCounts[] = [];
    for (const [queueId, workers] of this.byQueue)
      for (const [workerId, counts] of workers) {
        if (counts.completed + counts.failed === 0) continue;
        taken.push({ queueId, workerId, ...counts });
        workers.set(workerId, { completed: 0, failed: 0 });
      }
    const minute = Math.floor(nowMs / minuteMs);
    if (minute !== this.minute) this.byQueue.clear();
    this.minute = minute;
    return taken;
  }

  private of(queueId: number, workerId: string): Counts {
    const workers = this.byQueue.get(queueId) ?? new Map<string, Counts>();
    const key = workers.size < mostWorkers || workers.has(workerId) ? workerId : otherWorkers;
    let counts = workers.get(key);
    if (counts === undefined) {
      counts = { completed: 0, failed: 0 };
      this.byQueue.set(queueId, workers.set(key, counts));
    }
    return counts;
  }
}
