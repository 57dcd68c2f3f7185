import { Injectable } from '@nestjs/common';
import {
  describeCaller,
  type HeldThreadPage,
  type HeldThreadQuery,
  type HoldRequest,
  type HoldResult,
  type ResolveRequest,
  type ThreadReleaseRequest,
} from '@spool/contracts';
import { decideRequestedHold, hasExpired } from '@spool/thread-engine';
import { deleteDeadTasks } from '../../core/change/delete.js';
import { lockForRestart, restartDead } from '../../core/change/restart.js';
import { changeHolds, type HoldChange, type HoldDecision } from '../../core/change/thread-holds.js';
import { JobBatches } from '../../core/batching/job-batches.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { TransactionConflict } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { once } from '../../http/idempotency.js';
import { toHoldResponse } from '../../http/task-presenter.js';
import { workOffInTurns } from '../../scheduler/turns.js';
import {
  type AuditContext,
  type Caller,
  type Cause,
  causeOf,
  requireSharedThreads,
  systemAuditContext,
  systemCause,
} from '../../shared/caller.js';
import { Cursors, hexValue, numberValue, timeValue } from '../../shared/cursor.js';
import { SpoolError, threadNotFound, validationFailed } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { type AuditedAction, recordAudit } from '../../store/access/audit-log.js';
import { markChanged } from '../../store/events/changes.js';
import { readCausesOfHolds } from '../../store/tasks/root-causes.js';
import { readGoneDeadTasks } from '../../store/threads/death-holds.js';
import { readQueues, threadScopeNamed, threadScopeOf, visibleQueueIds } from '../../store/queues/queues.js';
import { threadKeysOf } from '../../store/threads/thread-scopes.js';
import {
  findExpiredHolds,
  type HoldRecord,
  readHolds,
  selectHolds,
} from '../../store/threads/thread-holds.js';
import { findQueueOfMember } from '../../store/threads/thread-views.js';
import { readThreads, type ThreadIdentity, threadKeyOf } from '../../store/threads/threads.js';
import { findUntakenHolds } from '../../store/sql/untaken-work.js';

/**
 * A cursor position in the list of holds. The sort order `deaths-first` adds `isDeliberate`, which is 1 once the list
 * has passed the holds caused by dead tasks.
 */
type HoldPosition =
  | readonly [heldAtMs: number, key: string]
  | readonly [heldAtMs: number, key: string, isDeliberate: number];

/** Identifies a thread in a request. `queue` is needed if the queue has `threadScope: 'queue'`. */
interface ThreadName {
  readonly threadId: string;
  readonly queue?: string | undefined;
}

const holdsPerTransaction = 200;

