import { Injectable } from '@nestjs/common';
import {
  exceedsPerKey,
  type KeyLimitsRemoval,
  type KeyLimitsRequest,
  type KeyOverride,
  type KeyPauseRequest,
  type KeyResumeRequest,
  type LimitKeyRequest,
  limits,
  type OverrideQuery,
  type Page,
  type SeenOverride,
  unseenChangeOfKey,
} from '@spool/contracts';
import { longerPause, noOverride, overrideAt } from '@spool/thread-engine';
import { Notifier } from '../../core/transaction/notifier.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, coversQueue } from '../../shared/caller.js';
import { Cursors, numberValue } from '../../shared/cursor.js';
import { queueNotFound, refuseUnseen, SpoolError, validationFailed } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { endWaitOfLane } from '../../store/claim/changed-lanes.js';
import { everyType } from '../../store/claim/ready-notices.js';
import { markChanged } from '../../store/events/changes.js';
import {
  type KeyOverrideRecord,
  listOverrides,
  readOverrides,
  type StoredOverride,
  type StoredTerms,
  storeOverride,
  summarizeOverrides,
} from '../../store/queues/overrides.js';
import { findVisibleQueue, listQueues, lockQueue, type QueueRecord } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { toOverrideResponse } from './override-response.js';

type Decide = (present: StoredOverride, nowMs: number, queue: QueueRecord) => StoredOverride;

interface ChangeRequest extends LimitKeyRequest {
  /** The change is refused if it adds an override, and the queue then has more overrides than this. */
  readonly maxOverrides?: number;
  readonly seen?: SeenOverride;
}

const ofPause = ({ seen, ...request }: KeyResumeRequest): ChangeRequest => ({
  ...request,
  seen: { pause: seen },
});
const ofLimits = ({ seen, ...request }: KeyLimitsRemoval): ChangeRequest => ({
  ...request,
  seen: { limits: seen },
});

/**
 * Pauses individual limit keys, or gives them their own limits (L10, L11). Every method throws `queue_not_found` for an
 * unknown queue, and `conflict` if the key is not as the request has `seen` it.
 */
@Injectable()
export class OverridesService {
  constructor(
    private readonly database: Database,
    private readonly notifier: Notifier,
    private readonly cursors: Cursors,
  ) {}

  /**
   * Pauses a limit key. Throws `validation_failed` if `until` is in the past, and `conflict` if the queue has too many
   * overrides.
   */
  pause(queueName: string, request: KeyPauseRequest, audit: AuditContext): Promise<KeyOverride> {
    return this.respond(queueName, ofPause(request), audit, (present, nowMs) => {
      const terms = termsOf(request, audit.caller, nowMs);
      // Extending a pause keeps its start time. The reason is kept too, unless the request gives a new one.
      const pause = {
        ...terms,
        sinceMs: present.pause?.sinceMs ?? nowMs,
        reason: terms.reason ?? present.pause?.reason ?? null,
      };
      return { ...present, pause: request.shorten === true ? pause : longerPause(present.pause, pause) };
    });
  }

  resume(queueName: string, request: KeyResumeRequest, audit: AuditContext): Promise<KeyOverride> {
    return this.respond(queueName, ofPause(request), audit, (present) => ({ ...present, pause: null }));
  }

  /**
   * Gives a key its own limits. Throws the errors of {@link pause}, and `forbidden` if a caller without `admin` asks
   * for more than the queue's `perKey` limits.
   */
  setLimits(queueName: string, request: KeyLimitsRequest, audit: AuditContext): Promise<KeyOverride> {
    const own = { maxInProgress: request.maxInProgress, rate: request.rate };
    return this.respond(queueName, ofLimits(request), audit, (present, nowMs, { configuration }) => {
      if (exceedsPerKey(own, configuration.limits.perKey ?? {}) && !audit.caller.permissions.has('admin'))
        throw new SpoolError(
          'forbidden',
          'These limits allow more than the "perKey" limits of the queue. That needs the permission "admin".',
        );
      return { ...present, limits: { ...own, ...termsOf(request, audit.caller, nowMs) } };
    });
  }

  removeLimits(queueName: string, request: KeyLimitsRemoval, audit: AuditContext): Promise<KeyOverride> {
    return this.respond(queueName, ofLimits(request), audit, (present) => ({ ...present, limits: null }));
  }

