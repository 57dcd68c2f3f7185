// @nightly It waits for real timeouts.
import { setTimeout as pause } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, repeat, TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const here = new TaskCalls(spool.call);
const { patch, sendTest, untilState, makePush } = setUpPushes(spool);

const runMsOf = ({ history: [first] }) => Date.parse(first.endedAt) - Date.parse(first.startedAt);
const delayMsOf = ({ scheduledAt, history: [first] }) => Date.parse(scheduledAt) - Date.parse(first.endedAt);
const untilBackoff = (id) =>
  eventually('the backoff', async () => {
    const task = await here.task(id);
    return task.phase === 'backoff' ? task : null;
  });
const responsesOf = async (queue) => (await spool.call('GET', `/v1/queues/${queue}/push/responses`)).body;
const longBackoff = { type: 'fixed', initialMs: hourMs };

describe('A handler that may still run', () => {
  // The late 503 has to come before the timeout, also on a busy machine.
  const push = { timeoutMs: 4_000, graceMs: 300 };
  const ends = {
    TIMEOUT: () => undefined,
    CONNECTION_LOST: (response) => response.destroy(),
    HTTP_502: (response) => response.writeHead(502).end(),
    HTTP_503: (response) => pause(1_050).then(() => response.writeHead(503).end()),
    HTTP_524: (response) => response.writeHead(524).end(),
    HTTP_500: (response) => response.writeHead(500).write('half', () => response.destroy()),
  };

  it('keeps its thread until the timeout and the grace have passed, however its request ends', async () => {
    const { queue, deliveries } = await makePush(
      ({ task: { type }, response }) => (type === null ? response.end() : ends[type](response)),
      { maxAttempts: 1, maxRunMs: push.timeoutMs + push.graceMs, push },
    );
    const pairs = Object.keys(ends).map((type) => [{ threadId: freshName(type), type }]);
    const tasks = await here.enqueueBatch(
      queue,
      pairs.flatMap(([first]) => [first, { threadId: first.threadId }]),
    );
    for (const { id } of tasks.filter(({ type }) => type === null)) await untilState(id, 'COMPLETED');
    for (const { id, type } of tasks.filter((task) => task.type !== null)) {
      const task = await here.task(id);
      expect([task.error.type, runMsOf(task) >= push.timeoutMs + push.graceMs]).toEqual([type, true]);
    }
    expect(deliveries).toHaveLength(tasks.length);
  });

  it('keeps its thread behind a 200 that broke off, and behind members that shared its lease', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) => (task.payload ? response.write('{', () => response.destroy()) : response.end()),
      { lookahead: 50, push },
    );
    const threadId = freshName('order');
    const tasks = await here.enqueueBatch(
      queue,
      repeat(40).map((_, place) => ({ threadId, payload: place === 30 })),
    );
    await untilState(tasks[39].id, 'COMPLETED');
    expect(deliveries.map(({ task }) => task.id)).toEqual(idsOf(tasks));
    const [before, behind] = [await here.task(tasks[29].id), await here.task(tasks[31].id)];
    const gapMs = Date.parse(behind.history[0].startedAt) - Date.parse(before.history[0].startedAt);
    expect(gapMs).toBeGreaterThanOrEqual(push.timeoutMs + push.graceMs - 100);
  });

  it('holds up no other thread, until as many leases wait as there are slots', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) => response.writeHead(task.payload).end(),
      {
        maxAttempts: 1,
        push: { concurrency: 2, timeoutMs: 5_000, graceMs: 0 },
      },
    );
    const slow = idsOf(await here.enqueueBatch(queue, repeat(3, { payload: 502 })));
    await untilState((await here.enqueue(queue, { payload: 200 })).id, 'COMPLETED');
    for (const id of slow) expect(await here.task(id)).toMatchObject({ state: 'IN_PROGRESS' });
    const [fourth, behind] = idsOf(await here.enqueueBatch(queue, [{ payload: 502 }, { payload: 200 }]));
    const { history } = await untilState(behind, 'COMPLETED');
    const first = await untilState(slow[0], 'DEAD');
    expect(Date.parse(history[0].startedAt) - Date.parse(first.history[0].startedAt)).toBeGreaterThanOrEqual(
      5_000,
    );
    await untilState(fourth, 'DEAD');
    expect(deliveries).toHaveLength(6);
  });

  it('R8: lets its thread go on at once when its task is deleted', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) => response.writeHead(task.payload).end(),
      {
        push: { timeoutMs: 5_000, graceMs: 0 },
      },
    );
    const threadId = freshName('order');
    const [first, second] = await here.enqueueBatch(
      queue,
      [502, 200].map((payload) => ({ threadId, payload })),
    );
    await until('the first delivery', () => deliveries.length === 1);
    await here.delete([first.id]);
    const { history } = await untilState(second.id, 'COMPLETED');
    expect(Date.parse(history[0].startedAt) - Date.parse(first.enqueuedAt)).toBeLessThan(5_000);
  });
});

