// @slow It has many cases on a real database.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { hiddenValue, limits } from '@spool/contracts';
import { callerOf } from '@spool/test-bed/caller.js';
import { Webhook } from 'standardwebhooks';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually, makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, noBackoff, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../../src/create-application.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const secretOfBytes = (count: number) => `whsec_${Buffer.alloc(count, count).toString('base64')}`;
const here = new TaskCalls(spool.call);
const { cleanUps, patch, secretOf, sendTest, untilState, makePush } = setUpPushes(spool);

/** Another replica of the installation, with other settings. */
const startOther = async (settings) => {
  const application = await createApplication({ ...spool.config, ...settings });
  const call = callerOf(await application.listen(), spool.apiKey);
  let closing;
  const close = () => (closing ??= application.close());
  cleanUps.push(close);
  return { call, close };
};

describe('A delivery', () => {
  it('is the leased task, signed by the standard, and its response is the result', async () => {
    const { queue, deliveries } = await makePush(({ response }) => response.end('{"sent": true}'));
    const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';
    const payload = { name: 'Åsa 🙂 & <b>\u2028' };
    const { id } = await here.enqueue(queue, { threadId: freshName('order'), payload, traceparent });
    expect((await untilState(id, 'COMPLETED')).result).toEqual({ sent: true });
    const [{ body, headers }] = deliveries;
    expect(new Webhook(await secretOf(queue)).verify(body, headers)).toMatchObject({
      id,
      queue,
      payload,
      attempt: 1,
      leaseToken: expect.stringMatching(/^\d+$/),
    });
    expect(headers).toMatchObject({ traceparent, 'content-type': 'application/json' });
  });

  it.each([0, 100])(
    'keeps each thread in single file through failures, with a lookahead of %d',
    async (lookahead) => {
      const [running, overlaps, completed] = [new Set(), [], new Map()];
      const { queue, deliveries } = await makePush(
        async ({ task: { id, threadId, payload, attempt }, response }) => {
          if (running.has(threadId)) overlaps.push(id);
          running.add(threadId);
          await pause(payload === 17 ? 150 : 0);
          running.delete(threadId);
          if (payload % 13 === 5 && attempt === 1) return response.writeHead(503).end();
          completed.set(threadId, [...(completed.get(threadId) ?? []), payload]);
          return response.end();
        },
        { lookahead, retryOrder: 'block', push: { concurrency: 3 } },
      );
      await startOther({});
      const steps = [...Array(40).keys()];
      const threadIds = repeat(5).map(() => freshName('order'));
      const tasks = await here.enqueueBatch(
        queue,
        steps.flatMap((payload) => threadIds.map((threadId) => ({ threadId, payload }))),
      );
      for (const { id } of tasks.slice(-5)) await untilState(id, 'COMPLETED');
      expect([overlaps, [...completed.values()]]).toEqual([[], threadIds.map(() => steps)]);
      expect(new Set(deliveries.map(({ headers }) => headers['webhook-id'])).size).toBe(tasks.length);
      const leases = new Set(deliveries.map(({ task }) => task.leaseToken)).size;
      expect(leases < deliveries.length).toBe(lookahead > 0);
    },
  );

  it('is bounded by the concurrency, and a receiver that hangs holds up no other queue', async () => {
    const hanging = await makePush(() => undefined, {
      push: { concurrency: 2, timeoutMs: hourMs, graceMs: 0 },
    });
    const ids = idsOf(await here.enqueueBatch(hanging.queue, repeat(5)));
    await until('two deliveries', () => hanging.deliveries.length === 2);
    const other = await makePush();
    await untilState((await here.enqueue(other.queue)).id, 'COMPLETED');
    expect(hanging.deliveries).toHaveLength(2);
    await patch(hanging.queue, { push: { concurrency: 5 } });
    await until('five deliveries', () => hanging.deliveries.length === 5);
    for (const { response } of hanging.deliveries) response.end();
    for (const id of ids) await untilState(id, 'COMPLETED');
  });

  it('goes to the new address from the response to the change on, and ends with the push', async () => {
    const [first, second] = [await makePush(), await makePush()];
    await untilState((await here.enqueue(first.queue)).id, 'COMPLETED');
    await patch(first.queue, { push: { url: second.url } });
    await untilState((await here.enqueue(first.queue)).id, 'COMPLETED');
    await patch(first.queue, { push: null });
    const { id } = await here.enqueue(first.queue);
    expect(await here.takeOne(first.queue, { waitMs: 20_000 })).toMatchObject({ id, attempt: 1 });
    expect([first.deliveries.length, second.deliveries.length]).toEqual([1, 1]);
  });
});

