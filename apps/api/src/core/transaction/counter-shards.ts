import { blockCount, shardsPerBlock } from '../../store/queues/shard-blocks.js';

/**
 * Each queue's counters are spread over several rows, called shards. A replica uses one block of shards, and this class
 * gives each running transaction its own shard from that block. Transactions then contend for counter rows only if two
 * replicas use the same block.
 */
export class CounterShards {
  /**
   * The block of shards that this replica uses. It may change at any time, and a running transaction keeps its shard.
   */
  block: number;
  /** How many transactions have asked for a shard. */
  uses = 0;
  private readonly freeOffsets = Array.from(
    { length: shardsPerBlock },
    (_, index) => shardsPerBlock - 1 - index,
  );

  /** `random` (0 to 1) picks the initial block, which is used until the replica finds a free block. */
  constructor(random: number) {
    this.block = Math.floor(random * blockCount);
  }

  /** Whether a transaction on tasks is running. */
  get isInUse(): boolean {
    return this.freeOffsets.length < shardsPerBlock;
  }

  /** Runs work with a free shard. If all sixteen are in use, the work shares the first shard. */
  async withShard<Result>(work: (shard: number) => Promise<Result>): Promise<Result> {
    this.uses += 1;
    const firstShard = this.block * shardsPerBlock;
    const offset = this.freeOffsets.pop();
    if (offset === undefined) return await work(firstShard);
    try {
      return await work(firstShard + offset);
    } finally {
      this.freeOffsets.push(offset);
    }
  }
}
