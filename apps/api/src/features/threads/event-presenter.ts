import { actorOfCaller, type AuditActor, keyIdOf, type ThreadEvent } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, shownActorName } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';
import { findApiKeys } from '../../store/access/api-keys.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { findGone } from '../../store/retention/deleted-tasks.js';
import type { ThreadEventRecord } from '../../store/threads/thread-events.js';

const noTask = '0';

/** A key that has been revoked has no name any more, so its id stands for it. */
const actorOf = (by: string, keys: ReadonlyMap<string, { readonly name: string }>): AuditActor => {
  const { type, name } = actorOfCaller(by, keys.get(keyIdOf(by) ?? '')?.name);
  return { type, id: null, name };
};

/** Reads what the responses of these events need, and returns the function that builds each. */
export const readEventPresenter = async (
  sql: Sql,
  events: readonly ThreadEventRecord[],
  queues: ReadonlyMap<number, QueueRecord>,
  caller: Caller,
): Promise<(event: ThreadEventRecord) => ThreadEvent> => {
  const keyIds = new Set(events.flatMap(({ by }) => keyIdOf(by ?? '') ?? []));
  const goneIds = await findGone(
    sql,
    events.flatMap(({ taskId }) => (taskId === noTask ? [] : taskId)),
  );
  const keys = keyIds.size === 0 ? new Map<string, never>() : await findApiKeys(sql, [...keyIds]);
  return ({ kind, endedAtMs, taskId, queueId, type, leftThread, by, reason, successorId, untilMs }) => {
    const actor = by === null ? null : actorOf(by, keys);
    return {
      kind,
      at: isoTime(endedAtMs),
      taskId: taskId === noTask ? undefined : taskId,
      queue: queues.get(queueId)?.name ?? null,
      type: type ?? undefined,
      leftThread,
      by: actor && { ...actor, name: shownActorName(actor, caller) },
      reason,
      successorId: successorId ?? undefined,
      until: untilMs === null ? undefined : isoTime(untilMs),
      taskGone: goneIds.has(taskId) || undefined,
    };
  };
};
