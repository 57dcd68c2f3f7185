import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { findCountedJoins, readJoinTotals } from '../../store/joins/join-counts.js';
import { readMiscount } from '../../store/joins/join-tasks.js';
import { lockJoin } from '../../store/joins/joins.js';
import { LOGGER } from '../../telemetry/logger.js';

const joinsPerRun = 100;

/**
 * Repairs the counts of joins that make no progress. Another program, or a replica of a release without joins, can end
 * a task without counting it. The join would then stay open for ever.
 */
@Injectable()
export class RecountJoins implements Job {
  readonly name = 'recount-joins';
  readonly intervalMs = 60_000;
  /** A map from join id to the counts that the previous run read, as JSON. */
  private seen = new Map<string, string>();
  private afterId = '0';

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  /** Recounts the joins whose counts have not changed since the previous run, then reads the next page of joins. */
  async run(): Promise<void> {
    for (const [id, counts] of await this.readCounts([...this.seen.keys()]))
      if (counts === this.seen.get(id)) await this.recount(id);
    const ids = await this.database.read((sql) => findCountedJoins(sql, this.afterId, joinsPerRun));
    this.afterId = ids[joinsPerRun - 1] ?? '0';
    this.seen = await this.readCounts(ids);
  }

  private async readCounts(ids: readonly string[]): Promise<Map<string, string>> {
    const totals = await this.database.read((sql) => readJoinTotals(sql, ids));
    return new Map([...totals].map(([id, counts]) => [id, JSON.stringify(counts)]));
  }

  /**
   * Corrects a join's counts, treating vanished tasks as removed. The join is locked, so that two replicas cannot both
   * apply the correction.
   */
  private async recount(joinId: string): Promise<void> {
    const miscount = await this.transactions.run({ kind: 'repair' }, async ({ sql, joins }) => {
      const join = await lockJoin(sql, joinId);
      if (join?.closedAtMs !== null) return null;
      const { live, inDlq: anyInDlq } = await readMiscount(sql, joinId);
      const inDlq = join.waitsForDead && join.state === 'open' ? anyInDlq : 0;
      if (live === 0 && inDlq === 0) return null;
      joins.add({ joinId }, { live: -live, inDlq: -inDlq, removed: Math.max(0, live) });
      return { live, inDlq };
    });
    if (miscount !== null)
      this.logger.warn({ joinId, miscount }, 'the counts of a join were wrong and were repaired');
  }
}
