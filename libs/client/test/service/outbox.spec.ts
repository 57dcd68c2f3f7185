// @builds @spool/examples
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, type CallMiddleware } from '@spool/client';
import { mysql2Driver, Outbox, pgDriver, prismaDriver, typeOrmDriver } from '@spool/client/outbox';
import { MemorySpool } from '@spool/client/testing';
import { placeOrder } from '@spool/examples/place-order.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { createPool } from 'mysql2/promise';
import { Pool } from 'pg';
import { DataSource } from 'typeorm';
import { until } from '@spool/test-bed/support/eventually.js';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();

/** The application's own database. */
const shop = forAllTests(
  async () => {
    const server = await DatabaseServer.start();
    const pool = createPool(server.url);
    const outbox = new Outbox(mysql2Driver(pool));
    // These tests are about the relay, so each row commits by itself. The outbox cannot tell that of a wrapper.
    const writer = { query: pool.query.bind(pool) };
    await outbox.createTable();
    await pool.query('CREATE TABLE orders (id VARCHAR(50) PRIMARY KEY, cents INT NOT NULL)');
    return {
      server,
      pool,
      writer,
      outbox,
      client: new SpoolClient({ url: spool.url, apiKey: spool.apiKey }),
    };
  },
  async ({ server, pool }) => {
    await pool.end();
    await server.close();
  },
);

const makeLogger = () => ({ debug: jest.fn(), info: jest.fn(), warn: jest.fn(), error: jest.fn() });

/** A queue without a window of its own: only the outbox's keys prevent duplicates. */
const makeQueue = async (name = freshName('queue')): Promise<string> =>
  (await shop().client.queues.put(name, { dedupWindowMs: 0 })).name;

/** The types of a thread's members, in running order. */
const typesIn = async (threadId: string): Promise<unknown[]> => {
  const types = [];
  for await (const member of shop().client.threads.members(threadId))
    types.push('type' in member && member.type);
  return types;
};

const untilRelayed = () => until('an empty outbox', async () => (await shop().outbox.status()).pending === 0);

describe('The outbox of a MemorySpool', () => {
  it('refuses, deduplicates and delivers as an outbox with a relay does', async () => {
    const [queue, memory] = [await makeQueue(), new MemorySpool()];
    await memory.client.queues.put(queue, { dedupWindowMs: 0 });
    const play = async ({ outbox, client }, transaction: object) => {
      const task = {
        payload: { order: 7 },
        dedupKey: 'once',
        dedupWindowMs: 60_000,
        tags: ['reminder'],
        delayMs: 60_000,
      };
      const edit = {
        type: 'edit',
        threadId: queue,
        dedupKey: 'edit',
        dedupMode: 'replace',
        dedupWindowMs: 60_000,
      };
      await outbox.enqueue(transaction, queue, task);
      await outbox.enqueueBatch(transaction, queue, [task, { payload: 2, type: 'other' }]);
      await outbox.enqueueBatch(
        transaction,
        queue,
        [3, 4].map((payload) => ({ payload, ...edit })),
      );
      await expect(outbox.enqueue(transaction, queue, { ...task, priority: -1 })).rejects.toThrow(TypeError);
      await outbox.relay({ client }).flush();
      const { items } = await client.tasks.list({ queue });
      const stored = await Promise.all(items.map(({ id }) => client.tasks.get(id)));
      return [
        await outbox.status(),
        stored.map(({ payload, type, tags, phase }) => ({ payload, type, tags, phase })),
      ];
    };
    expect(await play(memory, {})).toEqual(await play(shop(), shop().writer));
  });
});

