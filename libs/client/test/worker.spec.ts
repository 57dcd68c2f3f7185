import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import {
  type HandlerMiddleware,
  type Handlers,
  SpoolProblem,
  Worker,
  type WorkerBehaviour,
  type WorkerEvents,
} from '../src/index.js';
import {
  accept,
  json,
  startRecordingServer,
  type RecordedRequest,
  type RecordingServer,
} from './recording-server.js';

let server: RecordingServer;
let worker: Worker | undefined;

beforeEach(async () => {
  server = await startRecordingServer();
});
afterEach(async () => {
  await worker?.stop({ graceMs: 0 });
  await server.stop();
});

interface Item {
  readonly id: string;
}
interface ExchangeBody {
  readonly complete: readonly Item[];
  readonly fail: readonly Item[];
}

const leased = (id: string) => ({
  id,
  queue: 'orders',
  type: null,
  threadId: null,
  leaseToken: '7',
  maxAttempts: 1,
});

const dequeued = (tasks: readonly object[], keepaliveTimeoutMs = 60_000) =>
  json(200, { tasks, keepaliveTimeoutMs });

const problem = (status: number, code: string) =>
  json(status, { type: 'about:blank', title: code, status, code, detail: code, requestId: 'r' });

/** Serves a queue that returns these tasks once; every further dequeue waits. */
const serve = (
  ids: readonly string[],
  exchange: (body: ExchangeBody) => ReturnType<typeof json>,
  queue = accept({ keepaliveTimeoutMs: 60_000 }),
): void => {
  let rest = [...ids];
  server.respondWith((response, request: RecordedRequest) => {
    const { method, url } = request;
    if (method === 'GET') return queue(response, request);
    if (url.endsWith('/exchange')) return exchange(request.body as ExchangeBody)(response, request);
    if (url.endsWith('/cancel-dequeues')) return json(200, { releasedIds: [] })(response, request);
    if (rest.length === 0) return undefined;
    const tasks = rest.map(leased);
    rest = [];
    return dequeued(tasks)(response, request);
  });
};

const start = (handlers: Handlers = () => undefined, more: Partial<WorkerBehaviour> = {}): Worker => {
  worker = new Worker({ url: server.url, queue: 'orders', handlers, ...more });
  void worker.start();
  return worker;
};

/** Waits for a number of events of a worker. */
const untilEmitted = <Name extends keyof WorkerEvents>(
  from: Worker,
  name: Name,
  times: number,
): Promise<WorkerEvents[Name][]> =>
  new Promise((resolve) => {
    const events: WorkerEvents[Name][] = [];
    from.on(name, (event) => {
      events.push(event);
      if (events.length === times) resolve(events);
    });
  });

const ok = ({ complete, fail }: ExchangeBody) =>
  json(200, { complete: complete.map(({ id }) => ({ id, status: 'ok' })), fail, tasks: [] });

