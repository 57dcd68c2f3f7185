import type { ReadyTask } from '../../store/claim/ready-index.js';
import type { QueueRecord } from '../../store/queues/queues.js';

/** All tasks that a transaction is about to make eligible, with the queues and the time that it read under its locks. */
export interface UnwrittenTasks {
  readonly tasks: readonly ReadyTask[];
  readonly queues: readonly QueueRecord[];
  readonly nowMs: number;
}

/** The steps of an early claim (`claim/early-claim.ts`) that run while tasks change. It is passed down as `early`. */
export interface EarlyChoice {
  /** Call this in the packet that takes the locks, after the read of the clock. */
  read(): Promise<void>;
  /** Returns the ids of the tasks that the caller must write as claimed. */
  choose(unwritten: UnwrittenTasks): Promise<ReadonlySet<string>>;
}
