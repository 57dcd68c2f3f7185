import { Injectable } from '@nestjs/common';
import { CounterShards } from '../../core/transaction/counter-shards.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { newHolder, renewBlock, takeFreeBlock } from '../../store/queues/shard-blocks.js';

/** A shard reservation is renewed after a third of its lifetime. */
const renewAfterMs = 20_000;

/**
 * Reserves a block of counter shards that no other replica uses, and renews the reservation while this replica changes
 * tasks. An idle replica writes nothing and may lose its block. It reserves another block when it has work again.
 */
@Injectable()
export class ReserveShards implements Job {
  readonly name = 'reserve-shards';
  readonly intervalMs = 1_000;
  private readonly holder = newHolder();
  private usesSeen = 0;
  private reservedAtMs: number | null = null;

  constructor(
    private readonly database: Database,
    private readonly shards: CounterShards,
  ) {}

  /** Starts the first run immediately, in the background, so that it does not delay startup. */
  listenForWork(start: () => void): void {
    start();
  }

  async run(nowMs = performance.now()): Promise<void> {
    const { shards, holder, reservedAtMs } = this;
    const isIdle = shards.uses === this.usesSeen;
    this.usesSeen = shards.uses;
    if (reservedAtMs !== null && (isIdle || nowMs - reservedAtMs < renewAfterMs)) return;
    const block = await this.database.writeWithoutWaking(async (sql) =>
      (await renewBlock(sql, shards.block, holder)) ? shards.block : await takeFreeBlock(sql, holder),
    );
    shards.block = block ?? shards.block;
    this.reservedAtMs = nowMs;
  }
}
