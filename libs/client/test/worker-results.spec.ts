import { AsyncLocalStorage } from 'node:async_hooks';
import { PassThrough, Readable, Writable } from 'node:stream';
import { describe, expect, it, jest } from '@jest/globals';
import {
  BehaviorSubject,
  connectable,
  defer,
  delay,
  lastValueFrom,
  Observable,
  of,
  Subject,
  switchMap,
  take,
  throwError,
} from 'rxjs';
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

const jobs = defineJobs({ job: { payload: z.unknown() } });

const formsOf = (handle: Handler): Parameters<typeof run>[0][] => [
  { handlers: handle },
  { handlers: { job: { handle, timeoutMs: 1_000 } } },
  { handlers: jobs.handlers({ job: handle }) },
  { handlers: handle, middleware: [(_task, next) => next()] },
];

const recordingLogger = () => {
  const lines: string[] = [];
  return { lines, logger: { ...silentLogger, warn: (_: unknown, line: string) => void lines.push(line) } };
};

describe('A handler that is a generator function', () => {
  const generators: Record<string, Handler> = {
    *plain() {
      yield 1;
    },
    async *asynchronous() {
      yield 1;
    },
  };

  it.each(Object.entries(generators))('fails its attempt: %s', async (_, handle) => {
    const dropping = {
      handlers: handle,
      onRun: async (_task, next) => {
        await next();
      },
    };
    for (const form of [...formsOf(handle), { handlers: handle.bind(null) }, dropping])
      expect(await run(form)).toMatchObject({ state: 'DEAD', error: { type: 'LAZY_RESULT' } });
  });

  it.each(Object.entries(generators))('completes if middleware iterates it: %s', async (_, handle) => {
    const onRun = async (_task, next) => {
      const steps: unknown[] = [];
      for await (const step of await next()) steps.push(step);
      return steps;
    };
    for (const form of formsOf(handle))
      expect(await run({ ...form, onRun })).toMatchObject({ state: 'COMPLETED', result: [1] });
  });
});

describe('An Observable that a handler returns', () => {
  it('runs once, and its last value is the result', async () => {
    let runs = 0;
    const forms = formsOf(() => defer(() => of('first', ++runs)).pipe(delay(10)));
    for (const [index, form] of forms.entries())
      expect(await run(form)).toMatchObject({ state: 'COMPLETED', result: index + 1 });
  });

  it('may be empty, as a late subscriber finds the event that NestJS has sent', async () => {
    let sent = 0;
    const handlers = () => {
      const source = defer(() => of(++sent));
      const event = connectable(source, { connector: () => new Subject(), resetOnDisconnect: false });
      event.connect();
      return event;
    };
    expect([(await run({ handlers }))?.state, sent]).toEqual(['COMPLETED', 1]);
  });

  it('fails the attempt with its error', async () => {
    const handlers = () => throwError(() => new RangeError('Declined.'));
    expect(await run({ handlers })).toMatchObject({ state: 'DEAD', error: { type: 'RangeError' } });
  });

  it('gives a typed job its required result', async () => {
    const typed = defineJobs({ job: { payload: z.unknown(), result: z.number() } });
    const ending = (value: unknown) => run({ handlers: typed.handlers({ job: () => of(value) }) });
    expect(await ending(7)).toMatchObject({ state: 'COMPLETED', result: 7 });
    expect(await ending('seven')).toMatchObject({ state: 'DEAD' });
  });

  it('has ended when `next` resolves, inside the context of the middleware', async () => {
    const transactions = new AsyncLocalStorage<string>();
    const seen: unknown[] = [];
    const onRun = async (_task, next) => void seen.push(await transactions.run('open', next));
    const forms = formsOf(() => defer(() => of(transactions.getStore())).pipe(delay(10)));
    for (const form of forms) expect(await run({ ...form, onRun })).toMatchObject({ state: 'COMPLETED' });
    expect(seen).toEqual(forms.map(() => 'open'));
  });

  it('gives its error to middleware', async () => {
    const handlers = () => throwError(() => new RangeError('Declined.'));
    const onRun = (_task, next) => next().catch(({ message }) => message);
    expect(await run({ handlers, onRun })).toMatchObject({ state: 'COMPLETED', result: 'Declined.' });
  });

  it('runs if middleware returns it', async () => {
    const onRun = async (_task, next) => defer(next);
    expect(await run({ handlers: () => of(7), onRun })).toMatchObject({ state: 'COMPLETED', result: 7 });
  });

  it('has its follow-ups checked by an asynchronous schema', async () => {
    const typed = defineJobs({ job: { payload: z.unknown().refine(async (value) => value !== 'bad') } });
    const job = ({ followUp }) => defer(() => of(followUp({ type: 'job', payload: 'bad', delayMs: 9_000 })));
    expect(await run({ handlers: typed.handlers({ job }) })).toMatchObject({ state: 'DEAD' });
  });

  it('does not run if it is piped from a Subject, and the warning says what does', async () => {
    const { lines, logger } = recordingLogger();
    let calls = 0;
    const piped = () =>
      new BehaviorSubject('token').pipe(
        take(1),
        switchMap(() => of(++calls)),
      );
    expect([(await run({ handlers: piped, logger }))?.state, calls]).toEqual(['COMPLETED', 0]);
    expect(lines).toEqual([expect.stringMatching(/piped from a Subject.*return lastValueFrom\(…\)/)]);
    expect(await run({ handlers: () => lastValueFrom(piped()) })).toMatchObject({ result: 1 });
  });

  it.each([
    ['a timeout', 'DEAD'],
    ['a stop', 'ENQUEUED'],
  ])('is unsubscribed at %s, and does not complete its task', async (cause, state) => {
    const { work, enqueue, states } = behind(undefined, { maxAttempts: 1 });
    await enqueue(1);
    let ends = 0;
    const handle: Handler = ({ signal }) =>
      new Observable((subscriber) => {
        subscriber.next('partial');
        signal.addEventListener('abort', () => subscriber.complete());
        return () => (ends += 1);
      });
    const worker = work(handle, cause === 'a timeout' ? { timeoutMs: 500 } : {});
    await pass(100);
    if (cause === 'a stop') void worker.stop({ graceMs: 0 });
    await pass(2_000);
    expect([states(), ends]).toEqual([[state], 1]);
  });
});

