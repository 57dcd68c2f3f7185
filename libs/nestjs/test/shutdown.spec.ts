import { EventEmitter, once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Module, type DynamicModule } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Worker, type WorkerTask } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { OnTask, Processor, SpoolModule } from '../src/index.js';

jest.setTimeout(120_000);

let spool: MemorySpool;
let handle: (task: WorkerTask) => unknown;
beforeEach(() => {
  spool = new MemorySpool({ queues: { mails: { maxAttempts: 1 }, reports: {} } });
  handle = () => 'sent';
});

@Module({})
class ApplicationModule {}

@Module({})
class FeatureModule {}

@Processor('mails', { concurrency: 2 })
class Mailer {
  @OnTask('mail')
  send(task: WorkerTask) {
    return handle(task);
  }
}

const start = ({ imports = [], providers = [], ...root }: Partial<DynamicModule>, graceMs?: number) =>
  NestFactory.createApplicationContext(
    {
      module: ApplicationModule,
      imports: [...imports, SpoolModule.forRoot({ client: spool.client, graceMs })],
      providers: [Mailer, ...providers],
      ...root,
    },
    { logger: false, abortOnError: false },
  );

const hooked = (hooks: object) => [{ provide: 'hooks', useValue: hooks }];
const mail = { type: 'mail', payload: null };

describe('The shutdown', () => {
  it.each([
    ['the root module', (providers) => ({ providers })],
    ['a global root module', (providers) => ({ providers, global: true })],
    ['a feature', (providers) => ({ imports: [{ module: FeatureModule, providers }] })],
    ['a global module', (providers) => ({ imports: [{ module: FeatureModule, providers, global: true }] })],
  ])('finishes the running tasks, and starts no other, before a hook of %s', async (_, place) => {
    const events = new EventEmitter();
    let isOpen = true;
    const close = async () => {
      isOpen = false;
      await pause(30);
    };
    handle = async ({ payload }) => {
      events.emit('begun');
      await pause(20);
      if (!isOpen) throw new Error('The database is closed.');
      if (payload === 0) await spool.client.tasks.enqueue('reports', { payload: null });
    };
    const app = await start(place(hooked({ onModuleDestroy: close })));
    const tasks = Array.from({ length: 20 }, (_item, payload) => ({ ...mail, payload }));
    await Promise.all([once(events, 'begun'), spool.client.tasks.enqueueBatch('mails', tasks)]);
    await app.close();

    expect(new Set(spool.tasks('mails').map(({ state }) => state))).toEqual(
      new Set(['COMPLETED', 'ENQUEUED']),
    );
    expect([isOpen, spool.tasks('reports').length]).toEqual([false, 1]);
  });

  it.each(['onModuleDestroy', 'beforeApplicationShutdown', 'onApplicationShutdown'])(
    'ends the wait of %s for a task of the stopped workers after graceMs',
    async (hook) => {
      const errors: unknown[] = [];
      const wait = () =>
        spool.client.tasks.enqueueAndWait('mails', mail).catch((error) => errors.push(error));
      await (await start({ providers: hooked({ [hook]: wait }) }, 10)).close();

      const [{ id, state }] = spool.tasks();
      expect(errors).toMatchObject([
        { taskId: id, message: expect.stringContaining('workers have stopped') },
      ]);
      expect(state).toBe('ENQUEUED');
    },
  );

  it('ends a wait that has begun before it', async () => {
    const app = await start({ providers: hooked({ onModuleDestroy: () => waiting }) }, 10);
    const { id } = await spool.client.tasks.enqueue('mails', { ...mail, delayMs: 1_000 });
    const waiting = spool.client.tasks.waitFor(id).catch(({ message }) => message);
    await app.close();
    expect(await waiting).toContain('workers have stopped');
  });

  it.each([
    ['another replica within graceMs', 'mails', 'mail', 60_000],
    ['another service', 'reports', 'mail', 0],
    ['another service that shares the queue', 'mails', 'fax', 0],
  ])('lets a hook wait for %s', async (_, queue, type, graceMs) => {
    const other = new Worker({ client: spool.client, queue, handlers: () => pause(30, 'done') });
    let result: unknown;
    const onModuleDestroy = async () => {
      await other.start();
      ({ result } = await spool.client.tasks.enqueueAndWait(queue, { type, payload: null }));
    };
    await (await start({ providers: hooked({ onModuleDestroy }) }, graceMs)).close();
    await other.stop();
    expect(result).toBe('done');
  });

  it("leaves the client to a later application, whose waits follow the caller's signal", async () => {
    await (await start({}, 0)).close();
    handle = () => pause(30, 'sent');
    const app = await start({});
    const { tasks } = spool.client;
    expect(await tasks.enqueueAndWait('mails', mail)).toMatchObject({ result: 'sent' });
    const { id } = await tasks.enqueue('reports', mail);
    const signal = AbortSignal.timeout(10);
    expect(await tasks.waitFor(id, { signal }).catch((error) => error)).toBe(signal.reason);
    await app.close();
  });
});