describe('An outbox', () => {
  it('relays what was committed, past an open transaction, and nothing that was rolled back', async () => {
    const { server, client } = shop();
    const queue = await makeQueue();
    const source = await new DataSource({ type: 'mysql', url: server.url }).initialize();
    const outbox = new Outbox(typeOrmDriver(source));
    const task = (type: string) => ({ type, threadId: queue, payload: 'Köln? 🚚' });
    const invalid = source.transaction(async (manager) => {
      await outbox.enqueue(manager, queue, task('rolled back'));
      await outbox.enqueue(manager, queue, { payload: 1, priority: 10 });
    });
    await expect(invalid).rejects.toThrow('A priority is a whole number');
    await source.transaction(async (slow) => {
      await outbox.enqueue(slow, queue, task('late'));
      for (const type of 'abcd')
        await source.transaction((manager) => outbox.enqueue(manager, queue, task(type)));
      await outbox.relay({ client }).flush();
    });
    await outbox.relay({ client }).flush();
    await source.destroy();

    expect(await typesIn(queue)).toEqual(['a', 'b', 'c', 'd', 'late']);
    expect(await client.tasks.dequeue(queue, { workerId: 'w' })).toMatchObject({ tasks: [task('a')] });
  });

  it('refuses a pool, and writes nothing', async () => {
    const { server, pool, outbox } = shop();
    const other = createPool(server.url);
    const onPostgres = new Pool();
    for (const given of [pool, other, new Proxy(pool, {})])
      await expect(outbox.enqueue(given, 'orders', { payload: 1 })).rejects.toThrow('got a pool');
    await expect(
      new Outbox(pgDriver(onPostgres)).enqueue(onPostgres, 'orders', { payload: 1 }),
    ).rejects.toThrow('got a pool');
    await Promise.all([other.end(), onPostgres.end()]);
    expect(await outbox.status()).toMatchObject({ pending: 0 });
  });

  it('accepts a connection only in a transaction, or without autocommit', async () => {
    const { pool, outbox } = shop();
    const connection = await pool.getConnection();
    const write = () => outbox.enqueue(connection, 'orders', { payload: 1 });
    await expect(write()).rejects.toThrow('a connection without a transaction');
    for (const begin of ['BEGIN', 'SET autocommit = 0']) {
      await connection.query(begin);
      await write();
      await connection.rollback();
    }
    connection.destroy();
    expect(await outbox.status()).toMatchObject({ pending: 0 });
  });

  it('accepts an object of TypeORM only while its transaction is active', async () => {
    const source = await new DataSource({ type: 'mysql', url: shop().server.url }).initialize();
    const outbox = new Outbox(typeOrmDriver(source));
    const write = (given) => outbox.enqueue(given, 'orders', { payload: 1 });
    const runner = source.createQueryRunner();
    for (const given of [source, source.manager, runner, runner.manager])
      await expect(write(given)).rejects.toThrow('without an active transaction');
    await runner.startTransaction();
    for (const given of [runner, runner.manager]) await write(given);
    await expect(write(source.manager)).rejects.toThrow('without an active transaction');
    await runner.rollbackTransaction();
    await expect(write(runner.manager)).rejects.toThrow('without an active transaction');
    await runner.release();
    expect(await outbox.status()).toMatchObject({ pending: 0 });
    await source.destroy();
  });

  it('refuses a PrismaClient, and writes through the client of its transaction', async () => {
    const transaction = { $queryRawUnsafe: jest.fn(), $executeRawUnsafe: jest.fn() };
    const prisma = { ...transaction, $connect: jest.fn() };
    const outbox = new Outbox(prismaDriver(prisma, 'mysql'));
    await expect(outbox.enqueue(prisma, 'orders', { payload: 1 })).rejects.toThrow('got a PrismaClient');
    await outbox.enqueue(transaction, 'orders', { payload: 1 });
    expect(transaction.$executeRawUnsafe).toHaveBeenCalledTimes(1);
  });

  it('keeps the order of a thread across queues and pages, with three relays at once', async () => {
    const { outbox, client } = shop();
    const [first, second] = [await makeQueue(), await makeQueue()];
    const types = Array.from({ length: 2_200 }, (_, index) => String(index));
    for (let start = 0; start < types.length; start += 44)
      await outbox.enqueueBatch(
        shop().writer,
        start % 88 === 0 ? first : second,
        types.slice(start, start + 44).map((type) => ({ type, threadId: first, payload: null })),
      );
    await Promise.all([1, 2, 3].map(() => outbox.relay({ client }).flush()));

    expect(await typesIn(first)).toEqual(types);
    expect(await outbox.status()).toEqual({ pending: 0, refused: 0, oldestAgeMs: 0 });
  });

  it('holds back only the thread of a refused task, until Spool accepts it or it is discarded', async () => {
    const { outbox, client } = shop();
    const queue = await makeQueue();
    const flush = (refusedRetryMs: number) =>
      outbox.relay({ client, refusedRetryMs, logger: makeLogger() }).flush();
    await client.tasks.enqueue(queue, { payload: 0, dedupKey: 'taken', dedupWindowMs: 3_600_000 });
    await outbox.enqueue(shop().writer, queue, {
      type: 'conflict',
      threadId: 'ann',
      payload: 1,
      dedupKey: 'taken',
      dedupWindowMs: 3_600_000,
    });
    await outbox.enqueue(shop().writer, queue, { type: 'behind', threadId: 'ann', payload: 1 });
    await flush(3_600_000);
    await outbox.enqueue(shop().writer, queue, { type: 'other', threadId: 'Ann', payload: 1 });
    await outbox.enqueue(shop().writer, 'later', { type: 'early', threadId: 'Ann', payload: 1 });
    await flush(1);
    expect(await outbox.status()).toMatchObject({ pending: 3, refused: 2 });
    const refused = await outbox.refused();
    expect(refused.map(({ refusal }) => refusal.split(':')[0])).toEqual([
      'dedup_conflict',
      'queue_not_found',
    ]);

    await outbox.discard(refused[0]?.id ?? '');
    await makeQueue('later');
    const relay = outbox.relay({ client });
    relay.start();
    await untilRelayed();
    await relay.stop();
    expect([await typesIn('ann'), await typesIn('Ann')]).toEqual([['behind'], ['other', 'early']]);
  });

  it('holds back only the rows of a full queue and their threads, and does not send each of them', async () => {
    const { outbox, client } = shop();
    const [full, open] = [await makeQueue('mail'), await makeQueue('Mail')];
    await client.queues.patch(full, { limits: { maxLive: 1 } });
    const stored = { payload: 0, dedupKey: 'stored', dedupWindowMs: 3_600_000 };
    await client.tasks.enqueue(full, stored);
    await outbox.enqueue(shop().writer, full, stored);
    for (const [threadId, flood] of [
      ['near', 1],
      ['far', 2_010],
    ] as const) {
      await outbox.enqueueBatch(
        shop().writer,
        full,
        Array.from({ length: flood }, (_, payload) => ({ payload })),
      );
      for (const type of 'abc')
        await outbox.enqueue(shop().writer, type === 'b' ? full : open, { type, threadId, payload: 1 });
    }
    const [logger, send] = [makeLogger(), jest.fn(fetch)];
    const relay = outbox.relay({ client: client.child({ fetch: send }), logger });
    await relay.flush();
    expect([await typesIn('near'), await typesIn('far')]).toEqual([['a'], ['a']]);
    expect(await outbox.status()).toMatchObject({ pending: 2_015, refused: 1 });
    expect(send).toHaveBeenCalledTimes(5);
    expect(logger.error).toHaveBeenCalledTimes(1);

    await client.queues.patch(full, { limits: null });
    relay.start();
    await untilRelayed();
    await relay.stop();
    for (const thread of ['near', 'far']) expect(await typesIn(thread)).toEqual(['a', 'b', 'c']);
    expect((await client.queues.get(full)).counts).toMatchObject({ ready: 2_012, waiting: 2 });
  });

  it.each([200, 401, 403, 404, 413])(
    'keeps its rows unmarked while a gateway responds with %p',
    async (status) => {
      const { outbox, client } = shop();
      const queue = await makeQueue();
      for (const type of 'abc')
        await outbox.enqueue(shop().writer, queue, { type, threadId: queue, payload: null });
      const behindGateway = client.child({
        fetch: () => Promise.resolve(new Response('<html>', { status })),
      });

      await expect(outbox.relay({ client: behindGateway }).flush()).rejects.toMatchObject({
        code: 'unexpected_answer',
      });
      expect(await outbox.status()).toMatchObject({ pending: 3, refused: 0 });
      await outbox.relay({ client }).flush();
      expect(await typesIn(queue)).toEqual(['a', 'b', 'c']);
    },
  );

  it.each([200, 400, 401, 406, 413, 429, 500, 503])(
    'holds back only the thread of a row whose body gets a %p from a gateway',
    async (status) => {
      const { outbox, client } = shop();
      const queue = await makeQueue();
      const other = freshName('thread');
      for (const type of 'abc') {
        await outbox.enqueue(shop().writer, queue, {
          type,
          threadId: queue,
          payload: type === 'b' && '<script>',
        });
        await outbox.enqueue(shop().writer, queue, { type, threadId: other, payload: null });
      }
      const behindGateway = client.child({
        fetch: async (address, init) =>
          typeof init?.body === 'string' && init.body.includes('<script>')
            ? new Response('<html>', { status })
            : await fetch(address, init),
      });
      const relay = outbox.relay({ client: behindGateway, logger: makeLogger() });

      await relay.flush();
      expect([await typesIn(queue), await typesIn(other)]).toEqual([['a'], ['a', 'b', 'c']]);
      const refused = await outbox.refused();
      expect(refused).toMatchObject([{ refusal: expect.stringContaining(String(status)) }]);
      await outbox.discard(refused[0]?.id ?? '');
      await relay.flush();
      expect(await typesIn(queue)).toEqual(['a', 'c']);
    },
  );

  it('refuses options out of range, and a task that is not safe to send twice', async () => {
    await expect(
      shop().outbox.enqueue(shop().writer, 'orders', { payload: 1, dedupMode: 'replace' }),
    ).rejects.toThrow('needs a "dedupKey"');
    for (const options of [
      { table: 'a; DROP' },
      { dedupWindowMs: 59_999 },
      { dedupWindowMs: 30 * 86_400_000 + 1 },
    ])
      expect(() => new Outbox(mysql2Driver(shop().pool), options)).toThrow(RangeError);
  });
});

