// @nightly It starts further replicas, and restores a backup.
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import { type Call } from '@spool/test-bed/caller.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { createTestDatabase, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { noBackoff, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../../src/create-application.js';
import { backUp } from '../../../src/database/backup/back-up.js';
import { restore } from '../../../src/database/backup/restore.js';
import { setUpPushes } from '../../support/push-calls.js';
import { eachMinute, ScheduleCalls } from '../../support/schedule-calls.js';

// With a redacted path, every read parses its payload again.
const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_REDACTED_PATHS: '/secret' } });
const { cleanUps, makePush, untilState } = setUpPushes(spool);
const folder = setUpFolder();

const header = { 'Spool-Numbers': 'exact' };
const ids =
  '3544790567247868102,7615917337495251231,1970670598291982290,3889108265204450030,6000000000000002181';
const order = `{"id":1541815603606036481,"price":19.90,"more":[-0.0,1E+400,${ids}]}`;
/** Stands for a JSON text in a request. */
const payload = '<text>';

const sending =
  (json: string, headers: Record<string, string> = header, call = spool.call): Call =>
  (method, url, body) =>
    call(method, url, JSON.stringify(body)?.replaceAll(`"${payload}"`, json), headers);

const plain = new TaskCalls(spool.call);
const exact = new TaskCalls(sending(order));

/** The unparsed response to a GET, or to a POST of `body`. */
const textOf = async (
  route: string,
  body?: string,
  { url = spool.url, headers = {} } = {},
): Promise<string> => {
  const response = await fetch(`${url}/v1/${route}`, {
    headers: { authorization: `Bearer ${spool.apiKey}`, 'content-type': 'application/json', ...headers },
    ...(body === undefined ? {} : { method: 'POST', body }),
  });
  return await response.text();
};

/** Dequeues a task, and expects its payload. */
const take = async (queue: string, json = order) => {
  const text = await textOf(`queues/${queue}/dequeue`, '{"workerId":"w","waitMs":10000}');
  expect(text).toContain(`"payload":${json}`);
  return JSON.parse(text).tasks[0];
};

const startOther = async (settings = {}): Promise<string> => {
  const application = await createApplication({ ...spool.config, ...settings });
  cleanUps.push(() => application.close());
  return await application.listen();
};

describe('The header Spool-Numbers', () => {
  it.each([
    [header, 201, 'exact'],
    [{ 'Spool-Numbers': 'Exact, exact' }, 201, 'exact'],
    [{ 'Spool-Numbers': 'exakt' }, 400, null],
    [{}, 201, null],
  ])('as %j gets %d and the echo %s', async (headers, status, echo) => {
    const response = await sending('1.0', headers)('POST', `/v1/queues/${await plain.makeQueue()}/tasks`, {
      payload,
    });
    expect([response.status, response.headers.get('spool-numbers')]).toEqual([status, echo]);
  });

  it('is echoed with an error', async () => {
    const { status, headers } = await exact.call('GET', '/v1/queues/unknown');
    expect([status, headers.get('spool-numbers')]).toEqual([404, 'exact']);
  });

  it('is in OpenAPI for each call that takes a payload, result or progress', async () => {
    const { paths } = (await spool.call('GET', routes.openapi.path)).body;
    const names = Object.values(paths)
      .flatMap(Object.values)
      .filter(({ requestBody }) => requestBody?.description?.includes('Spool-Numbers'))
      .map(({ operationId }) => String(operationId));
    expect(names.toSorted().join(' ')).toBe(
      'checkSchedule completeTask completeTasks declareSchedule enqueueBatch enqueueTask exchange keepaliveTask keepaliveTasks patchSchedule putSchedule restartDeadTasks testPush',
    );
  });
});

