import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { queueConfiguration } from '@spool/contracts';
import { Bookmarks } from '../../store/bookmarks/bookmarks.js';
import { Waiter } from './waiter.js';
import { LongPollQueues } from './long-poll-queues.js';

const queue = {
  id: 7,
  name: 'orders',
  version: 1,
  overridesVersion: 0,
  configuration: queueConfiguration.parse({}),
};

/** Lets a caller wait on a queue with a task that is due after a time. Returns the times of the polls and claims. */
const waitForTask = async (dueInMs: number) => {
  const [polls, claims]: [number[], number[]] = [[], []];
  const read = async () => {
    polls.push(Date.now());
    const waitMs = Math.max(0, dueInMs - Date.now());
    return new Map([[queue.id, { revision: queue.version, isPaused: false, mayHaveLanes: false, waitMs }]]);
  };
  const claim = async () => {
    claims.push(Date.now());
    return { queue, shares: [Date.now() < dueInMs ? [] : [{ id: '1' }]], remainder: 'empty' };
  };
  const parts = [
    { read },
    { bookmarks: new Bookmarks() },
    { onReady: jest.fn(), onSlotFreed: jest.fn() },
    { dequeue: claim },
    { gauge: jest.fn() },
  ] as unknown as ConstructorParameters<typeof LongPollQueues>;
  const request = { max: 1, workerId: 'worker-1', keepaliveTimeoutMs: null };
  const waiter = new Waiter(request, 20_000, new AbortController().signal);
  const response = new LongPollQueues(...parts).waitIn(queue.name, waiter);
  await jest.advanceTimersByTimeAsync(20_000);
  expect(await response).toEqual([{ id: '1' }]);
  return { polls, claims };
};

describe('While a caller waits, a replica', () => {
  beforeEach(() => void jest.useFakeTimers({ now: 0 }));
  afterEach(() => void jest.useRealTimers());

  it('polls for tasks every 50 ms', async () => {
    const { polls } = await waitForTask(3_000);
    expect(polls).toEqual(Array.from({ length: 60 }, (_, index) => 50 * (index + 1)));
  });

  it('claims a task at the millisecond at which it is due', async () => {
    expect(await waitForTask(120)).toEqual({ polls: [50, 100, 120], claims: [0, 120] });
  });
});
