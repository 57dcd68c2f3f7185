// @nightly It fills the tables with 100,000 tasks.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { pageOf, searchedPageOf, suggestions, taskSummary, threadHistory } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, countRows, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { numbers } from '@spool/test-bed/support/filled-tables.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { SpanIds } from '../../../src/features/search/span-ids.job.js';
import type { TaskSelection } from '../../../src/store/search/task-conditions.js';
import { searchTasks } from '../../../src/store/search/task-search.js';
import { taskTables } from '../../../src/store/tasks/task-views.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { countReads } from '../../support/query-plan.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const taskCount = 100_000;
const startMs = Date.parse('2026-01-05T00:00:00Z');
/** One task arrives per second. */
const timeOf = (id: number): string => new Date(startMs + id * 1_000).toISOString();
const keyOf = (threadId: string) => Buffer.from(threadKeyOf(0, threadId), 'hex');
const runsOfCustomer = Array.from({ length: 12 }, (_, run) => String(92_003 - run * 8_000));
const queueIds: Record<string, number> = {};

/** The clock was set back by an hour at task 70,000. The rows are consistent only as far as the reads need. */
const fill = (table: string, own: Record<string, string>, which: string) =>
  byHand(
    spool,
    `INSERT INTO ${table} (id, queue_id, thread_key, thread_id, type, attempt, max_attempts, scheduled_at, enqueued_at,
       payload, payload_bytes, ${Object.keys(own).join(', ')})
     SELECT id, IF(id BETWEEN 2000 AND 9000, ?, IF(id % 3 = 0, ?, ?)),
       IF(id % 8000 = 4003, ?, IF(id % 4 = 2 AND id < 60000, ?, UNHEX(LPAD(HEX(id), 32, '8')))), 'some',
       IF(id % 997 = 0, 'rare', 'usual'), 1, 1, at, at, '1', 1, ${Object.values(own).join(', ')}
     FROM (SELECT number + 1 AS id, CAST(? AS DATETIME(3)) + INTERVAL number + 1 - IF(number < 69999, 0, 3600) SECOND AS at
       FROM (${numbers}) n) t WHERE ${which} ORDER BY id`,
    [
      queueIds['nightly'],
      queueIds['mail'],
      queueIds['orders'],
      keyOf('customer'),
      keyOf('hot'),
      new Date(startMs),
    ],
  );

const addSpans = () => spool.application.app.get(SpanIds).run();

beforeAll(async () => {
  await stopJobs(spool.application);
  for (const queue of ['orders', 'mail', 'nightly']) await calls.putQueue(queue);
  await calls.putQueue('own', { threadScope: 'queue' });
  for (const { id, name } of await readRows<{ id: number; name: string }>(
    spool,
    'SELECT id, name FROM queues',
  ))
    queueIds[name] = id;
  await fill('tasks', { ready_at: 'NULL' }, 'id % 10 = 0');
  await fill('dead_tasks', { died_at: 'at', error_message: "'Refused'" }, 'id % 10 = 1');
  // Every seventh task is from before the column `finished_hour`.
  const hour = "IF(id % 7 = 0, 0, TIMESTAMPDIFF(HOUR, '1970-01-01', at))";
  const state = 'IF(id % 10 = 5, 4, 1)';
  await fill('finished_tasks', { state, finished_at: 'at', finished_hour: hour }, 'id % 10 > 1');
  for (const [id, like] of [
    [88_888, 50_010],
    [20_004, 50_020],
  ] as const)
    await byHand(spool, 'UPDATE finished_tasks SET enqueued_at = ? WHERE id = ?', [
      new Date(timeOf(like)),
      id,
    ]);
  const endedJoin = JSON.stringify({ createdAtMs: Date.parse(timeOf(30_005)) });
  await byHand(spool, 'UPDATE finished_tasks SET ended_join = ? WHERE id = 45007', [endedJoin]);
  await readRows(spool, `ALTER TABLE tasks AUTO_INCREMENT = ${taskCount + 1}`);
  for (const table of taskTables) await readRows(spool, `ANALYZE TABLE ${table}`);
  await addSpans();
  await byHand(spool, 'DELETE FROM id_spans WHERE last_id > 95000');
  // When MySQL opens a table, it reads about 75 rows of its own dictionary, and counts them for the session.
  for (const table of await readRows<object>(spool, 'SHOW TABLES'))
    await readRows(spool, `SELECT 1 FROM ${Object.values(table).join('')} LIMIT 0`);
}, 120_000);

