/** Compares a task with the task that already has its key, and refuses it with `dedup_conflict` if they differ. */
import { createHash } from 'node:crypto';
import type { NewTask } from '@spool/contracts';
import type { DeduplicatedTask } from '@spool/thread-engine';
import { comparableText } from '../../shared/exact-json.js';
import { SpoolError } from '../../shared/spool-error.js';

type Work = Pick<NewTask, 'type' | 'threadId'>;

/** A hash of a task's payload, type and thread. */
export const digestOf = ({ payload, type, threadId }: NewTask): string =>
  createHash('sha256')
    .update(JSON.stringify([type ?? null, threadId ?? null]))
    .update(comparableText(payload))
    .digest('hex');

export const isSameWork = (task: Work, { type = null, threadId = null }: Work): boolean =>
  type === (task.type ?? null) && threadId === (task.threadId ?? null);

/** Throws `dedup_conflict` unless a replacement has the same type and thread as the task that it replaces. */
export const requireSameWork = (task: NewTask, older: Work, taskId: string | null): void => {
  if (isSameWork(task, older)) return;
  const difference = 'type or thread, which a replacement cannot change: send another key.';
  throw dedupConflict(`dedupKey "${task.dedupKey}"`, taskId, difference);
};

export const dedupConflict = (namedKey: string, taskId: string | null, difference: string): SpoolError => {
  const first = taskId === null ? 'another task of this request' : `task ${taskId}`;
  const detail = `The ${namedKey} belongs to ${first}, with another ${difference}`;
  return new SpoolError('dedup_conflict', detail, taskId === null ? {} : { facts: { taskId } });
};

/** A deduplication result other than a conflict: the task is new or a duplicate. */
export type AcceptedTask = Exclude<DeduplicatedTask, { readonly kind: 'conflict' }>;

/** Throws `dedup_conflict` if the task's dedup key already belongs to a different task. */
export const requireNoConflict = (source: DeduplicatedTask): AcceptedTask => {
  if (source.kind !== 'conflict') return source;
  const difference = 'payload, type or thread: send another key, or "dedupMatch": "key" to get that task.';
  throw dedupConflict(`dedupKey "${source.key}"`, source.taskId, difference);
};