const flood = (response) =>
  response.write('x'.repeat(8_192), () => response.destroyed || setImmediate(flood, response));

describe('A failed delivery', () => {
  it('is retried after Retry-After, and dies at Spool-Retry: never', async () => {
    const { queue } = await makePush(({ task, response }) =>
      response
        .writeHead(429, task.payload ? { 'retry-after': '3600' } : { 'spool-retry': 'Never' })
        .end('Slow down'),
    );
    const [later, dead] = idsOf(await here.enqueueBatch(queue, [{ payload: true }, { payload: false }]));
    expect(await untilState(dead, 'DEAD')).toMatchObject({
      attempt: 1,
      error: { type: 'HTTP_429', message: 'Slow down' },
    });
    await until('the backoff', async () => (await here.task(later)).phase === 'backoff');
    const { scheduledAt, history } = await here.task(later);
    expect(Date.parse(scheduledAt) - Date.parse(history[0].endedAt)).toBe(hourMs);
  });

  it('follows no redirect', async () => {
    const elsewhere = await makePush();
    const { queue } = await makePush(
      ({ response }) => response.writeHead(307, { location: elsewhere.url }).end(),
      { maxAttempts: 1 },
    );
    expect((await untilState((await here.enqueue(queue)).id, 'DEAD')).error.type).toBe('HTTP_307');
    expect(elsewhere.deliveries).toEqual([]);
  });

  it('needs no grace where nothing listens', async () => {
    const { queue, close } = await makePush(undefined, { maxAttempts: 1, push: { graceMs: hourMs } });
    close();
    expect((await untilState((await here.enqueue(queue)).id, 'DEAD')).error).toMatchObject({
      type: 'CONNECTION_FAILED',
    });
  });

  it.each([
    ['without end', flood],
    ['that stalls', (response) => response.write('{')],
  ])('is none where a 200 has a body %s: Spool stops reading', async (_, write) => {
    const { queue, deliveries } = await makePush(({ response }) => write(response), {
      push: { timeoutMs: 4_000, graceMs: 0 },
    });
    expect(await untilState((await here.enqueue(queue)).id, 'COMPLETED')).not.toHaveProperty('result');
    await until('the end of the connection', () => deliveries[0].response.destroyed);
  });
});

