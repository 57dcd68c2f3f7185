import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { Controller, Logger, Module, type INestApplicationContext, type Provider } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Outbox } from '@spool/client/outbox';
import { MemorySpool } from '@spool/client/testing';
import {
  OnTask,
  OnWorkerEvent,
  Processor,
  SpoolHealthIndicator,
  SpoolModule,
  SpoolOutbox,
  SpoolWorkers,
  type SpoolModuleOptions,
} from '../src/index.js';

jest.setTimeout(120_000);

let running: INestApplicationContext | undefined;
afterEach(async () => {
  await running?.close();
  running = undefined;
});

@Module({})
class ApplicationModule {}

@Processor('reports')
class Reporter {
  @OnTask()
  report() {
    return 'written';
  }
}

const start = async (options: SpoolModuleOptions, providers: Provider[] = []) =>
  (running = await NestFactory.createApplicationContext(
    {
      module: ApplicationModule,
      imports: [SpoolModule.forRootAsync({ useFactory: () => options })],
      providers,
    },
    { logger: false, abortOnError: false },
  ));

const declare = {
  queues: { reports: { maxAttempts: 2 } },
  schedules: { nightly: { queue: 'reports', task: { payload: null }, specs: [{ cron: '@daily' }] } },
};

const makeDriver = () => ({
  dialect: 'mysql' as const,
  read: jest.fn(async () => []),
  write: jest.fn(async () => {}),
});

describe('The option declare', () => {
  it('creates the queue before its worker starts, and the schedule', async () => {
    const memory = new MemorySpool();
    await start({ client: memory.client, declare }, [Reporter]);
    memory.advance(86_400_000);
    await memory.drain();
    expect(memory.tasks()).toMatchObject([{ maxAttempts: 2, result: 'written' }]);
  });

  it("logs that it sets an operator's limit back", async () => {
    const { client } = new MemorySpool({ queues: { reports: { limits: { maxInProgress: 1 } } } });
    const log = jest.spyOn(Logger.prototype, 'log');
    await start({ client, declare: { queues: { reports: { limits: { maxInProgress: 9 } } } } });
    expect(log).toHaveBeenCalledWith({
      message: 'The queue "reports" is changed to its declared settings.',
      settings: ['/limits/maxInProgress'],
    });
    log.mockRestore();
  });

  it('fails the start if Spool refuses it', async () => {
    const options = { client: new MemorySpool().client, declare: { schedules: declare.schedules } };
    await expect(start(options)).rejects.toThrow('Cannot declare the schedule "nightly"');
  });

  it('lets the application start while Spool is down, and the relay waits for it @nightly', async () => {
    const [memory, driver] = [new MemorySpool(), makeDriver()];
    let isDown = true;
    // The worker already reaches Spool, and finds no queue.
    const client = memory.client.child({
      fetch: async (address, init) =>
        isDown && init?.method === 'PUT' ? new Response('', { status: 503 }) : memory.fetch(address, init),
    });
    const app = await start({ client, declare, outbox: { driver, relay: true } }, [Reporter]);
    expect(await app.get(SpoolHealthIndicator).isHealthy()).toMatchObject({
      spool: { status: 'down', message: expect.stringContaining('not applied yet') },
    });
    expect(driver.read).not.toHaveBeenCalled();
    isDown = false;
    while (driver.read.mock.calls.length === 0) await pause(20);
    await client.schedules.trigger('nightly');
    await memory.drain({ timeoutMs: 60_000 });
    expect(memory.tasks()).toMatchObject([{ result: 'written' }]);
  });

  it.each([404, 403, 200])('survives a gateway that answers 503, and then a plain %d', async (status) => {
    const memory = new MemorySpool();
    const answers = [503, status];
    const client = memory.client.child({
      fetch: async (address, init) =>
        answers.length > 0
          ? new Response('<html>', { status: answers.shift() })
          : memory.fetch(address, init),
    });
    const health = (await start({ client, declare }, [Reporter])).get(SpoolHealthIndicator);
    while ((await health.isHealthy())['spool']?.status !== 'up') await pause(20);
    await client.schedules.trigger('nightly');
    await memory.drain({ timeoutMs: 60_000 });
    expect(memory.tasks()).toMatchObject([{ result: 'written' }]);
  });
});

