import { Injectable } from '@nestjs/common';
import {
  type BackfillRequest,
  type BackfillResponse,
  limits,
  type Page,
  type ScheduleRun,
  type TaskState,
} from '@spool/contracts';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { once } from '../../http/idempotency.js';
import type { AuditContext, Caller } from '../../shared/caller.js';
import { Cursors, timeValue } from '../../shared/cursor.js';
import { queueNotFound, validationFailed } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  readLatestRuns,
  readRunsAt,
  type ScheduleRecord,
  type ScheduleRunRecord,
} from '../../store/schedules/schedules.js';
import { readClock } from '../../store/sql/clock.js';
import { readTaskStates } from '../../store/tasks/task-views.js';
import { payloadBytesAtOnce, writeBackfill, writeTriggeredRun } from './schedule-runs.js';
import { nextTimeOf, timesBetween } from '../../core/schedules/schedule-times.js';
import { findVisible, lockVisible } from './schedules.service.js';

const purpose = { kind: 'schedule' } as const;

/** Lists a schedule's runs, and creates runs on request (triggers and backfills). */
@Injectable()
export class ScheduleRunsService {
  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly cursors: Cursors,
  ) {}

  /** A page of a schedule's latest runs, newest first. Throws `schedule_not_found`. */
  list(
    name: string,
    query: { readonly limit: number; readonly cursor?: string | undefined },
    caller: Caller,
  ): Promise<Page<ScheduleRun>> {
    const page = this.cursors.page('schedule-runs', { name, ...query }, [timeValue]);
    return this.database.readSnapshot(async (sql) => {
      const { record } = await findVisible(sql, name, caller);
      const latest = (await readLatestRuns(sql, [record], limits.scheduleRuns)).get(record.id) ?? [];
      const runs = latest
        .filter(({ dueAtMs }) => dueAtMs < (page.after?.[0] ?? Infinity))
        .slice(0, page.rows);
      const states = await statesOf(sql, runs);
      return page.of(
        runs,
        (run) => toRunResponse(run, states),
        ({ dueAtMs }) => [dueAtMs],
      );
    });
  }

  /**
   * Enqueues a schedule's task now, even if an earlier task of the schedule is still live. Throws `schedule_not_found`.
   */
  trigger(name: string, audit: AuditContext): Promise<ScheduleRun> {
    return this.transactions.run(
      purpose,
      once(audit, (transaction) => triggerIn(transaction, name, audit)),
    );
  }

  /**
   * Enqueues a task for each past due time in the range that has no task yet. With `dryRun`, only lists the runs.
   * Throws `schedule_not_found`, or `validation_failed` if the range ends in the future or has too many due times.
   */
  backfill(name: string, request: BackfillRequest, audit: AuditContext): Promise<BackfillResponse> {
    return this.transactions.run(
      purpose,
      once(audit, async (transaction) => {
        const { sql } = transaction;
        const { record, queue } = await lockVisible(sql, name, audit.caller);
        const { times, known } = await pastTimes(sql, record, request);
        const made = new Set(known.filter(({ taskId }) => taskId !== null).map(({ dueAtMs }) => dueAtMs));
        const dueAtMs = times.filter((time) => !made.has(time));
        const replaced = known.filter(({ taskId }) => taskId === null);
        const fresh = request.dryRun
          ? dueAtMs.map((time): ScheduleRunRecord => intendedRun(record, time))
          : await writeBackfill(transaction, record, { dueAtMs, known: replaced });
        const kept = known.filter(({ taskId }) => taskId !== null);
        const states = new Map([...(await statesOf(sql, kept)), ...enqueuedStates(fresh)]);
        const { from, to } = request;
        if (!request.dryRun)
          recordAudit(sql, audit, {
            target: { type: 'schedule', id: name },
            queue,
            after: {
              from: isoTime(from),
              to: isoTime(to),
              runs: fresh.length,
              ids: fresh.flatMap(({ taskId }) => taskId ?? []),
            },
          });
        const runs = [...kept, ...fresh].sort((left, right) => left.dueAtMs - right.dueAtMs);
        return {
          runs: runs.map((run) => toRunResponse(run, states)),
          ...(!request.dryRun && { enqueued: fresh.length }),
        };
      }),
    );
  }
}

const triggerIn = async (
  transaction: TaskTransaction,
  name: string,
  audit: AuditContext,
): Promise<ScheduleRun> => {
  const { sql } = transaction;
  const { record, queue } = await lockVisible(sql, name, audit.caller);
  const run = await writeTriggeredRun(transaction, record, await readClock(sql));
  if (run === undefined || run.taskId === null) throw queueNotFound(queue);
  const response = toRunResponse(run, enqueuedStates([run]));
  const after = { dueAt: response.dueAt, taskId: response.taskId };
  recordAudit(sql, audit, { target: { type: 'schedule', id: name }, queue, after });
  return response;
};

/**
 * Returns the schedule's past due times in the requested range, and the runs recorded for them. Throws
 * `validation_failed` if the range ends in the future or has too many due times.
 */
const pastTimes = async (sql: Sql, record: ScheduleRecord, { from, to }: BackfillRequest) => {
  const nowMs = await readClock(sql);
  if (to > nowMs)
    throw validationFailed([
      { path: '/to', message: 'This time is in the future: a backfill enqueues tasks only for past times.' },
    ]);
  const most = Math.max(
    1,
    Math.min(limits.backfillRuns, Math.floor(payloadBytesAtOnce / record.payloadBytes)),
  );
  const range = { fromMs: from, toMs: Math.min(to, record.tickAtMs ?? to) };
  const times = timesBetween(nextTimeOf(record.configuration), range, most + 1);
  if (times.length > most) {
    const message = `This range has more than ${most} times (or their payloads are too large at once): send it in parts.`;
    throw validationFailed([{ path: '/to', message }]);
  }
  const known = await readRunsAt(
    sql,
    times.map((dueAtMs) => ({ scheduleId: record.id, dueAtMs })),
  );
  return { times, known };
};

const intendedRun = ({ id }: ScheduleRecord, dueAtMs: number): ScheduleRunRecord => ({
  scheduleId: id,
  dueAtMs,
  number: 0,
  outcome: 'enqueued',
  taskId: null,
});

type States = ReadonlyMap<string, TaskState>;

const statesOf = (sql: Sql, runs: readonly ScheduleRunRecord[]): Promise<States> =>
  readTaskStates(
    sql,
    runs.flatMap(({ taskId }) => taskId ?? []),
  );

const enqueuedStates = (runs: readonly ScheduleRunRecord[]): States =>
  new Map(runs.flatMap(({ taskId }) => (taskId === null ? [] : [[taskId, 'ENQUEUED' as const]])));

const toRunResponse = ({ dueAtMs, outcome, taskId }: ScheduleRunRecord, states: States): ScheduleRun => ({
  dueAt: isoTime(dueAtMs),
  outcome,
  taskId,
  taskState: taskId === null ? null : (states.get(taskId) ?? null),
});
