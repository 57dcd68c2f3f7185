import { BlockedConnections } from './blocked-connections.js';
import { Marks } from './marks.js';

/** How long a queue keeps its separate transactions after it last needed them. */
export const separatedMs = 5_000;

/** The queues whose calls would hold up those of other queues on this replica, and so get transactions of their own. */
export class SeparatedQueues extends Marks {
  readonly connections: BlockedConnections;

  constructor(poolSize: number) {
    super();
    this.connections = new BlockedConnections(poolSize);
  }

  override add(queueName: string, forMs = separatedMs): void {
    super.add(queueName, forMs);
  }
}
