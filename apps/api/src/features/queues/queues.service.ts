import { Inject, Injectable } from '@nestjs/common';
import {
  compareQueue,
  type DeclarationQuery,
  type DeclarationResult,
  mergeQueuePatch,
  type Page,
  type Queue,
  type QueueConfiguration,
  queueConfiguration,
  type QueueDetail,
  type QueueNameList,
  type QueuePatch,
  type SeenPause,
  unseenChangeOfPause,
} from '@spool/contracts';
import { readLimitUsage } from '../../core/limit-causes.js';
import { type BreakerCommand, breakerStatusOf, commandBreaker } from '../../core/change/breakers.js';
import { writeOnce } from '../../http/idempotency.js';
import { AddressGuard } from '../../outbound/address-guard.js';
import { Notifier } from '../../core/transaction/notifier.js';
import { everyType } from '../../store/claim/ready-notices.js';
import { errorKindOf, TransactionConflict } from '../../database/database-error.js';
import { Database, UnknownOutcome } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { checkPrecondition, type Precondition } from '../../http/responses.js';
import { validate } from '../../http/serves.js';
import {
  type AuditContext,
  type Caller,
  coversQueue,
  requirePermission,
  systemCause,
} from '../../shared/caller.js';
import { Cursors, queueNameValue } from '../../shared/cursor.js';
import { Keyring } from '../../shared/keyring.js';
import { withPushFor, withStoredPath } from '../../shared/shown-push.js';
import { queueNotFound, refuseUnseen } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { type BreakerNow, hasBreaker, readBreakers, removeBreaker } from '../../store/claim/breakers.js';
import { markChanged } from '../../store/events/changes.js';
import { type CountedQueue, readCounters, removeCounters } from '../../store/queues/counters.js';
import { conflictWithAdditions } from '../../store/queues/deletion-conflicts.js';
import { removeLanes } from '../../store/claim/lanes.js';
import { removeBucket } from '../../store/claim/limit-usage.js';
import { removeOverrides } from '../../store/queues/overrides.js';
import { removePushTarget } from '../../store/push/push-targets.js';
import {
  createQueue,
  findQueue,
  isLimited,
  listQueues,
  lockAllQueues,
  lockQueue,
  lockQueueShared,
  pausedSinceMs,
  type QueueRecord,
  removeQueue,
  storeConfiguration,
  storePaused,
} from '../../store/queues/queues.js';
import { removeRecentAttempts } from '../../store/monitoring/recent-attempts.js';
import { readClock } from '../../store/sql/clock.js';
import { insertHoldEvents } from '../../store/threads/hold-events.js';
import { deleteHoldsOfScope } from '../../store/threads/thread-holds.js';
import { findTypesWithoutWorker } from '../../store/monitoring/overrides/unhandled-types.js';
import { checkPushUrl, maskedPush, separateSecrets } from './push-settings.js';
import { QueueCountsService } from './queue-counts.service.js';
import {
  checkEmpty,
  checkForwarding,
  checkNoForwardingTo,
  checkNoOpenJoin,
  checkNoSchedule,
  checkRetention,
  checkThreadScope,
  targetOf,
} from './queue-rules.js';
import { removeSlowQueue } from '../../store/bookmarks/slow-queues.js';

interface StoredChange {
  readonly name: string;
  /** The queues that {@link lockForChange} has locked. */
  readonly queues: readonly QueueRecord[];
  readonly given: QueueConfiguration;
  /** The patch that led to `given`, if there is one. */
  readonly patch?: QueuePatch | undefined;
  readonly audit: AuditContext;
}

/** Configures, pauses, lists and deletes queues. */
@Injectable()
export class QueuesService {
  @Inject(AddressGuard) declare private readonly guard: AddressGuard;
  @Inject(Keyring) declare private readonly keyring: Keyring;

  constructor(
    private readonly database: Database,
    private readonly counts: QueueCountsService,
    private readonly notifier: Notifier,
    private readonly cursors: Cursors,
  ) {}

  /** Creates a queue or replaces its configuration. Throws `precondition_failed`, `validation_failed`, `conflict`. */
  async put(
    name: string,
    given: QueueConfiguration,
    precondition: Precondition,
    audit: AuditContext,
  ): Promise<{ queue: Queue; isNew: boolean }> {
    await this.checkNewUrl(name, given.push?.url, audit.caller);
    const { record, isNew } = await writeOnce(this.database, audit, async (sql) => {
      const queues = await lockForChange(sql, name, given);
      const current = queues.find((queue) => queue.name === name) ?? null;
      checkPrecondition(precondition, { noun: 'queue', version: current?.version ?? null });
      return { record: await this.store(sql, { name, queues, given, audit }), isNew: current === null };
    });
    this.notifyOfPush(record);
    return { queue: await this.toChangedResponse(record, audit.caller), isNew };
  }

