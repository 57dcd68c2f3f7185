import { describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, NonRetryableError, RetryAfterError, type WorkerTask } from '../src/index.js';
import { pass } from './fake-clock.js';
import { hang, page, setUpGateways, sleep, type Gateway } from './gateway.js';

jest.setTimeout(30_000);
const behind = setUpGateways();

const bad = '<script>';
const firewall =
  (status: number | 'reset'): Gateway =>
  ({ body }) => {
    if (!body.includes(bad)) return undefined;
    return status === 'reset' ? Promise.reject(new Error('Reset.')) : page(status);
  };
const withFollowUp = (task: WorkerTask) => {
  task.followUp({ queue: 'mail', payload: 1 });
  return 'done';
};

describe.each([
  { lookahead: 0, threadId: null },
  { lookahead: 20, threadId: 'hot' },
])('A worker with lookahead $lookahead behind a gateway', ({ lookahead, threadId }) => {
  it.each([200, 401, 403, 406, 408, 413, 429, 500, 503, 'reset'] as const)(
    'loses only the parts that get a %p',
    async (status) => {
      const { memory, events, work, enqueue } = behind(firewall(status), { lookahead });
      await enqueue(10, { threadId });
      const handle = jest.fn(({ payload, followUp }: WorkerTask) => {
        if (payload === 3) throw new NonRetryableError(bad);
        if (payload === 5) followUp({ queue: 'mail', payload: bad });
        if (payload === 7) followUp({ queue: 'mail', payload: 'fine' });
        if (payload === 9) throw Object.assign(new RetryAfterError(777, 'Busy.'), { stack: bad });
        return payload === 1 || payload === 7 ? bad : payload;
      });
      work(handle);
      await pass(45_000);
      const tasks = memory.tasks('orders');
      expect(tasks.slice(0, 9).map(({ state, result, error }) => result ?? error?.type ?? state)).toEqual([
        0,
        'COMPLETED',
        2,
        'ERROR_REFUSED',
        4,
        'FOLLOW_UP_REFUSED',
        6,
        'COMPLETED',
        8,
      ]);
      expect(tasks[9]).toMatchObject({ state: 'ENQUEUED', history: [{ error: { message: 'Busy.' } }] });
      expect(memory.tasks('mail')).toMatchObject([{ payload: 'fine' }]);
      expect(handle).toHaveBeenCalledTimes(10);
      expect(events.toSorted().join()).toBe('failed 3,failed 5,failed 9,resultDropped 1,resultDropped 7');
    },
  );

  it.each([403, 404, 413, 502])('keeps finished work while every report gets a %p', async (status) => {
    let isAway = true;
    const gateway: Gateway = ({ url }) => (isAway && url.endsWith('/exchange') ? page(status) : undefined);
    const { memory, events, work, enqueue } = behind(gateway, { lookahead });
    await enqueue(2, { threadId });
    work(withFollowUp);
    await pass(20_000);
    isAway = false;
    await pass(6_000);
    expect(memory.tasks('orders')).toMatchObject([{ result: 'done' }, { result: 'done' }]);
    expect([events, memory.tasks('mail').length]).toEqual([[], 2]);
  });

  it.each([
    [406, '"complete"', 80_000],
    [502, '"complete"', 330_000],
    [406, '"complete":[{"id":"1"', 80_000],
  ])('lets a lease end when a %p meets every body with %s', async (status, text, durationMs) => {
    const gateway: Gateway = ({ body }) => (body.includes(text) ? page(status) : undefined);
    const { events, work, enqueue } = behind(gateway, { lookahead });
    await enqueue(2, { threadId });
    const worker = work(() => 'done');
    await pass(durationMs);
    expect(events).toContain('leaseLost 0');
    expect(worker.counts.unsettled).toBe(0);
  });
});

