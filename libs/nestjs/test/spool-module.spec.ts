import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Inject, Module, Scope, type INestApplicationContext, type Provider } from '@nestjs/common';
import { NestFactory, REQUEST } from '@nestjs/core';
import { defineJobs, type JobQueue, type TaskOf, type WorkerEvents, type WorkerTask } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { z } from 'zod';
import {
  getQueueToken,
  OnTask,
  OnWorkerEvent,
  Processor,
  SpoolHealthIndicator,
  SpoolModule,
  SpoolWorkers,
  type SpoolModuleOptions,
} from '../src/index.js';

jest.setTimeout(120_000);

let spool: MemorySpool;
let running: INestApplicationContext | undefined;

beforeEach(() => {
  spool = new MemorySpool({ queues: { mails: { maxAttempts: 1 } } });
  running = undefined;
});
afterEach(() => running?.close());

@Module({})
class ApplicationModule {}

const start = async (
  providers: Provider[],
  options: SpoolModuleOptions = { client: spool.client },
  queue = SpoolModule.registerQueue({ name: 'mails' }),
) => {
  const imports = [SpoolModule.forRootAsync({ useFactory: () => options }), queue];
  const app = await NestFactory.createApplicationContext(
    { module: ApplicationModule, imports, providers },
    { logger: false, abortOnError: false },
  );
  running = app;
  return { app, mails: app.get<JobQueue>(getQueueToken('mails')) };
};

@Processor('mails')
class Mailer {
  readonly failures: string[] = [];
  readonly steps = new EventEmitter();

  @OnTask('slow')
  async slow() {
    this.steps.emit('begun');
    await once(this.steps, 'finish');
  }

  @OnTask()
  other({ type }: WorkerTask) {
    throw new Error(`No template for ${type}.`);
  }

  @OnWorkerEvent('failed')
  onFailed({ error }: WorkerEvents['failed']) {
    this.failures.push(error.message);
  }
}

describe('A processor', () => {
  it('whose handlers all hang is unhealthy until one returns', async () => {
    const { app, mails } = await start([Mailer], {
      client: spool.client,
      workers: { concurrency: 1, timeoutMs: 1 },
    });
    const [worker] = app.get(SpoolWorkers).all;
    const health = app.get(SpoolHealthIndicator);
    await Promise.all([new Promise((resolve) => worker.on('overdue', resolve)), mails.enqueue('slow', null)]);
    const down = {
      spool: { status: 'down', message: expect.stringContaining('All handlers of queue mails') },
    };
    expect([health.isAlive(), await health.isHealthy()]).toEqual([down, down]);
    app.get(Mailer).steps.emit('finish');
    await new Promise((resolve) => worker.on('returnedLate', resolve));
    expect(await health.isHealthy()).toEqual({ spool: { status: 'up' } });
  });

  it('gets tasks by type and the events of its worker, and finishes its task at the shutdown', async () => {
    const { app, mails } = await start([
      Mailer,
      { provide: 'alias', useExisting: Mailer },
      { provide: 'nothing', useValue: null },
    ]);
    const { failures, steps } = app.get(Mailer);
    expect(app.get(SpoolWorkers).all).toHaveLength(1);
    await expect(mails.enqueueAndWait('fax', null)).rejects.toThrow('is DEAD');
    expect(failures).toEqual(['No template for fax.']);

    await Promise.all([once(steps, 'begun'), mails.enqueue('slow', null)]);
    setImmediate(() => steps.emit('finish'));
    await app.close();
    expect(spool.tasks()).toMatchObject([{ state: 'DEAD' }, { state: 'COMPLETED' }]);
  });

  it('has one method for several types and several events', async () => {
    const events: unknown[] = [];
    @Processor('mails')
    class Both {
      @OnTask('a')
      @OnTask('b')
      handle({ type }: WorkerTask) {
        return type;
      }

      @OnWorkerEvent('taken')
      @OnWorkerEvent('completed')
      note(event: unknown) {
        events.push(event);
      }
    }
    const { mails } = await start([Both]);
    for (const type of 'ab') expect(await mails.enqueueAndWait(type, null)).toBe(type);
    expect(events).toHaveLength(4);
  });

  it('follows up with typed jobs', async () => {
    const jobs = defineJobs({ write: { payload: z.string() }, send: { payload: z.string().min(1) } });
    const idOf = ({ id }: WorkerTask) => id;
    @Processor('mails', { jobs })
    class Steps {
      @OnTask('write')
      write(task: TaskOf<typeof jobs, 'write'>) {
        task.followUp({ type: 'send', payload: task.payload });
        return idOf(task);
      }

      @OnTask('send')
      send({ followsFrom }: TaskOf<typeof jobs, 'send'>) {
        return followsFrom;
      }
    }
    const { mails } = await start([Steps]);
    await expect(mails.enqueueAndWait('write', '')).rejects.toThrow('The payload of "send" is invalid');
    const id = await mails.enqueueAndWait('write', 'Hello');
    await spool.drain();
    expect(spool.tasks().at(-1)).toMatchObject({ type: 'send', payload: 'Hello', result: id });
  });

  it('gets the final task of a join from an injected queue', async () => {
    @Processor('mails')
    class Campaign {
      @OnTask()
      handle({ join, joinId }: WorkerTask) {
        return join?.counts.completed ?? joinId;
      }
    }
    const { mails } = await start([Campaign]);
    const letters = ['ann', 'bo'].map((payload) => ({ type: 'send', payload }));
    const { join } = await mails.enqueueJoin(letters, { task: { type: 'report', payload: null } });
    await spool.drain();
    expect(spool.tasks().map(({ result }) => result)).toEqual([join.id, join.id, 2]);
  });

  it('serves several queues', async () => {
    @Processor('mails')
    @Processor('faxes')
    class Sender {
      @OnTask()
      send({ queue }: WorkerTask) {
        return queue;
      }
    }
    await spool.client.queues.put('faxes');
    await start([Sender]);
    for (const queue of ['mails', 'faxes'])
      expect(await spool.client.tasks.enqueueAndWait(queue, { payload: 1 })).toMatchObject({ result: queue });
  });

  it('of request scope has an instance for each task', async () => {
    @Processor('mails', { scope: Scope.REQUEST })
    class Scoped {
      constructor(@Inject(REQUEST) private readonly task: WorkerTask) {}

      @OnTask()
      echo() {
        return this.task.payload;
      }
    }
    const { mails } = await start([Scoped]);
    expect(await Promise.all([1, 2].map((payload) => mails.enqueueAndWait('echo', payload)))).toEqual([1, 2]);
  });
});