  /** Changes a part of a configuration. Throws `queue_not_found`, `precondition_failed`, `validation_failed`, `conflict`. */
  async patch(
    name: string,
    patch: QueuePatch,
    precondition: Precondition,
    audit: AuditContext,
  ): Promise<Queue> {
    await this.checkNewUrl(name, patch.push?.['url'], audit.caller);
    const record = await writeOnce(this.database, audit, async (sql) => {
      const queues = await lockForChange(sql, name, patch);
      const current = findIn(queues, name);
      checkPrecondition(precondition, { noun: 'queue', version: current.version });
      const given = mergeConfiguration(current.configuration, patch);
      return await this.store(sql, { name, queues, given, patch, audit });
    });
    this.notifyOfPush(record);
    return await this.toChangedResponse(record, audit.caller);
  }

  /** Creates a queue, or changes it if a declared setting differs. Throws the errors of {@link put}, and `forbidden`. */
  async declare(
    name: string,
    declared: QueuePatch,
    { replace, dryRun }: DeclarationQuery,
    audit: AuditContext,
  ): Promise<DeclarationResult> {
    const patch = replace === true ? undefined : declared;
    const compare = async (sql: Sql, current: QueueRecord | null) => {
      const given = patch
        ? mergeConfiguration(current?.configuration ?? {}, patch)
        : validate(queueConfiguration, declared);
      const push = await maskedPush(sql, this.keyring, { current, given, caller: audit.caller });
      const shown = current === null ? undefined : withPushFor(audit.caller, current.configuration);
      return { given, result: compareQueue(shown, { ...given, push }) };
    };
    if (dryRun === true)
      return (await this.database.read(async (sql) => await compare(sql, await findQueue(sql, name)))).result;
    requirePermission(audit.caller, 'admin');
    // The lookup must precede the transaction, but its refusal counts only if a setting differs.
    const urlCheck = this.checkNewUrl(name, declared.push?.['url'], audit.caller);
    await Promise.allSettled([urlCheck]);
    const result = await writeOnce(this.database, audit, async (sql) => {
      const queues = await lockForChange(sql, name, declared);
      const current = queues.find((queue) => queue.name === name) ?? null;
      const { given, result: compared } = await compare(sql, current);
      if (compared.outcome === 'unchanged') return compared;
      await urlCheck;
      const action = current && patch ? 'queue.patch' : 'queue.put';
      await this.store(sql, { name, queues, given, patch, audit: { ...audit, action } });
      return compared;
    });
    if (result.outcome !== 'unchanged') this.notifier.notifyPush();
    return result;
  }

  private async store(sql: Sql, { name, queues, given, patch, audit }: StoredChange): Promise<QueueRecord> {
    const current = queues.find((queue) => queue.name === name) ?? null;
    // A patch that keeps the forwarding target has not locked it. A queue cannot be deleted while another forwards to it.
    if (patch === undefined || current === null || targetOf(given) !== targetOf(current.configuration))
      checkForwarding(name, given, queues, audit.caller);
    checkRetention(current, given, patch);
    const change = { current, given, caller: audit.caller };
    const { configuration, audited, storeSecrets } = await separateSecrets(sql, this.keyring, change);
    if (current === null) await insertQueue(sql, name, configuration);
    else await replaceConfiguration(sql, current, configuration);
    recordConfiguration(sql, audit, name, { before: current?.configuration ?? null, after: audited });
    const stored = await readAgain(sql, name);
    storeSecrets(stored.id);
    return stored;
  }

  /**
   * Checks the push URL against the address guard, but only if the URL has changed. Otherwise, a stored URL that is no
   * longer allowed would block changes to all other settings.
   */
  private async checkNewUrl(name: string, url: unknown, caller: Caller): Promise<void> {
    if (typeof url !== 'string') return;
    const present = (await this.database.read((sql) => findQueue(sql, name)))?.configuration.push ?? null;
    if (withStoredPath(url, present) !== present?.url) await checkPushUrl(this.guard, caller, url);
  }

  private notifyOfPush({ configuration }: QueueRecord): void {
    if (configuration.push !== null) this.notifier.notifyPush();
  }

  /** Pauses a queue. After the response, no further task is dequeued from the queue (R14). Throws `queue_not_found`, `conflict`. */
  async pause(name: string, reason: string | null, audit: AuditContext, seen?: SeenPause): Promise<Queue> {
    return await this.toChangedResponse(
      await this.setPaused(name, { paused: true, reason }, audit, seen),
      audit.caller,
    );
  }

  /** Resumes a queue. Throws `queue_not_found`, `conflict`. */
  async resume(name: string, audit: AuditContext, seen?: SeenPause): Promise<Queue> {
    const record = await this.setPaused(name, { paused: false, reason: null }, audit, seen);
    this.notifier.notifyReady(record.id, everyType);
    return await this.toChangedResponse(record, audit.caller);
  }

