import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect, types } from 'node:util';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { pino } from 'pino';
import { type Handler, type LogFields, type Logger, SpoolClient } from '../src/index.js';
import { failureOf } from '../src/worker/errors.js';
import { pass } from './fake-clock.js';
import { setUpGateways } from './gateway.js';

const token = 'Bearer secret-of-the-partner';
const headers = { authorization: token };
const call = { request: {}, response: {} };

beforeAll(async () => {
  const server = createServer((_, response) => response.writeHead(500, { 'set-cookie': token }).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const request = get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, headers });
  const [response] = await once(request, 'response');
  Object.assign(call, { request, response });
  server.closeAllConnections();
  await server[Symbol.asyncDispose]();
});

const behind = setUpGateways();

/** Has the fields and the `toJSON` of an error of axios. */
class CallError extends Error {
  readonly code = 'ERR_BAD_RESPONSE';
  readonly config = { headers, auth: { password: token } };
  readonly request = call.request;
  readonly response = call.response;

  toJSON() {
    return { message: this.message, code: this.code, config: this.config, cause: this.cause };
  }
}

class PrivateError extends Error {
  readonly #response = { headers };
  readonly #status = 503;

  get status() {
    return this.#status;
  }

  override toString() {
    return `Status ${this.#status}`;
  }