describe('Exact numbers', () => {
  it('survive a move, a restore, a retry, forwarding, an export and a restart', async () => {
    const operations = new OperationCalls(spool.call);
    const [first, last] = [await plain.makeQueue(), await plain.makeQueue({ onDeath: 'hold' })];
    const queue = await plain.makeQueue({ backoff: noBackoff, deadLetter: { mode: 'forward', queue: last } });
    const { id } = await exact.enqueue(first, { payload, threadId: freshName('thread') });
    for (const change of [{ action: 'move', toQueue: queue }, { action: 'cancel' }, { action: 'restore' }])
      await operations.run({ ...change, filter: { ids: [id] } });
    await plain.fail([await take(queue)]);
    await plain.fail([await take(queue)], { retryable: false });
    await plain.fail([await take(last)], { retryable: false });
    expect(await textOf(`dead-tasks/export?queue=${last}&format=jsonl`)).toContain(order);
    expect(await textOf(`dead-tasks/export?queue=${last}&format=csv`)).toContain(order.replaceAll('"', '""'));
    await operations.run({ action: 'restart', filter: { queue: last } });
    await take(last);
  });

  it('survive expiry and an edit that leaves a redacted number', async () => {
    const queue = await plain.makeQueue();
    const { id } = await exact.enqueue(queue, {
      payload: { secret: payload, total: 1 },
      expiresAt: '2020-01-01T00:00:00Z',
    });
    await untilState(id, 'DEAD');
    await new TaskCalls(sending('2.50')).restart({
      ids: [id],
      payload: { secret: '[redacted]', total: payload },
    });
    await take(queue, `{"secret":${order},"total":2.50}`);
  });

  it.each([0, 60_000])(
    'are kept in progress, results and follow-ups, with a retention of %d ms',
    async (completedMs) => {
      const queue = await plain.makeQueue({ retention: { completedMs } });
      await exact.enqueue(queue, { payload, awaited: true });
      const { id, leaseToken } = await take(queue);
      await exact.call('POST', `/v1/tasks/${id}/keepalive`, { leaseToken, progress: payload });
      expect(await textOf(`tasks/${id}`)).toContain(`"progress":${order}`);
      await exact.exchange(queue, {
        complete: [{ id, leaseToken, result: payload, followUps: [{ payload }] }],
      });
      const ended = await textOf(`tasks/${id}?waitMs=1000`);
      for (const name of ['payload', 'result']) expect(ended).toContain(`"${name}":${order}`);
      await take(queue);
    },
  );

  it('reach a worker with lookahead', async () => {
    const queue = await plain.makeQueue({ lookahead: 2 });
    await exact.enqueueBatch(queue, repeat(3, { payload, threadId: freshName('thread') }));
    expect(
      (await textOf(`queues/${queue}/dequeue`, '{"workerId":"w","lookahead":2}')).split(order),
    ).toHaveLength(4);
  });

  it('reach the final task of a join', async () => {
    const queue = await plain.makeQueue();
    await exact.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: [{ payload: 1 }],
      join: { task: { payload } },
    });
    await plain.complete([await take(queue, '1')]);
    await take(queue);
  });

  it.each([
    [order, order],
    ['1541815603606036481', '1541815603606036481'],
    ['[19.90]', '[19.9]'],
  ])('are pushed, and the response is kept (%#)', async (body, result) => {
    const { queue, deliveries } = await makePush(({ response }) => response.end(body));
    const { id } = await exact.enqueue(queue, { payload });
    await untilState(id, 'COMPLETED');
    expect(deliveries[0].body).toContain(order);
    expect(await textOf(`tasks/${id}`)).toContain(`"result":${result}`);
  });

  it('stay in a schedule that is patched, run and compared', async () => {
    const configuration = {
      queue: await plain.makeQueue(),
      task: { payload },
      specs: eachMinute(),
      paused: true,
    };
    const schedules = new ScheduleCalls(sending('1.0'));
    const name = await schedules.make(configuration);
    const url = `/v1/schedules/${name}`;
    await exact.call('PATCH', url, { task: { payload } });
    expect((await spool.call('PATCH', url, { task: { type: 'other' } })).status).toBe(200);
    expect(await textOf(`schedules/${name}`)).toContain(order);
    await schedules.trigger(name);
    await take(configuration.queue);
    const checks = [order, order.replace('481', '482'), order.replace('19.90', '19.9')].map(
      async (json) => (await sending(json)('POST', `${url}/check`, { configuration })).body.unchangedSecrets,
    );
    expect(await Promise.all(checks)).toEqual([['/task/payload'], [], []]);
  });

  it('are read and found in a restored backup', async () => {
    const queue = await plain.makeQueue();
    const { id } = await exact.enqueue(queue, { payload });
    const [file, database] = [path.join(folder(), 'backup'), await createTestDatabase()];
    cleanUps.push(() => database.drop());
    await backUp({ url: spool.databaseUrl }, file, new AbortController().signal);
    await restore({ url: database.url }, file);
    const url = await startOther({ databaseUrl: database.url, redactedPaths: [] });
    expect(await textOf(`tasks/${id}`, undefined, { url })).toContain(order);
    const search = async (text: string) =>
      JSON.parse(await textOf(`search?q=queue:${queue}+payload:${text}`, undefined, { url })).items;
    expect([await search('1541815603606036481'), await search('1541815603606036482')]).toMatchObject([
      [{ id }],
      [],
    ]);
  });
});

describe.each([
  ['dedupKey', 'dedup_conflict'],
  ['Idempotency-Key', 'idempotency_key_reused'],
])('A repeated %s', (kind, conflict) => {
  const makeSend = async () => {
    const queue = await plain.makeQueue();
    const [member, key] = kind === 'dedupKey' ? [',"dedupKey":"k"', {}] : ['', { [kind]: queue }];
    return (json: string, headers: object = header) =>
      textOf(`queues/${queue}/tasks`, `{"payload":${json}${member}}`, { headers: { ...key, ...headers } });
  };

  it.each([
    [header, '[7,19.90]'],
    [{}, '[7,19.9]'],
  ])('gets the first task and its numbers in any spelling (%#)', async (headers, stored) => {
    const send = await makeSend();
    const { id } = JSON.parse(await send('[7,19.90]', headers));
    for (const again of [await send('[7,19.9]', {}), await send('[7.0,1.99e1]')]) {
      expect(JSON.parse(again).id).toBe(id);
      expect(again).toContain(`"payload":${stored}`);
    }
  });

  it('gets a long list of decimals again', async () => {
    const [send, list] = [await makeSend(), `[${'19.90,'.repeat(500)}1.0]`];
    await send(list);
    expect(await send(list)).toContain(list);
  });

  it('tells ids apart by their last digit', async () => {
    const send = await makeSend();
    await send(order);
    expect(await send(order)).toContain(order);
    expect(JSON.parse(await send(order.replace('481', '482'))).code).toBe(conflict);
  });
});
