import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { Page } from '@spool/contracts';
import { CounterShards } from './transaction/counter-shards.js';

/** On a replica that is always busy, scans take a tenth of the time of one connection. */
const restFactor = 9;
const maxRestMs = 3_000;

/**
 * Lets long scans rest, so that they leave the database to the workers. A step rests only if a transaction is running
 * when it ends. The busier the replica is, the more steps therefore rest.
 */
@Injectable()
export class ScanPacer {
  private restsUntilMs = 0;

  constructor(private readonly shards: CounterShards) {}

  /** The rests of all scans add up, so several scans take no more from the workers than one. */
  restMsAfter(startedAtMs: number, nowMs = performance.now()): number {
    if (!this.shards.isInUse) return 0;
    const owedMs = Math.max(0, this.restsUntilMs - nowMs) + restFactor * (nowMs - startedAtMs);
    const restMs = Math.min(maxRestMs, owedMs);
    this.restsUntilMs = nowMs + restMs;
    return restMs;
  }

  /**
   * Rests after a search that ran out of time, while it holds no connection. A first, full or last page never waits.
   */
  async pace<Found extends Page<unknown>>(
    { cursor, limit }: { readonly cursor?: string | undefined; readonly limit: number },
    search: Promise<Found>,
  ): Promise<Found> {
    const startedAtMs = performance.now();
    const page = await search;
    if (cursor !== undefined && page.nextCursor !== null && page.items.length < limit)
      await pause(this.restMsAfter(startedAtMs));
    return page;
  }
}
