import { setTimeout as pause } from 'node:timers/promises';
import type { Join as ShownJoin } from '@spool/contracts';
import type { Join } from '@spool/oracle/installation.js';
import { countsOf, isBlocked, isOver } from '@spool/oracle/joins.js';
import { perform } from '@spool/oracle/model.js';
import type { ApiReader } from '../traffic/clients.js';
import type { ModelWorld } from './comparison.js';
import { nowMs } from '../history.js';

/** A batch with a join. Its tasks have the markers as their payloads. */
export interface JoinRequest {
  readonly queue: string;
  readonly tasks: readonly { readonly threadId: string | null; readonly payload: string }[];
  readonly finalTask: { readonly threadId: string | null; readonly payload: string };
  readonly waitsForDead: boolean;
}

const closingTimeoutMs = 10_000;

/** Opens a join in the service, and in the model with the ids and the time of the response. */
export const openJoin = async (
  { model }: ModelWorld,
  reader: ApiReader,
  { queue, tasks, finalTask, waitsForDead }: JoinRequest,
): Promise<void> => {
  const opened = await reader.openJoin(queue, {
    tasks,
    join: { task: finalTask, waitForDead: waitsForDead },
  });
  const join = { id: Number(opened.join.id), waitsForDead, finalTask: { queue, ...finalTask } };
  const withIds = tasks.map((task, index) => ({ ...task, queue, id: Number(opened.tasks[index]?.id) }));
  perform(model, { kind: 'open-join', tasks: withIds, join }, Date.parse(opened.tasks[0]?.enqueuedAt ?? ''));
};

/** Deletes one of the open joins, if there is one. */
export const deleteJoin = async ({ model }: ModelWorld, reader: ApiReader, choice: number): Promise<void> => {
  const open = model.joins.filter(({ state }) => state === 'open');
  const join = open[choice % Math.max(1, open.length)];
  if (join === undefined) return;
  await reader.deleteJoin(join.id);
  perform(model, { kind: 'delete-join', id: join.id }, Math.floor(nowMs()));
};

const finalTaskOf = async (reader: ApiReader, { id }: Join) => {
  for (
    const deadlineMs = performance.now() + closingTimeoutMs;
    performance.now() < deadlineMs;
    await pause(30)
  ) {
    const taskId = (await reader.join(id))?.taskId;
    if (taskId !== undefined) return await reader.task(Number(taskId));
  }
  return null;
};

/** Runs the final task of one of the blocked joins, if there is one. */
export const closeJoin = async ({ model }: ModelWorld, reader: ApiReader, choice: number): Promise<void> => {
  const blocked = model.joins.filter((join) => isBlocked(model, join));
  const join = blocked[choice % Math.max(1, blocked.length)];
  if (join === undefined) return;
  await reader.closeJoin(join.id);
  const { id, enqueuedAt = '' } = (await finalTaskOf(reader, join)) ?? {};
  perform(
    model,
    { kind: 'close-join', id: join.id, taskId: Number(id), isForced: true },
    Date.parse(enqueuedAt),
  );
};

/** Waits for the final tasks of the joins that are over in the model, and enqueues them there in the same order. */
export const awaitClosings = async ({ model }: ModelWorld, reader: ApiReader): Promise<void> => {
  const over = model.joins.filter((join) => isOver(model, join));
  const finals = await Promise.all(over.map((join) => finalTaskOf(reader, join)));
  const found = finals
    .filter((task) => task !== null)
    .sort((left, right) => Number(left.id) - Number(right.id));
  for (const { id, join, enqueuedAt } of found)
    perform(model, { kind: 'close-join', id: Number(join?.id), taskId: Number(id) }, Date.parse(enqueuedAt));
};

const textOf = (state: string, { live, completed, dead, removed }: ShownJoin['counts']): string =>
  `${state} with ${live} live, ${completed} completed, ${dead} dead, ${removed} removed`;

export const findJoinDifferences = async ({ model }: ModelWorld, reader: ApiReader): Promise<string[]> => {
  const shown = await Promise.all(model.joins.map(({ id }) => reader.join(id)));
  return model.joins.flatMap((join, index) => {
    const found = shown[index] ?? null;
    const actual = found === null ? 'deleted' : textOf(found.blocked ? 'blocked' : found.state, found.counts);
    const whileOpen = isBlocked(model, join) ? 'blocked' : join.state;
    const state = isOver(model, join) ? 'over' : whileOpen;
    const wanted = state === 'deleted' ? state : textOf(state, countsOf(model, join));
    return actual === wanted ? [] : [`join ${join.id} is ${actual}, the model says ${wanted}`];
  });
};