/** The answer to a question, and the rows and index entries that the server has read for it. */
const counted = async <Answer>(ask: () => Promise<Answer>) => {
  const readSnapshot = spool.database.readSnapshot.bind(spool.database);
  let rows = 0;
  spool.database.readSnapshot = (work) =>
    readSnapshot(async (sql) => {
      const before = await countReads(sql);
      const result = await work(sql);
      rows += (await countReads(sql)) - before;
      return result;
    });
  const answer = await ask().finally(() => (spool.database.readSnapshot = readSnapshot));
  return { answer, rows };
};

const expectFewRows = async <Answer>(most: number, ask: () => Promise<Answer>): Promise<Answer> => {
  const { answer, rows } = await counted(ask);
  // OceanBase does not count the rows that a session reads.
  const counts = await spool.database.read(async (sql) => sql.serverKind !== 'oceanbase');
  expect(rows > 0).toBe(counts);
  expect(rows).toBeLessThan(most);
  return answer;
};

const list = (path: string) => calls.read(searchedPageOf(taskSummary), path);
const allIds = async (path: string) => idsOf((await calls.pages(pageOf(taskSummary), path)).flat());
const suggest = async (text: string, caller = calls) =>
  (await caller.read(suggestions, `/v1/search/suggestions?text=${text}`)).threads;

const idsWhere = async (condition: string, tables: readonly string[] = taskTables) =>
  idsOf(
    await readRows<{ id: string }>(
      spool,
      `${tables.map((table) => `SELECT id FROM ${table} WHERE ${condition}`).join(' UNION ALL ')} ORDER BY id DESC`,
    ),
  );
const sqlTimeOf = (id: number) => `'${timeOf(id).replace('T', ' ').slice(0, -1)}'`;
const enqueuedIn = (from: number, to: number) =>
  `enqueued_at >= ${sqlTimeOf(from)} AND enqueued_at < ${sqlTimeOf(to)}`;

describe('A thread among many finished tasks', () => {
  it('has its history in one request', async () => {
    const page = await expectFewRows(300, () => calls.read(threadHistory, '/v1/threads/customer/history'));
    expect([page.items.map(({ taskId }) => taskId), page.nextCursor]).toEqual([runsOfCustomer, null]);
  });

  it.each(['/v1/tasks?threadId=customer', '/v1/search?q=thread:customer'])(
    'has its tasks in one request: %s',
    async (path) => {
      const page = await expectFewRows(1_000, () => list(path));
      expect([idsOf(page.items), page.nextCursor]).toEqual([runsOfCustomer, null]);
    },
  );

  it('has the preview of its erasure', async () => {
    const filter = { threadId: 'customer' };
    expect((await expectFewRows(4_000, () => operations.preview({ action: 'erase', filter }))).total).toBe(
      12,
    );
  });

  it('is suggested by its complete id, only to a caller who covers one of its tasks', async () => {
    expect(await expectFewRows(500, () => suggest('customer'))).toEqual([
      { threadId: 'customer', queue: null, size: 0, match: 'prefix' },
    ]);
    expect(await suggest('custome')).toEqual([]);
    expect(await suggest('customer', new TaskCalls(await callerForQueues(spool, ['own'])))).toEqual([]);
  });

  it('pages through thousands of runs of both releases in order, and reads little for a page', async () => {
    const path = '/v1/threads/hot/history?limit=200';
    const { nextCursor } = await expectFewRows(3_000, () => calls.read(threadHistory, path));
    await expectFewRows(3_000, () => calls.read(threadHistory, `${path}&cursor=${nextCursor}`));
    expect(
      (await calls.pages(threadHistory, `${path}&from=${timeOf(50_000)}`)).flat().map(({ taskId }) => taskId),
    ).toEqual(await idsWhere('id % 4 = 2 AND id BETWEEN 50000 AND 60000', ['finished_tasks']));
  });

  it('counts the tasks that ran past its dead task, however long ago', async () => {
    await byHand(spool, 'UPDATE dead_tasks SET thread_key = ? WHERE id = 5001', [keyOf('customer')]);
    const preview = await operations.preview({ action: 'restart', filter: { threadId: 'customer' } });
    await byHand(spool, 'UPDATE dead_tasks SET thread_key = NULL WHERE id = 5001');
    expect([preview.threads.items[0]?.ranPast, preview.lookedBackTo]).toEqual([11, null]);
  });
});

