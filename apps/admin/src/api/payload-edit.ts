import { SpoolProblem } from '@spool/client';
import type { PayloadEdit, TaskDetail } from '@spool/contracts';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { client } from './client.js';

/** The edit that gave a task its payload. */
export interface FoundEdit extends PayloadEdit {
  readonly deadTaskId: string;
  /** The dead task with the payload before the edit; null if it is gone, or if the operator may not read it. */
  readonly deadTask: TaskDetail | null;
}

/** Each restart between an edit and a task costs a call. */
const maxLaterRestarts = 10;

const findTask = (id: string, signal: AbortSignal): Promise<TaskDetail | null> =>
  client.tasks.get(id, { signal }).catch((error: unknown) => {
    if (error instanceof SpoolProblem && error.code === 'task_not_found') return null;
    throw error;
  });

/** A corrected task can die again for another cause. Its restarts have the same payload, so they show the edit too. */
const findEdit = async (task: TaskDetail, signal: AbortSignal): Promise<FoundEdit | null> => {
  let current: TaskDetail | null = task;
  for (let restarts = 0; restarts <= maxLaterRestarts && current !== null; restarts += 1) {
    const { edit, restartedFrom: deadTaskId }: TaskDetail = current;
    if (deadTaskId === undefined) break;
    const deadTask: TaskDetail | null = await findTask(deadTaskId, signal);
    if (edit !== undefined) return { ...edit, deadTaskId, deadTask };
    // Another idempotency key means another payload, whose edit is no longer recorded.
    current = deadTask?.idempotencyKey === task.idempotencyKey ? deadTask : null;
  }
  return null;
};

/** Whether the restart that created a task changed the payload. That never changes, so it is read once. */
export const useIsEdited = (id: string): boolean =>
  useQuery({
    queryKey: ['tasks', 'is-edited', id],
    queryFn: async ({ signal }) => (await findTask(id, signal))?.edit !== undefined,
  }).data === true;

/** It is read again only to notice that the dead task has gone. */
export const editQuery = (task: TaskDetail) =>
  queryOptions({
    queryKey: ['tasks', 'edit', task.id],
    queryFn: ({ signal }) => findEdit(task, signal),
    meta: { changes: ['tasks', 'dead-tasks', 'operations'], minIntervalMs: 3_000 },
  });