  /** Returns a page of the overrides in the queues that the caller may access. Throws `queue_not_found`. */
  list(query: OverrideQuery, caller: Caller): Promise<Page<KeyOverride>> {
    const page = this.cursors.page('overrides', query, [numberValue, (text: string) => text]);
    return this.database.read(async (sql) => {
      const queues =
        query.queue === undefined
          ? await listQueues(sql)
          : [await findVisibleQueue(sql, caller, query.queue)];
      const shown = queues.filter(
        ({ name, overridden }) => overridden !== 'none' && coversQueue(caller, name),
      );
      const names = new Map(shown.map(({ id, name }) => [id, name]));
      const rows = await listOverrides(sql, {
        queueIds: [...names.keys()],
        limitKey: query.limitKey,
        after: page.after ?? [0, ''],
        rows: page.rows,
      });
      return page.of(
        rows,
        (row) => toOverrideResponse(names.get(row.queueId) ?? '', row.limitKey, overrideAt(row, row.nowMs)),
        ({ queueId, limitKey }) => [queueId, limitKey],
      );
    });
  }

  /** Stores and audits what `decide` makes of a key's override. Returns the override before and after the change. */
  async change(
    queueName: string,
    { limitKey, reason, maxOverrides = limits.overrides, seen = {} }: ChangeRequest,
    audit: AuditContext,
    decide: Decide,
  ): Promise<{
    readonly before: StoredOverride;
    readonly after: StoredOverride;
    readonly response: KeyOverride;
  }> {
    const changed = await writeOnce(this.database, audit, async (sql) => {
      const queue = await lockQueue(sql, queueName);
      if (queue === null) throw queueNotFound(queueName);
      sql.wakesOnly(() => [queue.id]);
      const [[[stored] = []], nowMs] = await Promise.all([
        readOverrides(sql, [{ queueId: queue.id, limitKeys: [limitKey] }]),
        readClock(sql),
      ]);
      const before = overrideAt(stored ?? noOverride, nowMs);
      refuseUnseen(unseenChangeOfKey(toOverrideResponse(queueName, limitKey, before), seen));
      const after = { queueId: queue.id, limitKey, ...overrideAt(decide(before, nowMs, queue), nowMs) };
      // A repeat needs the response itself, because JSON loses the infinite end of a pause.
      const response = toOverrideResponse(queueName, limitKey, after);
      if (after.pause === before.pause && after.limits === before.limits) return { before, after, response };
      await store(sql, before, after, maxOverrides);
      recordAudit(sql, audit, {
        target: { type: 'queue', id: queueName },
        queue: queueName,
        reason: reason ?? null,
        before: toOverrideResponse(queueName, limitKey, before),
        after: response,
      });
      return { before, after, response };
    });
    this.notifier.notifyReady(changed.after.queueId, everyType);
    return changed;
  }

  private async respond(
    queueName: string,
    request: ChangeRequest,
    audit: AuditContext,
    decide: Decide,
  ): Promise<KeyOverride> {
    return (await this.change(queueName, request, audit, decide)).response;
  }
}

const store = async (
  sql: Sql,
  before: StoredOverride,
  after: KeyOverrideRecord,
  maxOverrides: number,
): Promise<void> => {
  const { queueId, limitKey } = after;
  storeOverride(sql, after);
  const count = await summarizeOverrides(sql, queueId);
  if (before.pause === null && before.limits === null && count > maxOverrides)
    throw new SpoolError(
      'conflict',
      `A queue can have ${limits.overrides} keys that are paused or have their own limits, and workers can add keys only up to ${limits.overridesOfWorkers}. Resume a key, or remove its limits.`,
    );
  await markChanged(sql, 'queues', [queueId]);
  const mayStartEarlier =
    after.limits !== before.limits || (after.pause?.untilMs ?? 0) < (before.pause?.untilMs ?? 0);
  if (mayStartEarlier) endWaitOfLane(sql, queueId, limitKey);
};

const termsOf = (
  { reason, until = null, forMs }: Pick<KeyPauseRequest, 'reason' | 'until' | 'forMs'>,
  { name }: Caller,
  nowMs: number,
): StoredTerms => {
  if (until !== null && until <= nowMs) {
    const message = `This time is in the past: it is now ${isoTime(nowMs)}. Send a later time, or leave it out.`;
    throw validationFailed([{ path: '/until', message }]);
  }
  return {
    sinceMs: nowMs,
    untilMs: until ?? nowMs + (forMs ?? Infinity),
    setBy: name,
    reason: reason ?? null,
  };
};
