import { readdirSync } from 'node:fs';
import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { setUpFolder } from '../support/eventually.js';
import { codeBlocksOf, codeOf, inRepository, runShell } from '../support/manual.js';
import { createTestDatabase, forAllTests, setUpSpool } from '../support/spool.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const folder = setUpFolder();
const shopDatabase = forAllTests(createTestDatabase, (database) => database.drop());

const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const save = (file: string, text: string) => writeFile(path.join(folder(), file), text);
const withTestAddress = (code: string): string => code.replaceAll('http://127.0.0.1:3000', spool.url);
const withKey = () => ({ folder: folder(), environment: { SPOOL_API_KEY: spool.apiKey } });

// The folder resolves `spool/client` as a clone does, through the exports of its own package.json.
beforeAll(async () => {
  await copyFile(inRepository('package.json'), path.join(folder(), 'package.json'));
  for (const name of ['dist', 'node_modules']) await symlink(inRepository(name), path.join(folder(), name));
  await mkdir(path.join(folder(), '.data'));
  await save('.data/first-credentials.json', JSON.stringify({ url: spool.url, apiKey: spool.apiKey }));
});

describe('The README', () => {
  it('has a producer and a worker that run the tasks in order', async () => {
    await save('hello.mjs', withTestAddress(codeOf('README.md', 'js')));
    expect(await runShell('node hello.mjs', { ...withKey(), interruptAfterLines: 2 })).toBe('charge\nship\n');
  });
});

describe('The tutorial', () => {
  it('prints what it shows, and completes both restarted tasks', async () => {
    const blocks = codeBlocksOf('docs/tutorial.md');
    await save('terminal.sh', '');
    for (const [index, { language, code }] of blocks.entries()) {
      if (language === 'ts') await save(/^\/\/ (.+)/.exec(code)?.[1] ?? '', code);
      if (language !== 'sh') continue;
      const next = blocks[index + 1];
      const shown = next?.language === 'text' ? next.code : null;
      const interrupt = code.includes('# until Ctrl-C')
        ? { interruptAfterLines: shown?.match(/\n/g)?.length ?? 0 }
        : {};
      // Each block has its own shell, so a file carries the variables and functions of the terminal.
      const script = `. ./terminal.sh; set -a\n${code}{ export -p; declare -f; } > terminal.sh`;
      const output = await runShell(script, { folder: folder(), ...interrupt });
      expect(output).not.toMatch(/urn:spool:problem|"status":"error"/);
      expect(output).toBe(shown ?? output);
    }
    const statesOf = async (queue: string) =>
      (await makeClient().tasks.list({ queue })).items.map(({ state }) => state).toSorted();
    expect(await statesOf('orders')).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED', 'RESTARTED']);
    expect(await statesOf('mail')).toEqual(['COMPLETED', 'RESTARTED']);
  });
});

interface Example {
  /** Code that defines what the page takes for granted. */
  readonly given?: string;
  /** An expression that is evaluated after the page's code, and its value. */
  readonly check: readonly [string, unknown];
}