describe('The secrets of a push', () => {
  const withSecrets = async () => {
    const made = await makePush();
    const url = `${made.url.replace('//', '//shop:p%40ss%zz@')}?token=t0ken`;
    await patch(made.queue, { push: { url, headers: { 'X-Key': 'k3y', 'X-Other': 'other' } } });
    const sent = async () => {
      await sendTest(made.queue);
      const { path, headers } = made.deliveries.at(-1);
      return [path, atob(headers.authorization?.slice(6) ?? ''), headers['x-key'], headers['x-other']];
    };
    return { ...made, sent };
  };
  const all = ['/tasks?token=t0ken', 'shop:p@ss%zz', 'k3y', 'other'];

  it('are sent, and are in no response and no audit entry', async () => {
    const { queue, port, sent } = await withSecrets();
    expect(await sent()).toEqual(all);
    expect((await here.queue(queue)).push).toEqual({
      url: `http://${hiddenValue}@127.0.0.1:${port}/tasks?${hiddenValue}`,
      headers: { 'X-Key': hiddenValue, 'X-Other': hiddenValue },
      timeoutMs: 30_000,
      graceMs: 5_000,
      concurrency: 10,
    });
    const secret = await secretOf(queue);
    const audit = JSON.stringify((await spool.call('GET', `/v1/audit?target=queue:${queue}`)).body);
    expect(audit).toContain('queue.read-push-secret');
    for (const text of ['t0ken', 'k3y', '%40ss', secret]) expect(audit).not.toContain(text);
  });

  it('are kept where they are left out or sent back hidden, and are removed by null', async () => {
    const { queue, url, sent } = await withSecrets();
    const { push } = await here.queue(queue);
    await here.putQueue(queue, { push });
    await here.putQueue(queue, { push: { url: push.url } });
    await patch(queue, { push: { timeoutMs: 20_000 } });
    expect(await sent()).toEqual(all);
    await patch(queue, { push: { headers: { 'X-Other': null } } });
    expect(await sent()).toEqual(all.with(3, undefined));
    await patch(queue, { push: { url, headers: null } });
    expect(await sent()).toEqual(['/tasks', '', undefined, undefined]);
  });

  it('include a token in the path, which is hidden in reads and errors, and kept if sent back', async () => {
    const token = 'madeUp7Kq2Lm9Xw4Rt6Yb1Zc';
    const { queue, url, deliveries } = await makePush(({ response }) => {
      response.statusCode = deliveries.length === 1 ? 500 : 200;
      response.end(`"I am ${token}"`);
    });
    const { body } = await patch(queue, { push: { url: `${url}/${token}/in` } });
    expect(body.push.url).toBe(`${url}/${hiddenValue}/in`);
    await here.putQueue(queue, { backoff: noBackoff, push: { ...body.push, headers: { Key: 'added' } } });
    expect((await patch(queue, { push: { url: `${url}/${hiddenValue}/out` } })).body.errors).toEqual([
      { path: '/push/url', message: expect.stringContaining('write its token') },
    ]);
    const { id } = await here.enqueue(queue);
    await untilState(id, 'COMPLETED');
    expect(deliveries.map(({ path }) => path)).toEqual([`/tasks/${token}/in`, `/tasks/${token}/in`]);
    const { result, ...task } = (await spool.call('GET', `/v1/tasks/${id}`)).body;
    const audit = await spool.call('GET', `/v1/audit?target=queue:${queue}`);
    expect(result).toBe(`I am ${token}`);
    expect(JSON.stringify(task)).toContain('I am (hidden)');
    expect(JSON.stringify([task, audit.body])).not.toContain(token);
  });

  it('include a hexadecimal token, which only an admin reads, and which is kept if sent back', async () => {
    const token = '9f86d081884c7d659a2feaa0c55ad015';
    const { queue, url, deliveries } = await makePush(({ response }) => {
      response.statusCode = deliveries.length === 1 ? 500 : 200;
      response.end(`"I am ${token}"`);
    });
    const [whole, masked] = [`${url}/${token}/in`, `${url}/${hiddenValue}/in`];
    expect((await patch(queue, { push: { url: whole } })).body.push.url).toBe(whole);
    const call = await callerForQueues(spool, [queue], ['read', 'operate']);
    const path = `/v1/queues/${queue}`;
    const compare = (push) => call('PUT', `${path}/declaration?dryRun=true`, { push });
    const { push } = (await call('GET', path)).body;
    expect(push.url).toBe(masked);
    for (const same of [masked, whole]) expect((await compare({ url: same })).body.outcome).toBe('unchanged');
    const responses = [
      await call('GET', '/v1/queues?limit=200'),
      await call('POST', `${path}/pause`, {}),
      await call('POST', `${path}/resume`, {}),
      await call('GET', `/v1/activity?queue=${queue}`),
      await compare(null),
      await compare({ url: `${url}/other` }),
      await compare({ url: `${masked}?a=b` }),
    ];
    for (const { body } of responses) {
      expect(JSON.stringify(body)).toContain(masked);
      expect(JSON.stringify(body)).not.toContain(token);
    }
    expect((await call('POST', `${path}/check`, { configuration: { push } })).body.issues).toEqual([]);

    expect((await spool.call('PUT', `${path}/declaration`, { push })).body.outcome).toBe('unchanged');
    await here.putQueue(queue, { backoff: noBackoff, push });
    await here.putQueue(queue, { backoff: noBackoff, push: { ...push, headers: { Key: 'added' } } });
    for (const other of [`${url}/${hiddenValue}/out`, masked.replace('127.0.0.1', 'localhost')])
      expect((await patch(queue, { push: { url: other } })).status).toBe(400);
    const { id } = await here.enqueue(queue);
    const { result, ...task } = await untilState(id, 'COMPLETED');
    expect(deliveries.map((one) => one.path)).toEqual([`/tasks/${token}/in`, `/tasks/${token}/in`]);
    expect(result).toBe(`I am ${token}`);
    expect(JSON.stringify(task)).toContain('I am (hidden)');
  });

  it('never go to another origin', async () => {
    const [{ queue, sent }, other] = [await withSecrets(), await makePush()];
    const { status, body } = await patch(queue, { push: { url: `${other.url}?${hiddenValue}` } });
    expect([status, body.errors.map(({ path }) => path)]).toEqual([
      400,
      ['/push/url', '/push/headers/X-Key', '/push/headers/X-Other'],
    ]);
    expect([await sent(), other.deliveries]).toEqual([all, []]);
  });

  it('both sign for a day after a rotation', async () => {
    const { queue, deliveries } = await makePush();
    const before = await secretOf(queue);
    const { body: rotated } = await spool.call('POST', `/v1/queues/${queue}/push/secret/rotate`);
    const verifies = async (secret) => {
      await untilState((await here.enqueue(queue)).id, 'COMPLETED');
      const { body, headers } = deliveries.at(-1);
      return new Webhook(secret).verify(body, headers);
    };
    for (const secret of [before, rotated.secret]) expect(await verifies(secret)).toMatchObject({ queue });
    expect(Math.round((Date.parse(rotated.previousUntil) - Date.now()) / hourMs)).toBe(24);
    await byHand(spool, 'UPDATE push_targets SET previous_until = NOW(3)');
    await patch(queue, { description: 'A day later' });
    await expect(verifies(before)).rejects.toThrow('No matching signature');
  });

  it('cannot be guessed by an admin of some queues, who may send back what a read returns', async () => {
    const { url, close } = await startReceiver();
    const push = {
      url: `${url.replace('//', '//a:b@')}?key=right`,
      headers: { Key: 'right' },
      secret: secretOfBytes(32),
    };
    const queue = await here.makeQueue({ push });
    cleanUps.push(close, () => patch(queue, { push: null }));
    const call = await callerForQueues(spool, [queue]);
    const { push: shown } = await here.queue(queue);
    const answersTo = async (part) => {
      const configuration = { push: { ...shown, ...part } };
      const responses = [
        await call('PUT', `/v1/queues/${queue}`, configuration),
        await patch(queue, { push: part }, call),
        await call('POST', `/v1/queues/${queue}/check`, { configuration }),
      ];
      return responses.map(({ status, body }) => [status, body.detail, body.issues, body.unchangedSecrets]);
    };
    const refused = await answersTo({ concurrency: 1 });
    expect(refused.map(([status]) => status)).toEqual([403, 403, 200]);
    for (const guess of [
      { url: push.url },
      { url: push.url.replace('right', 'wrong') },
      { url: shown.url.replace(`?${hiddenValue}`, '?key=right') },
      { url: shown.url.replace(`${hiddenValue}@`, 'a:b@') },
      { headers: { Key: 'right' } },
      { headers: { Key: 'wrong' } },
      { secret: push.secret },
      { secret: secretOfBytes(24) },
    ])
      expect(await answersTo(guess)).toEqual(refused);
    expect((await answersTo({ secret: hiddenValue })).map(([status]) => status)).toEqual([200, 200, 200]);
  });

  it('include a given signing secret, which signs the task that was waiting and is never shown', async () => {
    const secret = secretOfBytes(24);
    const { url, close, deliveries } = await startReceiver();
    const queue = await here.makeQueue();
    cleanUps.push(close, () => patch(queue, { push: null }));
    const { id } = await here.enqueue(queue);
    const shown = [await patch(queue, { push: { url, secret } })];
    await untilState(id, 'COMPLETED');
    expect(new Webhook(secret).verify(deliveries[0].body, deliveries[0].headers)).toMatchObject({ id });
    for (const path of [`/v1/queues/${queue}`, '/v1/queues', `/v1/audit?target=queue:${queue}`])
      shown.push(await spool.call('GET', path));
    expect(JSON.stringify(shown.map(({ body }) => body))).not.toContain('whsec_');
    expect(shown[3].body.items[0].after.push.secret).toBe(hiddenValue);
  });

  it('keep the signing secret unless another is given, which rotates it', async () => {
    const [first, second] = [secretOfBytes(32), secretOfBytes(64)];
    const { queue, url } = await makePush(undefined, { push: { secret: first } });
    const read = async () => (await spool.call('GET', `/v1/queues/${queue}/push/secret`)).body;
    for (const secret of [first, hiddenValue, undefined])
      await here.putQueue(queue, { push: { url, secret } });
    await patch(queue, { push: { secret: null, headers: { Key: 'a' } } });
    expect(await read()).toEqual({ secret: first, previousUntil: null });
    await patch(queue, { push: { secret: second } });
    const rotated = await read();
    expect(rotated).toEqual({ secret: second, previousUntil: expect.any(String) });
    await patch(queue, { push: { secret: second } });
    expect(await read()).toEqual(rotated);
    const { body } = await patch(await here.makeQueue(), { push: { url, secret: hiddenValue } });
    expect(body.errors).toMatchObject([{ path: '/push/secret' }]);
  });

  it('are deleted with the push', async () => {
    const { queue } = await makePush();
    await spool.call('DELETE', `/v1/queues/${queue}`);
    expect(await readRows(spool, 'SELECT 1 FROM push_targets')).toEqual([]);
  });
});

