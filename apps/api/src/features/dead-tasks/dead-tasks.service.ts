import { Inject, Injectable } from '@nestjs/common';
import {
  type DeadTask,
  type DeadTaskQuery,
  type DeleteDeadRequest,
  type DeleteResult,
  type ItemRefusal,
  limits,
  type SearchedPage,
  type RestartRequest,
  type RestartResult,
} from '@spool/contracts';
import { compareFirstRuns } from '@spool/thread-engine';
import { deleteDeadTasks } from '../../core/change/delete.js';
import { lockForRestart, readDeparted, restartDead } from '../../core/change/restart.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { ScanPacer } from '../../core/scan-pacer.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { once } from '../../http/idempotency.js';
import { type PayloadComparison, Redaction } from '../../http/redaction.js';
import { toDeadTaskResponse } from '../../http/task-presenter.js';
import {
  type AuditContext,
  type Caller,
  causeOf,
  coversQueue,
  requireSharedThreads,
} from '../../shared/caller.js';
import { Cursors, idValue, timeValue } from '../../shared/cursor.js';
import { isoTime } from '../../shared/time.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import { deadSelectionOf } from '../../store/dead-tasks/dead-task-filter.js';
import { lookedBackTo, selectDeadTasks } from '../../store/dead-tasks/dead-task-search.js';
import { type DeadTaskRecord, lockDead } from '../../store/dead-tasks/dead-tasks.js';
import {
  findDeadWithoutPayload,
  giveUpPayload,
  PayloadMissing,
  readDeadPayloads,
} from '../../store/tasks/payloads.js';
import { readDeathHolds } from '../../store/threads/death-holds.js';
import { readVisibleQueues } from '../../store/queues/queues.js';
import { readHolds } from '../../store/threads/thread-holds.js';
import { threadKeyOf } from '../../store/threads/threads.js';
import { withDeathCauses, withLastFailures } from '../../store/dead-tasks/death-errors.js';

/** Lists, restarts and deletes dead tasks. */
@Injectable()
export class DeadTasksService {
  @Inject(ScanPacer) declare private readonly pacer: ScanPacer;

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly redaction: Redaction,
    private readonly cursors: Cursors,
  ) {}

  /**
   * Returns a page of dead tasks, the most recent death first. A slow search may stop early, and return a short page
   * with a cursor to continue from.
   */
  list(query: DeadTaskQuery, caller: Caller, reads: Reads): Promise<SearchedPage<DeadTask>> {
    this.redaction.checkSearch(query.q);
    const page = this.cursors.page('dead-tasks', query, [timeValue, idValue]);
    const search = reads.read(async (sql) => {
      const { rows, searchedUpTo } = await selectDeadTasks(sql, {
        ...(await deadSelectionOf(sql, query, caller)),
        before: page.after && { diedAtMs: page.after[0], id: page.after[1] },
        rows: page.rows,
      });
      const holds = await readDeathHolds(sql, rows);
      const listed = page.of(
        rows,
        (task) => toDeadTaskResponse(task, holds.get(task.id)),
        ({ endedAtMs, id }) => [endedAtMs ?? 0, id],
      );
      const found = {
        ...listed,
        items: await withLastFailures(sql, await withDeathCauses(sql, listed.items)),
      };
      if (searchedUpTo === null) return found;
      const { diedAtMs, id } = searchedUpTo;
      return {
        ...found,
        nextCursor: page.cursorAt([diedAtMs, id]),
        lookedBackTo: lookedBackTo(diedAtMs, query),
      };
    });
    return this.pacer.pace(query, search);
  }

  /**
   * Restarts dead tasks in the order in which they first ran (R29). Each task is restarted at most once, even if
   * requests race (R9). Returns a result for each id. If a task was restarted earlier, its result has the new id from
   * that restart.
   */
  restart(request: RestartRequest, audit: AuditContext): Promise<(RestartResult | ItemRefusal)[]> {
    return this.transactions.run(
      { kind: 'restart' },
      once(audit, (transaction) => this.restartIn(transaction, request, audit)),
    );
  }

  /** Permanently deletes the given tasks if they are dead. Returns a result for each id. */
  delete(request: DeleteDeadRequest, audit: AuditContext): Promise<(DeleteResult | ItemRefusal)[]> {
    return this.transactions.run(
      { kind: 'delete_dead' },
      once(audit, (transaction) => deleteIn(transaction, request, audit)),
    );
  }

  private async restartIn(
    transaction: TaskTransaction,
    request: RestartRequest,
    audit: AuditContext,
  ): Promise<(RestartResult | ItemRefusal)[]> {
    const { sql } = transaction;
    const { dead, queues } = await lockForRestart(sql, request.ids);
    const queueNameOf = ({ queueId }: { queueId: number }): string => queues.get(queueId)?.name ?? '';
    const covered = [...dead.values()].filter(
      (task) => queues.has(task.queueId) && coversQueue(audit.caller, queueNameOf(task)),
    );
    const refusedIds = await refuseWithoutPayload(sql, covered, request);
    const visible = covered.filter(({ id }) => !refusedIds.has(id)).toSorted(compareFirstRuns);
    if (request.scheduledAt !== undefined) await checkPostponement(sql, visible, audit.caller);
    const edit = visible.length === 0 ? null : await this.editOf(sql, request);
    const inserted =
      visible.length === 0
        ? null
        : await restartDead(transaction, visible, queues, {
            requestedAtMs: request.scheduledAt ?? null,
            payload: edit?.payload ?? null,
            cause: causeOf(audit, request.reason),
          });
    const newIds = new Map(inserted?.map(({ id, newId }) => [id, newId]));
    recordAuditOfTasks(sql, audit, {
      ids: [...newIds.keys()],
      queues: visible.map(queueNameOf),
      reason: request.reason ?? null,
      after: {
        newIds: [...newIds.values()].slice(0, limits.auditIds),
        ...(request.scheduledAt === undefined ? {} : { scheduledAt: isoTime(request.scheduledAt) }),
        ...(edit === null ? {} : { payloadReplaced: true, ...edit.comparison }),
      },
    });
    const earlier = await readSuccessors(
      sql,
      request.ids.filter((id) => !dead.has(id)),
      audit.caller,
    );
    const unreported = new Map(newIds);
    return request.ids.map((id): RestartResult | ItemRefusal => {
      const newId = newIds.get(id) ?? earlier.get(id);
      if (newId === undefined) return refusedIds.has(id) ? withoutPayload(id) : notInDlq(id);
      // If the request repeats an id, the repetition is reported as already restarted.
      if (unreported.delete(id)) return { id, status: 'ok', newId };
      const detail = `It was restarted as ${newId}.`;
      return { id, status: 'error', code: 'already_restarted', detail, newId };
    });
  }

  /**
   * Returns the request's replacement payload and what it changes, or null if the request has none. Redacted values are
   * filled in from the dead task's payload.
   */
  private async editOf(
    sql: Sql,
    { ids, payload }: RestartRequest,
  ): Promise<{ readonly payload: string; readonly comparison: PayloadComparison } | null> {
    if (payload === undefined) return null;
    const [id = ''] = ids;
    const original = (await readDeadPayloads(sql, [id])).get(id) ?? 'null';
    const restored = await this.redaction.restore(payload, () => Promise.resolve(original));
    return { payload: restored, comparison: this.redaction.compare(original, restored) };
  }
}