  private setPaused(
    name: string,
    state: { readonly paused: boolean; readonly reason: string | null },
    audit: AuditContext,
    seen: SeenPause,
  ): Promise<QueueRecord> {
    return writeOnce(this.database, audit, async (sql) => {
      const current = await lockQueue(sql, name);
      if (current === null) throw queueNotFound(name);
      const { isPaused: paused, pauseReason: reason, version, updatedAtMs: updatedAt } = current;
      refuseUnseen(unseenChangeOfPause('queue', { paused, reason, version, updatedAt }, seen));
      await storePaused(sql, current, { isPaused: state.paused, pauseReason: state.reason });
      recordAudit(sql, audit, {
        target: { type: 'queue', id: name },
        queue: name,
        reason: state.reason,
        before: { paused, reason },
        after: state,
      });
      return await readAgain(sql, name);
    });
  }

  /** Opens or closes a queue's breaker (B6). Throws `queue_not_found`, or `conflict` if the queue has no breaker. */
  async setBreaker(name: string, command: BreakerCommand, audit: AuditContext): Promise<Queue> {
    const record = await writeOnce(this.database, audit, async (sql) => {
      const queue = await lockQueueShared(sql, name);
      if (queue === null) throw queueNotFound(name);
      await commandBreaker(sql, queue, command, audit);
      await markChanged(sql, 'queues', [queue.id]);
      return queue;
    });
    this.notifier.notifyReady(record.id, everyType);
    return await this.toChangedResponse(record, audit.caller);
  }

  /** Deletes a queue without live or dead tasks. Throws `queue_not_found`, `queue_not_empty`, `conflict`. */
  async delete(name: string, audit: AuditContext): Promise<void> {
    await writeOnce(this.database, audit, async (sql) => {
      const queues = await lockAllQueues(sql);
      const current = findIn(queues, name);
      checkNoForwardingTo(name, queues, audit.caller);
      conflictWithAdditions(sql, current.id);
      await checkEmpty(sql, current);
      await checkNoSchedule(sql, current);
      await checkNoOpenJoin(sql, current);
      await removeQueue(sql, current.id);
      if (current.configuration.push !== null) removePushTarget(sql, current.id);
      if (current.overridesVersion > 0) removeOverrides(sql, current.id);
      removeBreaker(sql, current.id);
      removeBucket(sql, current.id);
      removeLanes(sql, current.id);
      await deleteHoldsOfScope(sql, current.id);
      await removeCounters(sql, current.id);
      removeRecentAttempts(sql, current.id);
      removeSlowQueue(sql, current.id);
      recordConfiguration(sql, audit, name, { before: current.configuration, after: null });
    });
  }

  /**
   * Returns a queue with its counts, its limit usage, and the task types that no worker requests. Throws
   * `queue_not_found`.
   */
  async get(name: string, caller: Caller): Promise<QueueDetail> {
    const { record, ...details } = await this.database.read(async (sql) => {
      const found = await findQueue(sql, name);
      if (found === null) throw queueNotFound(name);
      const usage = isLimited(found) ? { limitUsage: await readLimitUsage(sql, found) } : {};
      return { record: found, unhandledTypes: await findTypesWithoutWorker(sql, found), ...usage };
    });
    return { ...(await this.toResponse(record, caller)), ...details };
  }

  /** Returns a page of the queues that the caller may access, sorted by name. */
  async list(query: { limit: number; cursor?: string | undefined }, caller: Caller): Promise<Page<Queue>> {
    const page = this.cursors.page('queues', query, [queueNameValue]);
    const after = page.after?.[0] ?? '';
    const all = await this.database.read((sql) => listQueues(sql));
    const visible = all.filter(({ name }) => name > after && coversQueue(caller, name));
    const counts = await this.counts.count(visible.slice(0, query.limit).map(({ id }) => id));
    const breakers = await this.breakersOf(visible.slice(0, query.limit));
    return page.of(
      visible,
      (queue) => withPushFor(caller, toQueueResponse(queue, counts.get(queue.id), breakers.get(queue.id))),
      ({ name }) => [name],
    );
  }

