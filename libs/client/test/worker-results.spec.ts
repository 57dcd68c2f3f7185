import { AsyncLocalStorage } from 'node:async_hooks';
import { PassThrough, Readable, Writable } from 'node:stream';
import { describe, expect, it, jest } from '@jest/globals';
import { defer, map, of, Subject } from 'rxjs';
import { z } from 'zod';
import { defineJobs, NonRetryableError, type Handler, type WorkerBehaviour } from '../src/index.js';
import { silentLogger } from '../src/logger.js';
import { pass } from './fake-clock.js';
import { page, setUpGateways } from './gateway.js';

jest.setTimeout(30_000);
const behind = setUpGateways();

const run = async (options: Pick<WorkerBehaviour, 'handlers'> & Partial<WorkerBehaviour>) => {
  const { memory, work, enqueue } = behind(undefined, { maxAttempts: 1 });
  await enqueue(1, { type: 'job' });
  work(options.handlers, options);
  await pass(100);
  return memory.tasks('orders')[0];
};

// oxlint-disable-next-line unicorn/no-thenable -- It stands for the query of a database library.
const query = (value: unknown) => ({ then: (resolve: (value: unknown) => void) => resolve(value) });

describe('A result whose work has not run', () => {
  const lazy: Record<string, () => unknown> = {
    'an Observable': () => defer(() => of(1)).pipe(map(String)),
    'a Subject': () => new Subject(),
    'a subscribable': () => ({ subscribe: () => undefined }),
    *'a generator'() {
      yield 1;
    },
    async *'an async generator'() {
      yield 1;
    },
    'an async iterable': () => ({ [Symbol.asyncIterator]: () => undefined }),
    'a function': () => () => 1,
    'a readable stream': () => Readable.from([1]),
    'a duplex stream': () => new PassThrough(),
    'a writable stream': () => new Writable(),
    'a web stream': () => new ReadableStream(),
    'a thenable of an Observable': () => query(of(1)),
  };
  const failed = { state: 'DEAD', error: { type: 'LAZY_RESULT' } };
  const jobs = defineJobs({ job: { payload: z.unknown() } });

  it.each(Object.entries(lazy))('fails the attempt in every form of handler: %s', async (_, handle) => {
    const forms: Parameters<typeof run>[0][] = [
      { handlers: handle },
      { handlers: { job: { handle: async () => handle(), timeoutMs: 1_000 } } },
      { handlers: jobs.handlers({ job: handle }) },
      { handlers: handle, onRun: async (_task, next) => void (await next()) },
      { handlers: () => 1, onRun: async () => handle() },
    ];
    for (const form of forms) expect(await run(form)).toMatchObject(failed);
  });

  it.each<[string, Handler]>([
    ['Observables in an array', () => [of(1), of(2)]],
    ['queries in an array', () => [query(1)]],
    ['an Observable in an object', () => ({ sent: of(1) })],
  ])('fails the attempt: %s', async (_, handlers) => {
    expect(await run({ handlers })).toMatchObject(failed);
  });

  class Newsletter {
    readonly id = 1;
    subscribe(): void {}
    pipe(): void {}
    async *[Symbol.asyncIterator]() {
      yield 1;
    }
  }

  it.each<[string, unknown, unknown]>([
    ['data with such methods', new Newsletter(), { id: 1 }],
    ['data with such names', { subscribe: true, next: 2 }, { subscribe: true, next: 2 }],
    ['an object with toJSON', Object.assign(of(1), { toJSON: () => 'one' }), 'one'],
    ['a thenable', query(7), 7],
    ['an empty object', {}, {}],
  ])('is not %s', async (_, value, result) => {
    expect(await run({ handlers: () => value })).toMatchObject({ state: 'COMPLETED', result });
  });

  it.each<[string, Handler]>([
    ['the response of an HTTP library', () => ({ status: 200, request: new PassThrough(), retry: () => 1 })],
    ['a set', () => new Set([1])],
    ['promises, whose work has begun', () => [Promise.resolve(1)]],
  ])('is not %s, which is only dropped', async (_, handlers) => {
    expect(await run({ handlers })).toMatchObject({ state: 'COMPLETED' });
  });
});

describe('The death of a task', () => {
  const retries = { maxAttempts: 3, backoff: { type: 'fixed', initialMs: 0 } };

  it.each([
    { thrown: new Error('Declined.'), attempt: 3, lookahead: 0 },
    { thrown: new NonRetryableError('Declined.'), attempt: 1, lookahead: 0 },
    { thrown: new Error('Declined.'), attempt: 3, lookahead: 5 },
  ])(
    'is one event and one logged error, also after lost responses (%j)',
    async ({ thrown, attempt, lookahead }) => {
      let reports = 0;
      const { work, enqueue } = behind(
        ({ body, send }) =>
          body.includes('Declined') && ++reports % 2 === 1 ? send().then(() => page(502)) : undefined,
        { ...retries, lookahead },
      );
      const lines: string[] = [];
      const deaths: unknown[] = [];
      const logger = { ...silentLogger, error: (_: unknown, line: string) => void lines.push(line) };
      const [, id] = await enqueue(2, { threadId: 'ann' });
      const worker = work(({ payload }) => payload === 1 && Promise.reject(thrown), { logger });
      worker.on('died', ({ task, error }) => deaths.push([task.id, task.attempt, error]));
      await pass(20_000);
      expect(deaths).toEqual([[id, attempt, thrown]]);
      expect(lines.filter((line) => line.includes('died'))).toEqual([
        `Task ${id} of queue orders died of ${thrown.name}.`,
      ]);
    },
  );

  it('reaches an error tracker with the user of that task, and of no other', async () => {
    const scopes = new AsyncLocalStorage<{ user?: unknown }>();
    const processScope: { user?: unknown } = {};
    const scope = () => scopes.getStore() ?? processScope;
    const reported: unknown[] = [];
    const tracker = {
      withIsolationScope: <Result>(work: () => Result) => scopes.run({ ...scope() }, work),
      setUser: (user: unknown) => void (scope().user = user),
      captureException: (error: Error) => reported.push([error.message, scope().user]),
    };
    const { work, enqueue } = behind(undefined, { maxAttempts: 1 });
    await enqueue(4);
    const handle: Handler = async ({ payload }) => {
      await Promise.resolve();
      if (payload === 0 || payload === 2) tracker.setUser(`user ${payload}`);
      throw new Error(`task ${String(payload)}`);
    };
    const worker = work(handle, {
      concurrency: 2,
      middleware: [(_task, next) => tracker.withIsolationScope(next)],
    });
    worker.on('died', ({ error }) => tracker.captureException(error));
    await pass(1_000);
    expect(reported).toEqual([
      ['task 0', 'user 0'],
      ['task 1', undefined],
      ['task 2', 'user 2'],
      ['task 3', undefined],
    ]);
  });
});
