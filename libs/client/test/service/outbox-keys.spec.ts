// @nightly It starts a database server of each kind, and writes 20,000 rows.
import { setTimeout as pause } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { Outbox, prismaDriver } from '@spool/client/outbox';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { insertOf, keyedTask, task } from '@spool/test-bed/support/outbox-rows.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const hourMs = 3_600_000;

describe.each(shopKinds)('An outbox on %s', (kind) => {
  const shop = forAllTests(
    () => startShopServer(kind),
    (server) => server.close(),
  );
  const sql = (statement: string) => shop().driver.read(statement);
  const outbox = () => new Outbox(shop().driver);
  const inTransaction = async (work, end = 'COMMIT') => {
    const connection = await shop().connect();
    await connection.query('BEGIN');
    await work(connection).finally(async () => {
      await connection.query(end);
      connection.release();
    });
  };
  let queue: string;
  const write = (...tasks) => inTransaction((connection) => outbox().enqueueBatch(connection, queue, tasks));

  /** Relays all rows. Returns a function that sends them again, as a relay does that has stalled with its page. */
  const flush = async () => {
    const requests: Parameters<typeof fetch>[] = [];
    const recording = client().child({
      fetch: (address, init) => {
        requests.push([address, { ...init, signal: null }]);
        return fetch(address, init);
      },
    });
    await outbox().relay({ client: recording }).flush();
    expect(await outbox().status()).toMatchObject({ pending: 0 });
    return async () => {
      for (const request of requests) {
        expect(new Headers(request[1]?.headers).has('idempotency-key')).toBe(false);
        const { tasks } = await (await fetch(...request)).json();
        expect(tasks.every(({ deduplicated }) => deduplicated)).toBe(true);
      }
    };
  };
  const stored = async () => {
    const { items } = await client().tasks.list({ queue });
    return await Promise.all(items.toReversed().map(({ id }) => client().tasks.get(id)));
  };
  const payloads = async () => (await stored()).map(({ payload }) => payload);
  const edit = (payload: number, more) => ({ payload, threadId: queue, dedupKey: 'record', ...more });

  beforeEach(async () => {
    queue = (await client().queues.put(freshName('queue'), {})).name;
    await sql('DROP TABLE IF EXISTS spool_outbox');
    await outbox().createTable();
  });

  it.each(['replace', 'debounce'])(
    'keeps the newest payload of a %s, whatever is sent again',
    async (mode) => {
      const options = { dedupMode: mode, delayMs: hourMs };
      await write(edit(1, options), edit(2, options));
      const sendAgain = await flush();
      const [first] = await stored();
      await write(edit(3, options));
      await flush();
      const [before] = await stored();
      await sendAgain();

      expect(first.payload).toBe(2);
      expect(await stored()).toMatchObject([{ id: first.id, payload: 3, scheduledAt: before.scheduledAt }]);
      expect(before.scheduledAt > first.scheduledAt).toBe(mode === 'debounce');
    },
  );

  it('makes a debounced task due within its maxDelayMs', async () => {
    for (const version of [1, 2]) {
      await write(edit(version, { dedupMode: 'debounce', delayMs: hourMs, maxDelayMs: 60_000 }));
      await flush();
    }
    const [{ payload, scheduledAt, enqueuedAt }] = await stored();

    expect([payload, Date.parse(scheduledAt) - Date.parse(enqueuedAt)]).toEqual([2, 60_000]);
  });

  it('enqueues nothing for a row that is sent again after its task has run', async () => {
    await write(edit(1, { dedupMode: 'replace' }));
    const sendAgain = await flush();
    const [{ id, leaseToken }] = (await client().tasks.dequeue(queue, { workerId: 'w' })).tasks;
    await client().tasks.complete(id, { leaseToken });
    await sendAgain();

    expect(await stored()).toMatchObject([{ id, state: 'COMPLETED' }]);
  });

  it('throttles for one second, and remembers the dropped row for longer', async () => {
    const throttle = { dedupMatch: 'key', dedupWindowMs: 1_000 };
    await write(edit(1, throttle), edit(2, throttle));
    const sendAgain = await flush();
    await pause(1_100);
    await sendAgain();
    await write(edit(3, throttle));
    await flush();

    expect(await payloads()).toEqual([1, 3]);
  });

  it("leaves a key without a window to the queue's window", async () => {
    await client().queues.patch(queue, { dedupWindowMs: 0 });
    await write(edit(1, {}), edit(1, {}));
    const sendAgain = await flush();
    await sendAgain();

    expect(await payloads()).toEqual([1, 1]);
  });

  it('stores the rows of 0.12.0 and of plain SQL once, in a queue without a window', async () => {
    await client().queues.patch(queue, { dedupWindowMs: 0 });
    const texts = [
      '{"payload":1,"dedupKey":"outbox-01a2ce8b-d400-7f43-9a57-3f1f2c8e7d11","dedupWindowMs":2592000000}',
      '{"dedupKey":"remind-7","dedupWindowMs":2592000000,"payload":2}',
      task('sql', { payload: 3 }),
      task('sql', { payload: 4, dedupWindowMs: 1 }),
      keyedTask('sql', { payload: 5 }),
      keyedTask('sql', { payload: 6, outboxWindowMs: 1 }),
    ];
    const rows = texts.map((text) => [queue, queue, text]);
    // The second copy of a row is what a relay finds if it was killed before its deletion.
    for (let copies = 0; copies < 2; copies += 1) {
      await sql(insertOf(shop().driver, rows));
      await flush();
    }

    expect(await payloads()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('writes 20,000 tasks in one call, in order and within the transaction', async () => {
    const tasks = Array.from({ length: 20_000 }, (_, payload) => ({
      payload,
      threadId: `${queue}-${payload % 99}`,
    }));
    await inTransaction(
      (connection) => outbox().enqueueBatch(connection, queue, tasks.slice(0, 1_001)),
      'ROLLBACK',
    );
    await inTransaction((connection) => outbox().enqueueBatch(connection, queue, tasks));
    const rows = await sql('SELECT task FROM spool_outbox ORDER BY id');
    await Promise.all([1, 2].map(() => outbox().relay({ client: client() }).flush()));

    expect(rows.map((row) => JSON.parse(row.task).payload)).toEqual(tasks.map(({ payload }) => payload));
    expect((await client().queues.get(queue)).counts).toMatchObject({ ready: 99, waiting: 19_901 });
  }, 120_000);

  it('writes more bytes than fit into one packet, with characters that need escaping', async () => {
    await write(...Array.from({ length: 80 }, () => ({ payload: "'".repeat(260_000) })));

    expect(await outbox().status()).toMatchObject({ pending: 80 });
  });

  const prismaOn = (connection) => {
    const run = async (text: string, ...values: unknown[]) =>
      kind === 'postgres'
        ? (await connection.query(text, values)).rows
        : (await connection.execute(text, values))[0];
    return { $queryRawUnsafe: run, $executeRawUnsafe: run };
  };

  it('writes many tasks through a library that prepares each statement', async () => {
    await inTransaction((connection) => {
      const prisma = prismaOn(connection);
      const tasks = [{ payload: 'Why? $1' }, edit(2, {}), { payload: 3, threadId: null }];
      return new Outbox(prismaDriver(prisma, shop().driver.dialect)).enqueueBatch(prisma, queue, tasks);
    });
    await flush();

    expect(await payloads()).toEqual(['Why? $1', 2, 3]);
  });

  it('refuses a connection before its BEGIN and after its COMMIT, but not while a BEGIN is on its way', async () => {
    const connection = await shop().connect();
    const enqueue = () => outbox().enqueue(connection, queue, { payload: 1 });
    await expect(enqueue()).rejects.toThrow('a connection without a transaction');
    await Promise.all([connection.query('BEGIN'), enqueue()]);
    await Promise.all([enqueue(), connection.query('ROLLBACK')]);
    await connection.query('BEGIN');
    await connection.query('COMMIT');
    await expect(enqueue()).rejects.toThrow('a connection without a transaction');
    connection.release();

    expect(await outbox().status()).toMatchObject({ pending: 0 });
  });

  it('relays a full page with a large task through such a library, past an open transaction', async () => {
    const tasks = Array.from({ length: 1_050 }, (_, index) => ({
      payload: 'x'.repeat(index === 7 ? 20_000 : 1),
    }));
    await write(...tasks);
    await inTransaction(async (open) => {
      await outbox().enqueue(open, queue, { payload: 'late' });
      await write(...tasks);
      const connection = await shop().connect();
      // The default of these MySQL servers would show the open row.
      if (kind !== 'postgres')
        await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
      const preparing = new Outbox(prismaDriver(prismaOn(connection), shop().driver.dialect));
      await preparing
        .relay({ client: client() })
        .flush()
        .finally(() => connection.release());
    });

    expect(await outbox().status()).toMatchObject({ pending: 1 });
    expect((await client().queues.get(queue)).counts).toMatchObject({ ready: 2_100 });
  });
});
