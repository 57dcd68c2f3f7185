import { Injectable } from '@nestjs/common';
import {
  counted,
  type Join,
  joinCause,
  type JoinExplanation,
  type JoinQuery,
  limits,
  type Page,
} from '@spool/contracts';
import { countAbandoned, isJoinBlocked } from '@spool/thread-engine';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { once, writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { Cursors, idValue } from '../../shared/cursor.js';
import { SpoolError } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { countJoinCauses } from '../../store/joins/join-causes.js';
import { noJoinTotals, readJoinTotals, shownCounts } from '../../store/joins/join-counts.js';
import { type JoinRecord, listJoins, lockJoin, readJoins, storeDeleted } from '../../store/joins/joins.js';
import { readVisibleQueues, visibleQueueIds } from '../../store/queues/queues.js';
import { closeJoin, lockForClosing } from './close-join.js';

const joinNotFound = (id: string): SpoolError =>
  new SpoolError(
    'join_not_found',
    `There is no join ${id}: it never existed, was deleted, or its retention ended.`,
  );

/** Reads, explains, closes and deletes joins. To see a join, a caller needs access to the queue in which it was created. */
@Injectable()
export class JoinsService {
  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly cursors: Cursors,
  ) {}

  /** Returns a page of joins. Throws `queue_not_found` if the query names an unknown queue. */
  list(query: JoinQuery, caller: Caller, reads: Reads): Promise<Page<Join>> {
    const page = this.cursors.page('joins', query, [idValue]);
    return reads.readSnapshot(async (sql) => {
      const queueIds = await visibleQueueIds(sql, caller, query.queue);
      const records = await listJoins(sql, {
        queueIds,
        state: query.state,
        belowId: page.after?.[0] ?? null,
        rows: page.rows,
      });
      const responses = await toResponses(sql, records, caller);
      const { items, nextCursor } = page.of(
        records,
        ({ id }) => responses.get(id),
        ({ id }) => [id],
      );
      return { items: items.filter((join) => join !== undefined), nextCursor };
    });
  }

  /** Throws `join_not_found` if the join does not exist or the caller may not see it. */
  get(id: string, caller: Caller): Promise<Join> {
    return this.database.readSnapshot(
      async (sql) => await findVisible(sql, id, (await readJoins(sql, [id])).get(id), caller),
    );
  }

  /** What a join waits for. Causes that need an operator come first. Throws `join_not_found`. */
  explain(id: string, caller: Caller, reads: Reads): Promise<JoinExplanation> {
    return reads.readSnapshot(async (sql) => {
      const { state, waitForDead } = await findVisible(sql, id, (await readJoins(sql, [id])).get(id), caller);
      if (state === 'closed') return { causes: [], others: 0 };
      const { live, inDlq } = (await readJoinTotals(sql, [id])).get(id) ?? noJoinTotals;
      const dead = waitForDead ? inDlq : 0;
      const order = joinCause.shape.code.options;
      const causes = [
        ...(dead > 0 ? await countJoinCauses(sql, 'dead_tasks', id, limits.explainedJoinTasks) : []),
        ...(live > 0 ? await countJoinCauses(sql, 'tasks', id, limits.explainedJoinTasks) : []),
      ]
        .filter(({ queue }) => coversQueue(caller, queue))
        .sort((left, right) => order.indexOf(left.code) - order.indexOf(right.code));
      const listed = causes.reduce((sum, { count }) => sum + count, 0);
      return { causes, others: Math.max(0, live + dead - listed) };
    });
  }

  /**
   * Enqueues the final task of a join although its tasks have not all completed (J3). A closed join stays as it is.
   * Throws `join_not_found`, or `conflict` if the join has live tasks.
   */
  close(id: string, audit: AuditContext): Promise<Join> {
    return this.transactions.run(
      { kind: 'join' },
      once(audit, async (transaction) => {
        const { sql } = transaction;
        const seen = (await readJoins(sql, [id])).get(id);
        if (seen === undefined) throw joinNotFound(id);
        const { join, totals = noJoinTotals, finalQueue } = await lockForClosing(transaction, seen);
        const shown = await findVisible(sql, id, join ?? undefined, audit.caller);
        if (join?.state !== 'open') return shown;
        if (totals.live > 0)
          throw new SpoolError(
            'conflict',
            `Join ${id} still has ${counted(totals.live, 'live task')}. Wait until all have ended, or cancel them.`,
          );
        const taskId = await closeJoin(transaction, join, totals, finalQueue);
        const { queue, name, counts } = shown;
        recordAudit(sql, audit, {
          target: { type: 'join', id },
          queue,
          before: { name, counts },
          after: { taskId },
        });
        return await findVisible(sql, id, (await readJoins(sql, [id])).get(id), audit.caller);
      }),
    );
  }

  /** Deletes an open join. Throws `join_not_found`, or `conflict` if the join is already closed. */
  async delete(id: string, audit: AuditContext): Promise<void> {
    await writeOnce(this.database, audit, async (sql) => {
      const { state, queue, name, counts } = await findVisible(
        sql,
        id,
        (await lockJoin(sql, id)) ?? undefined,
        audit.caller,
      );
      if (state === 'closed')
        throw new SpoolError(
          'conflict',
          `Join ${id} is closed, and its final task has been enqueued: delete that task instead.`,
        );
      storeDeleted(sql, id);
      recordAudit(sql, audit, { target: { type: 'join', id }, queue, before: { name, counts }, after: null });
    });
  }
}

const findVisible = async (
  sql: Sql,
  id: string,
  record: JoinRecord | undefined,
  caller: Caller,
): Promise<Join> => {
  const join = record && (await toResponses(sql, [record], caller)).get(id);
  if (join === undefined) throw joinNotFound(id);
  return join;
};

/** The joins that the caller may see, by id. */
const toResponses = async (
  sql: Sql,
  records: readonly JoinRecord[],
  caller: Caller,
): Promise<Map<string, Join>> => {
  const [queues, totals] = await Promise.all([
    readVisibleQueues(
      sql,
      records.flatMap(({ queueId, finalQueueId }) => [queueId, finalQueueId]),
      caller,
    ),
    readJoinTotals(sql, idsOf(records.filter(({ counts }) => counts === null))),
  ]);
  const responses = new Map<string, Join>();
  for (const { id, name, state, finalTask, ...record } of records) {
    const queue = queues.get(record.queueId)?.name;
    if (queue === undefined || state === 'deleted') continue;
    const progress = { ...record, ...(totals.get(id) ?? noJoinTotals) };
    const finalQueue = queues.get(record.finalQueueId)?.name ?? null;
    const { type = null, threadId = null } = finalQueue === null ? {} : finalTask;
    responses.set(id, {
      id,
      name,
      queue,
      state,
      waitForDead: record.waitsForDead,
      counts: record.counts ?? shownCounts(progress),
      blocked: isJoinBlocked(progress) || undefined,
      abandoned: countAbandoned(progress) > 0 ? countAbandoned(progress) : undefined,
      forced: record.wasForced || undefined,
      finalTask: { queue: finalQueue, type, threadId },
      createdAt: isoTime(record.createdAtMs),
      closedAt: isoTimeOrNull(record.closedAtMs) ?? undefined,
      taskId: finalQueue === null ? undefined : (record.taskId ?? undefined),
    });
  }
  return responses;
};