describe('The settings of a push', () => {
  const manyHeaders = Object.fromEntries(
    repeat(limits.pushHeaders + 1).map((_, place) => [`X-${place}`, 'a']),
  );

  it.each([
    [{ url: 'ftp://s3cret@127.0.0.1/' }, '/push/url'],
    [{ url: `http://127.0.0.1/${'s3cret'.repeat(400)}` }, '/push/url'],
    [{ secret: 's3cret'.repeat(6) }, '/push/secret'],
    [{ secret: `whsec_${'s3cret'.repeat(7)}` }, '/push/secret'],
    [{ secret: `whsec_${'s3cret-_'.repeat(5)}` }, '/push/secret'],
    [{ secret: `${secretOfBytes(32)}\n` }, '/push/secret'],
    [{ secret: secretOfBytes(23) }, '/push/secret'],
    [{ secret: secretOfBytes(65) }, '/push/secret'],
    [{ timeoutMs: 99 }, '/push/timeoutMs'],
    [{ timeoutMs: limits.pushTimeoutMs + 1 }, '/push/timeoutMs'],
    [{ graceMs: limits.pushGraceMs + 1 }, '/push/graceMs'],
    [{ concurrency: limits.pushConcurrency + 1 }, '/push/concurrency'],
    [{ headers: manyHeaders }, '/push/headers'],
    [{ headers: { HOST: 's3cret' } }, '/push/headers/HOST'],
    [{ headers: { 'Content-Length': '1' } }, '/push/headers/Content-Length'],
    [{ headers: { 'webhook-id': '1' } }, '/push/headers/webhook-id'],
    [{ headers: { Key: 's3cret\r\nX: y' } }, '/push/headers/Key'],
    [{ headers: { Key: 's3cret'.repeat(700) } }, '/push/headers/Key'],
    [{ headers: { Key: 'a', key: 'b' } }, '/push/headers/Key'],
    [{ headers: { Key: hiddenValue } }, '/push/headers/Key'],
  ])('are refused without an echo (%#)', async (push, path) => {
    const { queue } = await makePush();
    const { status, body } = await patch(queue, { push });
    expect([status, body.errors[0].path]).toEqual([400, path]);
    expect(JSON.stringify(body)).not.toContain('s3cret');
  });

  it('need a maxRunMs that covers the timeout and the grace', async () => {
    const { queue } = await makePush();
    expect((await patch(queue, { maxRunMs: 34_999 })).body.detail).toContain('35000');
    expect((await patch(queue, { maxRunMs: 35_000 })).status).toBe(200);
    await untilState((await here.enqueue(queue)).id, 'COMPLETED');
  });

  it('are changed and tested only by an admin of every queue', async () => {
    const { queue, deliveries } = await makePush();
    const call = await callerForQueues(spool, [queue]);
    const { push } = await here.queue(queue);
    const responses = [
      await patch(queue, { push: { concurrency: 1 } }, call),
      await patch(queue, { push: { headers: { Key: 'a' } } }, call),
      await call('PUT', `/v1/queues/${queue}`, {}),
      await call('POST', `/v1/queues/${queue}/push/test`),
      await call('PUT', `/v1/queues/${queue}`, { maxAttempts: 2, push }),
      await call('GET', `/v1/queues/${queue}/push/secret`),
    ];
    expect([responses.map(({ status }) => status), deliveries]).toEqual([[403, 403, 403, 403, 200, 200], []]);
  });

  it('are tried by a test request, which shows the response', async () => {
    const { queue, deliveries } = await makePush(({ response }) =>
      response.writeHead(404).end('<h1>No</h1>'),
    );
    expect(await sendTest(queue)).toMatchObject({
      delivered: false,
      status: 404,
      body: '<h1>No</h1>',
      error: { type: 'HTTP_404' },
    });
    expect(deliveries).toMatchObject([
      { task: { type: 'spool.test', idempotencyKey: expect.stringMatching(/^task_\d+_\d+$/) } },
    ]);
    expect((await sendTest(await here.makeQueue())).code).toBe('conflict');
  });

  it('cannot name Spool itself', async () => {
    const { body } = await spool.call('PUT', `/v1/queues/${freshName('loop')}`, { push: { url: spool.url } });
    expect(body.detail).toMatch(/^\/push\/url .*SPOOL_PUSH_ALLOW.*Spool itself/);
  });
});