const examples: Readonly<Record<string, Example>> = {
  'breaker.md': { check: ['breakerStatus?.state', 'open'] },
  'bulk-changes.md': {
    check: ['[total, operation.canary, (await spool.operations.get(id)).total]', [0, 5, 1]],
  },
  'deduplication.md': {
    check: [
      `[second.id === first.id, second.deduplicated, await spool.tasks.get((await spool.tasks.list({ queue: 'invoices' })).items[0]!.id)]`,
      [true, true, { payload: { version: 3 } }],
    ],
  },
  'expiry.md': {
    check: [
      '[sent, state, typeof (await spool.tasks.get(fresh.id)).expiresAt]',
      [['4711'], 'CANCELLED', 'string'],
    ],
  },
  'follow-ups.md': {
    check: [
      `[shipments, (await spool.tasks.list({ queue: 'checkout' })).items]`,
      [
        [{ state: 'COMPLETED', result: expect.stringMatching(/^Shipped after task \d+$/) }],
        [{ type: 'ship' }, { type: 'charge', attempt: 2 }],
      ],
    ],
  },
  'hot-threads.md': { check: ["(await spool.queues.get('ledger')).lookahead", 100] },
  'joins.md': {
    check: ['[summary, await spool.joins.get(join.id)]', ['Sent 500 invoices of March', { state: 'closed' }]],
  },
  'order-and-holds.md': {
    check: [
      `(await spool.tasks.dequeue('ledger', { workerId: 'test', max: 9 })).tasks`,
      [{ payload: 'deposit' }],
    ],
  },
  'outbox.md': {
    given: `import { createPool } from 'mysql2/promise';
      const pool = createPool(process.env.SHOP_DATABASE_URL!);
      await pool.query('CREATE TABLE orders (id INT PRIMARY KEY)');`,
    check: [
      `(await spool.tasks.dequeue('receipts', { workerId: 'test', waitMs: 30_000 })).tasks`,
      [{ payload: { order: 1 } }],
    ],
  },
  'priorities-and-limits.md': {
    check: [
      `(await spool.tasks.dequeue('exports', { workerId: 'test', max: 9 })).tasks`,
      [{ payload: 'audit' }, { payload: 'monthly' }],
    ],
  },
  'push.md': {
    given: `process.env.SPOOL_PUSH_SECRET = 'whsec_${'a'.repeat(32)}';`,
    check: ["(await spool.queues.pushSecret('parcels')).secret", `whsec_${'a'.repeat(32)}`],
  },
  'retries-and-dead-tasks.md': {
    given: `await spool.queues.put('webhooks');
      await spool.tasks.enqueue('webhooks', { payload: 'dies', maxAttempts: 1 });
      for (const { id, leaseToken } of (await spool.tasks.dequeue('webhooks', { workerId: 'test' })).tasks)
        await spool.tasks.fail(id, { leaseToken, error: { message: 'Down.' } });`,
    check: [
      `(await spool.tasks.dequeue('webhooks', { workerId: 'test', waitMs: 20_000 })).tasks`,
      [{ payload: 'dies' }],
    ],
  },
  'schedules.md': {
    check: [`(await spool.schedules.listRuns('nightly-report')).items.length >= 3`, true],
  },
  'testing.md': { check: [`memory.tasks('reminders')`, [{ state: 'COMPLETED' }]] },
  'workers.md': {
    check: [
      `[receipt, await spool.tasks.waitFor((await spool.tasks.list({ queue: 'shipping' })).items[0]!.id)]`,
      ['Paid 700', { state: 'COMPLETED' }],
    ],
  },
};

describe('The guides', () => {
  const guides = readdirSync(inRepository('docs/guides')).filter(
    (name) => codeOf(`docs/guides/${name}`, 'ts') !== '',
  );
  let values: Record<string, unknown>;

  beforeAll(async () => {
    for (const name of guides) {
      const { given = '', check } = examples[name] ?? { check: ['null'] };
      await save(
        `${name}.mts`,
        `import { SpoolClient } from 'spool/client';
        const spool = new SpoolClient({ url: '${spool.url}', apiKey: process.env.SPOOL_API_KEY });
        ${given}
        ${codeOf(`docs/guides/${name}`, 'ts')}
        export const value = ${check[0]};`,
      );
    }
    await save('client.mts', withTestAddress(codeOf('libs/client/README.md', 'ts')));
    await runShell(
      'node_modules/.bin/tsc --strict --module node20 --types node --skipLibCheck *.mts',
      withKey(),
    );
    // One process runs all pages, each as a module. It exits by itself, because their workers would go on.
    await save(
      'guides.mjs',
      `const values = {};
      for (const name of ${JSON.stringify(guides)})
        values[name] = await import('./' + name + '.mjs').catch((error) => ({ error: error.stack }));
      process.stdout.write('\\n' + JSON.stringify(values), () => process.exit());`,
    );
    const output = await runShell('node guides.mjs', {
      folder: folder(),
      environment: { SPOOL_API_KEY: spool.apiKey, SHOP_DATABASE_URL: shopDatabase().url },
    });
    values = JSON.parse(output.split('\n').at(-1) ?? '');
  });

  it.each(guides)('%s has examples that compile and run', (name) => {
    expect(values[name]).toMatchObject({ value: examples[name]?.check[1] });
  });

  it('start from the example of the client, which waits for a result', async () => {
    expect(await runShell('node client.mjs', withKey())).toBe('COMPLETED { cents: 500 }\n');
  });

  it('show only cron expressions that the service accepts', async () => {
    const page = await readFile(inRepository('docs/guides/schedules.md'), 'utf8');
    const expressions = page.match(/(?<=^\| `)[@*\d][^`]*/gm) ?? [];
    expect(expressions).not.toEqual([]);
    for (const cron of expressions)
      await expect(makeClient().schedules.preview({ specs: [{ cron }] })).resolves.toBeDefined();
  });

  it('name the days of an expression with both day fields', async () => {
    const specs = [{ cron: '0 0 */2 * MON' }];
    const preview = await makeClient().schedules.preview({ specs });
    const days = preview.items.map(({ dueAt }) => new Date(dueAt));
    const evenDays = days.filter((day) => day.getUTCDate() % 2 === 0);
    expect(new Set(evenDays.map((day) => day.getUTCDay()))).toEqual(new Set([1]));
    expect(evenDays.length).toBeLessThan(days.length);
  });
});
