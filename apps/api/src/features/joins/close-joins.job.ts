import { Inject, Injectable } from '@nestjs/common';
import { batchesWithin, type EndedJoin } from '@spool/contracts';
import { isJoinOver } from '@spool/thread-engine';
import type { Logger } from 'pino';
import { arrivalOf, insertPlaced, placeTasks } from '../../core/change/insert.js';
import { JobBatches } from '../../core/batching/job-batches.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { inTurns } from '../../scheduler/turns.js';
import {
  deleteJoinCounts,
  findCountedJoins,
  fromCountsAfter,
  type JoinTotals,
  readJoinTotals,
} from '../../store/joins/join-counts.js';
import {
  type JoinRecord,
  lockJoin,
  readFinalPayload,
  readJoins,
  storeClosed,
} from '../../store/joins/joins.js';
import { lockQueuesShared, type QueueRecord } from '../../store/queues/queues.js';
import { findUntakenJoins } from '../../store/sql/untaken-work.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';

const joinsPerRead = 500;
const walkEveryMs = 500;
const transactionsAtOnce = 4;
/** After closing this many joins, a run checks whether more joins have ended in the meantime. */
const joinsPerRound = 100;

type DueJoin = Pick<JoinRecord, 'id' | 'queueId' | 'finalQueueId'>;

const isOver = ({ state, waitsForDead }: JoinRecord, totals: JoinTotals): boolean =>
  isJoinOver({ ...totals, waitsForDead: waitsForDead && state === 'open' });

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
        for (const { id, finalQueueId } of joins)
          if (
            await transactions.run({ kind: 'join', ...patience }, (transaction) =>
              closeIn(transaction, id, finalQueueId),
            )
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
    for (const id of await this.walk()) this.changedIds.add(id);
    const due = new Map<string, DueJoin>();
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

  private async walk(): Promise<string[]> {
    if (performance.now() < this.walkAtMs) return [];
    this.walkAtMs = performance.now() + walkEveryMs;
    const ids = await this.database.read((sql) => findCountedJoins(sql, this.walkedToId, joinsPerRead));
    this.walkedToId = ids[joinsPerRead - 1] ?? '0';
    return ids;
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

/**
 * Closes a join whose tasks have all ended, and returns whether it enqueued the final task. Restarting a dead task of
 * the join takes the same row lock, so counts read under that lock cannot miss a restart.
 */
const closeIn = async (transaction: TaskTransaction, id: string, finalQueueId: number): Promise<boolean> => {
  const { sql } = transaction;
  const [queues, join, totals] = await Promise.all([
    lockQueuesShared(sql, [finalQueueId]),
    lockJoin(sql, id),
    readJoinTotals(sql, [id]).then((found) => found.get(id)),
  ]);
  if (totals === undefined) return false;
  // The join is already closed or deleted, so only remove its leftover count rows. Such rows appear when one of its
  // dead tasks is deleted later.
  if (join?.closedAtMs !== null) {
    deleteJoinCounts(sql, id);
    return false;
  }
  if (!isOver(join, totals)) return false;
  const { inDlq: _, ...counts } = totals;
  const ended = { id, name: join.name, counts };
  const taskId =
    join.state === 'open' ? await enqueueFinalTask(transaction, join, queues.get(finalQueueId), ended) : null;
  storeClosed(sql, id, taskId, counts);
  deleteJoinCounts(sql, id);
  return taskId !== null;
};

const enqueueFinalTask = async (
  transaction: TaskTransaction,
  { id, finalTask, createdAtMs }: JoinRecord,
  queue: QueueRecord | undefined,
  ended: EndedJoin,
): Promise<string> => {
  if (queue === undefined)
    throw new Error(`The queue of the final task of join ${id} is gone: delete the join.`);
  const arrival = arrivalOf(queue, { ...finalTask, payload: await readFinalPayload(transaction.sql, id) });
  // Copy the join's creation time to the final task. An erasure by time also selects final tasks by when their join was
  // created, and the join itself may be gone by then (R32).
  const attributes = { ...arrival.attributes, endedJoin: JSON.stringify({ ...ended, createdAtMs }) };
  const placement = await placeTasks(transaction, [{ ...arrival, attributes }]);
  const [taskId = ''] = await (await insertPlaced(transaction, placement, { needsIds: true })).all();
  return taskId;
};
