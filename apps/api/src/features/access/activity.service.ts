import { Injectable } from '@nestjs/common';
import {
  type ActivityQuery,
  type AuditAction,
  type AuditEntry,
  hiddenValue,
  type Page,
} from '@spool/contracts';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { type Caller, coversEveryQueue, coversQueue, shownActorName } from '../../shared/caller.js';
import { Cursors, idValue, timeValue } from '../../shared/cursor.js';
import { withPushFor } from '../../shared/shown-push.js';
import { isoTime } from '../../shared/time.js';
import {
  type AuditHead,
  type AuditRecord,
  readAudit,
  selectAuditHeads,
} from '../../store/access/audit-log.js';
import { readCoveredQueues } from '../../store/operations/operations.js';
import { findVisibleQueue } from '../../store/queues/queues.js';

/**
 * The actions that the activity list shows. Only administrators can see other actions, so a newly added action is
 * hidden by default.
 */
const shownActions: ReadonlySet<AuditAction> = new Set([
  'queue.put',
  'queue.patch',
  'queue.pause',
  'queue.resume',
  'queue.open-breaker',
  'queue.close-breaker',
  'queue.delete',
  'queue.purge',
  'limit-key.pause',
  'limit-key.resume',
  'limit-key.set-limits',
  'limit-key.remove-limits',
  'task.enqueue',
  'task.reschedule',
  'task.delete',
  'task.cancel',
  'task.restore',
  'task.move',
  'task.complete',
  'task.fail',
  'task.take-back',
  'thread.hold',
  'thread.release',
  'thread.resolve',
  'dead-task.restart',
  'dead-task.delete',
  'dead-task-group.update',
  'schedule.put',
  'schedule.patch',
  'schedule.pause',
  'schedule.resume',
  'schedule.trigger',
  'schedule.backfill',
  'schedule.delete',
  'operation.pause',
  'operation.resume',
  'operation.cancel',
  'operation.undo',
  'deploy.create',
]);

/**
 * The sizes of the successive batches in which `list` reads the audit log. The log has no index by queue, so `list`
 * filters each batch in memory until the page is full. The first batch is usually enough.
 */
const windowEntries = [300, 2_000, 4_000, 4_000];

/** Reads the audit entries that show callers what was done to their queues. */
@Injectable()
export class ActivityService {
  constructor(private readonly cursors: Cursors) {}

  /**
   * Returns a page of changes, newest first. If few entries match, the search may stop early, and return a short page
   * with a cursor to continue from. Throws `queue_not_found`.
   */
  list(query: ActivityQuery, caller: Caller, reads: Reads): Promise<Page<AuditEntry>> {
    const page = this.cursors.page('activity', query, [timeValue, idValue]);
    return reads.read(async (sql) => {
      if (query.queue !== undefined) await findVisibleQueue(sql, caller, query.queue);
      const found: AuditHead[] = [];
      let before = page.after && { atMs: page.after[0], id: page.after[1] };
      for (const rows of windowEntries) {
        const heads = await selectAuditHeads(sql, { before, rows });
        found.push(...(await visibleOf(sql, heads, caller, query.queue)));
        before = heads[rows - 1] ?? null;
        if (before === null || found.length >= page.rows) break;
      }
      return page.of(
        await readAudit(sql, idsOf(found.slice(0, page.rows))),
        (record) => toActivityResponse(record, caller),
        ({ atMs, id }) => [atMs, id],
        before && [before.atMs, before.id],
      );
    });
  }
}

const operationOf = ({ target }: AuditHead): string | null =>
  target.type === 'operation' ? target.id : null;

/**
 * Returns the entries that the caller may see. If an entry's queues are unknown, it could be about any queue, so only
 * callers with access to every queue see it.
 */
const visibleOf = async (
  sql: Sql,
  heads: readonly AuditHead[],
  caller: Caller,
  queue: string | undefined,
): Promise<AuditHead[]> => {
  const changes = heads.filter(({ action }) => shownActions.has(action));
  const covered = await readCoveredQueues(sql, [
    ...new Set(changes.flatMap((head) => operationOf(head) ?? [])),
  ]);
  return changes.filter((head) => {
    const named = head.queue === null ? [] : [head.queue];
    const known = covered.get(operationOf(head) ?? '') ?? named;
    const queues = [...named, ...known];
    if (queue !== undefined && !queues.includes(queue)) return false;
    return (
      coversEveryQueue(caller) || (known.length > 0 && queues.every((name) => coversQueue(caller, name)))
    );
  });
};

/**
 * Removes what the caller may not see from an entry's `before` or `after` state:
 * - `heldBy` and `pendingIn`, which name the person who held a thread or started an operation.
 * - `inQueues`, which can name queues that the caller cannot access.
 * - An operation's `sideEffects`, unless the caller has access to every queue.
 * - What may be a token in a push URL, unless the caller has `admin`.
 * - The whole state if it is about a queue that the caller cannot access, such as a schedule's former queue.
 */
const toShownState = (state: AuditRecord['before'], caller: Caller): AuditEntry['before'] => {
  if (state === null) return null;
  const { heldBy: _heldBy, pendingIn: _pendingIn, inQueues: _inQueues, sideEffects, ...others } = state;
  const shown = sideEffects !== undefined && coversEveryQueue(caller) ? { ...others, sideEffects } : others;
  const { queue } = state;
  return typeof queue === 'string' && !coversQueue(caller, queue)
    ? { queue: hiddenValue }
    : withPushFor(caller, shown);
};

const toActivityResponse = (record: AuditRecord, caller: Caller): AuditEntry => {
  const { actor } = record;
  return {
    id: record.id,
    at: isoTime(record.atMs),
    actor: { type: actor.type, id: null, name: shownActorName(actor, caller) },
    action: record.action,
    target: record.target,
    queue: record.queue,
    reason: record.reason,
    before: toShownState(record.before, caller),
    after: toShownState(record.after, caller),
    requestId: null,
    address: null,
  };
};
