/** Configurations in which no setting has its default. The tests of every way to configure Spool use them. */

/** `deadLetter` needs the queue `parked`, and `push` needs {@link pushEnvironment}. No task is ever sent. */
export const everyQueueSetting = {
  maxAttempts: 7,
  backoff: { type: 'fixed', initialMs: 2_000, factor: 3, maxMs: 60_000, jitter: 0.25 },
  keepaliveTimeoutMs: 45_000,
  maxRunMs: 120_000,
  deadLetter: { mode: 'forward', queue: 'parked' },
  retention: { completedMs: 60_000, deadMs: 120_000, keepDead: true, cancelledMs: 180_000 },
  dedupWindowMs: 5_000,
  ordering: 'fair',
  retryOrder: 'block',
  onDeath: 'hold',
  ttlMs: 90_000,
  onExpiry: 'cancel',
  limits: {
    maxInProgress: 9,
    maxLive: 5_000,
    rate: { tasks: 100, perMs: 1_000, burst: 5 },
    perKey: { maxInProgress: 2, rate: { tasks: 10, perMs: 2_000, burst: 3 } },
  },
  breaker: {
    minAttempts: 4,
    failureRatio: 0.75,
    windowMs: 20_000,
    probeEveryMs: 3_000,
    rampMs: 4_000,
    refundAttempts: false,
    errorTypes: ['HTTP_503'],
  },
  inheritPriority: true,
  lookahead: 3,
  push: { url: 'http://127.0.0.1:9/tasks', timeoutMs: 8_000, graceMs: 2_000, concurrency: 4 },
  threadScope: 'queue',
  description: 'Has every setting',
} as const;

/** Responses hide these, so the tests of push cover them. */
export const secretSettings = ['push.headers', 'push.secret'];

export const pushEnvironment = { SPOOL_PUSH_ALLOW: '127.0.0.1' };

export const everyScheduleSetting = {
  queue: 'parked',
  task: {
    payload: { report: 1 },
    type: 'report',
    threadId: 'reports',
    priority: 2,
    limitKey: 'acme',
    tags: ['nightly'],
    maxAttempts: 2,
    backoff: everyQueueSetting.backoff,
    ttlMs: 60_000,
  },
  specs: [{ cron: '30 4 * * *', timeZone: 'Europe/Berlin' }],
  startAt: '2090-01-01T00:00:00.000Z',
  endAt: '2091-01-01T00:00:00.000Z',
  jitterMs: 5_000,
  overlap: 'queue',
  catchUp: 'latest',
  catchUpWindowMs: 7_200_000,
  catchUpBeyondWindow: true,
  paused: true,
  note: 'Has every setting',
} as const;

/** The value at a path such as `backoff.maxMs`. */
export const valueAt = (root: unknown, path: string): unknown =>
  path.split('.').reduce((value, name): unknown => Reflect.get(Object(value), name), root);