describe('A worker', () => {
  it('sends each result alone after an invalid request, and gives up only the invalid one', async () => {
    serve(['1', '2', '3'], (body) =>
      body.complete.some(({ id }) => id === '2') ? problem(400, 'validation_failed') : ok(body),
    );
    const running = start();
    const [settled, lost, errors] = await Promise.all([
      untilEmitted(running, 'settled', 2),
      untilEmitted(running, 'leaseLost', 1),
      untilEmitted(running, 'error', 2),
    ]);

    expect(settled.map(({ task }) => task.id).toSorted()).toEqual(['1', '3']);
    expect(lost).toMatchObject([{ task: { id: '2' }, loss: 'refused' }]);
    expect(errors.map(({ during }) => during)).toEqual(['settling', 'settling']);
  });

  it('counts "already settled" as settled when the first response was lost', async () => {
    let isFirst = true;
    serve(['1'], ({ complete }) => {
      if (isFirst) {
        isFirst = false;
        return (response) => void response.destroy();
      }
      const refusal = { status: 'error', code: 'already_settled', detail: '', outcome: 'completed' };
      const results = complete.map(({ id }) => ({ id, ...refusal }));
      return json(200, { complete: results, fail: [], tasks: [] });
    });
    const running = start();
    const [settled, errors] = await Promise.all([
      untilEmitted(running, 'settled', 1),
      untilEmitted(running, 'error', 1),
    ]);

    expect(settled).toMatchObject([{ task: { id: '1' }, outcome: 'completed' }]);
    expect(errors).toMatchObject([{ during: 'settling' }]);
  });

  it('leaves the timeout of leases to the queue', async () => {
    serve(['1'], ok);
    await untilEmitted(start(), 'settled', 1);

    expect(server.requests.find(({ url }) => url.endsWith('/dequeue'))?.body).not.toHaveProperty(
      'keepaliveTimeoutMs',
    );
  });

  it('asks for tasks of the types that it has handlers for, alone and with results', async () => {
    serve(['1'], ({ fail }) => {
      const results = fail.map(({ id }) => ({ id, status: 'ok', outcome: 'retrying' }));
      return json(200, { complete: [], fail: results, tasks: [] });
    });
    const running = start({ mail: () => undefined, fax: () => undefined });
    const failed = untilEmitted(running, 'failed', 1);
    await untilEmitted(running, 'settled', 1);

    // The server of this test hands out a task without a type nevertheless.
    expect((await failed)[0]?.error).toMatchObject({ name: 'NO_HANDLER' });
    const bodies = server.requests.flatMap(({ url, body }) => (url.endsWith('/dequeue') ? [body] : []));
    const exchanges = server.requests.flatMap(({ url, body }) => (url.endsWith('/exchange') ? [body] : []));
    for (const body of bodies) expect(body).toMatchObject({ types: ['mail', 'fax'] });
    expect(exchanges).toMatchObject([{ dequeue: { types: ['mail', 'fax'] } }]);
  });

  it('asks for tasks of every type when it has a handler for each', async () => {
    serve(['1'], ok);
    await untilEmitted(start({ mail: () => undefined, '*': () => undefined }), 'settled', 1);

    const { body } = server.requests.find(({ url }) => url.endsWith('/dequeue')) ?? {};
    expect(body).not.toHaveProperty('types');
  });

  it('works when its key may not read the queue', async () => {
    serve(['1'], ok, problem(403, 'forbidden'));
    expect(await untilEmitted(start(), 'settled', 1)).toMatchObject([{ task: { id: '1' } }]);
  });

  it('waits for a queue that does not exist, with waitForQueue', async () => {
    let asked = 0;
    serve(['1'], ok, (response, request) => {
      asked += 1;
      const answer = asked < 3 ? problem(404, 'queue_not_found') : accept({ keepaliveTimeoutMs: 5_000 });
      answer(response, request);
    });
    const running = start(undefined, { waitForQueue: true });
    const [errors] = await Promise.all([
      untilEmitted(running, 'error', 2),
      untilEmitted(running, 'settled', 1),
    ]);

    expect(errors.map(({ during }) => during)).toEqual(['reading the queue', 'reading the queue']);
    for (const { error } of errors) expect(error).toBeInstanceOf(SpoolProblem);
  });
});

describe('The start of a worker', () => {
  it.each([
    [401, 'unauthenticated'],
    [403, 'forbidden'],
    [404, 'queue_not_found'],
  ])('rejects after a %p, and the worker stops', async (status, code) => {
    server.respondWith(problem(status, code));
    for (const more of [{}, { keepaliveTimeoutMs: 5_000 }]) {
      const refused = new Worker({ url: server.url, queue: 'orders', handlers: () => undefined, ...more });
      await expect(refused.start()).rejects.toMatchObject({ code });
      expect(() => refused.start()).toThrow('was stopped');
    }
  });

  it('outlasts an outage, resolves on an empty queue, and is not undone by a later refusal', async () => {
    const replies = [
      problem(503, 'unavailable'),
      json(200, { tasks: [] }),
      problem(401, 'unauthenticated'),
      problem(401, 'unauthenticated'),
    ];
    const isDequeue = ({ url }: RecordedRequest) => url.endsWith('/dequeue');
    server.respondWith((response, request) =>
      (isDequeue(request) ? replies.shift() : json(200, { releasedIds: [] }))?.(response, request),
    );
    const running = start(undefined, { keepaliveTimeoutMs: 60_000 });
    await Promise.all([running.start(), untilEmitted(running, 'error', 3)]);
    expect(
      server.requests
        .filter(isDequeue)
        .slice(0, 3)
        .map(({ body }) => body),
    ).toMatchObject([{ waitMs: 0 }, { waitMs: 0 }, { waitMs: 20_000 }]);
  });
});

describe('A handler', () => {
  it('runs inside its middleware, logs with its task, and always fails with an Error', async () => {
    serve(['1'], ({ fail }) =>
      json(200, { complete: [], fail: fail.map(({ id }) => ({ id, status: 'ok' })), tasks: [] }),
    );
    const steps: string[] = [];
    const named =
      (name: string): HandlerMiddleware =>
      (_task, next) => {
        steps.push(name);
        return next().finally(() => steps.push(`after ${name}`));
      };
    const logger = { debug: jest.fn(), info: jest.fn(), warn: jest.fn(), error: jest.fn() };
    const running = start(
      (task) => {
        task.logger.info({ order: 7 }, 'Charging.');
        return Promise.reject({ code: 7 });
      },
      { logger, middleware: [named('outer'), named('inner')] },
    );
    const [failed] = await untilEmitted(running, 'failed', 1);

    expect(steps).toEqual(['outer', 'inner', 'after inner', 'after outer']);
    expect(failed?.error).toBeInstanceOf(Error);
    expect(failed?.error.cause).toEqual({ code: 7 });
    expect(logger.info.mock.calls).toMatchObject([[{ taskId: '1', order: 7 }, 'Charging.']]);
    expect(logger.warn.mock.calls).toMatchObject([
      [{ taskId: '1', err: failed?.error }, 'The attempt failed.'],
    ]);
  });
});

