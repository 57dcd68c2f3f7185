/**
 * An outbox key identifies a row of an outbox, which a relay may send twice (D4). It is stored like a dedup key, and is
 * checked first, so that a row that is sent again cannot replace a newer payload.
 */
import { limits, type NewTask } from '@spool/contracts';
import { deduplicate, type KnownTask } from '@spool/thread-engine';
import type { DedupWindow } from '../../store/tasks/dedup-keys.js';
import { type AcceptedTask, dedupConflict, digestOf } from './dedup-conflicts.js';

/** A control character keeps outbox keys apart from dedup keys, which have none. */
const prefix = '\u001f';

/** The task's outbox key as `dedup_keys` stores it. Null if the task has none. */
export const storedOutboxKeyOf = ({ outboxKey }: NewTask): string | null =>
  outboxKey === undefined ? null : prefix + outboxKey;

/** A task with an outbox key that Spool has not seen before. `index` is its position in the request. */
export interface FirstSending extends Pick<DedupWindow, 'key' | 'digest'> {
  readonly index: number;
  readonly windowMs: number;
}

/**
 * Finds the tasks that were sent before. Every other task is `new`. Throws `dedup_conflict` if an outbox key already
 * belongs to a different task.
 */
export const applyOutboxKeys = (
  tasks: readonly NewTask[],
  known: ReadonlyMap<string, KnownTask>,
): { readonly sendings: AcceptedTask[]; readonly firstSendings: FirstSending[] } => {
  const requests = tasks.map((task) => {
    const key = storedOutboxKeyOf(task);
    return key === null ? null : { key, digest: digestOf(task), isKeyEnough: false };
  });
  const sendings = deduplicate(requests, known).map((sending) => {
    if (sending.kind !== 'conflict') return sending;
    const difference = 'payload, type or thread: give each row an "outboxKey" of its own.';
    throw dedupConflict(`outboxKey "${sending.key.slice(prefix.length)}"`, sending.taskId, difference);
  });
  const firstSendings = requests.flatMap((request, index) =>
    request === null || sendings[index]?.kind !== 'new'
      ? []
      : { ...request, index, windowMs: tasks[index]?.outboxWindowMs ?? limits.dedupWindowMs },
  );
  return { sendings, firstSendings };
};
