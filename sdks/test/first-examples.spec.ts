// @slow It builds both libraries, and starts a program for each guide.
import { readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, builtJava, classpathOf, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { inVenv, pythonEnvironment } from './python/venv.js';

const tabOf = (guide: string, language: string) =>
  new RegExp(`^### ${language}\n\n\`{3}\\w+\n(.*?)^\`{3}$`, 'ms').exec(
    readFileSync(inRepository(`docs/guides/${guide}.md`), 'utf8'),
  )?.[1];

/** What each example leaves in its queue, newest task first. With `lastType`, its worker runs until a signal. */
const examples = [
  { guide: 'breaker', queue: { name: 'carrier', maxAttempts: 8, breaker: { rampMs: 30_000 } } },
  { guide: 'deduplication', queue: { name: 'invoices' }, tasks: [{ payload: { invoice: 7 } }] },
  {
    guide: 'delayed-tasks',
    queue: { name: 'reminders' },
    tasks: [
      { payload: 'bob', scheduledAt: '2030-01-01T09:00:00.000Z' },
      { payload: 'ann', phase: 'scheduled' },
    ],
  },
  {
    guide: 'expiry',
    queue: { name: 'codes', ttlMs: 300_000 },
    tasks: [{ payload: '0815', state: 'CANCELLED' }, { result: 'Sent 4711' }],
  },
  {
    guide: 'follow-ups',
    queue: { name: 'checkout' },
    lastType: 'ship',
    tasks: [
      { threadId: 'order-88', payload: 88, result: expect.stringMatching(/^Shipped after task \d+$/) },
      { type: 'charge', attempt: 2 },
    ],
  },
  {
    guide: 'joins',
    queue: { name: 'billing' },
    lastType: 'summary',
    tasks: ['Sent 500 invoices of March', { sent: { customer: 499 } }, { sent: { customer: 498 } }].map(
      (result) => ({ result }),
    ),
  },
  {
    guide: 'order-and-holds',
    queue: { name: 'ledger', retryOrder: 'block', onDeath: 'hold' },
    tasks: ['withdraw', 'deposit'].map((payload) => ({ payload, threadId: 'account-7' })),
  },
  {
    guide: 'priorities-and-limits',
    queue: {
      name: 'exports',
      limits: {
        maxInProgress: 10,
        perKey: { maxInProgress: 2, rate: { tasks: 100, perMs: 60_000, burst: 10 } },
      },
    },
    tasks: [{ payload: 'monthly', limitKey: 'acme' }],
  },
  {
    guide: 'retries-and-dead-tasks',
    queue: {
      name: 'webhooks',
      maxAttempts: 8,
      backoff: { type: 'exponential', initialMs: 5_000, maxMs: 600_000, jitter: 0.2 },
    },
  },
  {
    guide: 'schedules',
    queue: { name: 'reports' },
    schedules: [
      {
        queue: 'reports',
        task: { type: 'report', payload: { format: 'pdf' } },
        specs: [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }],
      },
    ],
  },
  { guide: 'stopping-tasks', queue: { name: 'reports' }, tasks: [{ payload: 'March', state: 'CANCELLED' }] },
  {
    guide: 'workers',
    queue: { name: 'shipping' },
    lastType: 'label',
    tasks: [{ result: { label: expect.stringMatching(/^L-\d+$/) } }],
  },
];
const guides = examples.map(({ guide }) => guide);
const programOf = (guide: string) => guide.replaceAll('-', '_');

const java = {
  language: 'Java',
  build: async (folder: string) => {
    await builtJava();
    const imports = ['dev.spool.client', 'java.time', 'java.util', 'java.util.stream'].map(
      (name) => `import ${name}.*;`,
    );
    const classes = guides.map(
      (guide) =>
        `class ${programOf(guide)} { public static void main(String[] args) {\n${tabOf(guide, 'Java')}} }`,
    );
    await writeFile(`${folder}/Examples.java`, [...imports, ...classes].join('\n'));
    await run(folder, ['javac', '-proc:none', '-cp', classpathOf('spool-client'), 'Examples.java']);
  },
  commandOf: (folder: string, program: string) => [
    'java',
    ...quickStart,
    '-cp',
    folder + path.delimiter + classpathOf('spool-client'),
    program,
  ],
};

const python = {
  language: 'Python',
  build: async (folder: string) => {
    await pythonEnvironment();
    for (const guide of guides) await writeFile(`${folder}/${programOf(guide)}.py`, tabOf(guide, 'Python'));
    await run(folder, [inVenv('mypy'), '--strict', '.']);
  },
  commandOf: (folder: string, program: string) => [inVenv('python'), `${folder}/${program}.py`],
};

describe.each([java, python])('The first example in $language', ({ language, build, commandOf }) => {
  const spool = setUpSpool({ atEnd: expectConsistent });
  const folder = setUpFolder();
  const start = setUpProcesses();
  beforeAll(() => build(folder()), buildTimeoutMs);

  it('is tested for every guide that has one', () => {
    const all = readdirSync(inRepository('docs/guides')).map((file) => path.basename(file, '.md'));
    expect(all.filter((guide) => tabOf(guide, language) !== undefined).toSorted()).toEqual(guides);
  });

  it.each(examples)(
    'does what $guide says',
    async ({ guide, queue, lastType, tasks = [], schedules = [] }) => {
      const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
      const variables = { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey };
      const command = commandOf(folder(), programOf(guide));
      const has = async (filter: object) => (await client.tasks.list(filter)).items.length > 0;
      if (lastType === undefined) await run(folder(), command, variables);
      else
        await start(command, variables).until('the last task', () =>
          has({ type: lastType, state: 'COMPLETED' }),
        );
      if (tasks.some(({ state }) => state === 'CANCELLED'))
        await until('the cancellation', () => has({ queue: queue.name, state: 'CANCELLED' }));

      expect(await client.queues.get(queue.name)).toMatchObject(queue);
      const { items } = await client.tasks.list({ queue: queue.name, limit: 3 });
      expect(await Promise.all(items.map(({ id }) => client.tasks.get(id)))).toMatchObject(tasks);
      const names = (await client.schedules.list()).items.map(({ name }) => name);
      expect(await Promise.all(names.map((name) => client.schedules.get(name)))).toMatchObject(schedules);
      for (const name of names) await client.schedules.delete(name);
    },
  );
});
