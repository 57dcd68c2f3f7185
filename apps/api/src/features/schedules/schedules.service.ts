import { Injectable } from '@nestjs/common';
import {
  compareSchedule,
  type ConfigurationCheck,
  type DeclarationQuery,
  type DeclarationResult,
  isSameExactJson,
  issuesOfCatchUpChange,
  limits,
  mergeSchedulePatch,
  type Page,
  patchOfDeclaration,
  type PreviewRequest,
  type QueueConfiguration,
  type Schedule,
  type ScheduleCheckRequest,
  type ScheduleConfiguration,
  scheduleConfiguration,
  type SchedulePatch,
  type ScheduleQuery,
  type SeenPause,
  unseenChangeOfPause,
} from '@spool/contracts';
import { issuesOfSpecs, warningsOfSpecs } from '@spool/contracts/cron';
import { firstTimeAfterChange, scheduledThreadId } from '@spool/thread-engine';
import { errorKindOf, TransactionConflict } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { RedactedJson } from '../../http/json.js';
import { Redaction } from '../../http/redaction.js';
import { checkPrecondition, type Precondition } from '../../http/responses.js';
import { hiddenPayload } from '../../http/task-presenter.js';
import { validate } from '../../http/serves.js';
import {
  type AuditContext,
  type Caller,
  coversQueue,
  mayCompareSecrets,
  requirePermission,
  requireSharedThreads,
  mayRead,
} from '../../shared/caller.js';
import { Cursors, textValue } from '../../shared/cursor.js';
import { parseExact, prepareExact } from '../../shared/exact-json.js';
import { Refusals } from '../../shared/refusals.js';
import { queueNotFound, SpoolError, validationFailed, refuseUnseen } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { conflictWithDeletion } from '../../store/queues/deletion-conflicts.js';
import {
  findQueue,
  lockQueueShared,
  type QueueRecord,
  readQueues,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import {
  createSchedule,
  findSchedule,
  listSchedules,
  lockSchedule,
  readLatestRuns,
  readPayloadOfVersion,
  readSchedulePayloads,
  removeSchedule,
  type SchedulePause,
  type ScheduleRecord,
  type ScheduleRunRecord,
  type ScheduleSettings,
  type ScheduleTick,
  type StoredScheduleConfiguration,
  storeSchedulePaused,
  storeSettings,
} from '../../store/schedules/schedules.js';
import { readClock } from '../../store/sql/clock.js';
import { recurrenceOf, tickOf } from './schedule-runs.js';
import { nextTimeOf } from '../../core/schedules/schedule-times.js';

const nameValue = textValue(/^[A-Za-z0-9._-]{1,100}$/);
const latestRuns = 5;

/** A schedule with the related records that its response needs. */
export interface WholeSchedule {
  readonly record: ScheduleRecord;
  readonly queue: string;
  readonly payload: string;
  readonly latest: readonly ScheduleRunRecord[];
}

/** Configures, pauses, lists and deletes schedules. */
@Injectable()
export class SchedulesService {
  constructor(
    private readonly database: Database,
    private readonly cursors: Cursors,
    private readonly redaction: Redaction,
  ) {}

  /**
   * Creates a schedule or replaces its configuration. Throws `validation_failed`, `queue_not_found`, `forbidden`,
   * `precondition_failed`.
   */
  async put(
    name: string,
    configuration: ScheduleConfiguration,
    precondition: Precondition,
    audit: AuditContext,
  ): Promise<{ schedule: Schedule; isNew: boolean }> {
    const change = async (sql: Sql) => {
      const current = await lockSchedule(sql, name);
      requireSpecs(configuration, current);
      const queue = await lockVisibleQueue(sql, configuration, audit.caller);
      const before = current === null ? null : await wholeOf(sql, current);
      requireCovered(before, audit.caller);
      checkPrecondition(precondition, { noun: 'schedule', version: current?.version ?? null });
      requireCatchUp(configuration, current);
      await this.store(sql, { name, before, configuration, queue, audit });
      const stored = await readAgain(sql, name);
      const isHidden = keepsHiddenPayload({ before, configuration, audit });
      return { shown: isHidden ? shownTo(stored, audit.caller) : stored, isNew: current === null };
    };
    const { shown, isNew } = await writeOnce(this.database, audit, change, (result) => ({
      ...result,
      shown: withoutPayload(result.shown),
    }));
    return { schedule: await this.responseOf(shown, audit.caller), isNew };
  }

  /** Changes part of a schedule's configuration. Throws `schedule_not_found`, and the errors of {@link put}. */
  async patch(
    name: string,
    patch: SchedulePatch,
    precondition: Precondition,
    audit: AuditContext,
  ): Promise<Schedule> {
    return await this.changeOnce(audit, async (sql) => {
      const before = await lockVisible(sql, name, audit.caller);
      checkPrecondition(precondition, { noun: 'schedule', version: before.record.version });
      const configuration = mergeSchedule(before, patch);
      requireSpecs(configuration, before.record);
      requireCatchUp(configuration, before.record, patch);
      const queue = await lockVisibleQueue(sql, configuration, audit.caller);
      await this.store(sql, { name, before, configuration, queue, audit });
      return shownTo(await readAgain(sql, name), audit.caller);
    });
  }

  private async changeOnce(
    audit: AuditContext,
    change: (sql: Sql) => Promise<WholeSchedule>,
  ): Promise<Schedule> {
    return await this.responseOf(await writeOnce(this.database, audit, change, withoutPayload), audit.caller);
  }

  /** The stored result of a repeated change has no payload. The repeat gets it from the schedule, if that is unchanged. */
  private async responseOf(shown: WholeSchedule, caller: Caller): Promise<Schedule> {
    if (shown.payload !== hiddenPayload || !mayRead(caller)) return toScheduleResponse(shown);
    const payload = await this.database.read((sql) => readPayloadOfVersion(sql, shown.record));
    return toScheduleResponse({ ...shown, payload: payload ?? hiddenPayload });
  }

  /** Creates a schedule, or changes it if a declared setting differs. Throws the errors of {@link put}. */
  async declare(
    name: string,
    declared: SchedulePatch,
    { replace, dryRun }: DeclarationQuery,
    audit: AuditContext,
  ): Promise<DeclarationResult> {
    const { caller } = audit;
    const compare = async (sql: Sql, record: ScheduleRecord | null) => {
      const found = record && (await wholeOf(sql, record));
      const before = found !== null && coversQueue(caller, found.queue) ? found : null;
      const base = replace === true ? null : before;
      const patch = base ? patchOfDeclaration(base.record.configuration, declared) : undefined;
      const configuration =
        base && patch ? mergeSchedule(base, patch) : validate(scheduleConfiguration, declared);
      const { queue, paused, note, ...settings } = configuration;
      const isSamePayload =
        before !== null &&
        (declared.task?.['payload'] === undefined ||
          (await this.isKnownAs(settings.task.payload, before, caller)));
      const after = settingsOut(queue, {
        configuration: settings,
        ...pauseAfter({ paused, note }, before?.record ?? null),
      });
      const result = compareSchedule(
        before ? settingsOut(before.queue, before.record) : undefined,
        after,
        isSamePayload,
      );
      return { found, before, patch, configuration, result };
    };
    if (dryRun === true)
      return (
        await this.database.readSnapshot(async (sql) => await compare(sql, await findSchedule(sql, name)))
      ).result;
    requirePermission(caller, 'admin');
    return await writeOnce(this.database, audit, async (sql) => {
      const { found, before, patch, configuration, result } = await compare(
        sql,
        await lockSchedule(sql, name),
      );
      if (result.outcome === 'unchanged') return result;
      requireSpecs(configuration, before?.record ?? null);
      requireCatchUp(configuration, before?.record ?? null, patch);
      const queue = await lockVisibleQueue(sql, configuration, caller);
      requireCovered(found, caller);
      const action = patch ? 'schedule.patch' : 'schedule.put';
      await this.store(sql, { name, before, configuration, queue, audit: { ...audit, action } });
      return result;
    });
  }

  /** Whether the caller may learn that a payload is the stored one. Anybody may compare it with the redacted payload. */
  private async isKnownAs(given: string, { payload }: WholeSchedule, caller: Caller): Promise<boolean> {
    if (!mayCompareSecrets(caller)) return isSameExactJson(given, this.redaction.redact(payload));
    return isSameExactJson(
      (await new Refusals().of('', () => this.restorePayload(given, payload))) ?? given,
      payload,
    );
  }

  /** Dry-runs a {@link put}, and reports why it would be refused. Only reads, and takes no locks. */
  async check(name: string, request: ScheduleCheckRequest, caller: Caller): Promise<ConfigurationCheck> {
    const { configuration, assumedThreadScope } = request;
    const { found, queue } = await this.database.readSnapshot(async (sql) => {
      const record = await findSchedule(sql, name);
      return {
        found: record && (await wholeOf(sql, record)),
        queue: await findQueue(sql, configuration.queue),
      };
    });
    const before = found !== null && coversQueue(caller, found.queue) ? found : null;
    const refusals = new Refusals();
    await refusals.of('/specs', () => requireSpecs(configuration, before?.record ?? null));
    await refusals.of('', () => requireCatchUp(configuration, before?.record ?? null));
    await refusals.of('/queue', () => {
      const threadScope = assumedThreadScope ?? queue?.configuration.threadScope;
      if (threadScope === undefined || !coversQueue(caller, configuration.queue))
        throw queueNotFound(configuration.queue);
      requireThread(name, configuration, threadScope, caller);
    });
    let isPayloadKept = false;
    // These checks run only for admins. Their results could reveal that a schedule exists in a queue the caller may not
    // access, or how large a redacted payload value is.
    if (caller.permissions.has('admin')) {
      // Like `put`, reveal that the name is taken only if the request is otherwise valid.
      if (refusals.issues.length === 0) await refusals.of('', () => requireCovered(found, caller));
      const stored = before?.payload ?? 'null';
      const payload = await refusals.of('/task/payload', () =>
        this.restorePayload(configuration.task.payload, stored),
      );
      isPayloadKept = before !== null && payload !== undefined && isSameExactJson(payload, stored);
    }
    return {
      issues: refusals.issues,
      warnings: refusals.issues.length === 0 ? (warningsOfSpecs(configuration.specs).warnings ?? []) : [],
      unchangedSecrets: isPayloadKept && mayCompareSecrets(caller) ? ['/task/payload'] : [],
    };
  }

  private async store(sql: Sql, change: ScheduleChange): Promise<void> {
    const { name, before, configuration, queue, audit } = change;
    const { queue: _queue, task, paused, note, ...times } = configuration;
    const { payload: given, ...taskSettings } = task;
    const stored = { ...times, task: taskSettings };
    requireThread(name, configuration, queue.configuration.threadScope, audit.caller);
    const original = before?.payload ?? 'null';
    const payload = keepsHiddenPayload(change) ? original : await this.restorePayload(given, original);
    const current = before?.record ?? null;
    const pause = pauseAfter({ paused, note }, current);
    const tick = pause.isPaused ? neverTick : await nextTick(sql, name, stored, current);
    const settings: ScheduleSettings = {
      queueId: queue.id,
      configuration: stored,
      payload,
      ...pause,
      ...tick,
    };
    if (before === null) await insertNew(sql, name, settings);
    else await storeSettings(sql, before.record.id, settings);
    recordAudit(sql, audit, {
      target: { type: 'schedule', id: name },
      queue: queue.name,
      before: before === null ? null : settingsOut(before.queue, before.record),
      after: {
        ...settingsOut(queue.name, { ...pause, configuration: stored }),
        ...(before !== null && !isSameExactJson(payload, original) && { payloadChanged: true }),
      },
    });
  }

  /** Restores the redacted values in a payload that a caller sends back. Throws `validation_failed`. */
  private async restorePayload(given: string, original: string): Promise<string> {
    try {
      return await this.redaction.restore(given, () => Promise.resolve(original));
    } catch (error) {
      if (!(error instanceof SpoolError) || error.extras.errors === undefined) throw error;
      throw validationFailed(error.extras.errors.map((issue) => ({ ...issue, path: `/task${issue.path}` })));
    }
  }

  /** A page of the schedules in the caller's queues, sorted by name. Throws `queue_not_found`. */
  list(query: ScheduleQuery, caller: Caller): Promise<Page<Schedule>> {
    const page = this.cursors.page('schedules', query, [nameValue]);
    return this.database.readSnapshot(async (sql) => {
      const queueIds = await visibleQueueIds(sql, caller, query.queue);
      const afterName = page.after?.[0] ?? '';
      const records = await listSchedules(sql, { afterName, rows: page.rows, queueIds });
      const whole = await allWholeOf(sql, records);
      return page.of(whole, toScheduleResponse, ({ record }) => [record.name]);
    });
  }

  /** Returns a schedule, or throws `schedule_not_found`. */
  async get(name: string, caller: Caller): Promise<Schedule> {
    return toScheduleResponse(await this.database.readSnapshot((sql) => findVisible(sql, name, caller)));
  }

  /** Pauses a schedule. Once this returns, the schedule no longer fires. Throws `schedule_not_found`. */
  async pause(name: string, note: string | null, audit: AuditContext, seen?: SeenPause): Promise<Schedule> {
    return await this.setPaused(name, { isPaused: true, note }, audit, seen);
  }

  /** Resumes a schedule, starting with its next due time. Throws `schedule_not_found`. */
  async resume(name: string, audit: AuditContext, seen?: SeenPause): Promise<Schedule> {
    return await this.setPaused(name, { isPaused: false, note: null }, audit, seen);
  }

  private async setPaused(
    name: string,
    state: SchedulePause,
    audit: AuditContext,
    seen: SeenPause,
  ): Promise<Schedule> {
    return await this.changeOnce(audit, async (sql) => {
      const { record, queue } = await lockVisible(sql, name, audit.caller);
      const { isPaused, note, version, updatedAtMs: updatedAt } = record;
      refuseUnseen(
        unseenChangeOfPause('schedule', { paused: isPaused, reason: note, version, updatedAt }, seen),
      );
      const tick = await tickWhen(sql, record, state.isPaused);
      await storeSchedulePaused(sql, record.id, { ...state, ...tick });
      recordAudit(sql, audit, {
        target: { type: 'schedule', id: name },
        queue,
        reason: state.note,
        before: { paused: isPaused, note },
        after: { paused: state.isPaused, note: state.note },
      });
      return shownTo(await readAgain(sql, name), audit.caller);
    });
  }

  /** Deletes a schedule and its runs; its tasks stay. Throws `schedule_not_found`. */
  async delete(name: string, audit: AuditContext): Promise<void> {
    await writeOnce(this.database, audit, async (sql) => {
      const { record, queue } = await lockVisible(sql, name, audit.caller);
      await removeSchedule(sql, record.id);
      recordAudit(sql, audit, {
        target: { type: 'schedule', id: name },
        queue,
        before: settingsOut(queue, record),
        after: null,
      });
    });
  }

  /** Lists the next due times for the given specs. Throws `validation_failed` if a spec is invalid. */
  async preview(request: PreviewRequest) {
    requireSpecs(request, null);
    const nextTime = nextTimeOf(request);
    const items: { dueAt: string }[] = [];
    let next = nextTime(await this.database.read(readClock));
    while (next !== null && items.length < limits.previewTimes) {
      items.push({ dueAt: isoTime(next) });
      next = nextTime(next);
    }
    return { items, ...warningsOfSpecs(request.specs) };
  }
}

interface ScheduleChange {
  readonly name: string;
  readonly before: WholeSchedule | null;
  readonly configuration: ScheduleConfiguration;
  readonly queue: QueueRecord;
  readonly audit: AuditContext;
}

const scheduleNotFound = (name: string): SpoolError =>
  new SpoolError(
    'schedule_not_found',
    `There is no schedule "${name}", or you have no access to its queue. To create it, use PUT /v1/schedules/${name}.`,
  );

const requireSpecs = (
  { specs }: Pick<ScheduleConfiguration, 'specs'>,
  current: ScheduleRecord | null,
): void => {
  const issues = issuesOfSpecs(specs, current?.configuration.specs);
  if (issues.length > 0) throw validationFailed(issues);
};

const requireCatchUp = (
  wanted: ScheduleConfiguration,
  current: ScheduleRecord | null,
  patch?: SchedulePatch,
): void => {
  const issues = issuesOfCatchUpChange(current?.configuration, wanted, patch);
  if (issues.length > 0) throw validationFailed(issues);
};

const lockVisibleQueue = async (
  sql: Sql,
  { queue: name }: Pick<ScheduleConfiguration, 'queue'>,
  caller: Caller,
): Promise<QueueRecord> => {
  const queue = coversQueue(caller, name) ? await lockQueueShared(sql, name) : null;
  if (queue === null) throw queueNotFound(name);
  conflictWithDeletion(sql, queue.id);
  return queue;
};

/**
 * Throws `forbidden` if the schedule's tasks would use a cross-queue thread and the caller may not use such threads.
 */
const requireThread = (
  name: string,
  { overlap, task }: ScheduleConfiguration,
  threadScope: QueueConfiguration['threadScope'],
  caller: Caller,
): void => {
  if (scheduledThreadId({ name, overlap }, task.threadId) !== null && threadScope !== 'queue')
    requireSharedThreads(caller);
};

const requireCovered = (before: WholeSchedule | null, caller: Caller): void => {
  if (before !== null && !coversQueue(caller, before.queue))
    throw new SpoolError(
      'forbidden',
      'A schedule with this name exists in a queue that you have no access to.',
    );
};

const neverTick: ScheduleTick = { tickAtMs: null, runAtMs: null };

/**
 * Returns the pause state after a change. An omitted `paused` or `note` keeps its current value. The note explains the
 * pause, so it is cleared if the schedule is not paused.
 */
const pauseAfter = (
  { paused, note }: Pick<ScheduleConfiguration, 'paused' | 'note'>,
  current: SchedulePause | null,
): SchedulePause => {
  const isPaused = paused ?? current?.isPaused ?? false;
  return { isPaused, note: isPaused ? (note === undefined ? (current?.note ?? null) : note) : null };
};

/**
 * Computes when a schedule fires next. A new schedule starts at its first due time after now. A changed schedule keeps
 * a pending due time if the new configuration also includes that time.
 */
const nextTick = async (
  sql: Sql,
  name: string,
  configuration: StoredScheduleConfiguration,
  current: ScheduleRecord | null,
): Promise<ScheduleTick> => {
  const nowMs = await readClock(sql);
  const after = nextTimeOf(configuration);
  const tickAtMs =
    current === null
      ? after(nowMs)
      : firstTimeAfterChange({ before: nextTimeOf(current.configuration), after }, current.tickAtMs, nowMs);
  return tickOf({ name, jitterMs: configuration.jitterMs }, tickAtMs);
};

const tickWhen = async (sql: Sql, record: ScheduleRecord, isPaused: boolean): Promise<ScheduleTick> => {
  const recurrence = recurrenceOf(record);
  if (isPaused) return neverTick;
  if (!record.isPaused) return tickOf(recurrence, record.tickAtMs);
  return tickOf(recurrence, nextTimeOf(record.configuration)(await readClock(sql)));
};

/** Creates a schedule. If another transaction creates it first, this transaction is retried and then finds it. */
const insertNew = async (sql: Sql, name: string, settings: ScheduleSettings): Promise<void> => {
  try {
    await createSchedule(sql, name, settings);
  } catch (error) {
    if (errorKindOf(error) === 'duplicate-key')
      throw new TransactionConflict('The schedule was created meanwhile.');
    throw error;
  }
};

const allWholeOf = async (sql: Sql, records: readonly ScheduleRecord[]): Promise<WholeSchedule[]> => {
  const queues = await readQueues(
    sql,
    records.map(({ queueId }) => queueId),
  );
  const payloads = await readSchedulePayloads(
    sql,
    records.map(({ id }) => id),
  );
  const latest = await readLatestRuns(sql, records, latestRuns);
  return records.map((record) => ({
    record,
    queue: queues.get(record.queueId)?.name ?? '',
    payload: payloads.get(record.id) ?? 'null',
    latest: latest.get(record.id) ?? [],
  }));
};

const wholeOf = async (sql: Sql, record: ScheduleRecord): Promise<WholeSchedule> => {
  const [whole] = await allWholeOf(sql, [record]);
  if (whole === undefined) throw new Error(`Schedule ${record.name} cannot be read.`);
  return whole;
};

const readAgain = async (sql: Sql, name: string): Promise<WholeSchedule> => {
  const record = await findSchedule(sql, name);
  if (record === null) throw new Error(`Schedule "${name}" vanished in its own transaction.`);
  return await wholeOf(sql, record);
};

const visible = async (
  sql: Sql,
  name: string,
  { record, caller }: { readonly record: ScheduleRecord | null; readonly caller: Caller },
): Promise<WholeSchedule> => {
  const whole = record === null ? null : await wholeOf(sql, record);
  if (whole === null || !coversQueue(caller, whole.queue)) throw scheduleNotFound(name);
  return whole;
};

/** Returns a schedule. Throws `schedule_not_found` unless it exists and the caller may access its queue. */
export const findVisible = async (sql: Sql, name: string, caller: Caller): Promise<WholeSchedule> =>
  await visible(sql, name, { record: await findSchedule(sql, name), caller });

/** Like {@link findVisible}, but locks the schedule for a change. */
export const lockVisible = async (sql: Sql, name: string, caller: Caller): Promise<WholeSchedule> =>
  await visible(sql, name, { record: await lockSchedule(sql, name), caller });

const specOut = (spec: StoredScheduleConfiguration['specs'][number]) =>
  'cron' in spec ? spec : { everyMs: spec.everyMs, anchor: isoTime(spec.anchor) };

/** Converts a stored configuration to its API form, without the payload. */
const configurationOut = ({ specs, startAt, endAt, ...rest }: StoredScheduleConfiguration) => ({
  ...rest,
  specs: specs.map(specOut),
  startAt: isoTimeOrNull(startAt),
  endAt: isoTimeOrNull(endAt),
});

const settingsOut = (
  queue: string,
  { configuration, isPaused, note }: SchedulePause & Pick<ScheduleRecord, 'configuration'>,
) => ({ queue, ...configurationOut(configuration), paused: isPaused, note });

/** Merges a patch into a configuration and validates the result. Throws `validation_failed`. */
const mergeSchedule = (
  { record, queue, payload }: WholeSchedule,
  patch: SchedulePatch,
): ScheduleConfiguration => {
  const { task, ...others } = configurationOut(record.configuration);
  const current = { ...others, queue, task: { ...task, payload: prepareExact(parseExact(payload)) } };
  return validate(scheduleConfiguration, mergeSchedulePatch(current, patch));
};

/**
 * Whether a change should keep the stored payload. A caller without the `read` permission is shown a placeholder
 * instead of the payload, and may send it back. Storing that placeholder would pass it on to workers.
 */
const keepsHiddenPayload = ({
  before,
  configuration,
  audit,
}: Pick<ScheduleChange, 'before' | 'configuration' | 'audit'>): boolean =>
  before !== null && configuration.task.payload === hiddenPayload && !mayRead(audit.caller);

const withoutPayload = (schedule: WholeSchedule): WholeSchedule => ({ ...schedule, payload: hiddenPayload });

const shownTo = (schedule: WholeSchedule, caller: Caller): WholeSchedule =>
  mayRead(caller) ? schedule : withoutPayload(schedule);

const toScheduleResponse = ({ record, queue, payload, latest }: WholeSchedule): Schedule => {
  const { task, ...configuration } = configurationOut(record.configuration);
  return {
    name: record.name,
    queue,
    task: { ...task, payload: new RedactedJson(payload) },
    ...configuration,
    paused: record.isPaused,
    note: record.note,
    version: record.version,
    createdAt: isoTime(record.createdAtMs),
    updatedAt: isoTime(record.updatedAtMs),
    nextAt: isoTimeOrNull(record.tickAtMs),
    lastRuns: latest.map(({ dueAtMs, outcome }) => ({ dueAt: isoTime(dueAtMs), outcome })),
    ...warningsOfSpecs(record.configuration.specs),
  };
};
