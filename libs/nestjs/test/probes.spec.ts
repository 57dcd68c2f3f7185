import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { Inject, Injectable, Module, type INestApplicationContext, type Provider } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MemorySpool } from '@spool/client/testing';
import {
  OnTask,
  Processor,
  SpoolHealthIndicator,
  SpoolModule,
  SpoolWorkers,
  type SpoolModuleOptions,
} from '../src/index.js';

jest.setTimeout(120_000);

@Module({})
class ApplicationModule {}

@Processor('mails')
class Mailer {
  @OnTask()
  send() {}
}

@Processor('later', { waitForQueue: true })
class Patient extends Mailer {}

let running: INestApplicationContext | undefined;
afterEach(() => running?.close());

const start = async (options: SpoolModuleOptions, providers: Provider[] = []) => {
  const warnings: string[] = [];
  const warn = ({ message }: { message: string }) => warnings.push(message);
  running = await NestFactory.createApplicationContext(
    { module: ApplicationModule, imports: [SpoolModule.forRoot(options)], providers },
    { logger: { log: () => undefined, warn, error: () => undefined }, abortOnError: false },
  );
  return { app: running, health: running.get(SpoolHealthIndicator), warnings };
};

const probesOf = async (health: SpoolHealthIndicator) =>
  [health.isAlive(), await health.isHealthy()].map(({ spool }) => spool?.status);

const newSpool = () => new MemorySpool({ queues: { mails: {} } });

const problem = (status: number, code: string) =>
  Response.json({ type: 'about:blank', title: code, status, code, detail: code, requestId: 'r' }, { status });

describe('The probes', () => {
  it('stay up while the application stops one worker, and afterwards', async () => {
    const { app, health } = await start({ client: newSpool().client }, [Mailer]);
    const [worker] = app.get(SpoolWorkers).all;
    const stopping = worker.stop();
    expect(await probesOf(health)).toEqual(['up', 'up']);
    await stopping;
    expect(await probesOf(health)).toEqual(['up', 'up']);
    expect(worker.problem).not.toBeNull();
  });

  it('stay up while a processor waits for its queue, unless its key is revoked', async () => {
    const spool = newSpool();
    let isRevoked = false;
    const client = spool.client.child({
      fetch: async (url: string, init) =>
        isRevoked && !url.includes('/health') ? problem(401, 'unauthenticated') : spool.fetch(url, init),
    });
    const { app, health } = await start({ client }, [Patient]);
    expect(await probesOf(health)).toEqual(['up', 'up']);
    isRevoked = true;
    const [worker] = app.get(SpoolWorkers).all;
    while (worker.dequeueProblem?.message.includes('unauthenticated') !== true) await pause(10);
    expect(await probesOf(health)).toEqual(['up', 'down']);
  });

  it('are down for a worker whose start was refused', async () => {
    let seen: SpoolHealthIndicator;
    const spy = {
      provide: 'spy',
      inject: [SpoolHealthIndicator],
      useFactory: (one: typeof seen) => (seen = one),
    };
    await expect(start({ client: new MemorySpool().client }, [Mailer, spy])).rejects.toThrow('mails');
    expect(await probesOf(seen)).toEqual(['down', 'down']);
  });

  it('show a shutdown in which a hook of the application stops the workers', async () => {
    let probes: unknown;
    @Injectable()
    class Pool {
      constructor(
        @Inject(SpoolWorkers) private readonly workers: SpoolWorkers,
        @Inject(SpoolHealthIndicator) private readonly health: SpoolHealthIndicator,
      ) {}

      async onModuleDestroy() {
        await this.workers.stop();
        probes = await probesOf(this.health);
      }
    }
    await (await start({ client: newSpool().client }, [Mailer, Pool])).app.close();
    expect(probes).toEqual(['up', 'down']);
  });
});

describe('The relay', () => {
  const outbox = {
    driver: { dialect: 'mysql', read: async () => [], write: async () => {} },
    relay: true,
  } as const;

  it('warns at its start if the key cannot enqueue, also after an outage', async () => {
    const answers = [new Response('<html>', { status: 403 }), problem(403, 'forbidden')];
    const { warnings } = await start({
      url: 'http://spool.invalid',
      fetch: async () => answers.shift(),
      outbox,
    });
    while (warnings.length === 0) await pause(20);
    expect([answers, warnings]).toEqual([[], [expect.stringContaining('the scope "enqueue"')]]);
  });

  it('starts silently with a key that can enqueue', async () => {
    const spool = newSpool();
    const send = jest.fn(spool.fetch);
    const { warnings } = await start({ client: spool.client.child({ fetch: send }), outbox });
    while (send.mock.calls.length === 0) await pause(10);
    await send.mock.results[0].value;
    await pause(50);
    expect([warnings, spool.tasks(), send.mock.calls.length]).toEqual([[], [], 1]);
  });
});
