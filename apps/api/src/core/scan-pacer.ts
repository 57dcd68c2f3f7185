import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { Page } from '@spool/contracts';
import { CounterShards } from './transaction/counter-shards.js';

/** A scan pauses for this multiple of its run time. On a busy replica, scans thus use 10% of one connection's time. */
const restFactor = 9;
const maxRestMs = 3_000;

/**
 * Throttles long scans, so that they leave database capacity for workers. A scan pauses after a step only if a task
 * transaction is running at that moment, so scans slow down as the replica gets busier.
 */
@Injectable()
export class ScanPacer {
  private restsUntilMs = 0;

  constructor(private readonly shards: CounterShards) {}

  /** Returns how long to pause after a step. All scans' pauses add up, so several scans cause no more load than one. */
  restMsAfter(startedAtMs: number, nowMs = performance.now()): number {
    if (!this.shards.isInUse) return 0;
    const owedMs = Math.max(0, this.restsUntilMs - nowMs) + restFactor * (nowMs - startedAtMs);
    const restMs = Math.min(maxRestMs, owedMs);
    this.restsUntilMs = nowMs + restMs;
    return restMs;
  }

  /**
   * Awaits a page of search results. If the search ran out of time before filling the page, this pauses before
   * returning it, without holding a connection. First pages, last pages and full pages are never delayed.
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
