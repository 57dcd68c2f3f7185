import { afterEach, describe, expect, it, jest } from '@jest/globals';
import {
  Body,
  Module,
  ParseIntPipe,
  Post,
  SetMetadata,
  Scope,
  UseFilters,
  UseGuards,
  UseInterceptors,
  UsePipes,
  type INestApplicationContext,
  type Provider,
} from '@nestjs/common';
import { APP_GUARD, APP_PIPE, NestFactory } from '@nestjs/core';
import { Worker, type SpoolClient, type TaskDeath } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { of } from 'rxjs';
import { z } from 'zod';
import { installClock, pass } from '../../client/test/fake-clock.js';
import {
  OnTask,
  OnWorkerEvent,
  Processor,
  SpoolHealthIndicator,
  SpoolModule,
  SpoolWorkers,
} from '../src/index.js';

jest.setTimeout(120_000);

@Module({})
class ApplicationModule {}

const start = async (providers: Provider[], client: SpoolClient) => {
  const lines = { warn: [] as string[], error: [] as string[] };
  const at = (level: keyof typeof lines) => (line: { message: string }) => lines[level].push(line.message);
  const app: INestApplicationContext = await NestFactory.createApplicationContext(
    { module: ApplicationModule, imports: [SpoolModule.forRoot({ client })], providers },
    { logger: { log: () => undefined, warn: at('warn'), error: at('error') }, abortOnError: false },
  );
  return { app, lines };
};

const newSpool = () => new MemorySpool({ queues: { mails: { maxAttempts: 1 } } });

@Processor('mails')
class Mailer {
  @OnTask()
  send() {
    return 'sent';
  }
}

describe('The probes, in a seeded order of faults,', () => {
  const page = (status: number) => async () => new Response('<html>', { status });
  const problem = (status: number, code: string) => async () =>
    Response.json(
      { type: 'about:blank', title: code, status, code, detail: code, requestId: 'r' },
      { status },
    );
  const faults = [
    ...[503, 503, 502, 404, 403, 200].map(page),
    () => Promise.reject(new TypeError('The connection was reset.')),
    problem(401, 'unauthenticated'),
    problem(404, 'queue_not_found'),
  ];
  const seeds = Array.from({ length: 40 }, (_, index) => [index + 1, index < 6 ? '' : ' @nightly'] as const);
  /** Longer than a long poll and the longest pause together. */
  const settleMs = 30_000;

  /** The gateway passes the check of readiness, so only a worker's own requests can show a fault. */
  const setUp = (seed: number) => {
    installClock();
    const generator = xoroshiro128plus(seed);
    generator.jump();
    const draw = (count: number) => uniformInt(generator, 0, count - 1);
    const spool = newSpool();
    const gateway = { fault: faults.at(draw(faults.length + 2)) };
    const client = spool.client.child({
      fetch: (url: string, init) =>
        (url.includes('/health') ? undefined : gateway.fault?.()) ?? spool.fetch(url, init),
    });
    const walk = async (check: (isFaulty: boolean) => Promise<void>) => {
      for (let step = 0; step < 6; step += 1) {
        for (let left = draw(4); left >= 0; left -= 1) {
          gateway.fault = faults.at(draw(faults.length + 4));
          await pass(draw(600));
        }
        if (step === 5) gateway.fault = undefined;
        await Promise.all([spool.client.tasks.enqueue('mails', { payload: step }), pass(settleMs)]);
        await check(gateway.fault !== undefined);
      }
    };
    const states = () => new Set(spool.tasks('mails').map(({ state }) => state));
    return { client, walk, states, first: gateway.fault };
  };
  afterEach(() => void jest.restoreAllMocks());

  it.each(seeds)('are true for an application, whose worker never stops (%i)%s', async (seed) => {
    const { client, walk, states, first } = setUp(seed);
    const [[started]] = await Promise.all([Promise.allSettled([start([Mailer], client)]), pass(10_000)]);
    const isRefused = [3, 4, 7, 8].some((index) => faults[index] === first);
    expect(started.status).toBe(isRefused ? 'rejected' : 'fulfilled');
    if (started.status === 'rejected') return;
    const { app } = started.value;
    const health = app.get(SpoolHealthIndicator);
    const probes = async () => {
      const [healthy] = await Promise.all([health.isHealthy(), pass(0)]);
      return [health.isAlive()['spool']?.status, healthy['spool']?.status];
    };
    await walk(async (isFaulty) => expect(await probes()).toEqual(['up', isFaulty ? 'down' : 'up']));
    expect(states()).toEqual(new Set(['COMPLETED']));
    await Promise.all([app.get(SpoolWorkers).stop(), pass(settleMs)]);
    expect(await probes()).toEqual(['up', 'up']);
    await app.close();
    expect(await probes()).toEqual(['up', 'down']);
  });

  it.each(seeds)(
    'are true for a plain worker whose program survives a refused start (%i)%s',
    async (seed) => {
      const { client, walk, states } = setUp(seed);
      const worker = new Worker({ client, queue: 'mails', handlers: () => 'sent' });
      worker.on('error', () => undefined);
      let isRefused = false;
      worker.start().catch(() => (isRefused = true));
      await walk(async (isFaulty) => {
        expect([worker.problem !== null, worker.dequeueProblem !== null]).toEqual([
          isRefused,
          isRefused || isFaulty,
        ]);
      });
      expect(states()).toEqual(new Set([isRefused ? 'ENQUEUED' : 'COMPLETED']));
      await Promise.all([worker.stop(), pass(settleMs)]);
    },
  );
});

