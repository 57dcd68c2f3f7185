// @slow It starts database servers, and kills relays.
// @builds @spool/cli
import type { IncomingMessage } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { Outbox } from '@spool/client/outbox';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import {
  insertOf,
  keyedTask,
  malformed,
  needingThread,
  sentWindows,
  task,
  type Row,
} from '@spool/test-bed/support/outbox-rows.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, builtJava, classpathOf, quickStart } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { expectNewestVersions } from './support/outbox-versions.js';

beforeAll(() => builtJava(), buildTimeoutMs);
const spool = setUpSpool({ atEnd: expectConsistent });
const start = setUpProcesses();
const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey, json: 'text' });

/** Without a window of its own: only the relay's window prevents duplicates. */
const makeQueue = async (name = freshName('queue')) =>
  (await client().queues.put(name, { dedupWindowMs: 0 })).name;

const typesIn = async (threadId: string) => {
  const types = [];
  for await (const { type } of client().tasks.list({ threadId, limit: 200 })) types.unshift(type);
  return types;
};

/** Returns the status of a gateway's page, or passes the request on. */
type Gate = (
  request: string,
  forward: () => Promise<IncomingMessage>,
) => Promise<IncomingMessage | number> | number;
let gate: Gate;

const gateway = forAllTests(
  () =>
    startHttpProxy(spool.url, async ({ path, body, response, forward, send }) => {
      const answer = await gate(`${path} ${body.toString()}`, forward);
      if (typeof answer === 'number')
        response.writeHead(answer).end(answer === 201 ? '{"tasks":[]}' : '<html>');
      else send(answer);
    }),
  async ({ close }) => close(),
);

/** Passes requests on, and lists the number of tasks in each batch. A batch that `isBarred` gets a 502. */
const watchBatches = (isBarred = (_request: string) => false): number[] => {
  const sizes: number[] = [];
  gate = (request, forward) => {
    if (isBarred(request)) return 502;
    const size = request.split('"payload"').length - 1;
    if (size > 0) sizes.push(size);
    return forward();
  };
  return sizes;
};

const rowsOf = (length: number, rowAt: (index: number) => Row) =>
  Array.from({ length }, (_, index) => rowAt(index));

