import { Injectable } from '@nestjs/common';
import { limits, type LogLine, type NewLogLines, type TaskLog } from '@spool/contracts';
import { checkToken } from '@spool/thread-engine';
import { queueOf } from '../../core/change/changes.js';
import { refusalOf, withTokenStates } from '../../core/change/token-states.js';
import { cleanText } from '../../core/change/worker-texts.js';
import { loadLockedTasks } from '../../core/change/locked-tasks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import { errorOfRefusal } from '../../http/task-presenter.js';
import { type AuditContext, type Caller, coversQueue } from '../../shared/caller.js';
import { taskNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import { hasReserved } from '../../store/leases/leases.js';
import { readTaskLog, storeTaskLog } from '../../store/tasks/task-logs.js';
import { readTask } from '../../store/tasks/task-views.js';

/** Appends lines to a log, and drops the oldest lines that exceed the log's limits. */
const withLines = (log: TaskLog, added: readonly LogLine[]): TaskLog => {
  const all = [...log.lines, ...added];
  const latest = all.slice(-limits.logLines);
  let bytes = 0;
  const lastDropped = latest.findLastIndex(({ message }) => {
    bytes += Buffer.byteLength(message);
    return bytes > limits.logBytes;
  });
  const lines = latest.slice(lastDropped + 1);
  return { lines, dropped: log.dropped + all.length - lines.length };
};

/** Keeps the lines that workers log, for as long as their tasks are kept. */
@Injectable()
export class TaskLogsService {
  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
  ) {}

  /** The log of a task in any state. Throws `task_not_found`. */
  get(id: string, caller: Caller): Promise<TaskLog> {
    return this.database.readSnapshot(async (sql) => {
      const task = await readTask(sql, id);
      if (task === null || !coversQueue(caller, task.queue)) throw taskNotFound(id);
      return await readTaskLog(sql, id);
    });
  }

  /**
   * Appends lines to a task's log, which requires the current lease token (R12). Throws `lease_lost`,
   * `already_settled`, `task_not_found`.
   */
  append(id: string, { leaseToken, lines }: NewLogLines, audit: AuditContext): Promise<void> {
    return this.transactions.run({ kind: 'other' }, async (transaction) => {
      const { sql } = transaction;
      const locked = await loadLockedTasks(transaction, [id], { areLeased: false });
      const task = locked.tasks.get(id);
      const lease = locked.leases.get(task?.threadKey ?? '') ?? null;
      // A worker may also log for a task that it has only reserved, because it can start such a task before reporting
      // it as running (A3).
      const isReserved = task !== undefined && hasReserved(lease ?? undefined, id);
      const holders = isReserved ? new Map([[id, { queueId: task.queueId, lease }]]) : locked.tasks;
      for (const { state } of await withTokenStates(sql, holders, locked.queues, [
        { id, leaseToken, audit },
      ])) {
        const check = checkToken(state, leaseToken);
        if (check.kind !== 'current') throw errorOfRefusal(refusalOf(id, check));
      }
      if (task === undefined) throw new Error(`Task ${id} is held but was not locked.`);
      const added = lines.map(({ level, message }) => ({
        at: isoTime(locked.nowMs),
        attempt: task.attempt + (isReserved ? 1 : 0),
        level,
        message: cleanText(message, limits.logLineBytes),
      }));
      storeTaskLog(sql, id, withLines(await readTaskLog(sql, id), added));
      if (audit.isAudited)
        recordAuditOfTasks(sql, audit, { ids: [id], queues: [queueOf(locked, task).name] });
    });
  }
}