describe('The option outbox', () => {
  const { client } = new MemorySpool();

  it('writes in the given transaction, creates no table unless asked, and runs no relay if that is turned off', async () => {
    const [driver, transaction] = [makeDriver(), {}];
    const app = await start({ client, outbox: { driver, table: 'sent', relay: false } });
    await app.get(SpoolOutbox).enqueue(transaction, 'reports', { payload: 1 });
    expect(driver.write.mock.calls).toEqual([
      [expect.stringContaining('INTO sent'), expect.anything(), transaction],
    ]);
    expect(driver.read).not.toHaveBeenCalled();
  });

  it.each([
    ['options', (driver) => ({ driver })],
    ['an existing outbox', (driver) => new Outbox(driver)],
  ])('runs the relay by default for %s', async (_, outboxOf) => {
    const driver = makeDriver();
    await start({ client, outbox: outboxOf(driver) });
    while (driver.read.mock.calls.length === 0) await pause(5);
    expect(driver.read.mock.calls[0][0]).toContain('spool_outbox');
  });

  it('ends the round of the relay before the database closes', async () => {
    const steps: string[] = [];
    let endRead = () => {};
    const read = () => new Promise((resolve) => (endRead = () => resolve((steps.push('read'), []))));
    const database = {
      onModuleDestroy: () => void setTimeout(endRead),
      onApplicationShutdown: () => steps.push('closed'),
    };
    const app = await start({ client, outbox: { driver: { ...makeDriver(), read }, relay: { pollMs: 1 } } }, [
      { provide: 'database', useValue: database },
    ]);
    await app.close();
    running = undefined;
    expect(steps).toEqual(['read', 'closed']);
  });

  it('starts no relay if the start fails', async () => {
    const driver = makeDriver();
    await expect(start({ client, outbox: { driver, relay: true } }, [Reporter])).rejects.toThrow('reports');
    expect(driver.read).not.toHaveBeenCalled();
  });

  it('is named by the errors of an outbox without it, or without a driver', async () => {
    const outbox = (await start({ client })).get(SpoolOutbox);
    await expect(outbox.enqueue({}, 'reports', { payload: 1 })).rejects.toThrow('pass the option "outbox"');
    await expect(start({ client, outbox: { relay: true } })).rejects.toThrow('needs a "driver"');
  });
});

describe('The start', () => {
  it.each([undefined, ''])(
    'fails if the queue of a processor is %j',
    async (queue) => {
      @Processor(queue)
      class Nameless extends Reporter {}
      await expect(start({ client: new MemorySpool().client }, [Nameless])).rejects.toThrow(
        '"queue" must be the name of a queue',
      );
    },
    5_000,
  );

  const { client } = new MemorySpool({ queues: { reports: {} } });
  const startWith = async (module: object) =>
    (running = await NestFactory.createApplicationContext(
      { module: ApplicationModule, imports: [SpoolModule.forRoot({ client })], ...module },
      { logger: false, abortOnError: false },
    ));

  @Module({})
  class FeatureModule {}

  class Unmarked {
    @OnTask()
    report() {}
  }
  class Listener {
    @OnWorkerEvent('died')
    note() {}
  }
  @Controller()
  @Processor('reports')
  class Routes {
    @OnTask()
    report() {}
  }

  it.each([
    ['Unmarked.report, which has @OnTask', { providers: [Unmarked] }],
    ['Unmarked.report', { providers: [Reporter, { provide: 'made', useFactory: () => new Unmarked() }] }],
    ['Listener.note, which has @OnWorkerEvent', { providers: [Reporter, Listener] }],
    ['Routes.report', { controllers: [Routes] }],
  ])('fails if no worker would call %s', async (what, module) => {
    await expect(startWith(module)).rejects.toThrow(`No worker would call ${what}`);
  });

  it('accepts a provider that a processor extends, and a controller that is a provider too', async () => {
    @Processor('reports')
    class Marked extends Unmarked {
      @OnTask('other')
      override report() {}
    }
    const app = await startWith({ controllers: [Routes], providers: [Unmarked, Marked, Routes] });
    expect(app.get(SpoolWorkers).all).toHaveLength(2);
  });

  it.each([
    ['forRoot', () => SpoolModule.forRoot({ client })],
    ['forRootAsync', () => SpoolModule.forRootAsync({ useFactory: () => ({ client }) })],
  ])('fails for a second import: %s', async (_, second) => {
    const feature = { module: FeatureModule, imports: [second()] };
    const imports = [SpoolModule.forRoot({ client }), feature];
    await expect(startWith({ imports, providers: [Reporter] })).rejects.toThrow('imported more than once');
  });

  it.each([
    ['has no processor', {}, []],
    ['starts no workers', { workers: false }, [Reporter]],
  ])('accepts a second import that %s', async (_, options, providers) => {
    const feature = { module: FeatureModule, imports: [SpoolModule.forRoot({ client, ...options })] };
    const app = await startWith({ imports: [SpoolModule.forRoot({ client }), feature], providers });
    expect(app.get(SpoolWorkers, { each: true }).flatMap(({ all }) => all)).toHaveLength(providers.length);
  });

  it('accepts the result of one forRoot in two modules', async () => {
    const spool = SpoolModule.forRoot({ client });
    const feature = { module: FeatureModule, imports: [spool] };
    const app = await startWith({ imports: [spool, feature], providers: [Reporter] });
    expect(app.get(SpoolWorkers).all).toHaveLength(1);
  });
});
