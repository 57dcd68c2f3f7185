import { setTimeout as pause } from 'node:timers/promises';
import type { Operation } from '@spool/contracts';
import { isLive } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import { retryTimes } from '@spool/oracle/retry-now.js';
import { hasDoubtfulPast } from '../checker/replay.js';
import type { ApiReader } from '../traffic/clients.js';
import type { ModelWorld } from './comparison.js';

/** The tasks of a queue, or tasks by their ids. */
export type RetryFilter = { readonly queue: string } | { readonly ids: readonly number[] };

const timeoutMs = 15_000;

const runOperation = async (reader: ApiReader, filter: RetryFilter): Promise<Operation> => {
  let operation = await reader.createOperation({
    action: 'retry-now',
    filter: 'ids' in filter ? { ids: filter.ids.map(String) } : filter,
  });
  const deadlineMs = performance.now() + timeoutMs;
  while (operation.finishedAt === null && performance.now() < deadlineMs) {
    await pause(20);
    operation = await reader.operation(operation.id);
  }
  return operation;
};

/** Retries tasks now on the service and on the model (R30), and returns the differences. */
export const retryNow = async (
  { model, expired }: ModelWorld,
  reader: ApiReader,
  filter: RetryFilter,
): Promise<string[]> => {
  if (model.tasks.some((task) => isLive(task) && hasDoubtfulPast(model, task, (id) => expired.has(id))))
    return [];
  const ids =
    'ids' in filter
      ? filter.ids
      : model.tasks.filter(({ queue }) => queue === filter.queue).map(({ id }) => id);
  const { id, createdAt, finishedAt, done } = await runOperation(reader, filter);
  if (finishedAt === null) return [`operation ${id} does not end`];
  const createdAtMs = Date.parse(createdAt);
  const retried = await Promise.all(
    retryTimes(model, ids, createdAtMs).map(async ([task, earliestMs]) => {
      const actualMs = Date.parse((await reader.task(task.id))?.scheduledAt ?? createdAt);
      return { task, actualMs, lateMs: actualMs - earliestMs };
    }),
  );
  // No response has the instant of the selection, but the times that depend on it show it.
  const selectedAtMs = createdAtMs + Math.max(0, ...retried.map(({ lateMs }) => lateMs));
  perform(model, { kind: 'retry-now', ids }, Math.min(selectedAtMs, Date.parse(finishedAt)));
  if (done !== retried.length)
    return [`R30: operation ${id} retried ${done} tasks, the model says ${retried.length}`];
  return retried
    .filter(({ task, actualMs }) => actualMs !== task.scheduledAtMs)
    .map(
      ({ task, actualMs }) =>
        `R30: task ${task.id} is retried at ${actualMs}, the model says ${task.scheduledAtMs}`,
    );
};
