import type { Database } from '../database/database.js';
import { pauseFactor } from '../shared/time.js';
import { times } from '../shared/timers.js';
import { timeOnServer } from '../store/bookmarks/timed-reads.js';
import { type RowSet, withAnyRow } from '../store/sql/row-sets.js';

/** A slow check is followed by a pause, which grows with the check's duration up to this limit. */
const longestPauseMs = 30_000;

/**
 * Asks in one statement which jobs have work. A single locked or slow table holds up that statement. So while an earlier
 * check is unanswered, and in the pause after a slow one, every job counts as having work and reads its own tables.
 */
export class WorkCheck {
  private reading: Promise<unknown> | null = null;
  private pausedUntilMs = 0;
  private wasLate = false;

  constructor(private readonly database: Database) {}

  /** Returns the jobs that may have work. It never throws. */
  find<Job>(setsByJob: ReadonlyMap<Job, readonly RowSet[]>): Promise<Job[]> {
    if (setsByJob.size === 0 || this.reading !== null || performance.now() < this.pausedUntilMs)
      return Promise.resolve([...setsByJob.keys()]);
    const reading = this.read(setsByJob);
    this.reading = reading;
    return reading;
  }

  /** Waits for the statement that is under way. */
  async finish(): Promise<void> {
    await this.reading;
  }

  /**
   * After a late answer, the check is timed on the server, because a distant database makes it late but no more costly.
   * Prompt checks spare the two statements of that timing.
   */
  private async read<Job>(setsByJob: ReadonlyMap<Job, readonly RowSet[]>): Promise<Job[]> {
    const startedAtMs = performance.now();
    const { result, tookMs } = await this.database
      .read(async (sql) => {
        const check = (): Promise<Job[]> => withAnyRow(sql, setsByJob);
        return this.wasLate ? await timeOnServer(sql, check) : { result: await check(), tookMs: 0 };
      })
      // The error is dropped, because the job whose table causes it fails too, and logs it.
      .catch(() => ({ result: [...setsByJob.keys()], tookMs: performance.now() - startedAtMs }));
    this.reading = null;
    this.wasLate = performance.now() - startedAtMs > times.workCheckMs;
    if (tookMs > times.workCheckMs)
      this.pausedUntilMs = startedAtMs + Math.min(longestPauseMs, pauseFactor * tookMs);
    return result;
  }
}
