// @nightly It sends thousands of requests.
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { createConnection } from 'mysql2/promise';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent, readCounter } from '@spool/test-bed/support/consistency.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { freshName, type TestSibling } from '@spool/test-bed/support/spool.js';
import { withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { hourMs, idsOf, noBackoff, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { QueueBookmark } from '../../../src/store/bookmarks/bookmarks.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { type Database, withDatabase } from '../../../src/database/database.js';
import { findOldestTransaction } from '../../../src/database/server/open-transactions.js';
import { MoveBookmarks } from '../../../src/features/bookmarks/move-bookmarks.job.js';
import { PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { indexStart } from '../../../src/store/claim/ready-index.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const none = indexStart.map(() => Infinity);
const at = (msAgo: number): string => new Date(Date.now() - msAgo).toISOString();

const idOfQueue = async (database: Database, name: string): Promise<number> =>
  (await database.read((sql) => findQueue(sql, name)))?.id ?? 0;

/** Gives a queue the bookmark that it gets when its index is slow and has no due task. */
const setBookmark = ({ bookmarks }: TaskTransactions, queueId: number): void => {
  const bookmark = new QueueBookmark();
  bookmark.swept(none, performance.now() + hourMs);
  bookmark.moveUp(none, Date.now() - 1_000);
  bookmarks.byQueue.set(queueId, bookmark);
};

describe('A replica with a bookmark', () => {
  const store = setUpStore();
  const lineStart = async (): Promise<number | undefined> => {
    const [row] = await store.database.read((sql) =>
      sql.rows<{ line_start: Date }>('SELECT line_start FROM threads WHERE line_decisions = decisions'),
    );
    return row?.line_start.getTime();
  };

  beforeEach(async () => {
    await store.empty();
    setBookmark(store.transactions, await idOfQueue(store.database, 'orders'));
  });
  afterEach(() => expectConsistent(store));

  it('finds its own tasks before the bookmark at once, and in their order', async () => {
    const [fresh, old, older] = await store.enqueue([{}, { scheduledAtMs: 2_000 }, { scheduledAtMs: 0 }]);
    expect(idsOf(await store.take(5))).toEqual([older, old, fresh]);
  });

  it('finds a task before the bookmark that it did not commit, once it has swept', async () => {
    const [id] = await store.enqueue([{ scheduledAtMs: Date.now() + hourMs }]);
    await store.byHand('UPDATE tasks SET scheduled_at = ?, ready_at = ?', [new Date(5), new Date(5)]);
    expect(await store.take(5)).toEqual([]);
    await new MoveBookmarks(store.database, store.transactions).run();
    expect(idsOf(await store.take(5))).toEqual([id]);
  });

  it('leaves no stopper behind, and uses up no id', async () => {
    const [first] = await store.enqueue([{}]);
    await store.take(5);
    const [second] = await store.enqueue([{}]);
    const rows = await store.database.read((sql) =>
      sql.rows<{ id: string }>('SELECT id FROM tasks ORDER BY id'),
    );
    expect(idsOf(rows)).toEqual([first, second]);
    expect(Number(second) - Number(first)).toBe(1);
  });

  it('moves the start of a line up with each head, and back for an earlier arrival', async () => {
    const members = [1_000, 2_000, 3_000].map((scheduledAtMs) => ({ thread: 't', scheduledAtMs }));
    const [first = '', second = '', third] = await store.enqueue(members);
    expect(await lineStart()).toBe(1_000);
    await store.take(1);
    expect(await store.complete([first])).toEqual([second]);
    expect(await lineStart()).toBe(2_000);
    await store.take(1);
    const [early = ''] = await store.enqueue([{ thread: 't', scheduledAtMs: 500 }]);
    expect(await lineStart()).toBe(500);
    expect(await store.complete([second])).toEqual([early]);
    await store.take(1);
    expect(await store.complete([early])).toEqual([third]);
  });

  it('does not trust the start of a line after a decision that has not stored it', async () => {
    const members = [1_000, 2_000, 3_000].map((scheduledAtMs) => ({ thread: 't', scheduledAtMs }));
    const [first = '', , third] = await store.enqueue(members);
    await store.take(1);
    await store.byHand('UPDATE tasks SET scheduled_at = ? WHERE id = ?', [new Date(10), third]);
    await store.byHand('UPDATE threads SET decisions = decisions + 1');
    expect(await store.complete([first])).toEqual([third]);
    expect(await lineStart()).toBe(10);
  });

  it('promotes the successors of more threads than one statement reads', async () => {
    const threads = Array.from({ length: 130 }, (_, index) => ({ thread: `thread-${index}` }));
    const heads = await store.enqueue([...threads, { thread: 'alone' }]);
    const successors = await store.enqueue(threads);
    await store.take(200);
    expect(await store.complete(heads)).toEqual([...successors, undefined]);
  });
});

describe('Two replicas with bookmarks', () => {
  const { spool, sibling, here, elsewhere } = setUpReplicas();
  const transactionsOf = ({ application }: Pick<TestSibling, 'application'>) =>
    application.app.get(TaskTransactions);

  const bookmarkedQueue = async (configuration: Parameters<typeof here.makeQueue>[0] = {}) => {
    const queue = await here.makeQueue(configuration);
    const id = await idOfQueue(spool.database, queue);
    for (const replica of [spool, sibling]) setBookmark(transactionsOf(replica), id);
    return queue;
  };

  it.each([
    ['a new task', {}, {}],
    ['a task with an old time', { scheduledAt: at(hourMs) }, {}],
    ['an urgent task of a type', { scheduledAt: at(hourMs), priority: 0, type: 'mail' }, { types: ['mail'] }],
  ])('hand %s to a caller that waits at the other replica', async (_, task, request) => {
    const queue = await bookmarkedQueue();
    const waiting = elsewhere.dequeue(queue, { waitMs: 20_000, ...request });
    const { id } = await here.enqueue(queue, task);
    expect(idsOf(await waiting)).toEqual([id]);
  });

  it.each([1, 3, 200])('hand a task behind a backlog to a caller for %i types', async (count) => {
    const queue = await bookmarkedQueue();
    const types = Array.from({ length: count }, (_, index) => `type-${index}`);
    await here.enqueueBatch(queue, repeat(200, { type: 'report' }));
    const waiting = elsewhere.dequeue(queue, { waitMs: 20_000, max: 200, types });
    const tasks = await here.enqueueBatch(
      queue,
      types.toReversed().map((type) => ({ type })),
    );
    expect(idsOf(await waiting)).toEqual(idsOf(tasks));
  });

  it.each(['mail', null])('move the bookmark of the type %s past a backlog, and back', async (type) => {
    const queue = await bookmarkedQueue();
    const queueId = await idOfQueue(spool.database, queue);
    const { bookmarks } = transactionsOf(spool);
    const [request, task] = [{ types: [type] }, { type: type ?? undefined }];
    await here.enqueueBatch(queue, repeat(200, { type: 'report', scheduledAt: at(hourMs) }));
    const ofType = await eventually('a bookmark of the type', async () => {
      expect(await here.dequeue(queue, request)).toEqual([]);
      return bookmarks.byQueue.get(queueId).byType.get(type) ?? null;
    });
    for (const [replica, waitMs] of [
      [here, 0],
      [elsewhere, 20_000],
    ]) {
      ofType.swept(none, performance.now());
      ofType.stay();
      ofType.moveUp(none, Date.now());
      expect(Math.min(...bookmarks.ofType(queueId, type, indexStart))).toBeGreaterThan(
        Date.now() - hourMs / 2,
      );
      const { id } = await replica.enqueue(queue, { scheduledAt: at(hourMs), ...task });
      expect(idsOf(await here.dequeue(queue, { waitMs, ...request }))).toEqual([id]);
    }
  });

  it('keep the order of a thread through a retry, a hold and an arrival at the other replica', async () => {
    const queue = await bookmarkedQueue({ retryOrder: 'block', backoff: noBackoff });
    const threadId = freshName('thread');
    const [first, second] = await here.enqueueBatch(queue, repeat(2, { threadId, scheduledAt: at(hourMs) }));
    await here.fail([await here.takeOne(queue)]);
    await here.command(threadId, 'hold', { reason: 'a look' });
    const early = await elsewhere.enqueue(queue, { threadId, scheduledAt: at(2 * hourMs) });
    await here.command(threadId, 'release');
    const order = [];
    for (let count = 0; count < 3; count += 1) {
      const task = await here.takeOne(queue, { waitMs: 20_000 });
      order.push(task.id);
      await here.complete([task]);
    }
    expect(order).toEqual([first?.id, early.id, second?.id]);
  });

  it('reserve the members of a thread, and claim a successor in an exchange', async () => {
    const queue = await bookmarkedQueue({ lookahead: 10 });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(4, { threadId: freshName('thread') })));
    const { id, leaseToken } = await here.takeOne(queue);
    const request = { workerId: 'worker-1', max: 1, lookahead: 10 };
    const [next] = (await here.exchange(queue, { complete: [{ id, leaseToken }], dequeue: request })).tasks;
    expect([next?.id, ...idsOf(next?.reservation ?? [])]).toEqual(ids.slice(1));
  });

  it('prune the commit markers that have just become old', async () => {
    await bookmarkedQueue();
    const job = spool.application.app.get(PruneHousekeeping);
    await job.run();
    const database = withoutRecording(spool.database);
    const insert = 'INSERT INTO transaction_marks (mark, made_at) VALUES (?, NOW(3) - INTERVAL ? SECOND)';
    const [old, needed] = [Buffer.alloc(16, 1), Buffer.alloc(16, 2)];
    await database.write((sql) =>
      Promise.all([sql.change(insert, [old, 601]), sql.change(insert, [needed, 500])]),
    );
    await job.run();
    const select = 'SELECT mark FROM transaction_marks WHERE mark IN (?)';
    expect(await database.read((sql) => sql.rows(select, [[old, needed]]))).toEqual([{ mark: needed }]);
  });

  it('park the heads whose key is at its limit', async () => {
    const queue = await bookmarkedQueue();
    const [first, , other] = await here.enqueueBatch(queue, [
      ...repeat(2, { limitKey: 'a' }),
      { limitKey: 'b' },
    ]);
    await here.putQueue(queue, { limits: { perKey: { maxInProgress: 1 } } });
    expect(idsOf(await here.dequeue(queue, { max: 3 }))).toEqual([first?.id, other?.id]);
  });
});

describe('An open snapshot', () => {
  const { spool, here } = setUpReplicas();
  const digits = '(SELECT 0 AS n UNION SELECT 1 UNION SELECT 2 UNION SELECT 3 UNION SELECT 4 UNION SELECT 5)';
  const numbers = ['a', 'b', 'c', 'd', 'e', 'f'].map((alias) => `${digits} ${alias}`).join(', ');
  const number = ['a', 'b', 'c', 'd', 'e', 'f']
    .map((alias, place) => `${alias}.n * ${6 ** place}`)
    .join(' + ');

  /** Leaves the deleted entries of 46,656 tasks in a queue, and of as many leases. */
  const passTasks = (queueId: number) =>
    withoutRecording(spool.database).write(async (sql) => {
      await sql.change(
        `INSERT INTO tasks (queue_id, ready_at, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes)
         SELECT /* scan: a test */ ?, NOW(3) - INTERVAL 1 HOUR, 0, 1, NOW(3), NOW(3), '0', 1 FROM ${numbers}`,
        [queueId],
      );
      await sql.change('DELETE /* scan: a test */ FROM tasks');
      await sql.change(
        `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
         SELECT /* scan: a test */ UNHEX(LPAD(HEX(1e9 + ${number}), 32, '0')), 0, 0, '', NOW(3), NOW(3) - INTERVAL 1 HOUR
         FROM ${numbers}`,
      );
      await sql.change('DELETE /* scan: a test */ FROM leases');
    });

  it('gives the queue and its neighbour a bookmark and a problem, and leases still lapse', async () => {
    const queues = [await here.makeQueue(), await here.makeQueue({ backoff: noBackoff })];
    const [, busy = ''] = queues;
    const snapshot = await createConnection({ uri: spool.databaseUrl });
    try {
      await snapshot.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
      await snapshot.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
      await snapshot.query('SELECT id FROM queues');
      await passTasks(await idOfQueue(spool.database, busy));
      const { problemsOf, alertsOf } = problemReadsOf(spool);
      for (const queue of queues) {
        const problem = await eventually(`a problem of ${queue}`, async () => {
          await Promise.all(queues.map((one) => here.dequeue(one)));
          return (await problemsOf(queue, 20_000)).find(({ kind }) => kind === 'old-snapshot') ?? null;
        });
        expect(problem).toMatchObject({ severity: 'info', numbers: { readMs: expect.any(Number) } });
      }
      expect(await alertsOf(busy, 20_000)).toEqual([]);
      expect(await alertsOf(busy, 16 * 60_000)).toMatchObject([
        { kind: 'old-snapshot', severity: 'warning' },
      ]);
      const { id } = await here.enqueue(busy);
      await here.takeOne(busy, { keepaliveTimeoutMs: 1_000 });
      expect(await here.takeOne(busy, { waitMs: 20_000 })).toMatchObject({ id, attempt: 2 });
      await until(
        'a counted read',
        async () => (await readCounter(spool, 'spool_bookmarked_reads_total')) > 0,
      );
      const oldest = await eventually('the oldest transaction', () =>
        findOldestTransaction(spool.database, Date.now(), 0),
      );
      // Another test on this server may have an older transaction.
      expect(Date.now() - oldest.startedAtMs).toBeLessThan(hourMs / 4);
    } finally {
      await snapshot.end();
    }
  }, 90_000);

  it('is not named by a session without the privilege, also just after a grant', async () => {
    const url = new URL(spool.databaseUrl);
    const user = url.pathname.slice(1);
    const admin = await createConnection({ uri: spool.databaseUrl });
    await admin.query(`CREATE USER ${user}@'127.0.0.1' IDENTIFIED BY 'a password'`);
    try {
      await admin.query(`GRANT ALL ON ${user}.* TO ${user}@'127.0.0.1'`);
      Object.assign(url, { username: user, password: 'a password' });
      await withDatabase({ url: url.href }, async (database) => {
        expect(await findOldestTransaction(database, Date.now(), 0)).toBeNull();
        await admin.query(`GRANT PROCESS ON *.* TO ${user}@'127.0.0.1'`);
        expect(await findOldestTransaction(database, Date.now(), 0)).toBeNull();
      });
    } finally {
      await admin.query(`DROP USER ${user}@'127.0.0.1'`);
      await admin.end();
    }
  });
});
