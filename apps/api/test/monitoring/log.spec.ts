// @nightly It starts many programs.
import { describe, expect, it } from '@jest/globals';
import type { Replica } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { adminPassword, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { generateApiKey, writeApiKey } from '../../src/shared/credentials.js';
import { catalogue, sampleAddress } from '../support/route-calls.js';

const secret = 'a secret that is never logged';
const secretFields = new Set([
  'payload',
  'result',
  'message',
  'stack',
  'progress',
  'password',
  'newPassword',
]);
const skipped = new Set(['streamEvents']);

const spool = setUpSpool();
const startProcess = setUpProcesses(spool);
const wrongKey = writeApiKey(generateApiKey());

const withSecret = (body: unknown): unknown =>
  body === undefined
    ? undefined
    : JSON.parse(JSON.stringify(body), (key, value: unknown) => (secretFields.has(key) ? secret : value));

interface Line {
  readonly msg: string;
  readonly level: string;
  readonly [field: string]: unknown;
}

const linesOf = (replica: Replica): Line[] =>
  replica
    .output()
    .split('\n')
    .flatMap((text) => (text.startsWith('{') ? [JSON.parse(text) as Line] : []));

describe('The log at level trace', () => {
  it('has a line for every call and warns of slow ones, without payloads, results, errors of tasks and secrets', async () => {
    const { apiKey } = spool;
    const replica = await startProcess({
      environment: {
        SPOOL_API_KEY: apiKey,
        SPOOL_ADMIN_PASSWORD: adminPassword,
        SPOOL_LOG_LEVEL: 'trace',
        SPOOL_SLOW_REQUEST_MS: '1',
      },
    });
    const calls = new TaskCalls(replica.call);
    await calls.putQueue('orders');
    const { id } = await calls.enqueue('orders', { payload: secret, maxAttempts: 1 });
    const held = await calls.takeOne('orders');
    await calls.keepalive([held], { progress: secret });
    await calls.fail([held], { error: { message: secret, stack: secret } });
    await calls.restart({ ids: [id] });
    await calls.complete([await calls.takeOne('orders')], { result: secret });

    for (const entry of catalogue) {
      if (skipped.has(entry.name)) continue;
      await replica.call(entry.route.method, sampleAddress(entry), withSecret(entry.sample.body));
    }
    await replica.call('POST', '/v1/session', { username: 'admin', password: adminPassword });
    await replica.call('POST', '/v1/queues/orders/tasks', undefined, { authorization: `Bearer ${wrongKey}` });
    await replica.call('GET', `/v1/nothing?secret=${encodeURIComponent(secret)}`);

    await until('the line of the last call', () =>
      linesOf(replica).some(({ path: called }) => called === '/v1/nothing'),
    );
    const text = linesOf(replica)
      .map((line) => JSON.stringify(line))
      .join('\n');
    const answered = linesOf(replica).filter(
      ({ requestId, status }) => requestId !== undefined && status !== undefined,
    );
    expect(answered.length).toBeGreaterThan(catalogue.length);
    for (const hiddenText of [secret, encodeURIComponent(secret), adminPassword, apiKey, wrongKey])
      expect(text).not.toContain(hiddenText);
    expect(text).not.toContain(apiKey.split('_')[2] ?? apiKey);

    const [slow] = linesOf(replica).filter(
      ({ level, route }) => level === 'warn' && route === '/v1/queues/:queue',
    );
    expect(slow).toMatchObject({
      method: 'PUT',
      path: '/v1/queues/orders',
      status: 201,
      requestId: expect.any(String),
      caller: expect.stringMatching(/^key:/),
      msg: 'A request was slow',
    });
  });
});