  toJSON() {
    return { status: this.#status, response: this.#response };
  }

  [inspect.custom]() {
    return inspect(this.#response);
  }
}

class Options {
  readonly #headers = headers;

  get headers() {
    return this.#headers;
  }

  toJSON() {
    return { headers: this.#headers };
  }
}

class Outcome {
  constructor(readonly failure: Error) {}
}

class Partner {
  readonly apiKey = token;

  constructor(readonly http: object) {}
}

const wide = (fields: number) =>
  Object.fromEntries(Array.from({ length: fields }, (_, id) => [`f${id}`, id]));
const failed = (fields: object = {}) => Object.assign(new Error('Failed.'), fields);
const withCall = (error: Error) => Object.assign(error, { lastError: new CallError() });
const refuse = (): never => {
  throw new Error('This getter throws.');
};

const allOf = (value: unknown) => inspect(value, { depth: 12, showHidden: true, getters: true });

/** Runs a handler that fails, with a logger that has no `child` or with the given one. */
const run = async (handle: Handler, given?: Logger) => {
  const { work, enqueue } = behind(undefined, { maxAttempts: 1 });
  const logged: LogFields[] = [];
  const heard: unknown[] = [];
  const record = (fields: LogFields) => void logged.push(fields);
  await enqueue(1);
  const worker = work(handle, {
    logger: given ?? { debug: record, info: record, warn: record, error: record },
  });
  for (const name of ['failed', 'died'] as const) worker.on(name, ({ error }) => heard.push(error));
  await pass(100);
  return { errors: logged.map(({ err }) => err), heard };
};

const pinoWithLines = () => {
  const lines: string[] = [];
  return { lines, logger: pino({}, { write: (line) => void lines.push(line) }) };
};

describe('The log of a failed attempt', () => {
  const errors: Record<string, () => Error> = {
    'the error of a call': () => new CallError('Failed.'),
    'a cause': () => new Error('Outer.', { cause: new Error('Inner.', { cause: new CallError() }) }),
    'a cause that is no error': () => new Error('Failed.', { cause: { status: 500, config: { headers } } }),
    'a Response as the cause': () => new Error('Failed.', { cause: new Response('', { headers }) }),
    'an AggregateError': () => new AggregateError([failed(), new CallError()], 'All failed.'),
    'an error in another field': () => failed({ original: new CallError() }),
    'errors in data': () => failed({ results: [{ reason: new CallError() }] }),
    'errors in a map and a set': () =>
      failed({ byId: new Map([[1, new CallError()]]), all: new Set([new CallError()]) }),
    'an error in an object of a class': () => failed({ outcome: new Outcome(new CallError()) }),
    'private fields in an object of a class': () =>
      failed({ outcome: new Outcome(withCall(new PrivateError())) }),
    'a client with its last error': () => failed({ client: new Partner(new CallError()) }),
    'an error behind much data': () =>
      failed({ rows: Array.from({ length: 20_000 }, () => ({})), cause: failed({ cause: new CallError() }) }),
    'a request under another name': () => failed({ req: call.request, res: call.response }),
    'options of a class, as in got': () => failed({ options: new Options() }),
    'plain options, as in ky': () => failed({ options: { method: 'GET', headers } }),
    'a request of superagent': () =>
      failed({ call: { url: '/', method: 'GET', header: headers, _header: headers } }),
    'a row under any name': () => failed({ parameters: [token], user: { password: token } }),
    'a row as the cause': () => new Error('Failed.', { cause: { password: token } }),
    'a frozen error': () => Object.freeze(new CallError()),
    'a field that is not enumerable': () =>
      Object.defineProperty(failed(), 'response', { value: { headers } }),
    'a getter': () => Object.defineProperty(failed(), 'headers', { get: () => headers, enumerable: true }),
    'a getter that throws': () =>
      Object.defineProperty(new CallError(), 'body', { get: refuse, enumerable: true }),
    'a getter in copied data': () =>
      failed({
        details: {
          headers,
          get reason() {
            return new CallError();
          },
        },
      }),
    'an error at the end of much data': () => failed({ rows: [...Array(20_000).keys(), new CallError()] }),
    'a client behind much data': () =>
      failed({
        rows: Array.from({ length: 200 }, () => wide(50)),
        client: new Partner({ call: { headers } }),
      }),
    'private fields of a copy': () => withCall(new PrivateError('Failed.')),
    'private fields of a frozen error': () => Object.freeze(new PrivateError('Failed.')),
    'a toJSON that keeps the original': () => failed({ headers, toJSON: () => ({ headers }) }),
  };

  it.each(Object.entries(errors))('has no token, and listeners get the original: %s', async (_, make) => {
    const error = make();
    const before = Object.getOwnPropertyDescriptors(error);
    const { errors: logged, heard } = await run(() => Promise.reject(error));
    const { lines, logger } = pinoWithLines();
    await run(() => Promise.reject(error), logger);

    expect([logged.length, lines.length, heard.length]).toEqual([2, 2, 2]);
    for (const err of logged) {
      expect(types.isNativeError(err)).toBe(true);
      expect(err).toMatchObject({ message: error.message, stack: error.stack });
      expect([allOf(err), JSON.stringify(err), String(err), ...lines].join()).not.toContain(token);
    }
    for (const event of heard) expect(event).toBe(error);
    for (const [name, descriptor] of Object.entries(before))
      expect(Object.getOwnPropertyDescriptor(error, name)?.value).toBe(descriptor.value);
  });

  it.each(['cause', 'errors'])(
    'has no token behind the getter `%s`, which loggers read unasked',
    async (key) => {
      const inner = new CallError('No answer.');
      const error = Object.defineProperty(failed(), key, { get: () => (key === 'errors' ? [inner] : inner) });
      const [err] = (await run(() => Promise.reject(error))).errors;
      expect(allOf(err[key])).toContain('No answer.');
      expect(allOf(err[key])).not.toContain(token);
    },
  );

  it('can be written as JSON later, although its own toJSON throws', async () => {
    const [err] = (await run(() => Promise.reject(failed({ toJSON: refuse })))).errors;
    expect(() => JSON.stringify({ err })).not.toThrow();
  });

  it('reaches pino for a frozen error', async () => {
    const { lines, logger } = pinoWithLines();
    await run(() => Promise.reject(Object.freeze(failed())), logger);
    expect(lines.map((line) => JSON.parse(line).err.message)).toEqual(['Failed.', 'Failed.']);
  });
});

it.each([
  ['some errors', (error: CallError) => (error.code ? error.config.headers : { stack: error.stack })],
  ['all errors', refuse],
])('A failure is logged although a serializer throws for %s', async (_, err) => {
  const lines: string[] = [];
  const logger = pino({ serializers: { err } }, { write: (line) => void lines.push(line) });
  await run(() => Promise.reject(new CallError('No answer.')), logger);
  expect(lines).toEqual([
    expect.stringMatching(/taskId.*No answer.* at /),
    expect.stringMatching(/taskId.*No answer.* at /),
  ]);
});

describe('The text of thrown data', () => {
  const data: Record<string, () => unknown> = {
    'an error in data': () => ({ message: 'Failed.', error: new CallError() }),
    'the JSON of an error': () => new CallError('Failed.').toJSON(),
    'data as a cause': () => new Error('Failed.', { cause: { orderId: 7, error: new CallError() } }),
    'the headers of an error': () => ({ message: 'Failed.', error: failed({ headers: { key: token } }) }),
    'a response of superagent': () => ({ message: 'Failed.', response: { req: {}, header: { key: token } } }),
    'the header of a request': () => ({ message: 'Failed.', request: { header: { password: token } } }),
    'the options of a call': () => ({ message: 'Failed.', headers }),
    'the config of a call': () => ({
      message: 'Failed.',
      url: '/',
      method: 'get',
      headers: { 'X-Api-Key': token },
    }),
    'the sign-in of a call': () => ({
      message: 'Failed.',
      url: '/',
      method: 'get',
      auth: { password: token },
    }),
  };

  it.each(Object.entries(data))('has no token when stored or logged: %s', async (_, make) => {
    const { lines, logger } = pinoWithLines();
    await run(() => Promise.reject(make()), logger);
    const { errors } = await run(() => Promise.reject(make()));
    for (const text of [JSON.stringify(failureOf(make())), lines.join(), allOf(errors[0])]) {
      expect(text).toContain('Failed.');
      expect(text).not.toContain(token);
    }
  });
});

describe('The other lines of a worker', () => {
  it("have no token from a handler's own line", async () => {
    const { errors } = await run(({ logger }) => logger.warn({ err: new CallError() }, 'The call failed.'));
    expect(errors).toEqual([expect.objectContaining({ name: 'CallError' })]);
    expect(allOf(errors)).not.toContain(token);
  });

  it("have no token from the client's middleware", async () => {
    const { lines, logger } = pinoWithLines();
    const { work, client } = behind();
    work(() => undefined, {
      logger,
      client: client.child({ middleware: [() => Promise.reject(failed({ headers }))] }),
    });
    await pass(100);
    expect(lines.join()).toContain('Failed.');
    expect(lines.join()).not.toContain(token);
  });
});

it("The log of a client's retries has no token from a custom fetch", async () => {
  const { lines, logger } = pinoWithLines();
  const fetch = () => Promise.reject(failed({ headers }));
  const client = new SpoolClient({ url: 'http://spool.invalid', fetch, logger, retry: { retries: 1 } });
  const ended = client.queues.list().catch(() => undefined);
  await pass(1_000);
  await ended;
  expect(lines.join()).toContain('Failed.');
  expect(lines.join()).not.toContain(token);
});
