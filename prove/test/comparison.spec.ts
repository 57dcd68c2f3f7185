import { beforeEach, describe, expect, it } from '@jest/globals';
import type { TaskDetail, TaskSummary } from '@spool/contracts';
import type { Task } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import {
  compareDetails,
  compareLists,
  compareResponse,
  compareTimes,
  ModelWorld,
  performOnModel,
  type Expected,
} from '../src/random-histories/comparison.js';
import { emptyResponse, type CallResponse } from '../src/history.js';
import { makeEntry } from './simulated-service.js';

const at = (timeMs: number): string => new Date(timeMs).toISOString();
const failure = { type: 'Timeout', message: 'A failure on purpose.' };
const noResults: Expected = { enqueued: [], results: [], claimed: [], instantsMs: [] };

let world: ModelWorld;

beforeEach(() => {
  world = new ModelWorld('w');
});

const claim = (queue: string, nowMs: number): { id: number; token: number } => {
  const [claimed] = perform(world.model, { kind: 'dequeue', queue, workerId: 'w', max: 1 }, nowMs);
  if (claimed?.status !== 'ok' || claimed.token === undefined) throw new Error('No task was handed out.');
  return { id: claimed.id, token: claimed.token };
};

const taskNamed = (id: number): Task => {
  const task = world.model.tasks.find((one) => one.id === id);
  if (task === undefined) throw new Error(`There is no task ${id}.`);
  return task;
};

describe('The details of a task', () => {
  /** Task 1 died in a queue that forwards; task 2, as which it was forwarded, failed once and is completed. */
  beforeEach(() => {
    const task = { queue: 'w-fair', threadId: null, maxAttempts: 1, payload: 'p', type: 'mail' };
    perform(world.model, { kind: 'enqueue', tasks: [task] }, 1);
    const died = { ...claim('w-fair', 2), errorType: 'Timeout' };
    perform(world.model, { kind: 'fail', items: [died] }, 3);
    const failed = { ...claim('w-plain', 4), errorType: 'Timeout', retryAfterMs: 0 };
    perform(world.model, { kind: 'fail', items: [failed] }, 5);
    perform(world.model, { kind: 'complete', items: [{ ...claim('w-plain', 6), result: 'done' }] }, 7);
  });

  const attempt = (number: number, more: Partial<TaskDetail['history'][number]>) => {
    const times = { startedAt: at(2), endedAt: at(5) };
    return { attempt: number, workerId: 'w', ...times, outcome: 'failed' as const, error: failure, ...more };
  };

  const forwarded = (more: Partial<TaskDetail> = {}): TaskDetail => ({
    id: '2',
    queue: 'w-plain',
    threadId: null,
    type: 'mail',
    state: 'COMPLETED',
    phase: null,
    attempt: 2,
    maxAttempts: 3,
    priority: 5,
    scheduledAt: at(3),
    enqueuedAt: at(3),
    payload: 'p',
    result: 'done',
    deadLetter: { taskId: '1', queue: 'w-fair', threadId: null, attempt: 1, diedAt: at(3), error: failure },
    history: [
      attempt(1, {}),
      { attempt: 2, workerId: 'w', startedAt: at(6), endedAt: at(7), outcome: 'completed' },
    ],
    ...more,
  });

  it('agree with the model', () => {
    expect(compareDetails(world.model, taskNamed(2), forwarded())).toEqual([]);
  });

  it.each([
    ['payload', { payload: null }],
    ['result', { result: 'undone' }],
    ['history', { history: [] }],
    ['history', { history: [attempt(1, { endedAt: at(6) }), ...forwarded().history.slice(1)] }],
    ['restartedFrom', { restartedFrom: '1' }],
    ['forwardedAs', { forwardedAs: '3' }],
    ['deadLetter', { deadLetter: undefined }],
    ['threadId', { threadId: 'T' }],
  ] satisfies [string, Partial<TaskDetail>][])('differ in the %s', (name, changed) => {
    expect(compareDetails(world.model, taskNamed(2), forwarded(changed))).toEqual([
      expect.stringContaining(`${name} of task 2 is`),
    ]);
  });

  it('differ if the task is not found', () => {
    expect(compareDetails(world.model, taskNamed(1), null)).toEqual([
      'task 1 is not found, the model has it FORWARDED',
    ]);
  });
});

describe('A listed task', () => {
  const listed = (more: Partial<TaskSummary> = {}): TaskSummary => ({
    id: '1',
    queue: 'w-plain',
    threadId: null,
    type: 'mail',
    state: 'IN_PROGRESS',
    phase: null,
    attempt: 1,
    maxAttempts: 3,
    priority: 5,
    scheduledAt: at(1),
    enqueuedAt: at(1),
    lease: { workerId: 'w', startedAt: at(2), heardAt: at(2), expiresAt: at(60_002), progress: 'half' },
    ...more,
  });

  beforeEach(() => {
    const tasks = [{ queue: 'w-plain', threadId: null, type: 'mail' }];
    perform(world.model, { kind: 'enqueue', tasks }, 1);
    const { id, token } = claim('w-plain', 2);
    perform(world.model, { kind: 'keepalive', items: [{ id, token, progress: 'half' }] }, 2);
  });

  it('agrees with the model', () => {
    expect(compareLists(world, [listed()], [3, 4])).toEqual([]);
  });

  it.each([
    ['type', { type: null }],
    ['queue', { queue: 'w-own' }],
    ['state', { state: 'COMPLETED' }],
    ['attempt', { attempt: 2 }],
    ['maxAttempts', { maxAttempts: 2 }],
    ['time', { scheduledAt: at(2) }],
    [
      'lease',
      { lease: { workerId: 'w', startedAt: at(2), heardAt: at(2), expiresAt: at(60_003), progress: 'half' } },
    ],
    ['progress', { lease: { workerId: 'w', startedAt: at(2), heardAt: at(2), expiresAt: at(60_002) } }],
  ] satisfies [string, Partial<TaskSummary>][])('differs in its %s', (_name, changed) => {
    expect(compareLists(world, [listed(changed)], [3, 4])).toHaveLength(1);
  });

  it('differs if it is missing, unless its retention has ended', () => {
    expect(compareLists(world, [], [3, 4])).toHaveLength(1);
    world.expired.set(1, { endMs: 3 });
    expect(compareLists(world, [], [3, 4])).toEqual([]);
  });
});

