import { afterEach, expect, it, jest } from '@jest/globals';
import { BlockedConnections, maxWaitMs } from './blocked-connections.js';

afterEach(() => void jest.useRealTimers());

it('Blocked queues take half of the pool, no queue takes all of that, and a wait for it ends', async () => {
  jest.useFakeTimers();
  const connections = new BlockedConnections(6);
  const ends = new Map();
  const results = {};
  for (const name of ['a1', 'a2', 'a3', 'a4', 'b1', 'c1'])
    connections
      .use(name[0], () => new Promise((resolve) => ends.set(name, resolve)))
      .catch(({ code }) => (results[name] = code));
  await jest.advanceTimersByTimeAsync(maxWaitMs - 1);
  expect([...ends.keys()]).toEqual(['a1', 'a2', 'b1']);
  for (const name of ['b1', 'a1']) ends.get(name)();
  await jest.advanceTimersByTimeAsync(0);
  expect([[...ends.keys()].slice(3), results]).toEqual([['c1', 'a3'], {}]);
  await jest.advanceTimersByTimeAsync(1);
  expect(results).toEqual({ a4: 'unavailable' });
});