/** Lists, holds and releases threads (R22), and resolves holds caused by dead tasks (R23). */
@Injectable()
export class ThreadHoldsService {
  private readonly expiries: JobBatches<ThreadIdentity>;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly cursors: Cursors,
  ) {
    this.expiries = new JobBatches(transactions, {
      keyOf: ({ key }) => key,
      run: async (threads, patience) => {
        await transactions.run({ kind: 'hold', ...patience }, (transaction) => expire(transaction, threads));
        return threads.length;
      },
      findUntaken: (keys) => database.read((sql) => findUntakenHolds(sql, keys)),
      onFailure: (_thread, error) => {
        throw error;
      },
    });
  }

  /** A page of the held threads in the caller's queues. Throws `queue_not_found`. */
  list(query: HeldThreadQuery, caller: Caller, reads: Reads): Promise<HeldThreadPage> {
    const areDeathsFirst = query.sort === 'deaths-first';
    const page = this.cursors.page<HoldPosition>(
      'thread-holds',
      query,
      areDeathsFirst ? [timeValue, hexValue, numberValue] : [timeValue, hexValue],
    );
    return reads.readSnapshot(async (sql) => {
      const selection = {
        queueIds: await visibleQueueIds(sql, caller, query.queue),
        keys: query.threadId === undefined ? null : await threadKeysOf(sql, query.threadId),
        group: query.group ?? null,
        after: page.after && {
          heldAtMs: page.after[0],
          key: page.after[1],
          isDeliberate: page.after[2] === 1,
        },
        rows: page.rows,
      };
      const { holds, total } = await selectHolds(sql, selection, areDeathsFirst);
      const threads = await readThreads(
        sql,
        holds.map(({ key }) => key),
      );
      const scopes = await readQueues(
        sql,
        holds.map(({ scopeQueueId }) => scopeQueueId),
      );
      const goneIds = await readGoneDeadTasks(sql, holds);
      const causes = await readCausesOfHolds(sql, holds);
      const toResponse = (hold: HoldRecord) => ({
        threadId: hold.threadId,
        queue: scopes.get(hold.scopeQueueId)?.name ?? null,
        size: threads.get(hold.key)?.size ?? 0,
        ...toHoldResponse(hold, null, goneIds),
        ...causes.get(hold.deadTaskId ?? ''),
      });
      return {
        ...page.of(holds, toResponse, ({ heldAtMs, key, deadTaskId }) =>
          areDeathsFirst ? [heldAtMs, key, Number(deadTaskId === null)] : [heldAtMs, key],
        ),
        total,
      };
    });
  }

  /** Holds a thread, or replaces its hold. A hold that a dead task has caused is not replaced. */
  hold(request: ThreadName & HoldRequest, audit: AuditContext): Promise<HoldResult> {
    const { reason, until: untilMs = null } = request;
    return this.change(request, audit, (present, thread, nowMs) => {
      if (hasExpired({ untilMs }, nowMs)) {
        const message = `This time is in the past: it is now ${isoTime(nowMs)}. Send a later time, or leave it out.`;
        throw validationFailed([{ path: '/until', message }]);
      }
      const hold = decideRequestedHold(present, { reason, untilMs }, nowMs);
      if (hold === null) return present;
      checkSeenHold(present, request);
      return { ...thread, ...hold, heldBy: audit.caller.name, group: null };
    });
  }

  /**
   * Ends the hold of a thread, if it has one. Throws `conflict` if a dead task holds the thread. That death may have
   * replaced the caller's own hold, and the next task must not pass it unnoticed.
   */
  release(request: ThreadName & ThreadReleaseRequest, audit: AuditContext): Promise<HoldResult> {
    return this.change(request, audit, (present, { threadId }) => {
      if (present !== null && present.deadTaskId !== null)
        throw new SpoolError(
          'conflict',
          `Thread "${threadId}" is held because task ${present.deadTaskId} died, so a release would let later tasks pass it. Use "resolve" with "retry", "skip" or "drop".`,
        );
      checkSeenHold(present, request);
      return null;
    });
  }

  /** Retries, skips or drops the dead task that holds a thread. Throws `conflict` if no dead task holds the thread. */
  resolve(request: ThreadName & ResolveRequest, audit: AuditContext): Promise<HoldResult> {
    return this.transactions.run(
      { kind: 'hold' },
      once(audit, async (transaction) => {
        const thread = await findThread(transaction.sql, request, audit.caller);
        const retried = await resolveDeath(transaction, thread, request, causeOf(audit, request.reason));
        const change = { key: thread.key, before: thread.hold, after: null };
        await recordChanges(transaction.sql, audit, [{ thread, change }], {
          reason: request.reason ?? null,
          after: { action: request.action, ...retried },
        });
        return { threadId: thread.threadId, queue: thread.scope, hold: null, ...retried };
      }),
    );
  }

  /** Releases the holds that have expired by the database's clock. */
  releaseExpired(): Promise<void> {
    return workOffInTurns({
      batchSize: holdsPerTransaction,
      find: async (end, limit) =>
        this.expiries.withoutWaiting(await this.database.read((sql) => findExpiredHolds(sql, end, limit))),
      keyOf: ({ key }) => key,
      work: (batch) => this.expiries.run(batch),
    });
  }

  private change(
    request: ThreadName & ThreadReleaseRequest,
    audit: AuditContext,
    decide: HoldDecision<NamedThread>,
  ): Promise<HoldResult> {
    return this.transactions.run(
      { kind: 'hold' },
      once(audit, async (transaction) => {
        const thread = await findThread(transaction.sql, request, audit.caller);
        const change = await changeHold(transaction, thread, decide, causeOf(audit, request.reason));
        await recordChanges(transaction.sql, audit, [{ thread, change }], { reason: request.reason ?? null });
        const goneIds = await readGoneDeadTasks(transaction.sql, [change.after]);
        const hold = change.after && toHoldResponse(change.after, null, goneIds);
        return { threadId: thread.threadId, queue: thread.scope, hold };
      }),
    );
  }
}

/** A thread that the caller may hold and release, read without a lock. */
interface NamedThread extends ThreadIdentity {
  /** The name of the queue that the thread belongs to; null for a thread that spans queues. */
  readonly scope: string | null;
  /** The queue under which the thread's hold is listed. */
  readonly queueId: number;
  readonly hold: HoldRecord | null;
}

/**
 * Resolves a thread's name and checks access. The caller needs access to the hold's queue or, if the thread is not
 * held, to the queue of one of its tasks.
 */
const findThread = async (
  sql: Sql,
  { threadId, queue }: ThreadName,
  caller: Caller,
): Promise<NamedThread> => {
  const scopeQueueId = await threadScopeNamed(sql, caller, queue);
  const key = threadKeyOf(scopeQueueId, threadId);
  const hold = (await readHolds(sql, [key])).get(key) ?? null;
  const thread = { key, threadId, scopeQueueId, hold };
  if (scopeQueueId !== 0) return { ...thread, scope: queue ?? null, queueId: scopeQueueId };
  requireSharedThreads(caller);
  const covered = await visibleQueueIds(sql, caller, undefined);
  const ofMember = await findQueueOfMember(sql, key, covered);
  const queueId = hold?.queueId ?? ofMember ?? 0;
  if (covered === null || covered.includes(queueId)) return { ...thread, scope: null, queueId };
  if (ofMember === null) throw threadNotFound(threadId);
  throw new SpoolError('forbidden', 'The hold of this thread belongs to a queue that you have no access to.');
};

