import { maxDelayMs } from '../../store/bookmarks/bookmarks.js';
import { pauseFactor } from '../../shared/time.js';
import type { Database } from '../../database/database.js';
import { inTurns } from '../../scheduler/turns.js';
import { findLapsed, type LapsedLease, type LeasePosition } from '../../store/leases/leases.js';
import { withLapseStopper } from '../../store/bookmarks/stoppers.js';
import { type Timed, timed } from '../../store/bookmarks/timed-reads.js';

/**
 * Searching counts as slow once `searches` searches in a row have each taken at least `ms`. One is not enough, because
 * a busy server can delay any search.
 */
const slow = { searches: 3, ms: 5 } as const;
/**
 * How long to skip measuring searches after one took less than `slow.ms`. Measuring a search costs two extra
 * statements.
 */
const untimedMs = 2_000;
/**
 * An incremental search overlaps the previous search by this much, because a lease can lapse before the transaction
 * that wrote it commits.
 */
const openCommitMs = 1_000;

/**
 * Finds lapsed leases. While an old database snapshot is open, the expiry index keeps an entry for every lease that has
 * ended, which makes a full search slow. In that case, most searches are incremental: they begin where the previous one
 * ended. A full search still runs at least every five seconds.
 */
export class LapseSearch {
  private slowSearches = 0;
  /** When the next search from the start of the index is due, by `performance.now()`. */
  private fromStartAtMs = 0;
  private timeAtMs = 0;
  /** The time up to which lapsed leases have been searched, by the database's clock. */
  private searchedUntilMs = 0;

  constructor(
    private readonly database: Database,
    private readonly pageSize: number,
  ) {}

  /** Pages of the lapsed leases. Queues take turns, and within a queue the lease that lapsed first comes first. */
  async *pages(): AsyncGenerator<LapsedLease[]> {
    const first = await this.firstPage();
    let lapsed = first.result;
    let last = lapsed.at(-1);
    while (lapsed.length >= this.pageSize) {
      const later = await this.readAllAfter(last);
      last = later.at(-1) ?? last;
      if (later.length > 0) lapsed = inTurns([...lapsed, ...later]);
      yield lapsed.splice(0, this.pageSize);
    }
    if (lapsed.length > 0) yield lapsed;
    this.searchedUntilMs = first.nowMs;
  }

  private async readAllAfter(position: LeasePosition | undefined): Promise<LapsedLease[]> {
    const lapsed: LapsedLease[] = [];
    for (let after = position; after !== undefined;) {
      const { result: page } = await this.read(after);
      lapsed.push(...page);
      after = page[this.pageSize - 1];
    }
    return lapsed;
  }

  get isSlow(): boolean {
    return this.slowSearches >= slow.searches;
  }

  private async firstPage(): Promise<Timed<LapsedLease[]>> {
    const startedAtMs = performance.now();
    if (this.isSlow && startedAtMs < this.fromStartAtMs)
      return await this.read({ expiresAtMs: Math.max(0, this.searchedUntilMs - openCommitMs), key: '' });
    if (this.slowSearches === 0 && startedAtMs < this.timeAtMs) {
      const result = await this.database.read((sql) => findLapsed(sql, null, this.pageSize));
      return { result, tookMs: 0, nowMs: this.searchedUntilMs };
    }
    this.timeAtMs = startedAtMs + untimedMs;
    const page = await this.read(null);
    this.slowSearches = page.tookMs >= slow.ms ? this.slowSearches + 1 : 0;
    this.fromStartAtMs = startedAtMs + Math.min(maxDelayMs, pauseFactor * page.tookMs);
    return page;
  }

  private read(after: LeasePosition | null): Promise<Timed<LapsedLease[]>> {
    const { database, pageSize } = this;
    if (this.isSlow && after !== null)
      return database.readInTransaction((sql) =>
        withLapseStopper(sql, () => timed(sql, () => findLapsed(sql, after, pageSize))),
      );
    return database.read((sql) => timed(sql, () => findLapsed(sql, after, pageSize)));
  }
}