describe('A worker behind a gateway', () => {
  it.each([406, 503])('runs other tasks in its only slot while one result gets a %p', async (status) => {
    const { work, enqueue, states } = behind(firewall(status));
    await enqueue(4);
    work(({ payload }) => (payload === 0 ? bad : 1), { concurrency: 1 });
    await pass(400);
    expect(states()).toEqual(['IN_PROGRESS', 'COMPLETED', 'COMPLETED', 'COMPLETED']);
  });

  it('takes no further task while 32 refused results wait beside those in its slots', async () => {
    const { work, enqueue } = behind(firewall(406));
    await enqueue(50);
    const worker = work(() => bad, { concurrency: 1, prefetch: 0 });
    await pass(600);
    expect(worker.counts.unsettled).toBe(33);
  });

  it('keeps finished work through an outage of writes that the gateway hides', async () => {
    let isAway = true;
    const { memory, events, work, enqueue } = behind(({ url, body }) =>
      isAway && url.endsWith('/exchange') && body.includes('"id":"1"') ? page(503) : undefined,
    );
    await enqueue(1);
    work(withFollowUp);
    await pass(20_000);
    isAway = false;
    await pass(6_000);
    expect([events, memory.tasks()]).toMatchObject([[], [{ result: 'done' }, { queue: 'mail' }]]);
  });

  it('completes a typed job whose result is refused, and stores why', async () => {
    const { memory, work, enqueue } = behind(firewall(406));
    const jobs = defineJobs({
      needs: { payload: z.number(), result: z.string() },
      may: { payload: z.number(), result: z.string().optional() },
    });
    for (const type of ['needs', 'may']) await enqueue(1, { type });
    const missing = { state: 'COMPLETED', resultError: expect.stringContaining('status 406') };
    work(jobs.handlers({ needs: () => bad, may: () => bad }));
    await pass(2_000);
    expect(memory.tasks()).toMatchObject([missing, missing]);
  });

  it.each([406, 429, 500, 503])('sends the progress of others when one gets a %p', async (status) => {
    const { memory, work, enqueue } = behind(firewall(status));
    await enqueue(4);
    work(async (task) => {
      task.progress(task.payload === 1 ? bad : 'half');
      await sleep(5_000);
      task.progress('most');
      await hang(task.signal);
    });
    const progresses = () => memory.tasks().map(({ lease }) => lease?.progress ?? null);
    await pass(4_000);
    expect(progresses()).toEqual(['half', null, 'half', 'half']);
    await pass(2_000);
    expect(progresses()).toEqual(['most', 'most', 'most', 'most']);
  });

  it('drops only the refused line of a log', async () => {
    const { client, work, enqueue } = behind(firewall(406));
    const [id] = await enqueue(1);
    work((task) => ['one', bad, 'three'].map((line) => task.log(line)).length);
    await pass(100);
    expect((await client.tasks.logs(id)).lines).toMatchObject([{ message: 'one' }, { message: 'three' }]);
  });
});

describe('A log call that hangs', () => {
  const hangingLog: Gateway = ({ url, signal }) => (/\/logs?$/.test(url) ? hang(signal) : undefined);
  const handle = async (task: WorkerTask) => {
    task.log('first');
    await sleep(600);
    task.log('last');
    if (task.payload === 1) throw new Error('Busy.');
    return task.payload === 2 ? withFollowUp(task) : 'done';
  };
  const outcomes = [{ result: 'done' }, { history: [{ error: { message: 'Busy.' } }] }, { result: 'done' }];

  it('changes no outcome during a stop', async () => {
    const { memory, work, enqueue } = behind(hangingLog);
    await enqueue(3);
    const worker = work(handle);
    await pass(700);
    void worker.stop({ graceMs: 0 });
    await pass(600);
    expect(memory.tasks('orders')).toMatchObject(outcomes);
  });

  it('delays an outcome by five seconds at most', async () => {
    const { memory, work, enqueue } = behind(hangingLog);
    await enqueue(3);
    work(handle);
    await pass(5_700);
    expect(memory.tasks('orders')).toMatchObject(outcomes);
  });
});
