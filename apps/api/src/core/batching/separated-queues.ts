import { times } from '../../shared/timers.js';
import { BlockedConnections } from './blocked-connections.js';
import { Marks } from '../../shared/marks.js';

/** The queues whose calls would hold up those of other queues on this replica, and so get transactions of their own. */
export class SeparatedQueues extends Marks {
  readonly connections: BlockedConnections;

  constructor(poolSize: number) {
    super();
    this.connections = new BlockedConnections(poolSize);
  }

  override add(queueName: string, forMs = times.separatedMs): void {
    super.add(queueName, forMs);
  }
}

/** What a batcher must know of the replica's transactions. */
export interface Separation {
  readonly separated: SeparatedQueues;
  readonly spansQueues: boolean;
}