describe('A list of Prisma queries that a handler returns', () => {
  const prismaQuery = (work: () => unknown) => ({
    // oxlint-disable-next-line unicorn/no-thenable -- A query of Prisma starts when it is awaited.
    then: (resolve, reject) => Promise.resolve().then(work).then(resolve, reject),
    [Symbol.toStringTag]: 'PrismaPromise',
  });

  it('runs, and its values are the result', async () => {
    for (const form of formsOf(() => [prismaQuery(() => 1), [prismaQuery(() => 2)], 3]))
      expect(await run(form)).toMatchObject({ state: 'COMPLETED', result: [1, [2], 3] });
  });

  it('fails the attempt if a query fails', async () => {
    const handlers = () => [
      prismaQuery(() => 1),
      prismaQuery(() => Promise.reject(new RangeError('No row.'))),
    ];
    expect(await run({ handlers })).toMatchObject({ state: 'DEAD', error: { type: 'RangeError' } });
  });
});

describe('A response that a handler returns', () => {
  it.each([
    [204, 'COMPLETED'],
    [302, 'DEAD'],
    [303, 'COMPLETED'],
    [304, 'COMPLETED'],
    [404, 'DEAD'],
  ])('with the status %i leaves its task %s', async (status, state) => {
    expect(await run({ handlers: () => new Response(null, { status }) })).toMatchObject({ state });
  });
});

describe('A result that may be unstarted work', () => {
  const store = { subscribe: () => undefined, '@@observable': () => ({ subscribe: () => undefined }) };
  const lazy: Record<string, () => unknown> = {
    'a Subject': () => new Subject(),
    'a subscribable': () => ({ subscribe: () => undefined }),
    'a store': () => store,
    'an iterator': () => [1].values(),
    'the generator of another function': () =>
      (async function* () {
        yield 1;
      })(),
    'an async iterable': () => ({ [Symbol.asyncIterator]: () => undefined }),
    'a function': () => () => 1,
    'a readable stream': () => Readable.from([1]),
    'a logger that is a stream': () => new PassThrough(),
    'a writable stream': () => new Writable(),
    'a web stream': () => new ReadableStream(),
    'Observables in an array': () => [of(1), of(2)],
    'queries in an array': () => [query(1)],
    'an Observable that another emits': () => of(of(1)),
    'an Observable in an object': () => ({ sent: of(1) }),
  };

  it.each(Object.entries(lazy))('is dropped, and its task completes: %s', async (_, handle) => {
    for (const form of formsOf(handle)) {
      const task = await run({ ...form, logger: silentLogger });
      expect([task?.state, task?.attempt, task?.result ?? null]).toEqual(['COMPLETED', 1, null]);
    }
  });

  it('is an event for each task, and a warning for each type', async () => {
    const { work, enqueue, events } = behind();
    const { lines, logger } = recordingLogger();
    await enqueue(3, { type: 'mail' });
    await enqueue(3, { type: 'sms' });
    work(() => new PassThrough(), { logger });
    await pass(100);
    expect(events.filter((event) => event.startsWith('resultDropped'))).toHaveLength(6);
    expect(lines).toEqual([expect.stringContaining('type mail'), expect.stringContaining('type sms')]);
  });

  it('is not stored with the task that it holds', async () => {
    expect(await run({ handlers: (task) => ({ task }) })).toMatchObject({
      state: 'COMPLETED',
      resultError: expect.stringContaining('is the task of a handler'),
    });
  });

  it('does not count if middleware replaces it', async () => {
    const onRun = async (_task, next) => (await next())();
    expect(await run({ handlers: () => () => 7, onRun })).toMatchObject({ state: 'COMPLETED', result: 7 });
  });

  it('is not data that refuses unknown members', async () => {
    const strict = new Proxy(
      { id: 1 },
      {
        get: (target, name) => {
          if (name === 'subscribe' || name === 'pipe') throw new Error('There is no such member.');
          return Reflect.get(target, name);
        },
      },
    );
    expect(await run({ handlers: () => strict })).toMatchObject({ state: 'COMPLETED', result: { id: 1 } });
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
