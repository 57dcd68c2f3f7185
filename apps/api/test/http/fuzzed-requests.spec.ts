// @nightly It sends thousands of requests.
import { unescape } from 'node:querystring';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { bodyBytesOf, type Route } from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import { z } from 'zod';
import { makeOperator, signInAdmin } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { makeListFixtures, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { Cursors } from '../../src/shared/cursor.js';
import { Keyring } from '../../src/shared/keyring.js';
import { storeChannel } from '../../src/store/alerts/alert-channels.js';
import {
  faultOf,
  forgedPositions,
  FuzzedRequests,
  hostileTexts,
  mutationsOf,
  rejectionOf,
  sendRaw,
} from '../support/fuzz-requests.js';
import {
  addressOf,
  catalogue,
  type CatalogueEntry,
  encoded,
  sampleAddress,
  withBody,
  withPages,
  withParams,
  withQuery,
} from '../support/route-calls.js';

const spool = setUpSpool({ atEnd: expectConsistent });
/** Calls as an operator: a key has no sessions to list. */
let callSignedIn: Call;
/** The cursor of each list's second page. */
const cursors = new Map<string, string>();

/** The scope and the texts of each cursor that the replica has written. */
const sealed = new Map<string, { readonly scope: string; readonly texts: readonly string[] }>();

beforeAll(async () => {
  const written = spool.application.app.get(Cursors);
  const seal = written.seal.bind(written);
  written.seal = (scope, texts) => {
    const cursor = seal(scope, texts);
    sealed.set(cursor, { scope, texts });
    return cursor;
  };
  await makeListFixtures(new TaskCalls(spool.call));
  const joined = { tasks: [{ payload: null, delayMs: 3_600_000 }], join: { task: { payload: null } } };
  for (let count = 0; count < 3; count += 1)
    await spool.call('POST', '/v1/queues/orders/tasks/batch', joined);
  await makeOperator(spool);
  // The sample keeps the address of a channel, since this installation allows none.
  const settings = {
    type: 'webhook',
    minSeverity: 'critical',
    queues: ['none'],
    from: null,
    to: [],
  } as const;
  const channel = { name: 'on-call', settings, url: (await startReceiver()).url, secret: 'whsec_' };
  await spool.database.write(async (sql) => storeChannel(sql, new Keyring([]), channel));
  await signInAdmin(spool);
  callSignedIn = (await signInAdmin(spool)).call;
  for (const entry of withPages) cursors.set(entry.name, await secondPageOf(entry));
});

const callOf = ({ permission }: Route): Call => (permission === 'signed-in' ? callSignedIn : spool.call);

const secondPageOf = ({ name, route, sample }: CatalogueEntry): Promise<string> => {
  const address = addressOf(route, encoded(sample.params), encoded({ ...sample.required, limit: '1' }));
  return eventually(`a second page of ${name}`, async () => {
    const { body } = await callOf(route)<{ nextCursor: string | null }>('GET', address);
    return body.nextCursor;
  });
};

/** Cursors of the right list and filters with forged positions, and the cursor with its bytes changed. */
const forgeriesOf = (cursor: string): string[] => {
  const { scope, texts } = sealed.get(cursor) ?? { scope: '', texts: [] };
  const misshapen = [[], [...texts, '1'], texts.slice(1)];
  const misplaced = texts.flatMap((_, index) => forgedPositions.map((forged) => texts.with(index, forged)));
  const written = [...misshapen, ...misplaced].map((forged) =>
    spool.application.app.get(Cursors).seal(scope, forged),
  );
  const bytes = Buffer.from(cursor, 'base64url');
  const corrupted = [0, bytes.length >> 1, bytes.length - 1].map((place) => {
    const copy = Buffer.from(bytes);
    copy.writeUInt8(copy.readUInt8(place) ^ 1, place);
    return copy.toString('base64url');
  });
  return [...written, ...corrupted, cursor.slice(0, 20), cursor.slice(4), `${cursor}AAAA`];
};

/** The rejection of percent-encoded values. Those that the router handles before the schema have none. */
const rejectionOfEncoded = (schema: z.ZodType | undefined, values: Readonly<Record<string, string>>) => {
  const decoded = Object.fromEntries(Object.entries(values).map(([name, text]) => [name, unescape(text)]));
  const isForRouter = Object.values(decoded).some((text) => /^\.*$|\uFFFD/.test(text));
  return schema === undefined || isForRouter ? undefined : rejectionOf(schema, decoded);
};

describe('No address gets a 500', () => {
  it.each(withParams)('$name: invalid paths', async ({ route, sample }) => {
    const requests = new FuzzedRequests(spool.call);
    const { method } = route;
    for (const parameter of Object.keys(sample.params ?? {})) {
      for (const text of hostileTexts) {
        const params = { ...encoded(sample.params), [parameter]: text };
        const [address, rejection] = [addressOf(route, params), rejectionOfEncoded(route.params, params)];
        await requests.send({ what: `${parameter} ${text}`, method, address, body: sample.body, rejection });
      }
    }
    expect((await requests.report()).faults).toEqual([]);
  });

  it.each(withQuery)('$name: invalid queries', async ({ route, sample }) => {
    const requests = new FuzzedRequests(spool.call);
    const target = { method: route.method, body: sample.body };
    const path = addressOf(route, encoded(sample.params));
    for (const [name, value] of Object.entries(encoded(sample.query))) {
      for (const text of hostileTexts) {
        const query = { ...encoded(sample.required), [name]: text };
        const address = addressOf(route, encoded(sample.params), query);
        await requests.send({
          ...target,
          what: address,
          address,
          rejection: rejectionOfEncoded(route.query, query),
        });
      }
      const right = `${name}=${value}`;
      for (const what of [
        `${right}&${right}`,
        `${name}[]=${value}`,
        `${name}[a]=${value}`,
        name,
        `&&=&${right}`,
      ])
        await requests.send({ ...target, what, address: `${path}?${what}` });
    }
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect(statuses.get(400)).toBeGreaterThan(0);
  });

  it.each(withQuery)('$name: the sample names every filter, and any two of them combine', async (entry) => {
    const { route, sample } = entry;
    const shape = route.query instanceof z.ZodObject ? Object.keys(route.query.shape) : [];
    const pairs = Object.entries(encoded(sample.query));
    expect(shape.filter((name) => name !== 'cursor').toSorted()).toEqual(
      pairs.map(([name]) => name).toSorted(),
    );
    const requests = new FuzzedRequests(spool.call);
    for (const [index, [first, firstValue]] of pairs.entries()) {
      for (const [second, secondValue] of pairs.slice(index)) {
        const query = { ...encoded(sample.required), [first]: firstValue, [second]: secondValue };
        const address = addressOf(route, encoded(sample.params), query);
        const what = `${first} and ${second}`;
        await requests.send({ what, method: route.method, address, body: sample.body });
      }
    }
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect(statuses.has(400)).toBe(false);
  });

  it('listTasks: every state with every phase, and a span that ends before it begins', async () => {
    const requests = new FuzzedRequests(spool.call);
    const states = ['ENQUEUED', 'IN_PROGRESS', 'COMPLETED', 'DEAD', 'RESTARTED', 'FORWARDED'];
    const phases = ['paused', 'waiting', 'backoff', 'scheduled', 'ready'];
    const filters = states.flatMap((state) => phases.map((phase) => `state=${state}&phase=${phase}`));
    for (const filter of [...filters, 'from=2100-01-01T00:00:00Z&to=1970-01-01T00:00:00Z'])
      await requests.send({ what: filter, method: 'GET', address: `/v1/tasks?${filter}` });
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect([...statuses.keys()]).toEqual([200]);
  });

  it.each(withPages)('$name: broken, foreign and forged cursors', async ({ name, route, sample }) => {
    const requests = new FuzzedRequests(callOf(route));
    const own = cursors.get(name) ?? '';
    const foreign = [...cursors].flatMap(([other, cursor]) => (other === name ? [] : [cursor]));
    for (const cursor of [own, ...hostileTexts, ...foreign, ...forgeriesOf(own)]) {
      const query = { ...encoded(sample.required), limit: '1', cursor };
      const address = addressOf(route, encoded(sample.params), query);
      await requests.send({ what: Buffer.from(cursor, 'base64url').toString(), method: 'GET', address });
    }
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect(statuses.get(200)).toBeGreaterThan(0);
    expect(statuses.get(400)).toBeGreaterThan(foreign.length);
  });

  it('by a method that the route does not have', async () => {
    const requests = new FuzzedRequests(spool.call);
    const params = encoded({ queue: 'nowhere', id: '999999', threadId: 'x' });
    const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];
    for (const address of new Set(catalogue.map(({ route }) => addressOf(route, params)))) {
      const own = catalogue.filter(({ route }) => addressOf(route, params) === address);
      for (const method of methods.filter((other) => own.every(({ route }) => route.method !== other)))
        await requests.send({ what: `${method} ${address}`, method, address });
    }
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect(statuses.get(405)).toBeGreaterThan(catalogue.length);
  });

  it.each([
    '/v1/queues/..',
    '/v1/queues/%2e%2e/tasks',
    '/v1//tasks',
    '//v1/tasks',
    '/v1/tasks/',
    '/v1/tasks/1/',
    '/V1/TASKS',
    '/v1/tasks;a=b',
    '/v1/tasks/1%00',
    '/v1/queues/a%2Fb',
    '/v1/threads//members',
    '/v1/threads/%2e',
    '/%',
    '/%zz',
    '/v1/tasks?%',
    '/v1/tasks?=',
    '/v1/tasks?limit=%',
    '/v1/tasks#x',
    '/../../etc/passwd',
    '/docs/../openapi.json',
    '/docs/%2e%2e%2fmain.js',
    '/assets/..%5c..%5cmain.js',
    '/index.html%00.js',
    '?',
    '*',
  ])('at the path %s', async (path) => {
    const request = `GET ${path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${spool.apiKey}\r\nconnection: close\r\n\r\n`;
    expect(await sendRaw(spool.url, request)).toMatch(/^HTTP\/1\.1 [1-4]/);
  });
});

