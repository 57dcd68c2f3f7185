// @nightly It has many cases on a real database.
import { get, type IncomingMessage } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { auditEntry, createdApiKey, exportedTask, limits, pageOf } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, parseResponse, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool({ environment: { SPOOL_REDACTED_PATHS: '/card' } });
const here = new TaskCalls(spool.call);
const path = '/v1/dead-tasks/export';

const exportOf = async (query: string, call = spool.call) => {
  const { body = '' } = await call<string | undefined>('GET', `${path}?${query}`);
  return body
    .split('\n')
    .slice(0, -1)
    .map((line) => exportedTask.parse(JSON.parse(line)));
};

describe('the export of dead tasks', () => {
  it('has the payload, the error and the attempts, hides values, and is in the audit log', async () => {
    const queue = await here.makeQueue();
    const error = { type: 'HTTP_503', message: 'Away', stack: 'at charge' };
    const payloads = [{ sum: 0.1 + 0.2, large: 1e21 }, { card: '4111' }, { note: '[redacted]' }];
    const ids = await makeDead(
      here,
      queue,
      payloads.map((payload) => ({ payload })),
      { error },
    );
    const history = [{ attempt: 1, outcome: 'failed', error }];
    expect(await exportOf(`queue=${queue}`)).toMatchObject([
      { id: ids[0], payload: payloads[0], redacted: false, error: { message: 'Away' }, history },
      { id: ids[1], payload: { card: '[redacted]' }, redacted: true },
      { id: ids[2], payload: payloads[2], redacted: false },
    ]);
    await spool.call('HEAD', `${path}?queue=${queue}`);
    const { items } = await here.read(pageOf(auditEntry), '/v1/audit?action=dead-task.export');
    expect(items.filter((entry) => entry.queue === queue)).toMatchObject([
      { after: { format: 'jsonl', filter: { queue } } },
    ]);
  });

  it('has each matching task once and in order, however few of a window match', async () => {
    const queue = await here.makeQueue();
    const given = Array.from({ length: 1_001 }, (_, index) =>
      index % 1_000 === 0 ? { type: 'rare', tags: ['ends'] } : {},
    );
    const ids = await makeDead(here, queue, given);
    const ends = [ids[0], ids[1_000]];
    expect(idsOf(await exportOf(`queue=${queue}`))).toEqual(ids);
    for (const query of [
      'type=rare',
      'tag=ends',
      `ids=${ends[1]},${ends[0]}`,
      `ids=${ends[0]}&ids=${ends[1]}`,
    ])
      expect(idsOf(await exportOf(query))).toEqual(ends);
    expect(await exportOf(`ids=${ids.slice(0, limits.exportIds).join()}`)).toHaveLength(limits.exportIds);
    expect((await spool.call('GET', `${path}?ids=${ids.slice(0, limits.exportIds + 1).join()}`)).status).toBe(
      400,
    );
    expect(await exportOf(`ids=${ids[0]}`, await callerForQueues(spool, ['other']))).toEqual([]);
  });

  it('writes CSV with a byte order mark, in which no cell is a formula', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, [{ payload: -1, threadId: '=Köln', type: '007' }], {
      error: { message: '@a,"b"\nc' },
    });
    const { headers, body } = await spool.call<string>('GET', `${path}?queue=${queue}&format=csv`);
    expect(headers.get('content-disposition')).toBe(`attachment; filename="dead-tasks-${queue}.csv"`);
    expect(body).toMatch(/^\ufeff"id","queue","threadId",.*"history"\r\n/);
    expect(body).toContain(`"${queue}","'=Köln","'007","5"`);
    expect(body).toContain(`"'@a,""b""\nc","no","'-1"`);
  });
});

describe('an export whose reader is slow', () => {
  const count = 100;
  let queue: string;

  // More than the buffers of a connection hold.
  beforeAll(async () => {
    queue = await here.makeQueue();
    await makeDead(
      here,
      queue,
      Array.from({ length: count }, () => ({})),
    );
    await spool.database.write((sql) =>
      sql.change(
        `UPDATE dead_tasks t JOIN queues q ON q.id = t.queue_id
         SET t.payload = CONCAT('"', REPEAT('x', 250000), '"'), t.payload_bytes = 250002 WHERE q.name = ?`,
        [queue],
      ),
    );
  });

  const open = (url = spool.url, key = spool.apiKey) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const options = { agent: false, headers: { authorization: `Bearer ${key}` } };
      get(`${url}${path}?queue=${queue}`, options, resolve).on('error', reject);
    });

  it('reads no further than it has sent, and leaves out tasks that die later', async () => {
    const response = await open();
    const [newest] = await here.deadTasks({ queue });
    await here.deleteDead([newest?.id ?? '']);
    await makeDead(here, queue, [{}]);
    expect((await readText(response)).split('\n')).toHaveLength(count);
  });

  it('breaks off within a line when its replica stops', async () => {
    const sibling = await spool.startSibling();
    const response = await open(sibling.url);
    await sibling.close();
    let text = '';
    response.on('data', (part: Buffer) => (text += part.toString()));
    await expect(
      new Promise((resolve, reject) => response.on('end', resolve).on('error', reject)),
    ).rejects.toThrow('aborted');
    expect(() => JSON.parse(text.split('\n').at(-1) ?? '')).toThrow('JSON');
  });

  it('breaks off when its key is revoked', async () => {
    const created = await spool.call('POST', '/v1/api-keys', {
      name: 'exporter',
      scopes: ['read'],
      queues: ['*'],
    });
    const { id, key } = parseResponse(createdApiKey, 201, created);
    const response = await open(spool.url, key);
    const checkedAtMs = performance.now() + 1_000;
    await spool.call('DELETE', `/v1/api-keys/${id}`);
    await until('the next check of the key', () => performance.now() > checkedAtMs);
    await expect(readText(response)).rejects.toThrow('aborted');
  });

  it('is one of ten at most, and frees its place when the reader leaves', async () => {
    const responses = await Promise.all(Array.from({ length: limits.exportsPerCaller }, () => open()));
    const statusOfNext = async () => (await spool.call('GET', `${path}?ids=999999`)).status;
    expect(await statusOfNext()).toBe(429);
    for (const response of responses) response.destroy();
    await until('a free place', async () => (await statusOfNext()) === 200);
  });
});