describe.each(shopKinds)('The Java outbox on %s', (kind) => {
  const shop = forAllTests(
    () => startShopServer(kind),
    (server) => server.close(),
  );
  const sql = (statement: string) => shop().driver.read(statement);
  const insert = (...rows: Row[]) => sql(insertOf(shop().driver, rows));
  const outbox = () => new Outbox(shop().driver);
  const codes = async () => (await outbox().refused()).map(({ refusal }) => refusal.split(':')[0]);
  const address = () => shop().url.replace(/^.*@localhost/, '127.0.0.1');
  const startProgram = (name: string, url: string, queues: string[]) =>
    start(
      [
        'java',
        ...quickStart,
        '-cp',
        classpathOf('spool-spring-boot-starter'),
        `dev.spool.spring.${name}`,
        ...queues,
      ],
      {
        JDBC_URL: `jdbc:${kind === 'postgres' ? 'postgresql' : kind}://${address()}?user=root&useServerPrepStmts=true&cachePrepStmts=true`,
        SPOOL_URL: url,
        SPOOL_API_KEY: spool.apiKey,
      },
    );
  const startJava = (url: string, ...queues: string[]) => startProgram('RelayProgram', url, queues);
  const startNode = (url: string) =>
    start([process.execPath, inRepository('apps/cli/bin/spool.js'), 'relay', '--poll', '10ms'], {
      SPOOL_OUTBOX_DATABASE_URL: `${shop().driver.dialect}://root@${address()}`,
      SPOOL_URL: url,
      SPOOL_API_KEY: spool.apiKey,
    });
  const untilPending = (relay: ReturnType<typeof start>, count: number) =>
    relay.until(`${count} rows`, async () => (await outbox().status()).pending === count);
  const relays = [
    ['Java', startJava],
    ['spool relay', startNode],
  ] as const;
  /** Runs `work` while a transaction with these rows is open, and then commits it. */
  const besideOpenRows = async (rows: Row[], work: () => Promise<unknown>) => {
    const open = await shop().connect();
    try {
      for (const statement of ['BEGIN', insertOf(shop().driver, rows)]) await open.query(statement);
      await work();
    } finally {
      await open.query('COMMIT');
      open.release();
    }
  };
  /** These MySQL servers also count a row that is not committed. */
  const countOfOpenRow = Number(kind !== 'postgres');
  let queue: string;

  beforeEach(async () => {
    queue = await makeQueue();
    await sql('DROP TABLE IF EXISTS spool_outbox');
  });

  it('sends committed rows exactly, and refuses the rows that spool relay refuses', async () => {
    const relay = startJava(spool.url, queue);
    await relay.untilPrinted('Relaying 1');
    await untilPending(relay, 0);
    expect((await client().tasks.dequeue(queue, { workerId: 'w', max: 2 })).tasks).toMatchObject([
      { threadId: `${queue}🚚`, payload: { text: '[9007199254740993,19.90,"🚚"]' } },
    ]);

    const notUtf8: Row[] = kind === 'postgres' ? [] : [[queue, Buffer.from([0xff]), task('x')]];
    await besideOpenRows([[queue, queue, task('late')]], async () => {
      await insert(
        ...malformed.flatMap(([, text, name = queue], index): Row[] => [
          [queue, `${queue}-${index}`, task('before')],
          [name, `${queue}-${index}`, text],
          [queue, `${queue}-${index}`, task('behind')],
          [queue, queue, ` {\n"priority" : 5 , "threadId" : null ,${task(String(index)).slice(1)} `],
        ]),
        ...notUtf8,
      );
      await untilPending(relay, 2 * malformed.length + notUtf8.length + countOfOpenRow);
    });
    await untilPending(relay, 2 * malformed.length + notUtf8.length);

    expect(await codes()).toEqual([
      ...malformed.map(([code]) => code),
      ...notUtf8.map(() => 'invalid_encoding'),
    ]);
    expect(await typesIn(queue)).toEqual([...Object.keys(malformed), 'late']);
    for (const index of malformed.keys()) expect(await typesIn(`${queue}-${index}`)).toEqual(['before']);
    expect(await relay.end()).not.toContain('card 4111');
  });

  it('debounces, throttles for a second, and writes many tasks in their order', async () => {
    await startProgram('WriterProgram', spool.url, [queue]).untilPrinted('Written');
    await expectNewestVersions(new SpoolClient({ url: spool.url, apiKey: spool.apiKey }), queue);
  });

  it("raises only the window of a row's identity, and refuses a mode without a thread", async () => {
    await client().queues.patch(queue, { dedupWindowMs: 5_000 });
    await outbox().createTable();
    await insert(
      ...needingThread.map((text): Row => [queue, null, text]),
      ...sentWindows.map(([text]): Row => [queue, queue, text]),
    );
    const sent: Record<string, unknown>[] = [];
    gate = (request, forward) => {
      if (request.includes('/tasks/batch {'))
        sent.push(...JSON.parse(request.slice(request.indexOf('{'))).tasks);
      return forward();
    };
    await untilPending(startJava(gateway().url, '--short-window'), needingThread.length);

    expect(await codes()).toEqual(needingThread.map(() => 'invalid_dedup_mode'));
    expect(sent.map(({ dedupWindowMs, outboxWindowMs }) => ({ dedupWindowMs, outboxWindowMs }))).toEqual(
      sentWindows.map(([, windows]) => windows),
    );
  });

  it('keeps each row once and in order beside spool relay, with refused rows and kills', async () => {
    const [other, absent, named] = [await makeQueue(), freshName('absent'), `${queue}: ü`];
    const threads = ['a', 'A', 'ä'].map((name) => `${queue}-${name}`);
    const types = Array.from({ length: 80 }, (_, index) => String(index));
    await outbox().createTable();
    await insert(
      [absent, queue, task('refused')],
      [queue, null, task('torn', { threadId: named })],
      ...[queue, named].map((thread): Row => [queue, thread, task('behind')]),
    );
    const write = (some: string[]) =>
      insert(
        ...some.flatMap((type) =>
          threads.map((thread): Row => [Number(type) % 7 ? queue : other, thread, task(type)]),
        ),
      );
    await write(types.slice(0, 40));
    for (const startRelay of [startJava, startNode]) {
      const victim = startRelay(gateway().url);
      let stored = 0;
      // The kill comes when Spool has a batch whose rows are still in the table.
      gate = async (_request, forward) => {
        const answer = await forward();
        if (Number(answer.statusCode) < 300 && (stored += 1) === 2) await victim.end();
        return answer;
      };
      await victim.until('the kill', () => stored === 2);
    }
    const both = [startJava(spool.url), startNode(spool.url)];
    await Promise.all(both.map((relay) => relay.untilPrinted('Relaying')));
    for (const type of types.slice(40)) await write([type]);
    await untilPending(both[0], 4);

    for (const thread of threads) expect(await typesIn(thread)).toEqual(types);
    expect(await codes()).toEqual(['queue_not_found', 'thread_mismatch']);
    expect([await typesIn(queue), await typesIn(named)]).toEqual([[], []]);

    await both[1].end();
    await makeQueue(absent);
    await sql(`UPDATE spool_outbox SET thread_id = COALESCE(thread_id, '${named}'), retry_at_ms = 1`);
    await untilPending(both[0], 0);
    expect([await typesIn(queue), await typesIn(named)]).toEqual([
      ['refused', 'behind'],
      ['torn', 'behind'],
    ]);
  });

  it.each(relays)(
    'holds back only the rows of a full queue and their threads, with %s',
    async (_name, startRelay) => {
      const { name: full } = await client().queues.put(queue.toUpperCase(), { limits: { maxLive: 1 } });
      await client().tasks.enqueue(full, { payload: 0 });
      await outbox().createTable();
      const threads = [`${queue}-near`, `${queue}-far`];
      for (const [index, thread] of threads.entries())
        await insert(
          ...Array.from({ length: 1 + 2_010 * index }, (): Row => [full, null, task('flood')]),
          [queue, thread, task('a')],
          [full, thread, task('b')],
          [queue, thread, task('c')],
        );
      const relay = startRelay(spool.url);
      await untilPending(relay, 2_016);
      for (const thread of threads) expect(await typesIn(thread)).toEqual(['a']);
      expect(await codes()).toEqual(['queue_full']);

      await client().queues.patch(full, { limits: null });
      await untilPending(relay, 0);
      for (const thread of threads) expect(await typesIn(thread)).toEqual(['a', 'b', 'c']);
      expect((await client().queues.get(full)).counts).toMatchObject({ ready: 2_013, waiting: 2 });
    },
  );

  it.each(relays)(
    'tries a full queue again while other rows keep coming, with %s',
    async (_name, startRelay) => {
      const { name: full } = await client().queues.put(freshName('full'), { limits: { maxLive: 1 } });
      await client().tasks.enqueue(full, { payload: 0 });
      await outbox().createTable();
      const page = () => Array.from({ length: 2_000 }, (): Row => [queue, null, task('busy')]);
      await insert([full, full, task('a')], [full, full, task('b')], ...page(), ...page());
      gate = async (request, forward) => {
        const answer = await forward();
        if (request.includes('busy')) {
          await Promise.all([insert(...page()), client().queues.patch(full, { limits: null }), pause(100)]);
        }
        return answer;
      };
      const relay = startRelay(gateway().url);
      await relay.until('the retry', async () => (await typesIn(full)).length === 2);
      await relay.end();
      gate = () => 503;

      expect(await typesIn(full)).toEqual(['a', 'b']);
    },
  );

  describe.each(relays)('The pages of %s', (_name, startRelay) => {
    beforeEach(() => outbox().createTable());

    it('have 2,000 rows, send up to 100 of a queue together, and wait for no open transaction', async () => {
      const queues = [await makeQueue(), queue, queue, queue];
      const rows = rowsOf(2_004, (index) => [
        queues[index % 4],
        `${queue}-${index % 8}`,
        task(String(index)),
      ]);
      const sizes = watchBatches();
      let relay: ReturnType<typeof start>;
      await insert(...rows.slice(0, 500));
      await besideOpenRows([[queue, null, task('late')]], async () => {
        await insert(...rows.slice(500));
        relay = startRelay(gateway().url);
        await untilPending(relay, countOfOpenRow);
      });
      await untilPending(relay, 0);

      expect(sizes).toEqual([...Array(20).fill(100), 1, 3, 1]);
      expect(await typesIn(`${queue}-1`)).toEqual(
        Array.from({ length: 251 }, (_, index) => String(8 * index + 1)),
      );
    });

    it('end before the row that exceeds 8 MiB, even if later rows would fit', async () => {
      const types = ['0', '1', '2', '3', '4', '5'];
      for (const type of types) await insert([queue, queue, task(type).padEnd(type === '5' ? 0 : 2_000_000)]);
      const sizes = watchBatches();
      await untilPending(startRelay(gateway().url), 0);

      expect(sizes).toEqual([4, 2]);
      expect(await typesIn(queue)).toEqual(types);
    });

    it('lose their confirmed rows when a later batch fails', async () => {
      const barred = await makeQueue();
      await insert([queue, queue, task('a')], [barred, queue, task('b')], [queue, queue, task('c')]);
      const sizes = watchBatches((request) => request.includes(barred));
      await untilPending(startRelay(gateway().url), 2);

      expect(sizes).toEqual([1]);
      expect(await typesIn(queue)).toEqual(['a']);
    });

    it('resend only the batch of a refused row, and hold back only its thread', async () => {
      await insert(
        ...rowsOf(1_000, (index) => [
          queue,
          index % 250 === 0 ? queue : null,
          task(String(index), index === 500 ? { priority: -1 } : {}),
        ]),
      );
      const sizes = watchBatches();
      await untilPending(startRelay(gateway().url), 2);

      expect(sizes).toEqual([...Array(6).fill(100), ...Array(100).fill(1), 100, 99, 100, 100]);
      expect(await typesIn(queue)).toEqual(['0', '250']);
    });
  });

  it('keeps the newest debounced payloads, with two relays on pages for several queues', async () => {
    const queues = [queue, await makeQueue(), await makeQueue()];
    const debounce = { dedupMode: 'debounce', delayMs: 600_000, dedupWindowMs: 600_000 };
    await outbox().createTable();
    const both = [startJava(spool.url), startNode(spool.url)];
    await Promise.all(both.map((relay) => relay.untilPrinted('Relaying')));
    await besideOpenRows([[queue, null, task('late')]], async () => {
      await insert(
        ...rowsOf(2_400, (index) => [
          queues[index % 3],
          `${queue}-${index % 30}`,
          keyedTask('edit', { ...debounce, dedupKey: `record-${index % 30}`, payload: index }),
        ]),
      );
      await untilPending(both[0], countOfOpenRow);
    });

    for (let record = 0; record < 30; record += 1) {
      const { items } = await client().tasks.list({ threadId: `${queue}-${record}` });
      const tasks = await Promise.all(items.map(({ id }) => client().tasks.get(id)));
      expect(tasks).toMatchObject([{ payload: { text: String(2_370 + record) } }]);
    }
    for (const relay of both) expect(await relay.end()).not.toContain('failed');
  });

  if (kind !== 'postgres')
    it('leaves no prepared statements on the server, and warns of a row in another database', async () => {
      const prepared = async () =>
        Number((await sql(`SHOW GLOBAL STATUS LIKE 'Prepared_stmt_count'`))[0].Value);
      await sql('CREATE DATABASE tenant');
      await sql(outbox().tableDefinition.replace('spool_outbox', 'tenant.spool_outbox'));
      const relay = startJava(spool.url, queue);
      await relay.untilPrinted('Relaying 1');
      await untilPending(relay, 0);
      const before = await prepared();
      for (let rows = 0; rows < 10; rows += 1) {
        await insert([queue, null, task('x')]);
        await untilPending(relay, 0);
      }
      expect(await prepared()).toBeLessThanOrEqual(before);

      expect(await relay.end()).not.toContain('A task is written');
      await insert([queue, null, task('x')]);
      const writer = startJava(spool.url, '--tenant');
      await writer.untilPrinted('A task is written to the database tenant, but the relay');
    });

  it('names the threads behind refused rows', async () => {
    await outbox().createTable();
    const remind = (payload: number) =>
      task('remind', { dedupKey: 'remind-7', dedupWindowMs: 1_000, payload });
    await insert(
      [queue, 'ann', remind(1)],
      [queue, 'ann', remind(2)],
      [queue, null, task('torn', { threadId: 'bob' })],
    );
    const relay = startJava(spool.url);
    await relay.until('the refusals', async () => (await codes()).length === 2);
    await relay.end();

    await startJava(spool.url).untilPrinted(
      'count=2, threads=[BlockedThread[threadId=ann, rowId=2, code=dedup_conflict, advice=Give the row a key of its own, or drop its task with: DELETE FROM spool_outbox WHERE id = 2], BlockedThread[threadId=bob, rowId=3',
    );
  });

  it('marks a row that a gateway refuses, and none in an outage', async () => {
    const closed = await makeQueue();
    await outbox().createTable();
    await insert(
      [closed, closed, task('first')],
      [queue, closed, task('second')],
      [queue, null, task('forbidden')],
      [queue, queue, task('free')],
    );
    const outages = [502, 502, 201, 201];
    let isClosed = true;
    gate = (request, forward) =>
      outages.shift() ??
      (request.includes('forbidden') || (isClosed && request.includes(`/${closed}/`)) ? 403 : forward());
    const relay = startJava(gateway().url);
    await untilPending(relay, 3);
    expect([await typesIn(queue), await typesIn(closed)]).toEqual([['free'], []]);

    isClosed = false;
    await untilPending(relay, 1);
    expect(await typesIn(closed)).toEqual(['first', 'second']);
    expect(await outbox().refused()).toMatchObject([{ task: { type: 'forbidden' } }]);
  });
});
