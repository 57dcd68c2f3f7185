import { expect, it } from '@jest/globals';
import { dequeueRequest, exchangeRequest, failOne, keepaliveOne, releaseOne } from './lease.js';
import { scheduledTask } from './schedule.js';
import { newTask } from './new-task.js';

const lease = { leaseToken: '1' };

it.each([
  ['a new task', newTask, { payload: 1, type: 'a', threadId: 'b', limitKey: 'c' }],
  ['a dequeue', dequeueRequest, { workerId: 'worker' }],
  ['an exchange', exchangeRequest, { dequeue: { workerId: 'worker' } }],
  ['a keepalive', keepaliveOne, { ...lease, progress: 1 }],
  ['a failure', failOne, { ...lease, error: { message: 'no' } }],
  ['a scheduled task', scheduledTask, { payload: 1, limitKey: 'c' }],
  ['a release', releaseOne, lease],
])('%s reads each optional member that is null as left out', (_, schema, given) => {
  const nulls = Object.fromEntries(Object.keys(schema.shape).map((name) => [name, null]));
  expect(schema.parse({ ...nulls, ...given })).toEqual(schema.parse(given));
});

it('a new task may have a time beside a delay that is null', () => {
  const given = { payload: 1, scheduledAt: '2027-01-01T00:00:00Z', delayMs: null };
  expect(newTask.parse(given).scheduledAt).toBe(Date.UTC(2027, 0));
});

it('a backoff and an error may have members that are null', () => {
  const backoff = { type: 'fixed', initialMs: null, factor: null, maxMs: null, jitter: null };
  const expected = newTask.parse({ payload: 1, backoff: { type: 'fixed' } });
  expect(newTask.parse({ payload: 1, backoff })).toEqual(expected);
  expect(failOne.parse({ ...lease, error: { message: null } }).error.message).toBe('');
});
