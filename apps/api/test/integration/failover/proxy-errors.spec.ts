// @nightly it starts a replica for each error
import { afterEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests, startSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { startFailingProxy } from '../../support/failing-proxy.js';

const behind = forAllTests(
  async () => {
    const database = await createTestDatabase();
    return { database, proxy: await startFailingProxy(database.url) };
  },
  async ({ database, proxy }) => {
    proxy.close();
    await database.drop();
  },
);

const startBehind = (proxy: { url: string }) =>
  startSpool({ environment: { DATABASE_URL: proxy.url, SPOOL_LOG_LEVEL: 'fatal' } });

const errors = [
  { number: 9001, message: 'Max connect timeout reached', at: 'statement' },
  { number: 2013, message: 'Lost connection during query', at: 'statement' },
  { number: 1105, message: 'primary is not serving', at: 'statement' },
  { number: 2003, message: 'Cannot connect to the remote server', at: 'greeting' },
  { number: 1815, message: 'Internal error: Session creation failed', at: 'greeting' },
] as const;

describe('A running replica', () => {
  const spool = forAllTests(
    () => startBehind(behind().proxy),
    async (started) => {
      await expectConsistent(started);
      await started.close();
    },
  );
  afterEach(() => void (behind().proxy.error = null));

  it.each(errors)(
    'answers error $number of a proxy with 503, and the client repeats its call',
    async (error) => {
      const { proxy } = behind();
      const { call, url, apiKey } = spool();
      const here = new TaskCalls(call);
      const queue = await here.makeQueue();
      proxy.error = error;
      proxy.cut();
      const statuses: number[] = [];
      const noteStatus: typeof fetch = async (...request) => {
        const response = await fetch(...request);
        if (statuses.push(response.status) === 1) proxy.error = null;
        return response;
      };
      const client = new SpoolClient({ url, apiKey, fetch: noteStatus, retry: { idempotencyKeys: true } });
      const { id } = await client.tasks.enqueue(queue, { payload: 1 });
      expect([statuses[0], statuses.at(-1)]).toEqual([503, 201]);
      expect(idsOf(await here.dequeue(queue, { max: 2 }))).toEqual([id]);
    },
  );

  it.each(errors.slice(0, 3))(
    'finds out that a commit with error $number has taken effect',
    async (error) => {
      const { proxy } = behind();
      const here = new TaskCalls(spool().call);
      const queue = await here.makeQueue();
      const { errorsSent } = proxy;
      proxy.error = { ...error, at: { commitOf: 'only once' } };
      const { id } = await here.enqueue(queue, { payload: 'only once' });
      expect(proxy.errorsSent).toBe(errorsSent + 1);
      proxy.error = null;
      expect(idsOf(await here.dequeue(queue, { max: 2 }))).toEqual([id]);
    },
  );
});

describe('A starting replica', () => {
  it.each(errors)('waits while a proxy answers with error $number', async (given) => {
    const { proxy } = behind();
    const { errorsSent } = proxy;
    proxy.error = given;
    const recover = until('several tries', () => proxy.errorsSent > errorsSent + 2).then(
      () => (proxy.error = null),
    );
    const [spool] = await Promise.all([startBehind(proxy), recover]);
    expect((await spool.call('GET', '/health/ready').finally(() => spool.close())).status).toBe(200);
  });
});
