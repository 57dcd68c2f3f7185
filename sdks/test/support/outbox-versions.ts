import { expect } from '@jest/globals';
import type { SpoolClient } from '@spool/client';

const summariesIn = async (client: SpoolClient, threadId: string) => {
  const found = [];
  for await (const task of client.tasks.list({ threadId, limit: 200 })) found.unshift(task);
  return found;
};

const tasksIn = async (client: SpoolClient, threadId: string) =>
  Promise.all((await summariesIn(client, threadId)).map(({ id }) => client.tasks.get(id)));

/**
 * Checks what the writer of a language has sent through the outbox: three debounced edits, three pings
 * with a throttle of one second, of which the last comes later, and an import of 1,100 tasks.
 */
export const expectNewestVersions = async (client: SpoolClient, queue: string): Promise<void> => {
  const edits = await tasksIn(client, `${queue}-edit`);
  expect(
    edits.map(({ payload, enqueuedAt, scheduledAt }) => ({
      payload,
      delayMs: new Date(scheduledAt).getTime() - new Date(enqueuedAt).getTime(),
    })),
  ).toEqual([{ payload: 3, delayMs: 600_000 }]);
  expect((await tasksIn(client, `${queue}-ping`)).map(({ payload }) => payload)).toEqual([1, 3]);
  expect((await summariesIn(client, `${queue}-import`)).map(({ type }) => type)).toEqual(
    Array.from({ length: 1_100 }, (_, index) => String(index)),
  );
};
