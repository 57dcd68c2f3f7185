import { describe, expect, it } from '@jest/globals';
import { noAttempts } from '../../shared/attempt-summary.js';
import type { ErrorFacts, ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { leaseBoundsOf } from './lease-problems.js';
import { findProblems } from './problem-checks.js';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const nowMs = Date.parse('2026-11-30T12:30:00.000Z');

const queueWith = (given: Partial<QueueFacts>): QueueFacts => ({
  id: 1,
  name: 'orders',
  tasks: { ready: 20, scheduled: 0, backoff: 0, waiting: 0, in_progress: 0, dead: 0, completed: 0 },
  oldestReadyAgeMs: 2 * minuteMs,
  workers: 1,
  unhandledTasks: 0,
  unhandledTypes: [],
  ageMs: 24 * hourMs,
  pausedSinceMs: null,
  pauseReason: null,
  openBreaker: null,
  flow: { enqueued: 0, finished: 0 },
  runP95Ms: null,
  bounds: leaseBoundsOf(null, 30_000),
  deadToLookAt: 0,
  holds: { threads: 0, deaths: 0, sinceMs: 0 },
  oldestDeadAtMs: null,
  attempts: noAttempts,
  ...given,
});

const errorWith = (given: Partial<ErrorFacts['group']>, ...lastHours: number[]): ErrorFacts => ({
  group: {
    group: '0123456789abcdef',
    queueId: 1,
    queue: 'orders',
    errorType: 'HTTP_503',
    message: 'The receiver answered 503',
    count: 5,
    threads: 1,
    firstSeenAtMs: nowMs - hourMs,
    lastSeenAtMs: nowMs - minuteMs,
    sampleTaskId: '1',
    resolvedAtMs: null,
    changedAtMs: null,
    note: null,
    ...given,
  },
  deathsPerHour: [...Array.from({ length: 24 - lastHours.length }, () => 1), ...lastHours],
});

/** The last ten attempts have failed, over two minutes. */
const attemptsWith = (failedAgoMs: number, completedAgoMs: number) => ({
  ...noAttempts,
  lastCompletedAtMs: nowMs - completedAgoMs,
  failures: {
    streak: { count: 10, sinceMs: nowMs - failedAgoMs - 2 * minuteMs },
    latest: ['1', '2'].map((taskId) => ({ taskId, atMs: nowMs - failedAgoMs })),
  },
});

const problemsOf = (facts: Partial<ProblemFacts>) =>
  findProblems({
    nowMs,
    queues: [],
    leases: [],
    retries: [],
    stalls: [],
    waitingSuspects: new Map(),
    slowQueues: [],
    lostCommits: null,
    blockedJoins: [],
    oldestTransaction: null,
    failing: new Map(),
    errors: [],
    lateSchedules: [],
    invalidSchedules: [],
    stoppedSchedules: [],
    operations: [],
    isComplete: true,
    ...facts,
  });

const kindsOf = (facts: Partial<ProblemFacts>): string[] =>
  problemsOf(facts).map(({ kind, severity }) => `${kind} ${severity}`);

describe('The bounds of a lease', () => {
  it('follow the usual run and the keepalive timeout, and are at least a minute', () => {
    expect(leaseBoundsOf(2_000, 30_000)).toEqual({ heldMs: minuteMs, silentMs: minuteMs });
    expect(leaseBoundsOf(40 * minuteMs, hourMs)).toEqual({ heldMs: 2 * hourMs, silentMs: 30 * minuteMs });
    expect(leaseBoundsOf(null, hourMs).heldMs).toBe(10 * minuteMs);
    expect(leaseBoundsOf(21_000, 130_000)).toEqual({ heldMs: 65_000, silentMs: 65_000 });
  });
});

describe('A queue', () => {
  it.each([
    ['has no worker', { workers: 0 }, ['no-workers critical']],
    ['has no worker for moments', { workers: 0, oldestReadyAgeMs: 20_000 }, []],
    ['has only busy workers', { workers: 0, tasks: { ...queueWith({}).tasks, in_progress: 2 } }, []],
    ['has a type without a worker', { unhandledTasks: 3 }, ['no-workers warning']],
    ['has such a type for moments', { unhandledTasks: 3, oldestReadyAgeMs: 20_000 }, []],
    ['keeps up', { flow: { enqueued: 100, finished: 95 } }, []],
    [
      'falls behind',
      { oldestReadyAgeMs: 58 * minuteMs, flow: { enqueued: 190, finished: 75 } },
      ['falling-behind warning'],
    ],
    [
      'falls behind by an hour',
      { oldestReadyAgeMs: hourMs, flow: { enqueued: 190, finished: 0 } },
      ['falling-behind critical'],
    ],
    ['grows although nothing is late', { oldestReadyAgeMs: 0, flow: { enqueued: 90, finished: 0 } }, []],
    [
      'gets many members that are due much later',
      {
        tasks: { ...queueWith({}).tasks, ready: 1, waiting: 8_500 },
        flow: { enqueued: 20_000, finished: 90 },
      },
      [],
    ],
    [
      'is catching up',
      { flow: { enqueued: 190, finished: 20, present: { enqueued: 0, finished: 20, spanMs: 40_000 } } },
      [],
    ],
    [
      'catches up with old tasks',
      {
        oldestReadyAgeMs: 6 * minuteMs,
        flow: { enqueued: 190, finished: 20, present: { enqueued: 0, finished: 20, spanMs: 40_000 } },
      },
      ['long-wait warning'],
    ],
    [
      'waits long behind its breaker',
      {
        oldestReadyAgeMs: hourMs,
        openBreaker: { state: 'open' as const, sinceMs: 0, probedAtMs: 0, reason: null },
      },
      ['open-breaker critical'],
    ],
    ['is paused', { pausedSinceMs: nowMs - minuteMs, workers: 0 }, ['paused-queue info']],
    ['is paused for long', { pausedSinceMs: nowMs - 2 * hourMs }, ['paused-queue warning']],
    [
      'is stopped for long before threads that are not due',
      {
        pausedSinceMs: nowMs - 2 * hourMs,
        openBreaker: { state: 'open' as const, sinceMs: 0, probedAtMs: 0, reason: null },
        tasks: { ...queueWith({}).tasks, ready: 0, scheduled: 500, waiting: 15_500 },
      },
      ['open-breaker warning', 'paused-queue info'],
    ],
  ])('that %s has the problems %j', (_what, given, kinds) => {
    expect(kindsOf({ queues: [queueWith(given)] })).toEqual(kinds);
  });
});

it.each([
  ['ready', 2, 0, 900, ['falling-behind warning']],
  ['running', 6, 0, 5, ['long-wait warning']],
  ['running', 6, 6, 5, []],
  ['held', 6, 0, 900, []],
  ['overridden', 6, 0, 900, []],
])(
  'Tasks behind a %s task of their queue for %i minutes, whose run has taken %i: %i lead to %j',
  (...[state, minutes, runMinutes, waiting, kinds]) => {
    const tasks = { ...queueWith({}).tasks, ready: 0, waiting };
    const queues = [
      queueWith({ tasks, oldestReadyAgeMs: 0, flow: { enqueued: 90 + waiting, finished: 90 } }),
    ];
    const blocker = { queueId: 1, state, atMs: nowMs - runMinutes * minuteMs };
    const stalls = [{ queueId: 1, dueAtMs: nowMs - minutes * minuteMs, waiting, limitKeys: [], blocker }];
    expect(kindsOf({ queues, stalls })).toEqual(kinds);
  },
);

it.each([
  [3, 1, []],
  [49, 30, ['falling-behind warning']],
])('Beside 100,000 reminders, %i late tasks with %i in the sample lead to %j', (waiting, sampled, kinds) => {
  const tasks = { ...queueWith({}).tasks, ready: 1, waiting: 100_000 };
  const queues = [queueWith({ tasks, flow: { enqueued: 100_000, finished: 5 } })];
  const blocker = { queueId: 1, state: 'ready', atMs: nowMs };
  const sample = { sampled, estimate: sampled * 33 };
  const stalls = [{ queueId: 1, dueAtMs: nowMs - 2 * minuteMs, waiting, ...sample, limitKeys: [], blocker }];
  expect(kindsOf({ queues, stalls })).toEqual(kinds);
});

describe('A retry that blocks its thread', () => {
  it.each([
    ['briefly', 4 * minuteMs, {}, []],
    ['for minutes', 6 * minuteMs, {}, ['blocked-thread warning']],
    ['for an hour', hourMs, {}, ['blocked-thread critical']],
    ['in a paused queue', hourMs, { pausedSinceMs: nowMs }, []],
  ])('%s', (_, waitMs, given, expected) => {
    const thread = { id: 'customer-42', scopeQueueId: 0, waiting: 3 };
    const retry = {
      queueId: 1,
      taskId: '7',
      dueAtMs: nowMs + hourMs,
      thread,
      waitingSinceMs: nowMs - waitMs,
    };
    const kinds = kindsOf({ queues: [queueWith(given)], retries: [retry] });
    expect(kinds.filter((kind) => kind.startsWith('blocked-thread'))).toEqual(expected);
  });
});

describe('An error', () => {
  it.each([
    ['rises', errorWith({}, 4, 9), ['rising-error critical']],
    ['stopped an hour ago', errorWith({ lastSeenAtMs: nowMs - hourMs }, 9, 4), []],
    ['occurs as usual', errorWith({}, 1, 1), []],
    ['is resolved', errorWith({ resolvedAtMs: nowMs }, 4, 9), []],
    ['recurs', errorWith({ resolvedAtMs: nowMs - hourMs }, 0, 1), ['regressed-error warning']],
  ])('that %s', (_what, error, kinds) => {
    expect(kindsOf({ errors: [error] })).toEqual(kinds);
  });
});

it.each([
  [30_000, 0, ['rising-error critical']],
  [45_000, 0, []],
  [45_000, hourMs, ['rising-error critical']],
])('An error of %i ms ago, with a completion %i ms ago, is %j', (agoMs, completedAgoMs, kinds) => {
  const queues = [queueWith({ attempts: attemptsWith(agoMs, completedAgoMs) })];
  expect(kindsOf({ queues, errors: [errorWith({ lastSeenAtMs: nowMs - agoMs }, 4, 9)] })).toEqual(kinds);
});

it.each([
  [0, ['failing-attempts warning']],
  [100, []],
])('Most attempts have failed, and %i have just completed: %j', (finished, kinds) => {
  const task = { id: '1', failures: 1, firstAtMs: nowMs - minuteMs, lastAtMs: nowMs - 1 };
  const periods = [
    { failed: 900, completed: 100, firstFailureAtMs: nowMs - minuteMs, lastFailureAtMs: nowMs },
  ];
  const failing = new Map([
    [1, { tasks: [task, task], errors: new Map(), lastCompletedAtMs: nowMs, periods }],
  ]);
  const queues = [queueWith({ flow: { present: { finished, died: 0, failed: 5 } } })];
  expect(kindsOf({ queues, failing })).toEqual(kinds);
});

describe('A late schedule', () => {
  it('is critical from five minutes on, and is hidden with its queue', () => {
    const lateSchedules = [4, 5].map((minutes) => ({
      name: 'nightly',
      queueId: 1,
      runAtMs: nowMs - minutes * minuteMs,
    }));
    expect(kindsOf({ lateSchedules, queues: [queueWith({})] })).toEqual([
      'late-schedule critical',
      'late-schedule warning',
    ]);
    expect(kindsOf({ lateSchedules })).toEqual([]);
  });
});

it.each([
  [2, 2],
  [60, 10],
])('A queue of %d minutes falls behind by the flow of %d minutes', (ageMinutes, minutes) => {
  const flow = { enqueued: 100, finished: 5 };
  const queues = [queueWith({ ageMs: ageMinutes * minuteMs, flow })];
  expect(problemsOf({ queues })).toMatchObject([
    {
      since: new Date(nowMs - minutes * minuteMs).toISOString(),
      numbers: { enqueuedPerMinute: 100 / minutes, drainMs: 4 * minutes * minuteMs },
    },
  ]);
});

it('A batch that ends before its last task has waited for five minutes is no problem', () => {
  const flow = { enqueued: 40, finished: 20 };
  expect(problemsOf({ queues: [queueWith({ ageMs: 2 * minuteMs, flow })] })).toEqual([]);
});

it.each([
  [1, 0, 'orders has 1 held thread.'],
  [1, 1, 'orders has 1 held thread, which waits for a decision about its dead task.'],
  [3, 3, 'orders has 3 held threads, which wait for a decision about their dead tasks.'],
  [3, 1, 'orders has 3 held threads. 1 of them waits for a decision about its dead task.'],
])('Of %d held threads, %d by a death, the sentence is: %s', (threads, deaths, message) => {
  const queues = [queueWith({ holds: { threads, deaths, sinceMs: nowMs } })];
  expect(problemsOf({ queues })).toMatchObject([{ message }]);
});

describe('A paused operation', () => {
  const paused = {
    id: '7',
    action: 'restart',
    queues: ['mail', 'orders'],
    pendingByQueue: new Map(),
    canary: null,
    lastActiveAtMs: nowMs,
  };
  const counts = { done: 5, pending: 1_200, failed: 0, failedAgain: 0 };

  it.each([
    [{}, 'info', 'is paused'],
    [
      { canary: 5, failedAgain: 2 },
      'warning',
      'was stopped by its canary: 2 of 5 restarted tasks died again',
    ],
    [{ canary: 2, failedAgain: 1 }, 'warning', 'is paused, and 1 restarted task died again'],
    [{ failed: 3 }, 'warning', 'is paused, and could not process 3 tasks'],
  ])('with %j is a problem (%s) of each visible queue', (given, severity, cause) => {
    const operations = [{ ...paused, ...counts, ...given }];
    const message = `Operation 7 ${cause}. 1,200 tasks wait until someone resumes or cancels it.`;
    expect(problemsOf({ queues: [queueWith({})], operations })).toMatchObject([
      { kind: 'stopped-operation', queue: 'orders', severity, message },
    ]);
  });
});

describe('Lost commits', () => {
  const noticed = (agoMs: number, ageMs = 48 * hourMs) =>
    kindsOf({
      queues: [queueWith({ ageMs })],
      lostCommits: { sinceMs: nowMs - agoMs - minuteMs, noticedAtMs: nowMs - agoMs },
    });

  it('are a problem for a day', () => {
    expect(noticed(24 * hourMs - 1)).toEqual(['lost-commits warning']);
    expect(noticed(24 * hourMs)).toEqual([]);
  });

  it('are no problem of a later queue', () => {
    expect(noticed(hourMs, hourMs - 1)).toEqual([]);
  });
});

describe('An old snapshot', () => {
  const slowFor = (ms: number, facts: Partial<ProblemFacts> = {}) =>
    problemsOf({
      queues: [queueWith({})],
      slowQueues: [1, 2].map((queueId) => ({ queueId, sinceMs: nowMs - ms, readMs: 66.6 })),
      ...facts,
    });

  it('is a problem of each visible queue after 15 seconds, and a warning after 15 minutes', () => {
    expect(slowFor(14_999)).toEqual([]);
    expect(slowFor(15_000)).toMatchObject([{ kind: 'old-snapshot', severity: 'info', queue: 'orders' }]);
    expect(slowFor(15 * minuteMs)).toMatchObject([{ severity: 'warning', numbers: { readMs: 67 } }]);
  });

  it('names the connection where it is known', () => {
    const oldestTransaction = { connectionId: 41, startedAtMs: nowMs - 20 * minuteMs };
    expect(slowFor(minuteMs)[0]?.message).toMatch(/67 ms\. A backup or another long transaction/);
    expect(slowFor(minuteMs, { oldestTransaction })[0]?.message).toMatch(/Connection 41 .* open for 20 min/);
  });
});

describe('A failing worker', () => {
  const worker = (workerId: string, failed: number, completed: number, given = {}) => ({
    workerId,
    whole: { failed, completed },
    recent: { failed, completed },
    lastAtMs: nowMs,
    firstFailureAtMs: failed === 0 ? null : nowMs - 8 * minuteMs,
    ...given,
  });
  const lately = (failed: number, completed: number) => ({ recent: { failed, completed } });
  const stopped = (minutes: number) => ({ ...lately(0, 0), lastAtMs: nowMs - minutes * minuteMs });
  const oneShots = (failing: number) =>
    Array.from({ length: 100 }, (_, at) => worker(`pod-${at}`, Number(at < failing), Number(at >= failing)));
  const good = worker('good', 5, 500);

  it.each([
    ['fails every attempt', [worker('a', 907, 0), good], ['a']],
    ['fails a third of its attempts', [worker('a', 100, 200), good], ['a']],
    ['is not the only one', [worker('a', 900, 0), worker('b', 900, 0), good], ['a', 'b']],
    ['has just broken', [worker('a', 50, 5_000, lately(50, 0)), good], ['a']],
    ['works beside ever new ones', [worker('a', 50, 0), ...oneShots(2)], ['a']],
  ])('is named when it %s', (_, workerAttempts, named) => {
    expect(problemsOf({ queues: [queueWith({ workerAttempts })] }).map(({ subject }) => subject.id)).toEqual(
      named,
    );
  });

  it.each([
    [907, []],
    [10, ['failing-worker warning']],
  ])('with %i failures in eight minutes, and none for 45 s, is %j', (failed, kinds) => {
    const queue = queueWith({
      workerAttempts: [worker('a', failed, 0), good],
      attempts: attemptsWith(45_000, 0),
    });
    expect(kindsOf({ queues: [queue] })).toEqual(kinds);
  });

  it.each([
    ['is alone', [worker('a', 907, 0)]],
    ['has failed nine times', [worker('a', 9, 0), good]],
    ['may be unlucky', [worker('a', 10, 20), worker('b', 3, 27)]],
    ['fails like most', [worker('a', 500, 500), worker('b', 450, 550), worker('c', 0, 50)]],
    ['fails like ever new ones', [worker('a', 50, 50), ...oneShots(50)]],
    ['has recovered', [worker('a', 907, 30, lately(0, 30)), good]],
    ['was stopped', [worker('a', 907, 0, stopped(5)), good]],
    ['has replaced the others', [worker('a', 907, 0), { ...good, ...stopped(9) }]],
    ['started during an outage', [worker('a', 20, 0), { ...good, ...lately(5, 0) }]],
    ['stands for the uncounted ones', [worker('', 907, 0), good]],
  ])('is not named when it %s', (_, workerAttempts) => {
    expect(kindsOf({ queues: [queueWith({ workerAttempts })] })).toEqual([]);
  });
});

describe('The deaths of a queue', () => {
  it.each([
    [minuteMs, 4 * minuteMs, { finished: 500, died: 39 }, 'critical'],
    [hourMs, 2 * hourMs, { finished: 0, died: 0 }, 'critical'],
    [minuteMs, 0, { finished: 500, died: 39 }, 'warning'],
  ])(
    'stay an outage without arrivals, until a task completes: %#',
    (...[agoMs, completedAgoMs, flow, severity]) => {
      const attempts = attemptsWith(agoMs, completedAgoMs);
      const queue = queueWith({ flow, attempts, deadToLookAt: 39, newestDeadAtMs: nowMs - agoMs });
      expect(problemsOf({ queues: [queue] })).toMatchObject([{ kind: 'dead-tasks', severity }]);
    },
  );

  it.each([
    { died: 5, completed: 0, severity: 'critical' },
    { died: 90, completed: 10, severity: 'critical' },
    { died: 4, completed: 0, severity: 'warning' },
    { died: 89, completed: 11, severity: 'warning' },
    { died: 500, completed: 0, diedAgoMs: 5 * minuteMs, completedAgoMs: hourMs, severity: 'critical' },
    { died: 500, completed: 3, diedAgoMs: minuteMs, severity: 'warning' },
  ])(
    'are compared with its completions: %j',
    ({ died, completed, diedAgoMs = 1_000, completedAgoMs = 0, severity }) => {
      const queue = queueWith({
        flow: { enqueued: 0, finished: died + completed, died },
        deadToLookAt: died,
        newestDeadAtMs: nowMs - diedAgoMs,
        attempts: { ...noAttempts, lastCompletedAtMs: nowMs - completedAgoMs },
      });

      expect(problemsOf({ queues: [queue] })).toMatchObject([{ kind: 'dead-tasks', severity }]);
    },
  );
});

describe('A type without a worker', () => {
  it.each([
    [['refund'], 'the type refund'],
    [[null], 'tasks without a type'],
    [['a', null, 'c', 'd', 'e'], 'the types a, (no type), c and 2 more'],
  ])('is named, and the message of its backlog gives no estimate: %j', (unhandledTypes, named) => {
    const flow = { enqueued: 0, finished: 40 };
    const queue = queueWith({ unhandledTasks: 5, unhandledTypes, oldestReadyAgeMs: 6 * minuteMs, flow });
    const [type, backlog] = problemsOf({ queues: [queue] });
    expect(type.message).toBe(`No worker of orders requests ${named}: 5 ready tasks wait.`);
    expect(backlog.message).toContain(`20 tasks wait, and no worker requests ${named}.`);
    expect(backlog.numbers).toHaveProperty('drainMs');
  });
});