describe('A processor', () => {
  it('that returns an Observable completes its task with the last value', async () => {
    @Processor('mails')
    class Reactive {
      @OnTask()
      send() {
        return of('sending', 'sent');
      }
    }
    const spool = newSpool();
    const { app } = await start([Reactive], spool.client);
    const task = await spool.client.tasks.enqueueAndWait('mails', { payload: 1 });
    await app.close();
    expect(task).toMatchObject({ state: 'COMPLETED', result: 'sent' });
  });

  it.each([Scope.DEFAULT, Scope.REQUEST])('lets middleware run its generators (scope %i)', async (scope) => {
    @Processor('mails', {
      scope,
      middleware: [
        async ({ type }, next) => {
          if (type === 'sync') return [...((await next()) as Generator<string>)];
          return [(await ((await next()) as AsyncGenerator<string>).next()).value];
        },
      ],
    })
    class Stepwise {
      readonly step = 'sent';

      @OnTask('sync')
      *send() {
        yield this.step;
      }

      @OnTask('async')
      async *sendLater() {
        yield this.step;
      }
    }
    const spool = newSpool();
    const { app } = await start([Stepwise], spool.client);
    for (const type of ['sync', 'async'])
      await spool.client.tasks.enqueueAndWait('mails', { type, payload: 1 });
    await app.close();
    expect(spool.tasks().map(({ result }) => result)).toEqual([['sent'], ['sent']]);
  });

  it.each([
    ['sync', Scope.DEFAULT],
    ['sync', Scope.REQUEST],
    ['async', Scope.DEFAULT],
    ['async', Scope.REQUEST],
  ])('fails the task of a %s generator, and reports the death once (scope %i)', async (type, scope) => {
    const deaths: string[] = [];
    @Processor('mails', { scope })
    class Stepwise {
      @OnTask('sync')
      *send() {
        yield 'sent';
      }

      @OnTask('async')
      async *sendLater() {
        yield 'sent';
      }

      @OnWorkerEvent('died')
      report({ error }: TaskDeath) {
        deaths.push(error.name);
      }
    }
    const spool = newSpool();
    const { app, lines } = await start([Stepwise], spool.client);
    const { id, state } = await spool.client.tasks.enqueueAndWait('mails', { type, payload: 1 });
    await app.close();
    expect([state, deaths]).toEqual(['DEAD', ['LAZY_RESULT']]);
    expect(lines.error).toEqual([`Task ${id} of queue mails died of LAZY_RESULT.`]);
  });

  const guard = { canActivate: () => false };

  it.each([
    ['@UseGuards on Checked.', (type) => UseGuards(guard)(type)],
    ['@UseGuards on Checked.', (type) => UseGuards(guard)(Object.getPrototypeOf(type))],
    [
      '@UsePipes on Checked.send.',
      ({ prototype }) => UsePipes(ParseIntPipe)(prototype, 'send', { value: prototype.send }),
    ],
    [
      'the pipe or schema of a parameter on Checked.send.',
      ({ prototype }) => Body(ParseIntPipe)(prototype, 'send', 0),
    ],
    [
      'the pipe or schema of a parameter on Checked.send.',
      ({ prototype }) => Body({ schema: z.string() })(prototype, 'send', 0),
    ],
  ])('refuses the start for %s', async (what, decorate) => {
    class Base {
      helper() {}
    }
    @Processor('mails')
    class Checked extends Base {
      @OnTask()
      @SetMetadata('roles', ['admin'])
      send() {}
    }
    decorate(Checked);
    await expect(start([Checked], newSpool().client)).rejects.toThrow(`A worker cannot apply ${what}`);
  });

  it('only warns of interceptors, filters, and checks that may belong to another kind of handler', async () => {
    @Processor('mails')
    @UseGuards(guard)
    class Enhanced {
      @OnTask('a')
      @OnTask('b')
      @UseInterceptors({ intercept: (_, next) => next.handle() })
      @UseFilters({ catch: () => undefined })
      send() {}

      @Post()
      @UsePipes(ParseIntPipe)
      @OnTask('c')
      print(@Body(ParseIntPipe) _copies: unknown) {}

      @OnTask('d')
      plain() {}
    }
    const globals = [
      { provide: APP_GUARD, useValue: guard },
      { provide: APP_PIPE, useValue: new ParseIntPipe() },
    ];
    const { app, lines } = await start([Enhanced, Mailer, ...globals], newSpool().client);
    await app.close();
    expect(lines.warn).toEqual(
      [
        '@UseGuards on Enhanced',
        '@UseInterceptors and @UseFilters on Enhanced.send',
        '@UsePipes and the pipe or schema of a parameter on Enhanced.print',
      ].map(
        (what) => `The worker ignores ${what}. To wrap a handler, use the option "middleware" of @Processor.`,
      ),
    );
  });
});
