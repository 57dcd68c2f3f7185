import { setTimeout as pause } from 'node:timers/promises';
import { tasksToExpire } from '@spool/oracle/expiry.js';
import { headOf, queueNamed, type Task } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import type { ApiReader } from '../traffic/clients.js';
import type { ModelWorld } from './comparison.js';

const expiryTimeoutMs = 10_000;

/** Waits until the service has removed an expired task, and returns when; null for a task that was discarded. */
const endOf = async (reader: ApiReader, { id, queue }: Task): Promise<number | null> => {
  for (
    const deadlineMs = performance.now() + expiryTimeoutMs;
    performance.now() < deadlineMs;
    await pause(30)
  ) {
    const task = await reader.task(id);
    if (task === null) return null;
    const dead = task.state === 'DEAD' ? await reader.deadTasks(queue) : [];
    const endedAt = task.finishedAt ?? dead.find((one) => one.id === task.id)?.diedAt;
    if (endedAt !== undefined) return Date.parse(endedAt);
  }
  throw new Error(`E2: task ${id} has expired and does not leave.`);
};

/**
 * Waits for the tasks that must leave at a time, and removes them from the model at the same instants. Returns whether
 * the order of the queues is still known: it is not if a task joined a fair queue at an instant that nothing records.
 */
export const awaitExpiries = async (
  { model }: ModelWorld,
  reader: ApiReader,
  atMs: number,
): Promise<boolean> => {
  let isOrderKnown = true;
  for (let due = tasksToExpire(model, atMs); due.length > 0; due = tasksToExpire(model, atMs)) {
    const ends = await Promise.all(due.map(async (task) => ({ task, endMs: await endOf(reader, task) })));
    for (const { task, endMs } of ends.sort((left, right) => (left.endMs ?? atMs) - (right.endMs ?? atMs))) {
      perform(
        model,
        { kind: 'expire', ids: [task.id] },
        Math.max(endMs ?? Math.floor(atMs), task.expiresAtMs ?? 0),
      );
      const head = endMs === null ? headOf(model, task.thread ?? '') : undefined;
      if (head !== undefined && queueNamed(model, head.queue).ordering === 'fair') isOrderKnown = false;
    }
  }
  return isOrderKnown;
};