describe('A filter by time', () => {
  it('begins at its time', async () => {
    const page = await expectFewRows(35_000, () => list(`/v1/tasks?queue=orders&to=${timeOf(12_000)}`));
    const expected = await idsWhere(`queue_id = ${queueIds['orders']} AND id < 12000`);
    expect(idsOf(page.items)).toEqual(expected.slice(0, 50));
  });

  it.each([
    ['at the ends of spans', 6_200, 6_300],
    ['whose id is far from its time', 50_000, 50_050],
    ['of the hour that the clock has repeated', 68_000, 68_050],
    ['that is in no span yet', 96_350, 97_000],
  ])('misses no task %s', async (_, from, to) => {
    const expected = await idsWhere(enqueuedIn(from, to));
    expect(expected.length).toBeGreaterThanOrEqual(50);
    expect(await allIds(`/v1/tasks?limit=40&from=${timeOf(from)}&to=${timeOf(to)}`)).toEqual(expected);
    expect(await allIds(`/v1/search?q=from:${timeOf(from)}+until:${timeOf(to)}`)).toEqual(expected);
    const filter = { from: timeOf(from), to: timeOf(to) };
    expect((await operations.preview({ action: 'erase', filter })).total).toBe(expected.length);
    expect((await operations.preview({ action: 'cancel', filter })).total).toBe(
      (await idsWhere(enqueuedIn(from, to), ['tasks'])).length,
    );
  });

  it('R32: lets an erasure find a final task by the time of its join', async () => {
    const filter = { from: timeOf(30_005), to: timeOf(30_006) };
    const { sample = [] } = await expectFewRows(45_000, () =>
      operations.preview({ action: 'erase', filter }),
    );
    expect(sample.map(({ id }) => id)).toEqual(['30005', '45007']);
  });
});

