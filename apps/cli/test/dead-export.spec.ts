// @nightly It starts many programs.
import { once } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { raiseIds } from '@spool/api/store/failover/raise-ids.js';
import type { NewTaskInput } from '@spool/contracts';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: { SPOOL_REDACTED_PATHS: '/card' } });
const here = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

/** Completes the tasks of a queue; returns them in the order in which they ran. */
const drain = async (queue: string): Promise<Partial<NewTaskInput>[]> => {
  const tasks = await here.dequeue(queue, { max: 500 });
  if (tasks.length === 0) return [];
  await here.complete(tasks);
  return [...tasks, ...(await drain(queue))];
};

describe('spool dead export', () => {
  it('takes every --queue and every --group, as the list and a deletion do', async () => {
    const queues = [await here.makeQueue(), await here.makeQueue(), await here.makeQueue()];
    for (const queue of queues)
      await makeDead(here, queue, [{}], { error: { type: 'Late', message: 'slow' } });
    const [[{ group: first }], [{ group: second }]] = await Promise.all(
      queues.map((queue) => here.deadTasks({ queue })),
    );

    const exported = await cli.run(['dead', 'export', '-q', queues[0], '-q', `${queues[1]},${queues[2]}`]);
    const planned = await cli.run(['dead', 'delete', '--group', first, '--group', second, '--dry-run']);

    expect(exported.stdout.trim().split('\n')).toHaveLength(3);
    expect(planned.stdout).toContain('This would delete 2 dead tasks');
    expect(planned.stderr).toContain(`1 of group ${second} in ${queues[1]}: Late`);
  });

  it.each(['jsonl', 'csv'])('writes %s that spool enqueue --tasks reads again unchanged', async (format) => {
    const [queue, target] = [await here.makeQueue(), await here.makeQueue({ threadScope: 'queue' })];
    const payloads = [
      "x;=1;'=2\n=3",
      '=1+1',
      -1.5,
      true,
      null,
      9_007_199_254_740_991,
      1e21,
      { 'K\u00f6ln': 'a,"b"\r\n\u0000', sum: 0.1 + 0.2 },
    ];
    const inThread = payloads.map((payload) => ({
      payload,
      threadId: `=${format}`,
      type: '007',
      priority: 2,
      limitKey: "'=1;=2",
      tags: ['a,b;@c'],
    }));
    const many = Array.from({ length: 1_100 }, (_, payload) => ({ payload }));
    await makeDead(here, queue, [...inThread, ...many], { error: { message: 'One\n"two"\u0000;=1+2\n-3' } });
    const file = path.join(folder(), `dead.${format}`);
    expect((await cli.run(['dead', 'export', '-q', queue, '-o', file])).stdout).toBe(
      `Exported 1,108 dead tasks to ${file}.\n`,
    );
    expect(
      (await cli.run(['dead', 'export', '-q', queue, '--format', format])).stdout.replace(/^\ufeff/, ''),
    ).toBe((await readFile(file, 'utf8')).replace(/^\ufeff/, ''));
    expect((await readFile(file, 'utf8')).startsWith('\ufeff')).toBe(format === 'csv');
    expect(/[;\t\n][" ]*[=+@-]/.test(await readFile(file, 'utf8'))).toBe(format !== 'csv');

    expect(await cli.run(['enqueue', target, '--tasks', '--file', file])).toMatchObject({
      code: 0,
      stderr: '',
    });
    const ran = await drain(target);
    expect(ran.filter(({ threadId }) => threadId !== null)).toMatchObject(inThread);
    expect(ran.filter(({ threadId }) => threadId === null)).toMatchObject(many);
  });

  it.each(['jsonl', 'csv'])(
    'writes %s whose redacted payloads are enqueued only on request',
    async (format) => {
      const queue = await here.makeQueue();
      const [id = ''] = await makeDead(here, queue, [{ payload: { card: '4111' } }]);
      const { stdout } = await cli.run(['dead', 'export', id, '--format', format]);
      const enqueue = ['enqueue', queue, '--tasks'];
      expect(await cli.run(enqueue, stdout)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--allow-redacted'),
      });
      expect((await cli.run(enqueue, stdout.replace('[redacted]', '4242'))).code).toBe(0);
      expect((await cli.run([...enqueue, '--allow-redacted'], stdout)).code).toBe(0);
      expect(await drain(queue)).toMatchObject([
        { payload: { card: '4242' } },
        { payload: { card: '[redacted]' } },
      ]);
    },
  );

  it('keeps the present file when the export is refused, or ends within a line', async () => {
    const file = path.join(folder(), 'kept.jsonl');
    await writeFile(file, 'before');
    let [type, body] = ['application/jsonl', '{"id":"1"}\n{"id"'];
    const proxy = createServer(({ url }, response) =>
      url.includes('/export')
        ? response.writeHead(200, { 'content-type': type }).end(body)
        : response
            .writeHead(200, { 'content-type': 'application/json' })
            .end('{"items":[],"nextCursor":null}'),
    );
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    try {
      const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
      const behindProxy = commandLine({ SPOOL_URL: url, SPOOL_API_KEY: spool.apiKey });
      expect(await behindProxy.run(['dead', 'export', '-o', file])).toMatchObject({
        code: 3,
        stderr: expect.stringContaining('not saved'),
      });
      expect(await behindProxy.run(['dead', 'export'])).toMatchObject({
        code: 3,
        stderr: expect.stringContaining('incomplete'),
      });
      [type, body] = ['application/json', '{"message":"Sign in."}'];
      expect((await behindProxy.run(['dead', 'export', '-o', file])).code).toBe(3);
    } finally {
      proxy.close().closeAllConnections();
    }
    expect((await cli.run(['dead', 'export', '-q', 'unknown', '-o', file])).code).toBe(1);
    expect(await readFile(file, 'utf8')).toBe('before');
    expect((await readdir(folder())).filter((name) => name.startsWith('kept'))).toEqual(['kept.jsonl']);
  });
});

describe('spool dead', () => {
  it('warns that a deletion leaves a thread held', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const threadId = freshName('customer');
    const [id = ''] = await makeDead(here, queue, [{ threadId }]);
    await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
    for (const given of [
      ['-q', queue, '--dry-run'],
      [id, '--yes'],
    ])
      expect((await cli.run(['dead', 'delete', ...given])).stderr).toContain(
        `1 thread (${threadId}) with 2 waiting tasks will stay held.`,
      );
  });

  it('does not pad the groups to the longest error', async () => {
    const queue = await here.makeQueue();
    for (const message of ['Long. '.repeat(80), 'Short.'])
      await makeDead(here, queue, [{}], { error: { message } });
    const lines = (await cli.run(['dead', 'groups', '-q', queue])).stdout.split('\n');
    expect(lines.filter((line) => line.length > 150)).toEqual([expect.stringContaining('Long.')]);
  });
});

it('marks an id of 15 digits as text in CSV, and reads the file again', async () => {
  await spool.database.write((sql) => raiseIds(sql, 0n, Date.now()));
  const [queue, target] = [await here.makeQueue(), await here.makeQueue({ threadScope: 'queue' })];
  const tasks = [{ payload: 179_870_356_000_123, threadId: '179870356000124' }];
  await makeDead(here, queue, tasks);
  const [{ id }] = await here.deadTasks({ queue });

  const { stdout } = await cli.run(['dead', 'export', '-q', queue, '--format', 'csv']);
  expect(id).toHaveLength(15);
  expect(stdout).toContain(`\r\n"'${id}","${queue}","'179870356000124",`);
  expect((await cli.run(['enqueue', target, '--tasks'], stdout)).code).toBe(0);
  expect(await drain(target)).toMatchObject(tasks);
});