describe('A handler that ignores its signal', () => {
  const ends = new Map<string, () => void>();
  const started: string[] = [];
  let onStarted: () => void = () => undefined;

  beforeEach(() => {
    ends.clear();
    started.length = 0;
  });
  afterEach(() => {
    for (const end of ends.values()) end();
  });

  /** Its handlers return when the test ends them; those of the type `quick` at once. */
  const startStubborn = (concurrency: number): Worker => {
    const handle = ({ id }: { readonly id: string }): Promise<void> => {
      started.push(id);
      onStarted();
      return new Promise((resolve) => ends.set(id, resolve));
    };
    worker = new Worker({
      url: server.url,
      queue: 'orders',
      handlers: { quick: () => undefined, '*': { handle, timeoutMs: 20 } },
      concurrency,
      prefetch: concurrency,
      keepaliveTimeoutMs: 1_000,
    });
    void worker.start();
    return worker;
  };

  const settleAll = ({ complete, fail }: ExchangeBody) => {
    const settled = (items: readonly Item[]) => items.map(({ id }) => ({ id, status: 'ok' }));
    return json(200, { complete: settled(complete), fail: settled(fail), tasks: [] });
  };

  const extendAll = ({ items }: { items: Item[] }) =>
    json(200, { results: items.map(({ id }) => ({ id, status: 'ok' })) });

  const untilStarted = (id: string): Promise<void> =>
    new Promise((resolve) => {
      onStarted = () => started.includes(id) && resolve();
      onStarted();
    });

  it('keeps its slot until it returns, and is reported', async () => {
    const exchanges: unknown[] = [];
    let left = ['1', '2', '3'];
    server.respondWith((response, request) => {
      const { method, url, body } = request;
      if (method === 'GET') return accept({ keepaliveTimeoutMs: 60_000 })(response, request);
      if (url.endsWith('/keepalive')) return extendAll(body as { items: Item[] })(response, request);
      if (url.endsWith('/exchange')) {
        exchanges.push(body);
        return settleAll(body as ExchangeBody)(response, request);
      }
      const { max } = body as { max: number };
      const tasks = left.slice(0, max).map(leased);
      left = left.slice(max);
      return tasks.length === 0 ? undefined : dequeued(tasks, 1_000)(response, request);
    });
    const running = startStubborn(2);
    const [overdue] = await Promise.all([
      untilEmitted(running, 'overdue', 2),
      untilEmitted(running, 'settled', 2),
    ]);
    expect(overdue.map(({ task }) => task.id)).toEqual(['1', '2']);
    expect(running.counts).toEqual({ waiting: 0, running: 0, unsettled: 0, overdue: 2 });
    for (const exchange of exchanges) expect(exchange).not.toHaveProperty('dequeue');
    expect(started).toEqual(['1', '2']);

    const late = untilEmitted(running, 'returnedLate', 1);
    ends.get('1')?.();
    expect((await late).map(({ task }) => task.id)).toEqual(['1']);
    await untilStarted('3');
    expect(running.counts).toMatchObject({ running: 1, overdue: 1 });
  });

  it('holds back the next task of its thread in this process, and no other task', async () => {
    const ofThread = (id: string) => ({ ...leased(id), threadId: 'account-9' });
    const next = [ofThread('2'), { ...leased('3'), type: 'quick' }];
    let answerPoll: () => void = () => undefined;
    server.respondWith((response, request) => {
      const { method, url, body } = request;
      if (method === 'GET') return accept({ keepaliveTimeoutMs: 60_000 })(response, request);
      if (url.endsWith('/keepalive')) return extendAll(body as { items: Item[] })(response, request);
      if (url.endsWith('/exchange')) {
        settleAll(body as ExchangeBody)(response, request);
        const answer = answerPoll;
        answerPoll = () => undefined;
        return answer();
      }
      if (started.length === 0) return dequeued([ofThread('1')], 1_000)(response, request);
      answerPoll = () => dequeued(next.splice(0), 1_000)(response, request);
    });
    const running = startStubborn(3);
    const [completed] = await Promise.all([
      untilEmitted(running, 'completed', 1),
      untilEmitted(running, 'overdue', 1),
    ]);
    expect(completed.map(({ task }) => task.id)).toEqual(['3']);
    expect(started).toEqual(['1']);
    expect(running.counts).toMatchObject({ waiting: 1, overdue: 1 });

    ends.get('1')?.();
    await untilStarted('2');
    expect(started).toEqual(['1', '2']);
    ends.get('2')?.();
    await untilEmitted(running, 'completed', 1);
  });
});