describe('The start of an application', () => {
  it('fails for an unknown queue, and for a processor without a handler', async () => {
    @Processor('mials')
    class Misspelt extends Mailer {}
    @Processor('mails')
    class Empty {}
    await expect(start([Mailer, Misspelt])).rejects.toMatchObject({ code: 'queue_not_found' });
    await expect(start([Empty])).rejects.toThrow('Empty has no handler');
  });

  it('runs no task before every bootstrap hook has ended, and none after one has failed', async () => {
    const steps: string[] = [];
    @Processor('mails')
    class Warming {
      async onApplicationBootstrap() {
        await pause(100);
        steps.push('warm');
      }

      @OnTask()
      handle() {
        steps.push('run');
      }
    }
    const failing = {
      onApplicationBootstrap: () => pause(150).then(() => Promise.reject(new Error('No cache.'))),
    };
    await spool.client.tasks.enqueue('mails', { payload: null });
    await expect(start([Warming, { provide: 'cache', useValue: failing }])).rejects.toThrow('No cache.');
    expect(spool.tasks()).toMatchObject([{ state: 'ENQUEUED', attempt: 0 }]);
    steps.length = 0;
    await start([Warming]);
    await spool.drain();
    expect(steps).toEqual(['warm', 'run']);
  });

  it('starts the workers for a bootstrap hook that waits for a task', async () => {
    const seeding = {
      onApplicationBootstrap: () => spool.client.tasks.enqueueAndWait('mails', { payload: 1 }),
    };
    await start([Mailer, { provide: 'seed', useValue: seeding }]);
    expect(spool.tasks()).toMatchObject([{ state: 'DEAD' }]);
  });

  it('gives no handler the AsyncLocalStorage of that hook, or of another task', async () => {
    const tenant = new AsyncLocalStorage<string>();
    const seen: unknown[] = [];
    @Processor('mails')
    class Tenants {
      @OnTask()
      send({ id }: WorkerTask) {
        seen.push(tenant.getStore());
        tenant.enterWith(id);
      }
    }
    const send = () => spool.client.tasks.enqueueAndWait('mails', { payload: 1 });
    const hook = { onApplicationBootstrap: () => tenant.run('hook', send) };
    await start([Tenants, { provide: 'hook', useValue: hook }]);
    await Promise.all([send(), send()]);
    expect(seen).toEqual([undefined, undefined, undefined]);
  });

  it('fails for a graceMs that is no duration', async () => {
    await expect(start([Mailer], { client: spool.client, graceMs: Number.NaN })).rejects.toThrow(RangeError);
  });

  it('succeeds while Spool is away, and the worker begins when it is back', async () => {
    let isAway = true;
    const client = spool.client.child({
      fetch: (...request) => (isAway ? Promise.reject(new Error('Away.')) : spool.fetch(...request)),
    });
    const { app, mails } = await start([Mailer], { client });
    expect(await app.get(SpoolHealthIndicator).isHealthy()).toMatchObject({ spool: { status: 'down' } });
    isAway = false;
    await expect(mails.enqueueAndWait('fax', null)).rejects.toThrow('No template');
  });

  it('declares a queue on request, and starts no worker with workers: false', async () => {
    await spool.client.queues.patch('mails', { retryOrder: 'block' });
    const queue = SpoolModule.registerQueue({ name: 'mails', configuration: { maxAttempts: 9 } });
    const { app, mails } = await start(
      [Mailer],
      { url: 'http://spool.example', fetch: spool.fetch, workers: false },
      queue,
    );
    expect(await mails.enqueue('fax', null)).toMatchObject({ maxAttempts: 9 });
    expect(await spool.client.queues.get('mails')).toMatchObject({ retryOrder: 'block' });
    expect(app.get(SpoolWorkers).all).toEqual([]);
  });
});
