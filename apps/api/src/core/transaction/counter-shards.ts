import { counterShards } from '../../store/counters.js';

const shardsPerReplica = 16;

/**
 * Gives each running transaction of this replica its own shard of the counters, so that transactions wait for each
 * other's counter rows only when two replicas have drawn the same block of shards.
 */
export class CounterShards {
  private readonly firstShard: number;
  private readonly free: number[];

  /** `random` (0 to 1) draws this replica's block. */
  constructor(random: number) {
    this.firstShard = Math.floor(random * (counterShards / shardsPerReplica)) * shardsPerReplica;
    this.free = Array.from(
      { length: shardsPerReplica },
      (_, index) => this.firstShard + shardsPerReplica - 1 - index,
    );
  }

  /** Runs work with a shard. Beyond sixteen transactions at once some share the first. */
  async withShard<Result>(work: (shard: number) => Promise<Result>): Promise<Result> {
    const shard = this.free.pop();
    if (shard === undefined) return await work(this.firstShard);
    try {
      return await work(shard);
    } finally {
      this.free.push(shard);
    }
  }
}
