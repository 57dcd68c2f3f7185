import { BlockedConnections } from './blocked-connections.js';

/** How long a queue stays separated after the last reason for that. */
export const separatedMs = 5_000;
const sweepFrom = 1_000;

/** Names that are forgotten after a time. */
export class Marks {
  private readonly untilMs = new Map<string, number>();
  private sweepAt = sweepFrom;

  add(name: string, forMs = separatedMs): void {
    if (this.untilMs.size >= this.sweepAt) {
      for (const known of this.untilMs.keys()) this.has(known);
      this.sweepAt = sweepFrom + 2 * this.untilMs.size;
    }
    this.untilMs.set(name, Math.max(performance.now() + forMs, this.untilMs.get(name) ?? 0));
  }

  has(name: string): boolean {
    const untilMs = this.untilMs.get(name);
    if (untilMs === undefined) return false;
    if (performance.now() < untilMs) return true;
    this.untilMs.delete(name);
    return false;
  }
}

/** The queues whose calls would hold up those of other queues on this replica, and so get transactions of their own. */
export class SeparatedQueues extends Marks {
  readonly connections: BlockedConnections;

  constructor(poolSize: number) {
    super();
    this.connections = new BlockedConnections(poolSize);
  }
}