describe('No header gets a 500', () => {
  it.each<[string, string, readonly string[]]>([
    [
      'GET',
      'authorization',
      ['', 'Bearer', 'Bearer ', 'bearer x', 'Basic eDp5', 'Bearer spool__', 'Bearer spool_a_b'],
    ],
    ['GET', 'authorization', [`Bearer ${'x'.repeat(4_000)}`]],
    ['GET', 'cookie', ['x', '=', '__Host-spool=', '__Host-spool=%', ';;;', `a=${'b'.repeat(4_000)}`]],
    ['GET', 'accept', ['', 'text/html', 'application/xml', '*/*;q=2', 'x'.repeat(1_000)]],
    ['PUT', 'if-match', ['', '*', '"', '"0"', '"99999999999"', 'W/"1"', '3', '"1", "2"']],
    ['PUT', 'if-none-match', ['', '"', '"0"', 'W/"1"', '3', '**']],
    ['GET', 'traceparent', ['', 'x', '00-0-0-0']],
    ['GET', 'x-request-id', ['', 'x'.repeat(1_000), '{}']],
    ['GET', 'x-forwarded-for', ['', 'x', ','.repeat(100), '999.999.999.999']],
  ])('%s with %s of any kind', async (method, header, values) => {
    const requests = new FuzzedRequests(spool.call);
    const body = method === 'PUT' ? {} : undefined;
    for (const value of values)
      await requests.send({
        what: value,
        method,
        address: '/v1/queues/scratch',
        body,
        headers: { [header]: value },
      });
    expect((await requests.report()).faults).toEqual([]);
  });
});

