import { Inject, Injectable } from '@nestjs/common';
import { batchesWithin } from '@spool/contracts';
import { isJoinOver } from '@spool/thread-engine';
import type { Logger } from 'pino';
import { JobBatches } from '../../core/batching/job-batches.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { inTurns } from '../../scheduler/turns.js';
import { indexBy } from '../../shared/collections.js';
import {
  deleteJoinCounts,
  findCountedJoins,
  fromCountsAfter,
  type JoinTotals,
  readJoinTotals,
} from '../../store/joins/join-counts.js';
import { type JoinRecord, readJoins } from '../../store/joins/joins.js';
import { findUntakenJoins } from '../../store/sql/untaken-work.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';
import { closeJoin, lockForClosing } from './close-join.js';

const joinsPerRead = 500;
const walkEveryMs = 500;
/** A step of the walk that finds nothing is followed by this rest for each join, so open joins add no idle load. */
const restMsPerJoin = 10;
const transactionsAtOnce = 4;
/** After closing this many joins, a run checks whether more joins have ended in the meantime. */
const joinsPerRound = 100;

type DueJoin = Pick<JoinRecord, 'id' | 'queueId' | 'finalQueueId'>;

/** A deleted join has no final task, so it waits only for its live tasks. */
const isOver = (join: JoinRecord, totals: JoinTotals): boolean =>
  join.state === 'open' ? isJoinOver({ ...join, ...totals }) : totals.live === 0;

/**
 * Enqueues the final tasks of joins (J2). Each replica checks the joins whose counts it has changed. It also scans all
 * joins, because another replica may have stopped after changing a join but before checking it.
 */
@Injectable()
export class CloseJoins implements Job {
  readonly name = 'close-joins';
  readonly intervalMs = 200;
  private changedIds = new Set<string>();
  private walkedToId = '0';
  private walkAtMs = 0;
  private readonly closed;
  private readonly batches: JobBatches<DueJoin>;

  constructor(
    private readonly database: Database,
    transactions: TaskTransactions,
    @Inject(LOGGER) logger: Logger,
    metrics: Metrics,
  ) {
    this.closed = metrics.counter('spool_joins_closed_total');
    this.batches = new JobBatches(transactions, {
      keyOf: ({ id }) => id,
      run: async (joins, patience) => {
        for (const join of joins)
          if (
            await transactions.run({ kind: 'join', ...patience }, (transaction) => closeIn(transaction, join))
          )
            this.closed.inc();
        return joins.length;
      },
      findUntaken: (keys) => database.read((sql) => findUntakenJoins(sql, keys)),
      onFailure: ({ id }, err) => logger.error({ err, joinId: id }, 'a join could not be closed'),
    });
    transactions.onJoinsChanged((ids) => {
      for (const id of ids) this.changedIds.add(id);
    });
  }

  workCondition(): true | RowSet[] {
    return this.changedIds.size > 0 || [[fromCountsAfter, 0]];
  }

  async run(): Promise<void> {
    const due = indexBy(await this.walk(), ({ id }) => id);
    do {
      const changedIds = this.changedIds;
      this.changedIds = new Set();
      for (const ids of batchesWithin(changedIds, joinsPerRead, () => 1))
        for (const join of await this.findDue(ids)) due.set(join.id, join);
      const round = inTurns(due.values()).slice(0, joinsPerRound);
      await this.closeAll(round);
      for (const { id } of round) due.delete(id);
    } while (due.size > 0);
  }

  private async walk(): Promise<DueJoin[]> {
    if (performance.now() < this.walkAtMs) return [];
    this.walkAtMs = performance.now() + walkEveryMs;
    const ids = await this.database.read((sql) => findCountedJoins(sql, this.walkedToId, joinsPerRead));
    this.walkedToId = ids[joinsPerRead - 1] ?? '0';
    const due = ids.length === 0 ? [] : await this.findDue(ids);
    if (due.length === 0)
      this.walkAtMs = Math.max(this.walkAtMs, performance.now() + restMsPerJoin * ids.length);
    return due;
  }

  private async findDue(ids: readonly string[]): Promise<DueJoin[]> {
    const [joins, totals] = await this.database.read((sql) =>
      Promise.all([readJoins(sql, ids), readJoinTotals(sql, ids)]),
    );
    return [...totals].flatMap(([id, ofJoin]) => {
      const join = joins.get(id);
      if (join?.closedAtMs === null && !isOver(join, ofJoin)) return [];
      return { id, queueId: join?.queueId ?? 0, finalQueueId: join?.finalQueueId ?? 0 };
    });
  }

  private async closeAll(joins: readonly DueJoin[]): Promise<void> {
    const left = joins.values();
    const closeEach = async (): Promise<void> => {
      for (const join of left) await this.batches.run([join], joins.length);
    };
    await Promise.all(Array.from({ length: transactionsAtOnce }, closeEach));
  }
}

/** Closes a join if it is over, and returns whether it enqueued the final task. */
const closeIn = async (transaction: TaskTransaction, due: DueJoin): Promise<boolean> => {
  const { join, totals, finalQueue } = await lockForClosing(transaction, due);
  if (totals === undefined) return false;
  // The join is already closed or deleted, so only remove its leftover count rows. Such rows appear when one of its
  // dead tasks is deleted later.
  if (join?.closedAtMs !== null) {
    deleteJoinCounts(transaction.sql, due.id);
    return false;
  }
  return isOver(join, totals) && (await closeJoin(transaction, join, totals, finalQueue)) !== null;
};