describe('A push wastes no attempt', () => {
  it('on Retry-After: 0, which leaves the backoff', async () => {
    const { queue } = await makePush(
      ({ response }) => response.writeHead(429, { 'retry-after': '0' }).end(),
      { backoff: longBackoff },
    );
    const task = await untilBackoff((await here.enqueue(queue)).id);
    expect([task.attempt, delayMsOf(task)]).toEqual([1, hourMs]);
  });

  it('on an endpoint that throttles five threads: it rests, shows that, and goes on after a change', async () => {
    let status = 429;
    const { queue, deliveries } = await makePush(
      ({ response }) => response.writeHead(status, { 'retry-after': '3600' }).end(),
      {
        push: { concurrency: 1 },
      },
    );
    const tasks = await here.enqueueBatch(queue, repeat(20));
    const failed = await untilBackoff(tasks[4].id);
    const restingUntil = await eventually('the rest', async () => (await responsesOf(queue)).restingUntil);
    expect(Math.round((Date.parse(restingUntil) - Date.parse(failed.history[0].endedAt)) / 10_000)).toBe(6);
    expect(await here.task(tasks[5].id)).toMatchObject({ phase: 'ready', attempt: 0 });
    expect(deliveries).toHaveLength(5);
    status = 200;
    await patch(queue, { description: 'The quota is raised' });
    expect(await untilState(tasks[19].id, 'COMPLETED')).toMatchObject({ attempt: 1 });
    expect((await responsesOf(queue)).restingUntil).toBeNull();
  });

  it('but one thread’s 429s, and those between successes, stop nobody', async () => {
    const { queue } = await makePush(
      ({ task, response }) => response.writeHead(task.payload, { 'retry-after': '3600' }).end(),
      { push: { concurrency: 1 } },
    );
    const oneThread = repeat(8, { threadId: freshName('greedy'), payload: 429 });
    const mixed = repeat(20).map((_, place) => ({ payload: place % 4 === 3 ? 200 : 429 }));
    await untilBackoff((await here.enqueueBatch(queue, oneThread))[0].id);
    await untilState((await here.enqueueBatch(queue, mixed))[19].id, 'COMPLETED');
    expect((await responsesOf(queue)).restingUntil).toBeNull();
  });

  it('on a lease that a waiting dequeue asked for before the timeout was raised', async () => {
    const { queue, deliveries } = await makePush(undefined, {
      push: { timeoutMs: 200, graceMs: 0, concurrency: 1 },
    });
    await untilWaiting(spool, queue);
    await patch(queue, { push: { timeoutMs: hourMs } });
    const { history } = await untilState((await here.enqueue(queue)).id, 'COMPLETED');
    expect(Date.parse(deliveries[0].task.leaseExpiresAt) - Date.parse(history[0].startedAt)).toBe(
      hourMs + 5_000,
    );
  });

  it('on an endpoint that closes each connection just after its response', async () => {
    const { queue, deliveries } = await makePush(
      ({ response }) => {
        const { socket } = response;
        response.end(() => setTimeout(() => socket.destroy(), 2));
      },
      { lookahead: 50, maxAttempts: 1 },
    );
    const tasks = await here.enqueueBatch(queue, repeat(40, { threadId: freshName('order') }));
    await untilState(tasks[39].id, 'COMPLETED');
    expect(deliveries.map(({ task }) => task.id)).toEqual(idsOf(tasks));
  });
});

describe('The response to a push', () => {
  it('is asked for uncompressed, and is read if it is compressed anyway', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) =>
        response.writeHead(task.payload, { 'content-encoding': 'gzip' }).end(gzipSync('"Grüße"')),
      { maxAttempts: 1 },
    );
    const [completed, dead] = await here.enqueueBatch(queue, [{ payload: 200 }, { payload: 400 }]);
    expect((await untilState(completed.id, 'COMPLETED')).result).toBe('Grüße');
    expect((await untilState(dead.id, 'DEAD')).error.message).toBe('"Grüße"');
    expect(deliveries[0].headers['accept-encoding']).toBe('identity');
  });

  it('may be too long for a result, without holding up its thread', async () => {
    const { queue } = await makePush(({ response }) => response.end(JSON.stringify('x'.repeat(1_000_000))), {
      push: { graceMs: hourMs },
    });
    expect(await untilState((await here.enqueue(queue)).id, 'COMPLETED')).not.toHaveProperty('result');
  });

  it('shows no secret that it repeats: not as an error, a result or a test', async () => {
    const { queue, url } = await makePush(
      ({ task, path, headers, response }) =>
        response
          .writeHead(task.payload ?? 308)
          .end(JSON.stringify([path, headers.authorization, headers['x-key']])),
      { maxAttempts: 1 },
    );
    await patch(queue, {
      push: {
        url: `${url.replace('//', '//shop:pass-word@')}?token=query-secret`,
        headers: { 'X-Key': 'header-secret' },
      },
    });
    const shown = ['/tasks?(hidden)', 'Basic (hidden)', '(hidden)'];
    const [completed, dead] = await here.enqueueBatch(queue, [{ payload: 200 }, { payload: 308 }]);
    expect((await untilState(completed.id, 'COMPLETED')).result).toEqual(shown);
    expect((await untilState(dead.id, 'DEAD')).error.message).toBe(JSON.stringify(shown));
    expect((await sendTest(queue)).body).toBe(JSON.stringify(shown));
  });
});

describe('The webhook-id', () => {
  it('has the time of the enqueue, except for tasks from before the upgrade, and stays for all attempts', async () => {
    const { queue, deliveries } = await makePush(({ task, response }) =>
      response.writeHead(task.attempt === 1 ? 500 : 200).end(),
    );
    await here.pause(queue);
    const older = await here.enqueue(queue);
    await byHand(spool, 'UPDATE push_targets SET short_ids_until = ?', [new Date(older.enqueuedAt)]);
    await patch(queue, { description: 'Upgraded' });
    const newer = await here.enqueue(queue);
    await here.resume(queue);
    for (const { id } of [older, newer]) await untilState(id, 'COMPLETED');
    const idsSentFor = ({ id }) =>
      deliveries.filter(({ task }) => task.id === id).map(({ headers }) => headers['webhook-id']);
    expect(idsSentFor(older)).toEqual(Array(2).fill(`task_${older.id}`));
    expect(idsSentFor(newer)).toEqual(Array(2).fill(`task_${newer.id}_${Date.parse(newer.enqueuedAt)}`));
  });
});
