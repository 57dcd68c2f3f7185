import type { Database } from '../database/database.js';
import { pauseFactor } from '../shared/time.js';
import { times } from '../shared/timers.js';
import { type RowSet, withAnyRow } from '../store/sql/row-sets.js';

/** A slow check is followed by a pause, which grows with the check's duration up to this limit. */
const longestPauseMs = 30_000;

/**
 * Asks in one statement which jobs have work. A single locked or slow table holds up that statement. So whenever there
 * is no prompt answer, every job counts as having work, and reads its own tables.
 */
export class WorkCheck {
  private reading: Promise<unknown> | null = null;
  private pausedUntilMs = 0;

  constructor(private readonly database: Database) {}

  /** Returns the jobs that may have work. It waits at most `times.workCheckMs`, and never throws. */
  find<Job>(setsByJob: ReadonlyMap<Job, readonly RowSet[]>): Promise<Job[]> {
    const all = [...setsByJob.keys()];
    const startedAtMs = performance.now();
    if (all.length === 0 || this.reading !== null || startedAtMs < this.pausedUntilMs)
      return Promise.resolve(all);
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, times.workCheckMs, all);
      const end = (jobs: Job[]): void => {
        clearTimeout(timer);
        this.reading = null;
        const tookMs = performance.now() - startedAtMs;
        if (tookMs > times.workCheckMs)
          this.pausedUntilMs = startedAtMs + Math.min(longestPauseMs, pauseFactor * tookMs);
        resolve(jobs);
      };
      // The error is dropped, because the job whose table causes it fails too, and logs it.
      this.reading = this.database.read((sql) => withAnyRow(sql, setsByJob)).then(end, () => end(all));
    });
  }

  /** Waits for the statement that is under way. */
  async finish(): Promise<void> {
    await this.reading;
  }
}