  /** Returns the names of the queues that the caller may access. Every open console asks, so this reads no tasks. */
  listNames(caller: Caller): Promise<QueueNameList> {
    return this.database.read(async (sql) => {
      const visible = (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name));
      const counters = await readCounters(
        sql,
        visible.map(({ id }) => id),
      );
      return {
        items: visible.map(({ name, configuration }) => ({ name, threadScope: configuration.threadScope })),
        dead: [...counters.values()].reduce((sum, { dead }) => sum + Math.max(0, dead), 0),
      };
    });
  }

  /** The counts are read after the commit, so their failure must not look like a refusal of the change. */
  private toChangedResponse(record: QueueRecord, caller: Caller): Promise<Queue> {
    return this.toResponse(record, caller).catch((error: unknown) => {
      throw new UnknownOutcome(error, 'The queue could not be read after the change');
    });
  }

  private async toResponse(record: QueueRecord, caller: Caller): Promise<Queue> {
    const counts = await this.counts.count([record.id]);
    const breakers = await this.breakersOf([record]);
    return withPushFor(caller, toQueueResponse(record, counts.get(record.id), breakers.get(record.id)));
  }

  private async breakersOf(queues: readonly QueueRecord[]): Promise<ReadonlyMap<number, BreakerNow>> {
    return queues.some(hasBreaker) ? await this.database.read((sql) => readBreakers(sql, queues)) : new Map();
  }
}

const noCounts = { ready: 0, scheduled: 0, backoff: 0, waiting: 0, inProgress: 0, dead: 0, completed: 0 };

const toQueueResponse = (
  queue: QueueRecord,
  counted: CountedQueue | undefined,
  breaker: BreakerNow | undefined,
): Queue => ({
  name: queue.name,
  ...queue.configuration,
  paused: queue.isPaused,
  pauseReason: queue.pauseReason,
  pausedAt: isoTimeOrNull(pausedSinceMs(queue)),
  ...(breaker && { breakerStatus: breakerStatusOf(breaker) }),
  version: queue.version,
  createdAt: isoTime(queue.createdAtMs),
  updatedAt: isoTime(queue.updatedAtMs),
  counts: counted?.counts ?? noCounts,
  oldestReadyAt: isoTimeOrNull(counted?.oldestReadyAtMs ?? null),
  countedAt: isoTime(counted?.countedAtMs ?? queue.updatedAtMs),
});

const findIn = (queues: readonly QueueRecord[], name: string): QueueRecord => {
  const queue = queues.find((one) => one.name === name);
  if (queue === undefined) throw queueNotFound(name);
  return queue;
};

/**
 * Locks the queue to be changed. If the change may set up dead letter forwarding, locks all queues instead, so that
 * concurrent changes cannot create a cycle.
 */
const lockForChange = async (
  sql: Sql,
  name: string,
  { deadLetter }: Pick<QueueConfiguration, 'deadLetter'> | Pick<QueuePatch, 'deadLetter'>,
): Promise<readonly QueueRecord[]> => {
  const mayForward =
    deadLetter !== undefined && (deadLetter.queue !== undefined || deadLetter.mode === 'forward');
  if (mayForward) return await lockAllQueues(sql);
  const queue = await lockQueue(sql, name);
  return queue === null ? [] : [queue];
};

const readAgain = async (sql: Sql, name: string): Promise<QueueRecord> => {
  const record = await findQueue(sql, name);
  if (record === null) throw new Error(`Queue "${name}" vanished in its own transaction.`);
  return record;
};

/** Creates a queue. If another transaction creates it first, this transaction is retried and then finds the queue. */
const insertQueue = async (sql: Sql, name: string, configuration: QueueConfiguration): Promise<void> => {
  try {
    await createQueue(sql, name, configuration);
  } catch (error) {
    if (errorKindOf(error) === 'duplicate-key')
      throw new TransactionConflict('The queue was created meanwhile.');
    throw error;
  }
};

/** Stores a queue's new configuration. Throws `conflict` if `threadScope` changes while the queue has live tasks. */
const replaceConfiguration = async (
  sql: Sql,
  current: QueueRecord,
  configuration: QueueConfiguration,
): Promise<void> => {
  await checkThreadScope(sql, current, configuration);
  if (current.configuration.threadScope !== configuration.threadScope) {
    const holds = await deleteHoldsOfScope(sql, current.id);
    const cause = { ...systemCause, reason: 'The queue has changed its threadScope.' };
    insertHoldEvents(
      sql,
      holds.map((hold) => ({ kind: 'released', hold, ...cause })),
      await readClock(sql),
    );
  }
  await storeConfiguration(sql, current, configuration);
  if (hasBreaker(current) !== (configuration.breaker !== null)) removeBreaker(sql, current.id);
};

const recordConfiguration = (
  sql: Sql,
  audit: AuditContext,
  name: string,
  states: { readonly before: QueueConfiguration | null; readonly after: QueueConfiguration | null },
): void => recordAudit(sql, audit, { target: { type: 'queue', id: name }, queue: name, ...states });

/** Merges a patch into a configuration, including nested settings, and validates the result. Throws `validation_failed`. */
export const mergeConfiguration = (
  current: Partial<QueueConfiguration>,
  patch: QueuePatch,
): QueueConfiguration => validate(queueConfiguration, mergeQueuePatch(current, patch));