/** Returns the ids of the tasks that have lost their payload, unless the request brings a new one. */
const refuseWithoutPayload = async (
  sql: Sql,
  dead: readonly DeadTaskRecord[],
  { payload }: RestartRequest,
): Promise<ReadonlySet<string>> => {
  const ids = await findDeadWithoutPayload(sql, dead);
  if (payload === undefined) return ids;
  for (const id of ids) giveUpPayload(sql, id);
  return new Set();
};

const withoutPayload = (id: string): ItemRefusal => {
  const { code, message } = new PayloadMissing([id]);
  return { id, status: 'error', code, detail: message };
};

/**
 * Throws `forbidden` if the caller may not restart these tasks at a later time. If a task's death put its thread on
 * hold, the restarted task goes to the front of that thread (R23). A later time then also delays the thread's tasks in
 * other queues, so the caller needs the `sharesThreads` right.
 */
const checkPostponement = async (
  sql: Sql,
  dead: readonly DeadTaskRecord[],
  caller: Caller,
): Promise<void> => {
  if (caller.sharesThreads) return;
  const holds = await readHolds(
    sql,
    dead.flatMap(({ threadId }) => (threadId === null ? [] : threadKeyOf(0, threadId))),
  );
  const holdingIds = new Set([...holds.values()].map(({ deadTaskId }) => deadTaskId));
  if (dead.some(({ id }) => holdingIds.has(id))) requireSharedThreads(caller);
};

/** Returns a map from old id to new id for tasks that were already restarted, in queues that the caller may read. */
const readSuccessors = async (
  sql: Sql,
  ids: readonly string[],
  caller: Caller,
): Promise<Map<string, string>> => {
  const finished = [...(await readDeparted(sql, ids))];
  const queues = await readVisibleQueues(
    sql,
    finished.map(([, { queueId }]) => queueId),
    caller,
  );
  return new Map(
    finished.flatMap(([id, { state, queueId, successorId }]) =>
      state === 'RESTARTED' && successorId !== null && queues.has(queueId) ? [[id, successorId]] : [],
    ),
  );
};

const deleteIn = async (
  transaction: TaskTransaction,
  { ids, reason }: DeleteDeadRequest,
  audit: AuditContext,
): Promise<(DeleteResult | ItemRefusal)[]> => {
  const { sql } = transaction;
  const dead = [...(await lockDead(sql, ids)).values()];
  const queues = await readVisibleQueues(
    sql,
    dead.map(({ queueId }) => queueId),
    audit.caller,
  );
  const visible = dead.filter(({ queueId }) => queues.has(queueId));
  await deleteDeadTasks(transaction, visible, { kind: 'deleted', ...causeOf(audit, reason) });
  const remaining = new Set(visible.map(({ id }) => id));
  recordAuditOfTasks(sql, audit, {
    ids: [...remaining],
    queues: visible.map(({ queueId }) => queues.get(queueId)?.name ?? ''),
    reason: reason ?? null,
  });
  // If the request repeats an id, the repetition is reported as not found.
  return ids.map((id): DeleteResult | ItemRefusal =>
    remaining.delete(id) ? { id, status: 'ok' } : notInDlq(id),
  );
};

const notInDlq = (id: string): ItemRefusal => ({
  id,
  status: 'error',
  code: 'task_not_found',
  detail: `There is no task ${id} in the DLQ.`,
});
