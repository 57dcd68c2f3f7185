import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from '../src/index.js';
import { accept, json, startRecordingServer, type RecordingServer } from './recording-server.js';

let server: RecordingServer;
let client: SpoolClient;

beforeAll(async () => {
  server = await startRecordingServer();
  client = new SpoolClient({ url: server.url, timeoutMs: 5_000, retry: false });
});

afterAll(() => server.stop());

const problem = {
  type: 'about:blank',
  title: 'Bad Request',
  status: 400,
  code: 'validation_failed',
  detail: 'The request has 1 error.',
  requestId: 'r-1',
  errors: [{ path: '/tasks/1/maxAttempts', message: 'Too small' }],
};

describe('Responses', () => {
  it('are returned with numbers and keys unchanged', async () => {
    const task = { id: '9007199254740993', payload: { __proto__x: 1, constructor: [1e-7, null] } };
    server.respondWith(accept(task));

    expect(await client.tasks.get('9007199254740993')).toMatchObject(task);
  });

  it('without a body are undefined', async () => {
    server.respondWith(json(204, undefined));

    expect(await client.tasks.delete('1')).toBeUndefined();
  });
});

describe('Refused calls', () => {
  it('reject with a SpoolProblem that has the members of the document', async () => {
    server.respondWith(json(400, problem, { 'content-type': 'application/problem+json' }));

    const { type: _, ...members } = problem;
    const refused = {
      ...members,
      name: 'SpoolProblem',
      message: problem.detail,
      retryAfterMs: null,
      taskId: null,
    };
    const call = client.tasks.enqueueBatch('orders', [{ payload: 1 }]);

    await expect(call).rejects.toBeInstanceOf(SpoolProblem);
    await expect(call).rejects.toMatchObject(refused);
  });

  it('have a Retry-After in seconds as milliseconds', async () => {
    const shed = { ...problem, status: 503, code: 'unavailable' };
    server.respondWith(json(503, shed, { 'retry-after': '2' }));

    await expect(client.queues.list()).rejects.toMatchObject({ code: 'unavailable', retryAfterMs: 2_000 });
  });

  it('have a Retry-After of a date as milliseconds', async () => {
    const date = new Date(Date.now() + 60_000).toUTCString();
    server.respondWith(json(503, problem, { 'retry-after': date }));

    const retryAfterMs = await client.queues.list().then(
      () => null,
      (refused: unknown) => (refused instanceof SpoolProblem ? refused.retryAfterMs : null),
    );

    expect(retryAfterMs).toBeGreaterThan(55_000);
    expect(retryAfterMs).toBeLessThanOrEqual(60_000);
  });

  it.each([
    ['a page of a proxy', '<h1>Bad Gateway</h1>'],
    ['other JSON', '{"error":"nope"}'],
    ['empty', ''],
  ])('keep the status of a response that is %s', async (_, text) => {
    server.respondWith((response) => {
      response.writeHead(502, { 'content-type': 'text/html', 'x-request-id': 'edge-7' });
      response.end(text);
    });

    await expect(client.queues.list()).rejects.toMatchObject({
      code: 'unexpected_answer',
      status: 502,
      requestId: 'edge-7',
    });
  });

  it('keep the detail of an unknown code', async () => {
    server.respondWith(json(409, { ...problem, status: 409, code: 'from_the_future', detail: 'Later.' }));

    await expect(client.queues.list()).rejects.toMatchObject({ code: 'unexpected_answer', detail: 'Later.' });
  });
});

describe('Calls without a response', () => {
  it('end at their timeout', async () => {
    server.respondWith(() => undefined);

    const call = client.tasks.get('1', { timeoutMs: 20 });

    await expect(call).rejects.toBeInstanceOf(SpoolTimeoutError);
    await expect(call).rejects.toMatchObject({ timeoutMs: 20 });
  });

  it('end at their timeout after an incomplete response', async () => {
    server.respondWith((response) => void response.writeHead(200).write('{"items":'));

    await expect(client.tasks.get('1', { timeoutMs: 20 })).rejects.toBeInstanceOf(SpoolTimeoutError);
  });

  it('add the wait of a long poll to the timeout', async () => {
    server.respondWith(
      (response) => void setTimeout(() => json(200, { tasks: [] })(response, server.lastRequest()), 60),
    );

    const answer = client.tasks.dequeue('orders', { workerId: 'w', waitMs: 10_000 }, { timeoutMs: 20 });

    expect(await answer).toEqual({ tasks: [] });
  });

  it('end with the reason of the caller’s signal, and close the connection', async () => {
    const controller = new AbortController();
    const closed = new Promise<void>((resolve) => {
      server.respondWith((response) => {
        response.on('close', resolve);
        controller.abort(new Error('The worker stops.'));
      });
    });

    const call = client.tasks.dequeue('orders', { workerId: 'w' }, { signal: controller.signal });

    await expect(call).rejects.toThrow('The worker stops.');
    await closed;
  });

  it('are not sent under an aborted signal', async () => {
    const before = server.requests.length;

    await expect(
      client.queues.list({}, { signal: AbortSignal.abort(new Error('Too late.')) }),
    ).rejects.toThrow('Too late.');
    expect(server.requests).toHaveLength(before);
  });

  it('leave no listener on the caller’s signal', async () => {
    const { signal } = new AbortController();
    const added = jest.spyOn(signal, 'addEventListener');
    const removed = jest.spyOn(signal, 'removeEventListener');
    server.respondWith(accept());

    await client.queues.get('orders', { signal });

    const listeners = (calls: readonly (readonly unknown[])[]) => calls.map(([, listener]) => listener);
    expect(added).toHaveBeenCalledTimes(1);
    expect(listeners(removed.mock.calls)).toEqual(listeners(added.mock.calls));
  });

  it('reject with a SpoolConnectionError and its cause when nobody listens', async () => {
    const gone = await startRecordingServer();
    await gone.stop();

    const call = new SpoolClient({ url: gone.url, retry: false }).queues.list();

    await expect(call).rejects.toBeInstanceOf(SpoolConnectionError);
    await expect(call).rejects.toHaveProperty('cause');
  });
});

describe('another fetch', () => {
  it('is used in place of the platform’s', async () => {
    const calls: unknown[] = [];
    const fetch: typeof globalThis.fetch = async (address) => {
      calls.push(address);
      return new Response('{"items":[],"nextCursor":null}', {
        headers: { 'content-type': 'application/json' },
      });
    };

    await new SpoolClient({ url: '', fetch }).queues.list();

    expect(calls).toEqual(['/v1/queues']);
  });
});