describe('A replica', () => {
  it('that refuses the address raises a problem, and uses no attempt', async () => {
    const { queue, deliveries } = await makePush();
    const { call } = await startOther({ pushAllow: [], logLevel: 'silent' });
    const { push } = await here.queue(queue);
    expect((await patch(queue, { maxAttempts: 2, push }, call)).status).toBe(200);
    expect((await patch(queue, { push: { url: `${push.url}/new` } }, call)).body.detail).toContain(
      'SPOOL_PUSH_ALLOW',
    );
    const problem = await eventually(
      'the problem',
      async () => (await spool.call('GET', `/v1/problems?queue=${queue}`)).body.items[0] ?? null,
    );
    expect(problem).toMatchObject({
      kind: 'refused-push',
      message: expect.stringContaining('SPOOL_PUSH_ALLOW'),
    });
    for (const { id } of await here.enqueueBatch(queue, repeat(30)))
      expect((await untilState(id, 'COMPLETED')).attempt).toBe(1);
    expect(deliveries).toHaveLength(30);
  });

  it('that stops lets its deliveries end, and leaves those that take too long to their leases', async () => {
    const begun = makeSignal();
    const { queue, deliveries } = await makePush(() => deliveries.length === 4 && begun.send(), {
      push: { concurrency: 2, timeoutMs: hourMs, graceMs: 0 },
    });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(4)));
    await until('the slots of the first replica', () => deliveries.length === 2);
    const other = await startOther({ shutdownTimeoutMs: 2_000 });
    await begun.received;
    const closed = other.close();
    for (const { response } of deliveries.slice(0, 3)) response.end();
    await closed;
    for (const { task } of deliveries.slice(0, 3)) await untilState(task.id, 'COMPLETED');
    expect(await here.task(deliveries[3].task.id)).toMatchObject({ state: 'IN_PROGRESS', attempt: 1 });
    await here.delete(ids);
  });
});
