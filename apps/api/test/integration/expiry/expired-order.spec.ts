// @slow It tests a corner of expiry.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { Sql } from '../../../src/database/pipelined-session.js';
import { readThreadTasks } from '../../../src/store/dead-tasks/dead-task-export.js';
import { findEarlierDead } from '../../../src/store/operations/earlier-dead.js';
import { readFirstTokens } from '../../../src/store/dead-tasks/first-runs.js';
import { coverSelected } from '../../../src/store/operations/operation-subjects.js';
import { selectFirstOfThreads } from '../../../src/store/operations/restart-previews.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const count = 800;
const threadKeys = ['long', 'short'].map((threadId) => threadKeyOf(0, threadId));
const selection = { action: 'restart', queueIds: null, coveredQueueIds: null, threadKeys: null } as const;
let tasks: { id: string; threadId: string | null; ranAt: number | null }[];

/** The order of R29, task by task. */
const ordered = (chosen = tasks) =>
  chosen
    .map((task) => {
      const later = tasks
        .slice(tasks.indexOf(task))
        .filter(({ threadId }) => threadId === (task.threadId ?? ''));
      return { ...task, token: task.ranAt ?? Math.min(...later.map(({ ranAt }) => ranAt ?? Infinity)) };
    })
    .sort((left, right) => left.token - right.token || Number(left.id) - Number(right.id));

// Free tasks die in batches. They are then given threads, and first runs in another order than that of their ids.
beforeAll(async () => {
  const ids = await makeDead(here, await here.makeQueue(), repeat(count));
  tasks = ids.map((id, index) => ({
    id,
    threadId: ['short', null, 'long'][Math.min(2, index % 100)],
    ranAt: index % 3 === 2 && index < count - 5 ? Number(id) + ((Number(id) * 7) % 11) * 9 : null,
  }));
  const expired = idsOf(tasks.filter(({ ranAt }) => ranAt === null));
  await byHand(spool, 'UPDATE failed_attempts SET token = task_id + task_id * 7 % 11 * 9');
  await byHand(spool, 'DELETE FROM failed_attempts WHERE task_id IN (?)', [expired]);
  await byHand(spool, 'UPDATE dead_tasks SET attempt = 0 WHERE id IN (?)', [expired]);
  for (const name of ['long', 'short']) {
    const key = Buffer.from(threadKeyOf(0, name), 'hex');
    const own = idsOf(tasks.filter(({ threadId }) => threadId === name));
    await byHand(spool, 'UPDATE dead_tasks SET thread_key = ?, thread_id = ? WHERE id IN (?)', [
      key,
      name,
      own,
    ]);
    await byHand(spool, 'UPDATE failed_attempts SET thread_key = ? WHERE task_id IN (?)', [key, own]);
  }
});

const countReads = async (sql: Sql): Promise<number> =>
  (await sql.rows<{ Value: string }>(`SHOW SESSION STATUS LIKE 'Handler_read%'`)).reduce(
    (sum, { Value }) => sum + Number(Value),
    0,
  );

/** A search of the attempts for each expired task reads over 300 rows a task. */
const withFewReads = <Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> =>
  spool.database.write(async (sql) => {
    const before = await countReads(sql);
    const result = await work(sql);
    expect(((await countReads(sql)) - before) / count).toBeLessThan(100);
    return result;
  });

const tokensOf = (chosen: typeof tasks) =>
  new Map(ordered(chosen).map(({ id, token }) => [id, token === Infinity ? null : String(token)]));

describe('R29: many expired tasks among many failed ones are ordered with few reads', () => {
  it.each([1, 2, 3, 160])('for a restart of one id in %d', async (step) => {
    const chosen = tasks.filter((_, index) => index % step === 0);
    expect(await withFewReads((sql) => readFirstTokens(sql, idsOf(chosen)))).toEqual(tokensOf(chosen));
  });

  it('for an export', async () => {
    const range = { selection: { ...selection, before: null }, after: null };
    const found = await withFewReads((sql) => readThreadTasks(sql, range, threadKeys));
    expect(new Map(found.map(({ id, firstToken }) => [id, firstToken]))).toEqual(
      tokensOf(tasks.filter(({ threadId }) => threadId !== null)),
    );
  });

  it('for a preview', async () => {
    const long = idsOf(ordered().filter(({ threadId }) => threadId === 'long'));
    const firsts = await withFewReads((sql) => selectFirstOfThreads(sql, selection, threadKeys.slice(0, 1)));
    expect(idsOf(firsts)).toEqual(long.slice(0, 10));
    const ids = long.slice(100, 150);
    const earlierDead = await withFewReads((sql) => findEarlierDead(sql, { ...selection, ids }, ids.length));
    expect(earlierDead).toMatchObject({ threadCount: 1, sample: [{ id: long[0] }] });
    expect(await operations.preview({ action: 'restart', filter: { ids } })).toMatchObject({ earlierDead });
  });

  it('for the preview of a retry', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { threadId: 'long' });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: 600_000 });
    const retry = { ...selection, action: 'retry-now', ids: [id] } as const;
    expect(await withFewReads((sql) => findEarlierDead(sql, retry, 1))).toMatchObject({
      sample: [{ id: tasks.find(({ threadId }) => threadId === 'long')?.id }],
    });
  });

  it('for a bulk restart', async () => {
    await withFewReads((sql) => coverSelected(sql, { id: '1', parameters: {} }, selection, count));
    const covered = await readRows(spool, 'SELECT task_id AS id FROM operation_tasks ORDER BY place');
    expect(idsOf(covered)).toEqual(idsOf(ordered()));
  });
});