describe('A search that scans', () => {
  it('reads only the finished tasks of its queue', async () => {
    const ids = await expectFewRows(25_000, () => allIds('/v1/tasks?queue=nightly&type=rare'));
    expect(ids).toEqual(await idsWhere("id BETWEEN 2000 AND 9000 AND type = 'rare'"));
  });

  it.each([0, 1, 2, 3, 4, 5, 6, 7])(
    'finds what a plain statement finds, by combination %d of the ways',
    async (mask) => {
      const some = [queueIds['mail'] ?? 0, queueIds['orders'] ?? 0];
      const filters: [Partial<TaskSelection>, string][] = [
        [{ queueIds: some }, `queue_id IN (${some.join(', ')})`],
        [{ threadKeys: [threadKeyOf(0, 'hot')] }, `thread_key = 0x${threadKeyOf(0, 'hot')}`],
        [{ from: Date.parse(timeOf(9_000)), to: Date.parse(timeOf(41_000)) }, enqueuedIn(9_000, 41_000)],
      ];
      for (const state of [undefined, 'CANCELLED'] as const) {
        const chosen = filters.filter((_, bit) => (mask >> bit) % 2 === 1);
        const selection = { queueIds: null, threadKeys: null, type: 'rare', rows: 30, state };
        for (const [filter] of chosen) Object.assign(selection, filter);
        const found: string[] = [];
        const starts: (string | null)[] = [null];
        for (const belowId of starts) {
          const page = await spool.database.readSnapshot((sql) =>
            searchTasks(sql, { ...selection, belowId }),
          );
          found.push(...idsOf(page.rows));
          const next = page.searchedDownTo ?? page.rows[29]?.id;
          if (next !== undefined) starts.push(next);
        }
        const conditions = [
          "type = 'rare'",
          state ? 'id % 10 = 5' : 'TRUE',
          ...chosen.map(([, text]) => text),
        ];
        expect([conditions, found]).toEqual([conditions, await idsWhere(conditions.join(' AND '))]);
      }
    },
  );

  it('says in whole minutes how far back it has looked when its time is over', async () => {
    const selection = { queueIds: null, threadKeys: null, type: 'none', rows: 9, budgetMs: 0 };
    const page = await spool.database.read((sql) => searchTasks(sql, { ...selection, belowId: '3000' }));
    expect(page).toEqual({ rows: [], searchedDownTo: '2376', lookedBackTo: timeOf(2_340) });
  });
});

describe('New tasks', () => {
  it('get the hour of their end in every state, and their thread is suggested with its queue', async () => {
    const made = await calls.enqueueBatch(
      'own',
      [1, 2, 3].map(() => ({ threadId: 'scoped' })),
    );
    await calls.complete([await calls.takeOne('own')]);
    await calls.complete([await calls.takeOne('own')], { result: 1 });
    await calls.fail([await calls.takeOne('own')], { retryable: false });
    expect(await suggest('scoped')).toEqual([{ threadId: 'scoped', queue: 'own', size: 0, match: 'prefix' }]);
    await calls.restart({ ids: idsOf(made.slice(2)) });
    expect(await suggest('scoped')).toEqual([{ threadId: 'scoped', queue: 'own', size: 1, match: 'prefix' }]);
    const rows = await readRows<{ finished_at: Date; finished_hour: number }>(
      spool,
      'SELECT finished_at, finished_hour FROM finished_tasks WHERE id > ?',
      [taskCount],
    );
    expect(rows.map((row) => row.finished_hour - Math.floor(row.finished_at.getTime() / hourMs))).toEqual([
      0, 0, 0,
    ]);
  });
});

it('R32: an erasure by thread finds the tasks from before a change of the thread scope', async () => {
  const queue = await calls.makeQueue({ threadScope: 'queue' });
  await calls.enqueue(queue, { threadId: 'moved' });
  await calls.complete([await calls.takeOne(queue)]);
  await calls.putQueue(queue);
  expect((await operations.preview({ action: 'erase', filter: { threadId: 'moved' } })).total).toBe(1);
});

describe('Spans', () => {
  it('are added by one replica at a time, only behind settled tasks, and go with their last task', async () => {
    await byHand(spool, 'DELETE FROM id_spans WHERE last_id > 90000');
    const other = await holdOpen(spool, 'SELECT 1 FROM id_spans WHERE last_id = 0 FOR UPDATE', []);
    expect(await addSpans()).toBe(0);
    await other.end();
    await byHand(spool, 'UPDATE finished_tasks SET enqueued_at = NOW(3) WHERE id > 99000');
    for (const table of taskTables) await byHand(spool, `DELETE FROM ${table} WHERE id < 13000 AND id <> 1`);
    expect(await addSpans()).toBe(1);
    expect(await countRows(spool, 'id_spans WHERE last_id BETWEEN 1 AND 13000')).toBe(1);
    expect(await allIds(`/v1/tasks?to=${timeOf(13_001)}`)).toEqual(['13000', '1']);
  });
});