const notJson = ['{', '{"a":}', '[[[', 'nul', '"', '{"a":1}{"b":2}', '\uFEFF{}', '{"a":NaN}', '\u0000'];
const notText = [[0xff], [0x7b, 0x22, 0xc3, 0x28, 0x22, 0x7d], [0x1f, 0x8b, 0x08, 0]];
const contentTypes = [
  null,
  '',
  'text/plain',
  'application/xml',
  'multipart/form-data',
  'multipart/form-data; boundary=x',
  'application/x-www-form-urlencoded',
  'application/json; charset=utf-16',
  'application/json;;;=',
  '/',
  'a'.repeat(2_000),
];

describe('The sample requests', () => {
  it.each(catalogue)('$name is valid', async ({ name, route, sample }) => {
    const answer = await spool.call(route.method, sampleAddress({ name, route, sample }), sample.body);
    expect([faultOf(answer), answer.status === 400]).toEqual([null, false]);
  });
});

describe('No body gets a 500', () => {
  it.each(withBody)('$name: members of wrong types, missing, unknown, huge', async (entry) => {
    const requests = new FuzzedRequests(spool.call);
    const target = { method: entry.route.method, address: sampleAddress(entry) };
    const headers = { 'content-type': 'application/json' };
    const schema = z.compile(entry.route.body ?? z.strictObject({}));
    for (const [place, body] of mutationsOf(entry.sample.body)) {
      const rejection = rejectionOf(schema, body);
      await requests.send({
        ...target,
        what: `body${place}`,
        body: JSON.stringify(body),
        headers,
        rejection,
      });
    }
    for (const body of ['', undefined]) await requests.send({ ...target, what: `the body ${body}`, body });
    const { faults, statuses } = await requests.report();
    expect(faults).toEqual([]);
    expect(statuses.get(400)).toBeGreaterThan(0);
  });

  // One parser reads the bodies of all routes.
  const kinds = new Map(
    withBody.map((entry) => [`${entry.route.method} ${bodyBytesOf(entry.route)}`, entry]),
  );

  it.each([...kinds.values()])('$name: invalid JSON, and other content types', async (entry) => {
    const requests = new FuzzedRequests(spool.call);
    const target = { method: entry.route.method, address: sampleAddress(entry) };
    for (const body of notJson) await requests.send({ ...target, what: JSON.stringify(body), body });
    for (const bytes of notText)
      await requests.send({ ...target, what: String(bytes), body: new Uint8Array(bytes) });
    const body = JSON.stringify(entry.sample.body);
    for (const contentType of contentTypes)
      await requests.send({
        ...target,
        what: `as ${contentType}`,
        body,
        headers: { 'content-type': contentType },
      });
    await requests.send({ ...target, what: 'as gzip', body, headers: { 'content-encoding': 'gzip' } });
    const { faults } = await requests.report();
    expect(faults).toEqual([]);
  });
});
