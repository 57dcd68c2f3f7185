// @slow It builds both libraries, and starts a program for each example.
import { readdirSync } from 'node:fs';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { exampleOf, languages } from './support/guide-workers.js';

/** What the examples take from the first program of their guide. */
const contexts: Readonly<Record<string, string>> = {
  Java: `record Order(long id, String customer) {}
    var spool = SpoolClient.builder().build();
    var order = new Order(7, "ann");
`,
  Python: `from dataclasses import dataclass
from spool import Client, NewTask
@dataclass
class Order:
    id: int
    customer: str
client, order = Client(), Order(7, "ann")
`,
};

describe.each(languages.filter(({ language }) => language in contexts))(
  'The guide to $language',
  ({ language, build, commandOf }) => {
    const spool = setUpSpool({ atEnd: expectConsistent });
    const folder = setUpFolder();
    const start = setUpProcesses();
    const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const variables = () => ({ SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey });
    const runExample = (name: string) => run(folder(), commandOf(folder(), name), variables());
    const codeBelow = (heading: string) => exampleOf('', heading, language);
    const newestTasks = async (queue: string) => {
      const { tasks } = makeClient();
      const { items } = await tasks.list({ queue, limit: 3 });
      return Promise.all(items.map(({ id }) => tasks.get(id)));
    };
    const has = async (filter: object) => (await makeClient().tasks.list(filter)).items.length > 0;

    beforeAll(async () => {
      await makeClient().queues.put('orders');
      await build(folder(), {
        enqueue: contexts[language] + codeBelow('Enqueue'),
        cancel: contexts[language] + codeBelow('Any other call'),
        declare: contexts[language] + codeBelow('Declare queues and schedules'),
        join: codeBelow('Run a task after a batch'),
      });
    }, buildTimeoutMs);

    it('enqueues tasks with a delay, a dedup key, an expiry and a limit key', async () => {
      await runExample('enqueue');
      expect(await newestTasks('orders')).toMatchObject([
        { type: 'invoice', limitKey: 'ann' },
        { type: 'mail', expiresAt: expect.any(String) },
        { type: 'remind', phase: 'scheduled', payload: { id: 7 } },
      ]);

      await runExample('enqueue');
      expect((await makeClient().tasks.list({ queue: 'orders', type: 'remind' })).items).toHaveLength(1);
    });

    it('cancels a task through a route that has no method', async () => {
      await runExample('cancel');
      await until('the cancellation', () => has({ queue: 'orders', state: 'CANCELLED' }));
      const { items } = await makeClient().tasks.list({ queue: 'orders', state: 'CANCELLED' });
      expect(items).toMatchObject([{ type: 'export' }]);
    });

    it('declares strict order, retries, limits, a breaker and a schedule', async () => {
      await runExample('declare');
      const { queues, schedules } = makeClient();
      expect(await queues.get('ledger')).toMatchObject({ retryOrder: 'block', onDeath: 'hold' });
      expect(await queues.get('exports')).toMatchObject({
        maxAttempts: 8,
        backoff: { type: 'exponential', initialMs: 5_000 },
        limits: { maxInProgress: 10, perKey: { rate: { tasks: 100, perMs: 60_000 } } },
        breaker: { rampMs: 30_000 },
      });
      expect(await schedules.get('nightly-report')).toMatchObject({
        queue: 'exports',
        task: { type: 'report' },
        specs: [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }],
      });
    });

    it('runs a task after a batch', async () => {
      await start(commandOf(folder(), 'join'), variables()).until('the last task', () =>
        has({ type: 'summary', state: 'COMPLETED' }),
      );
      expect(await newestTasks('billing')).toMatchObject(
        ['Sent 500 invoices of March', { sent: { customer: 499 } }, { sent: { customer: 498 } }].map(
          (result) => ({ result }),
        ),
      );
    });
  },
);

describe('The guides with code in Java or Python', () => {
  it.each([
    ['java', ['changing-tasks', 'generated-clients', 'java', 'spring-boot']],
    [
      'python',
      ['changing-tasks', 'django', 'fastapi', 'generated-clients', 'push', 'python', 'sync-records'],
    ],
  ])('are, for %s, only those whose code has a test', (language, tested) => {
    const guides = readdirSync(inRepository('docs/guides'))
      .filter((file) => codeOf(`docs/guides/${file}`, language) !== '')
      .map((file) => file.replace('.md', ''));
    expect(tested).toEqual(expect.arrayContaining(guides));
  });
});
