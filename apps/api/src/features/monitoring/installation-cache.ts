import { Injectable } from '@nestjs/common';
import type { HealthProblem } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Caller } from '../../shared/caller.js';
import { withDeadline } from '../../shared/time.js';
import { type InstallationNumbers, readInstallationNumbers } from '../../store/installation-numbers.js';
import { Metrics } from '../../telemetry/metrics.js';
import { ProblemsService } from './problems.service.js';

/** The database is read at most this often, for any number of scrapes. */
const freshMs = 5_000;
/** A scrape that waited this long gets the last numbers. */
const readTimeoutMs = 400;
/** Older numbers are left out of a scrape. */
const longestAgeMs = 60_000;

/** The numbers of the installation, read from the database at scrapes and cached. */
@Injectable()
export class InstallationCache {
  private latest: { readonly numbers: InstallationNumbers; readonly atMs: number } | null = null;
  private reading: Promise<void> | null = null;
  private isReachable = true;

  constructor(
    private readonly database: Database,
    private readonly problems: ProblemsService,
    metrics: Metrics,
  ) {
    metrics.gauge(
      {
        name: 'spool_database_reachable',
        help: 'Whether the last read of the database for these metrics succeeded: 1 or 0.',
      },
      () => [{ labels: {}, value: this.isReachable ? 1 : 0 }],
    );
  }

  /** The numbers, at most five seconds old while the database responds; null when they are older than a minute. */
  async read(): Promise<InstallationNumbers | null> {
    if (this.ageMs() > freshMs) await withDeadline(this.refresh(), readTimeoutMs).catch(() => undefined);
    return this.ageMs() > longestAgeMs ? null : (this.latest?.numbers ?? null);
  }

  /** The problems that the caller may see; null when the database does not respond in time. */
  readProblems(caller: Caller): Promise<readonly HealthProblem[] | null> {
    return withDeadline(this.problems.all(caller), readTimeoutMs).catch(() => null);
  }

  /** The last known queues, of any age: the metrics of this replica need only their names. */
  get lastKnownQueues(): InstallationNumbers['queues'] {
    return this.latest?.numbers.queues ?? [];
  }

  private ageMs(): number {
    return this.latest === null ? Infinity : performance.now() - this.latest.atMs;
  }

  /** Concurrent scrapes share one read. */
  private refresh(): Promise<void> {
    this.reading ??= this.readNow().finally(() => {
      this.reading = null;
    });
    return this.reading;
  }

  private async readNow(): Promise<void> {
    try {
      const numbers = await this.database.read(readInstallationNumbers);
      this.latest = { numbers, atMs: performance.now() };
      this.isReachable = true;
    } catch {
      this.isReachable = false;
    }
  }
}
