// @nightly It starts many programs.
// @builds @spool/nestjs @spool/examples
import { symlink } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, setUpSpool } from '@spool/test-bed/support/spool.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool();
const { folder, save, run, compile } = setUpTerminal(spool);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

const blocksOf = (page: string, language: string): string[] =>
  codeBlocksOf(page).flatMap((block) => (block.language === language ? [block.code] : []));

const lastLineOf = (output: string): string => output.trimEnd().split('\n').at(-1) ?? '';

describe('The guide to the outbox', () => {
  // The example for Drizzle needs that package, so `tools/package/client-recipes.spec.ts` runs it.
  const [withMysql2, withTypeOrm, , relay] = blocksOf('docs/guides/outbox.md', 'ts');
  const libraries = {
    mysql2: `import { createPool } from 'mysql2/promise';
      const pool = createPool(process.env.SHOP_DATABASE_URL!);
      await pool.query('CREATE TABLE orders (id INT PRIMARY KEY)');
      ${withMysql2}`,
    typeorm: `import { DataSource, EntitySchema } from 'typeorm';
      const Order = new EntitySchema<{ id: number }>({ name: 'orders', columns: { id: { type: 'int', primary: true } } });
      const dataSource = new DataSource({ type: 'mysql', url: process.env.SHOP_DATABASE_URL!, entities: [Order], synchronize: true });
      await dataSource.initialize();
      ${withTypeOrm}`,
  };

  beforeAll(async () => {
    await makeClient().queues.put('receipts');
    // The second order with the same id fails after its task was written.
    for (const [name, code] of Object.entries(libraries))
      await save(
        `outbox-${name}.mts`,
        `import { SpoolClient } from 'spool/client';
        const spool = new SpoolClient({ url: process.env.SPOOL_URL!, apiKey: process.env.SPOOL_API_KEY });
        ${code}
        const failure = await placeOrder(1).catch((error) => error.code);
        const { pending } = await outbox.status();
        ${relay}
        const { tasks } = await spool.tasks.dequeue('receipts', { workerId: 'test', waitMs: 30_000 });
        await spool.tasks.deleteBatch(tasks.map(({ id }) => id));
        process.stdout.write(JSON.stringify({ failure, pending, tasks }), () => process.exit());`,
      );
    await compile('outbox-*.mts');
  });

  it.each(Object.keys(libraries))('relays a committed task and none that %s rolled back', async (name) => {
    const database = await createTestDatabase();
    const output = await run(`node outbox-${name}.mjs`, {
      environment: { SHOP_DATABASE_URL: database.url },
    }).finally(() => database.drop());

    expect(JSON.parse(lastLineOf(output))).toMatchObject({
      failure: 'ER_DUP_ENTRY',
      pending: 1,
      tasks: [{ threadId: 'order-1', payload: { order: 1 } }],
    });
  });
});

describe('The README of the NestJS module', () => {
  it('has a request-scoped provider that serves a handler and its listeners', async () => {
    await makeClient().queues.put('tenants', { maxAttempts: 1 });
    await makeClient().tasks.enqueue('tenants', { payload: { tenant: 'acme' } });
    await save(
      'tenant.mts',
      `${blocksOf('libs/nestjs/README.md', 'ts').find((code) => code.startsWith('// tenant.ts'))}
      import { Module } from '@nestjs/common';
      import { NestFactory } from '@nestjs/core';
      import { OnTask, OnWorkerEvent, Processor, SpoolModule } from '@spool/nestjs';

      const seen: Record<string, unknown> = {};
      const note = (place: string, value: unknown) => {
        seen[place] = value ?? null;
        if ('died' in seen && 'taken' in seen) process.stdout.write('\\n' + JSON.stringify(seen), () => process.exit());
      };

      @Processor('tenants')
      class Failing {
        constructor(private readonly tenant: Tenant, @Inject(REQUEST) private readonly request: object) {}
        @OnTask() fail() { note('handler', this.tenant.id); throw new Error('No stock.'); }
        @OnWorkerEvent('taken') taken() { note('taken', this.tenant.id); }
        @OnWorkerEvent('died') died(event: object) { note('died', [this.tenant.id, this.request === event]); }
      }

      const spool = SpoolModule.forRoot({ url: process.env.SPOOL_URL!, apiKey: process.env.SPOOL_API_KEY });
      @Module({ imports: [spool], providers: [Tenant, Failing] })
      class Shop {}
      await NestFactory.createApplicationContext(Shop, { logger: false });`,
    );
    await compile('--experimentalDecorators --emitDecoratorMetadata tenant.mts');

    expect(JSON.parse(lastLineOf(await run('node tenant.mjs')))).toEqual({
      handler: 'acme',
      taken: null,
      died: ['acme', true],
    });
  });
});

describe('The README of the examples', () => {
  // The programs are on the path, where `npx` finds them in a clone.
  const [start = '', order = '', stop = '', bundle = ''] = blocksOf('examples/README.md', 'sh').map((code) =>
    code.replaceAll('npx ', ''),
  );

  beforeAll(() => symlink(inRepository('examples'), path.join(folder(), 'examples')));

  it('starts a shop whose worker charges an order, and stops both', async () => {
    const port = String(await findFreePort());
    const output = await run(
      `${start}
      until curl -s -o /dev/null 127.0.0.1:${port}; do sleep 0.1; done
      ${order.replace('4000', port).trim()} | tee response
      curl -s 127.0.0.1:${port}$(grep -i '^location:' response | tr -d '\\r' | cut -d ' ' -f 2)
      ${stop}`,
      { environment: { SHOP_PORT: port } },
    );

    expect(output).toContain('HTTP/1.1 202');
    expect(lastLineOf(output)).toBe('{"receipt":"receipt-a"}');
  });

  it('bundles the worker into a file that imports only modules of Node', async () => {
    await run(bundle);
    const text = await run('cat worker.mjs');

    expect(text).toContain('The card is declined.');
    expect(text).not.toMatch(/\bfrom\s*["'](?!node:)[@\w/-]+["']/);
  });
});
