// @slow It compiles and starts programs.
// @builds @spool/nestjs
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { createConnection } from 'mysql2/promise';
import { setUpTerminal } from './support/terminal.ts';

const guide = 'docs/guides/changing-tasks.md';
const spool = setUpSpool({ atEnd: expectConsistent });
const { save, run, compile } = setUpTerminal(spool, ['jq']);
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

const mail = { type: 'mail', payload: { to: 'ann' } };
const notify = { type: 'notify', payload: { recipients: ['ann', 'bob'] } };
const scheduleOf = (queue, task) => ({ queue, task, specs: [{ cron: '0 0 29 2 *' }] });

const freshQueue = async (settings = {}) => {
  const queue = freshName('messages');
  await client().queues.put(queue, settings);
  return queue;
};
const dequeue = async (queue, types) =>
  (await spool.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'w', max: 10, types })).body.tasks;
const settle = ({ id, leaseToken }, action, body = {}) =>
  spool.call('POST', `/v1/tasks/${id}/${action}`, { leaseToken, ...body });

describe('The checks of the guide on changing tasks', () => {
  it('list whatever can still need the old handler, and nothing else', async () => {
    const check = async () => (await run(`set -o pipefail\n${codeOf(guide, 'sh')}`)).match(/[\w-]+/g) ?? [];
    const queue = await freshQueue({ backoff: { initialMs: 3_600_000, maxMs: 3_600_000 } });
    const enqueue = async (options = {}) => (await client().tasks.enqueue(queue, { ...mail, ...options })).id;
    const started = async () => {
      await enqueue();
      return (await dequeue(queue, ['mail']))[0];
    };
    await settle(await started(), 'complete');
    await enqueue(notify);
    await client().declare({ schedules: { renewed: scheduleOf(queue, notify) } });
    expect(await check()).toEqual([]);

    const [running, retried, dead] = [await started(), await started(), await started()];
    await settle(retried, 'fail', { error: { message: 'Busy' } });
    await settle(dead, 'fail', { error: { message: 'Wrong' }, retryable: false });
    const [delayed, cancelled] = [await enqueue({ delayMs: 3_600_000 }), await enqueue()];
    await client().operations.create({ action: 'cancel', filter: { ids: [cancelled] } });
    await until('the cancellation', async () => (await client().tasks.get(cancelled)).state === 'CANCELLED');
    await client().threads.hold('held', { reason: 'Test' });
    const held = await enqueue({ threadId: 'held' });
    const { join } = await client().tasks.enqueueJoin(queue, [notify], { task: mail });
    await client().declare({ schedules: { forgotten: scheduleOf(queue, mail) } });
    const enqueued = [held, delayed, retried.id];
    expect(await check()).toEqual(['forgotten', join.id, ...enqueued, running.id, dead.id, cancelled]);

    await client().deadTasks.restart({ ids: [dead.id] });
    await client().operations.create({ action: 'restore', filter: { ids: [cancelled] } });
    await until('the restore', async () => (await client().tasks.get(cancelled)).state === 'ENQUEUED');
    expect(await dequeue(queue, ['mail'])).toHaveLength(2);
  }, 120_000);

  it('find the old type in an outbox', async () => {
    const database = await createTestDatabase();
    const connection = await createConnection(database.url);
    try {
      const [create] = codeBlocksOf('docs/reference/outbox-table.md');
      await connection.query(create.code);
      const rows = [notify, mail].map((task) => ['messages', JSON.stringify(task), 0]);
      await connection.query('INSERT INTO spool_outbox (queue, task, created_at_ms) VALUES ?', [rows]);
      expect((await connection.query(codeOf(guide, 'sql')))[0]).toEqual([{ id: 2 }]);
    } finally {
      await connection.end();
      await database.drop();
    }
  });
});

describe('The handlers of that guide', () => {
  const [node, nest] = codeBlocksOf(guide).flatMap(({ language, code }) => (language === 'ts' ? code : []));
  const starts = {
    node: `await new Worker({ client: spool, queue: 'messages', handlers }).start();`,
    nest: `import { Module } from '@nestjs/common';
      import { NestFactory } from '@nestjs/core';
      import { OnTask, Processor, SpoolModule } from '@spool/nestjs';
      ${nest}
      @Module({ imports: [SpoolModule.forRoot(options)], providers: [Messages] })
      class Shop {}
      await NestFactory.createApplicationContext(Shop, { logger: false });`,
  };

  it.each(Object.keys(starts))(
    'run both types in %s, where a wrong shape dies at once',
    async (name) => {
      await client().queues.put('messages');
      const { tasks } = await client().tasks.enqueueBatch(
        'messages',
        [{ ...mail, payload: { to: 'ann', added: 1 } }, { ...notify, type: 'mail' }, notify].map((task) => ({
          ...task,
          threadId: name,
        })),
      );
      await save(
        `${name}.mts`,
        `import { defineJobs, SpoolClient, type TaskOf, Worker } from '@spool/client';
      import { z } from 'zod';
      const options = { url: process.env.SPOOL_URL!, apiKey: process.env.SPOOL_API_KEY! };
      const spool = new SpoolClient(options);
      const send = (recipients: string[]) => recipients.join('+');
      ${node}
      ${starts[name]}
      await jobs.queue(spool, 'messages').waitFor('notify', '${tasks[2].id}');
      process.exit();`,
      );
      await compile(`--experimentalDecorators --emitDecoratorMetadata ${name}.mts`);
      await run(`node ${name}.mjs`);
      expect(await Promise.all(tasks.map(({ id }) => client().tasks.get(id)))).toMatchObject([
        { result: 'ann' },
        { state: 'DEAD', attempt: 1 },
        { result: 'ann+bob' },
      ]);
    },
    120_000,
  );
});

describe('The caveats of that guide', () => {
  it('hold for a type that no worker takes', async () => {
    const queue = await freshQueue();
    const { tasks } = await client().tasks.enqueueBatch(queue, [
      { ...mail, threadId: 'blocked' },
      { ...notify, threadId: 'blocked' },
      { ...notify, threadId: 'free' },
    ]);
    const [old, behind, other] = tasks.map(({ id }) => id);
    const taken = await dequeue(queue, ['notify']);
    expect(taken).toMatchObject([{ id: other }]);
    await settle(taken[0], 'complete');
    await until('the type to be named', async () => {
      expect(await dequeue(queue, ['notify'])).toEqual([]);
      return /types without a worker.*mail/.test(await run(`spool queues show ${queue}`));
    });
    const resumed = await dequeue(queue, ['mail', 'notify']);
    expect(resumed).toMatchObject([{ id: old, attempt: 1 }]);
    await settle(resumed[0], 'complete');
    expect(await dequeue(queue, ['mail', 'notify'])).toMatchObject([{ id: behind, attempt: 1 }]);
  }, 120_000);

  it.each(['replace', 'debounce'])('hold for %s', async (dedupMode) => {
    const queue = await freshQueue();
    const options = { dedupKey: 'ann', delayMs: 60_000, dedupMode };
    await client().tasks.enqueue(queue, { ...mail, ...options });
    const refused = client().tasks.enqueue(queue, { ...notify, ...options });
    await expect(refused).rejects.toMatchObject({ code: 'dedup_conflict' });
  });

  it('hold for a schedule that old and new instances declare', async () => {
    const queue = await freshQueue();
    for (const task of [mail, notify, mail]) {
      await client().declare({ schedules: { digest: scheduleOf(queue, task) } });
      const { type, payload } = (await client().schedules.get('digest')).task;
      expect({ type, payload }).toEqual(task);
    }
  });
});
