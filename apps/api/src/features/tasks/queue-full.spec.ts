import { expect, it } from '@jest/globals';
import { QueueFull } from './queue-full.js';

const queue = { id: 1, name: 'orders', configuration: { limits: { maxLive: 2 } } };
const [added, duplicate] = [{ id: '1' }, { id: '2', deduplicated: true }];
const full = new QueueFull(queue, 2, { tasks: 0, calls: [] });

it.each([
  ['fill the room together', [[added], [added]], true],
  ['exceed the room', [[added, added, added]], true],
  ['are partly duplicates', [[added, duplicate]], false],
  ['partly fail', [[added], new Error('lost')], false],
  ['fill the room although one fails', [new Error('lost'), [added, added]], true],
  ['find the queue full themselves', [full], false],
])('L8: a refusal behind calls that %s', async (_, outcomes, isConfirmed) => {
  const calls = outcomes.map((one) => (one instanceof Error ? Promise.reject(one) : Promise.resolve(one)));
  await Promise.allSettled(calls);
  const responses = new WeakMap(calls.map((call) => [call, call]));
  expect(await new QueueFull(queue, 2, { tasks: 2, calls }).isConfirmed(responses)).toBe(isConfirmed);
});

it('L8: a refusal by a queue that had no room is confirmed', async () => {
  expect(await full.isConfirmed(new WeakMap())).toBe(true);
});
