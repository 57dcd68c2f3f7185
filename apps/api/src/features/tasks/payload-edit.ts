import type { PayloadEdit } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { Redaction } from '../../http/redaction.js';
import { type Caller, shownActorName } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';
import { selectAudit } from '../../store/access/audit-log.js';
import type { TaskRecord, TaskTexts } from '../../store/tasks/task-views.js';
import { readWholeTasks } from '../../store/tasks/whole-tasks.js';

/**
 * Reads who changed a task's payload in the restart that created the task. Returns undefined if nobody did, or if the
 * audit entry of the restart is past its retention.
 */
export const readPayloadEdit = async (
  sql: Sql,
  { task, texts }: { readonly task: TaskRecord; readonly texts: TaskTexts },
  redaction: Redaction,
  caller: Caller,
): Promise<PayloadEdit | undefined> => {
  // A restart passes the idempotency key on unless it changes the payload (R9), so most restarts need no query.
  if (task.restartedFrom === null || task.inheritedKey !== null) return undefined;
  // Only a restart of a single id takes a payload. It cannot be undone, so its entry is the dead task's last restart.
  const [[entry], [dead]] = await Promise.all([
    selectAudit(sql, {
      target: `task:${task.restartedFrom}`,
      action: 'dead-task.restart',
      before: null,
      rows: 1,
    }),
    readWholeTasks(sql, [task.restartedFrom]),
  ]);
  if (entry?.after?.['payloadReplaced'] !== true) return undefined;
  // The stored payloads are the better source: the redacted paths may have changed since the restart, and an entry
  // of the audit log need not hold a comparison.
  const { payloadChanged, hasHiddenChange } =
    dead === undefined ? entry.after : redaction.compare(dead.texts.payload, texts.payload);
  if (payloadChanged === false) return undefined;
  return {
    at: isoTime(entry.atMs),
    actor: { type: entry.actor.type, name: shownActorName(entry.actor, caller) },
    reason: entry.reason,
    hasHiddenChange: hasHiddenChange === true,
  };
};