describe('A kill between the commit of Spool and that of the outbox', () => {
  it('of the relay loses and repeats nothing', async () => {
    const { server, pool, outbox, client } = shop();
    await makeQueue('orders');
    for (const id of 'abc') await placeOrder(pool, { id, customer: 'bob', cents: 500 });
    // The lock stops the relay at its deletion.
    const blocker = await pool.getConnection();
    await blocker.beginTransaction();
    await blocker.query('SELECT id FROM spool_outbox FOR UPDATE');
    const program = fileURLToPath(new URL('../../../../examples/dist/relay.js', import.meta.url));
    const env = { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey, SHOP_DATABASE_URL: server.url };
    const relay = spawn(process.execPath, [program], { env, stdio: 'inherit' });
    const deletions = async () =>
      (await pool.query(`SELECT id FROM information_schema.processlist WHERE info LIKE 'DELETE%'`))[0] as {
        id: number;
      }[];
    await until('the deletion', async () => (await deletions()).length > 0).finally(() =>
      relay.kill('SIGKILL'),
    );
    await once(relay, 'exit');
    // The server would finish the statement of a dead client. It may also have ended it by itself.
    await Promise.allSettled((await deletions()).map(({ id }) => pool.query(`KILL ${id}`)));
    await until('the end of the deletion', async () => (await deletions()).length === 0);
    await blocker.rollback();
    blocker.release();
    expect([(await outbox.status()).pending, (await typesIn('customer-bob')).length]).toEqual([3, 3]);

    await outbox.relay({ client }).flush();
    expect([(await outbox.status()).pending, (await typesIn('customer-bob')).length]).toEqual([0, 3]);
  });

  it('of the database loses and repeats nothing', async () => {
    const { server, outbox, client } = shop();
    const queue = await makeQueue();
    for (const type of 'abc')
      await outbox.enqueue(shop().writer, queue, { type, threadId: queue, payload: null });
    let sendings = 0;
    const killAfterFirst: CallMiddleware = async (_call, next) => {
      const response = await next();
      sendings += 1;
      if (sendings === 1) await server.kill();
      return response;
    };
    const logger = makeLogger();
    const relay = outbox.relay({ client: client.child({ middleware: [killAfterFirst] }), logger });
    relay.start();
    await until('the failed deletion', () => logger.error.mock.calls.length > 0);
    await server.restart();
    await untilRelayed();
    await relay.stop();

    expect(sendings).toBe(2);
    expect(await typesIn(queue)).toEqual(['a', 'b', 'c']);
  });
});
