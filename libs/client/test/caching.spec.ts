import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, SpoolConnectionError } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

afterEach(() => {
  jest.restoreAllMocks();
  delete process.env['NEXT_RUNTIME'];
});

const url = 'http://spool.invalid';

/** Replaces the global `fetch`, as Next.js does. */
const setUp = (respond: typeof fetch = new MemorySpool({ queues: { q: {} } }).fetch) => {
  process.env['NEXT_RUNTIME'] = 'nodejs';
  const send = jest.spyOn(globalThis, 'fetch').mockImplementation(respond);
  return { send, modes: () => send.mock.calls.map(([, init]) => init?.cache) };
};

describe("A framework's fetch", () => {
  it('is told not to cache a write, a read or a stream', async () => {
    const { modes } = setUp();
    const client = new SpoolClient({ url });
    const { id } = await client.tasks.enqueue('q', { payload: 1 });
    await client.tasks.get(id);
    await expect(client.deadTasks.export({}).next()).rejects.toMatchObject({ status: 501 });
    expect(modes()).toEqual(['no-store', 'no-store', 'no-store']);
  });

  it.each<[string, () => unknown]>([
    [
      'refuses the option',
      () => {
        throw new Error("The 'cache' field on 'RequestInitializerDict' is not implemented.");
      },
    ],
    ['changes the address for it', () => ({ url: `${url}/?_=1` })],
  ])('gets one request without the option if the runtime %s', async (_name, makeRequest) => {
    const { modes } = setUp(async () => Response.json({ status: 'ok' }));
    jest.spyOn(globalThis, 'Request').mockImplementation(makeRequest as () => Request);
    await new SpoolClient({ url }).health.ready();
    expect(modes()).toEqual([undefined]);
  });

  it.each([
    { digest: 'DYNAMIC_SERVER_USAGE' },
    { code: 'NEXT_STATIC_GEN_BAILOUT' },
    { $$typeof: Symbol.for('react.postpone') },
  ])('ends prerendering with its own error, which is not retried: %o', async (members) => {
    const error = Object.assign(new Error('Dynamic server usage'), members);
    const { send } = setUp(() => Promise.reject(error));
    const { tasks, deadTasks } = new SpoolClient({ url });
    await expect(tasks.get('1')).rejects.toBe(error);
    await expect(tasks.waitFor('1')).rejects.toBe(error);
    await expect(tasks.enqueue('q', { payload: 1, dedupKey: 'k' })).rejects.toBe(error);
    await expect(deadTasks.export({}).next()).rejects.toBe(error);
    expect(send).toHaveBeenCalledTimes(4);
  });

  it('is used by a client from before the replacement', async () => {
    process.env['NEXT_RUNTIME'] = 'nodejs';
    const { tasks } = new SpoolClient({ url });
    const { modes } = setUp();
    await tasks.enqueue('q', { payload: 1 });
    expect(modes()).toEqual(['no-store']);
  });

  it('still gives a SpoolConnectionError for any other error', async () => {
    setUp(() => Promise.reject(new TypeError('fetch failed')));
    await expect(new SpoolClient({ url, retry: false }).tasks.get('1')).rejects.toThrow(SpoolConnectionError);
  });
});