/** Changes one hold. The transaction is retried if the hold has changed since the caller's access was checked. */
const changeHold = async (
  transaction: TaskTransaction,
  thread: NamedThread,
  decide: HoldDecision<NamedThread>,
  cause: Cause,
): Promise<HoldChange> => {
  const [change] = await changeHolds(transaction, [thread], decide, cause);
  const { queueId, deadTaskId } = change?.before ?? {};
  if (change === undefined || queueId !== thread.hold?.queueId || deadTaskId !== thread.hold?.deadTaskId)
    throw new TransactionConflict('The hold of the thread changed meanwhile.');
  return change;
};

/** Throws `conflict` if a request names the hold that its caller saw, and would end another one (R22). */
const checkSeenHold = (present: HoldRecord | null, { heldAt }: ThreadReleaseRequest): void => {
  if (present === null || heldAt === undefined || heldAt === present.heldAtMs) return;
  throw new SpoolError(
    'conflict',
    `The thread has got a new hold meanwhile, by ${describeCaller(present.heldBy)}. Look at that hold first.`,
  );
};

const resolveDeath = async (
  transaction: TaskTransaction,
  thread: NamedThread,
  { action, deadTaskId: meantId }: ResolveRequest,
  cause: Cause,
): Promise<Pick<HoldResult, 'newId'>> => {
  const id = thread.hold?.deadTaskId ?? null;
  if (id === null)
    throw new SpoolError(
      'conflict',
      `Thread "${thread.threadId}" is not held by a dead task. To end any other hold, release the thread.`,
    );
  if (meantId !== undefined && meantId !== id)
    throw new SpoolError('conflict', `The thread is now held by dead task ${id}: look at that task first.`);
  const { dead, queues } = await lockForRestart(transaction.sql, [id]);
  // For a retry, leave the hold in place, because the restart below ends it. The exception is a queue whose
  // `threadScope` has changed: the restarted task then joins a different thread, so the hold must be ended here.
  const returns =
    action === 'retry' && [...queues.values()].every((queue) => threadScopeOf(queue) === thread.scopeQueueId);
  const { atMs } = await changeHold(transaction, thread, (present) => (returns ? present : null), cause);
  if (action === 'drop')
    await deleteDeadTasks(transaction, [...dead.values()], { kind: 'dropped', atMs, ...cause });
  if (action !== 'retry') return {};
  if (dead.size === 0)
    throw new SpoolError(
      'conflict',
      `Task ${id} is not in the DLQ, so it cannot be retried. Send "skip" to move on.`,
    );
  const [restarted] = await restartDead(transaction, [...dead.values()], queues, {
    requestedAtMs: null,
    payload: null,
    cause,
  });
  return { newId: restarted?.newId };
};

const expire = async (transaction: TaskTransaction, seen: readonly ThreadIdentity[]): Promise<void> => {
  const reason = 'The hold expired.';
  const changes = await changeHolds(
    transaction,
    seen,
    (present, _thread, nowMs) => (present !== null && hasExpired(present, nowMs) ? null : present),
    { ...systemCause, reason },
  );
  const ended = changes.flatMap((change) =>
    change.before !== null && change.after === null ? [{ thread: change.before, change }] : [],
  );
  await recordChanges(transaction.sql, systemAuditContext('thread.release'), ended, { reason });
};

/**
 * A hold as the audit log records it. If a dead task caused the hold, the task's error type is left out of the reason,
 * because the audit log outlives the task (R8).
 */
const toAuditState = (hold: HoldRecord) =>
  toHoldResponse(hold.deadTaskId === null ? hold : { ...hold, reason: `task ${hold.deadTaskId} died` }, null);

/**
 * Writes the audit entries for changed holds, and notifies the event streams. The streams would not notice by
 * themselves, because they watch counters that a hold may leave unchanged.
 */
const recordChanges = async (
  sql: Sql,
  audit: AuditContext,
  changed: readonly {
    readonly thread: NamedThread | HoldRecord;
    readonly change: Omit<HoldChange, 'atMs'>;
  }[],
  details: Pick<AuditedAction, 'reason' | 'after'>,
): Promise<void> => {
  const queueIds = changed.map(({ thread }) => thread.queueId);
  const queues = await readQueues(sql, queueIds);
  for (const { thread, change } of changed) {
    recordAudit(sql, audit, {
      target: { type: 'thread', id: thread.threadId },
      queue: queues.get(thread.queueId)?.name ?? null,
      before: change.before && toAuditState(change.before),
      after: change.after && toAuditState(change.after),
      ...details,
    });
  }
  await markChanged(sql, 'tasks', queueIds);
};