describe('A task that is sent with a key', () => {
  const send = (response: Partial<CallResponse>) => {
    const sent = [{ marker: 'p', threadId: null, dedupKey: 'k' }];
    const entry = makeEntry([1_000, 1_010], { queue: 'w-plain', sent }, response);
    return compareResponse(world.model, { ...emptyResponse, ...response }, performOnModel(world, entry));
  };
  const task = (id: number) => ({ id, scheduledAtMs: 1_005, enqueuedAtMs: 1_005 });

  it('is new once, and the first one from then on', () => {
    expect(send({ enqueued: [task(1)] })).toEqual([]);
    expect(send({ enqueued: [{ ...task(1), deduplicated: true }] })).toEqual([]);
    expect(send({ enqueued: [task(2)] })).toHaveLength(1);
    expect(send({ enqueued: [{ ...task(2), deduplicated: true }] })).toHaveLength(1);
  });

  it('is not a repetition at its first time', () => {
    expect(send({ enqueued: [{ ...task(1), deduplicated: true }] })).toHaveLength(1);
  });
});

describe('The times of a call', () => {
  const claimed = (leaseExpiresAtMs: number) => ({
    id: 1,
    token: 1,
    queue: 'w-plain',
    threadId: null,
    type: null,
    marker: 'p',
    attempt: 1,
    maxAttempts: 3,
    enqueuedAtMs: 0,
    scheduledAtMs: 0,
    leaseExpiresAtMs,
  });
  const dequeue = { queue: 'w-plain', claim: { max: 1, waitMs: 0, workerId: 'w' } };

  it.each([
    [70_010, 0],
    [69_500, 1],
    [70_500, 1],
  ])('a lease of 60 s that ends at %d has %d differences', (endMs, count) => {
    const entry = makeEntry([10_000, 10_020], dequeue, { claimed: [claimed(endMs)] });
    expect(compareTimes(world.model, entry, noResults)).toHaveLength(count);
  });

  it.each([
    [10_007, 10_007, 0],
    [10_007, 10_008, 1],
    [9_600, 9_600, 1],
  ])(
    'a copy that is forwarded at %d, due at %d and claimed at once has %d differences',
    (enqueuedAtMs, scheduledAtMs, count) => {
      const tasks = [{ queue: 'w-fair', threadId: null, maxAttempts: 1, payload: 'p' }];
      perform(world.model, { kind: 'enqueue', tasks }, 1);
      const items = [{ verb: 'fail', ...claim('w-fair', 2), retryable: false, errorType: 'Refused' }];
      const entry = makeEntry(
        [10_000, 10_020],
        { ...dequeue, items },
        {
          results: [{ status: 'ok', outcome: 'dead' }],
          claimed: [{ ...claimed(70_010), id: 9, token: 2, enqueuedAtMs, scheduledAtMs }],
        },
      );
      const expected = performOnModel(world, entry);
      expect([
        ...compareResponse(world.model, entry.response, expected),
        ...compareTimes(world.model, entry, expected),
      ]).toHaveLength(count);
    },
  );

  it.each([
    [20_010, 0],
    [19_500, 1],
    [20_500, 1],
  ])('a lease that is extended to 20,000 and ends at %d has %d differences', (leaseExpiresAtMs, count) => {
    const results = [{ id: 1, status: 'ok' as const, leaseExpiresAtMs: 20_000 }];
    const entry = makeEntry([10_000, 10_020], {}, { results: [{ status: 'ok', leaseExpiresAtMs }] });
    expect(compareTimes(world.model, entry, { ...noResults, results })).toHaveLength(count);
  });

  it.each([{ verb: 'release', delayMs: 300 }, { verb: 'release', delayMs: 0 }, { verb: 'fail' }])(
    'D2: a superseded task that is cancelled by %j has no differences',
    (item) => {
      const task = { queue: 'w-fair', threadId: null, payload: 'p', dedupKey: 'k', dedupMode: 'replace' };
      perform(world.model, { kind: 'enqueue', tasks: [task] }, 1);
      const items = [{ ...item, ...claim('w-fair', 2) }];
      perform(world.model, { kind: 'enqueue', tasks: [{ ...task, payload: 'q' }] }, 3);
      const result = { status: 'ok', outcome: 'cancelled', ...('delayMs' in item && { scheduledAtMs: 1 }) };
      const entry = makeEntry([10_000, 10_020], { items }, { results: [result] });
      const expected = performOnModel(world, entry);
      expect(compareResponse(world.model, entry.response, expected)).toEqual([]);
      expect(compareTimes(world.model, entry, expected)).toEqual([]);
    },
  );

  it.each([
    [10_010, 0],
    [9_600, 1],
    [10_400, 1],
  ])('R5: a retry as of %d has %d differences', (instantMs, count) => {
    const expected = { ...noResults, instantsMs: [instantMs] };
    expect(compareTimes(world.model, makeEntry([10_000, 10_020], {}, {}), expected)).toHaveLength(count);
  });
});
