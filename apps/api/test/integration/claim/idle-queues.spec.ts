import { randomBytes } from 'node:crypto';
import { beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { byHand, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { hourMs, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { times } from '../../../src/shared/timers.js';
import { DueQueueReader } from '../../../src/core/long-poll/due-queues.js';
import { IdleQueues } from '../../../src/core/long-poll/idle-queues.js';
import { WokenQueues } from '../../../src/core/long-poll/woken-queues.js';
import { JOBS } from '../../../src/scheduler/job-scheduler.js';
import { Bookmarks, QueueBookmark } from '../../../src/store/bookmarks/bookmarks.js';
import { PrimaryServer } from '../../../src/features/failover/primary-server.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { WorkersSeen } from '../../../src/store/leases/workers.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const delayed = { delayMs: hourMs };
const waitMs = 20_000;

// Jobs commit at any time. Such a commit would count as a claim, or end the rest of a scan.
beforeAll(async () => {
  for (const { application } of [spool, sibling]) await stopJobs(application);
});

/** The replicas forget their last commits first. Otherwise they would take them for lost, and write that down. */
const deleteMarkers = async () => {
  for (const { application } of [spool, sibling]) application.app.get(PrimaryServer)['lastCommit'] = null;
  await spool.database.read((sql) => sql.change('DELETE FROM transaction_marks'));
};

beforeEach(deleteMarkers);

const makeQueues = (count: number) => Promise.all(Array.from({ length: count }, () => here.makeQueue()));
const idOf = async (queue: string): Promise<number> =>
  (await readRows<{ id: number }>(spool, 'SELECT id FROM queues WHERE name = ?', [queue]))[0]?.id ?? 0;
const untilIdle = async (queue: string) => {
  const [id, find] = [await idOf(queue), jest.spyOn(IdleQueues.prototype, 'find')];
  await until('an idle queue', async () => (await find.mock.results.at(-1)?.value)?.idle.has(id) === true);
  find.mockRestore();
};

/** Returns a function that lists the queues which are not idle. A round of rechecks ends only when it is told to. */
const watch = async (queues: readonly string[], bookmarks = new Bookmarks()) => {
  const ids = await Promise.all(queues.map(idOf));
  const idleQueues = new IdleQueues(spool.database, bookmarks);
  return async (round = 0): Promise<string[]> => {
    const clock = jest.spyOn(performance, 'now').mockReturnValueOnce(round * times.recheckRoundMs);
    const found = idleQueues.find(ids);
    clock.mockRestore();
    const { idle } = await found;
    return queues.filter((_, place) => !idle.has(ids[place] ?? 0));
  };
};

const byHandWithoutMarker = (statement: string, parameters: unknown[] = []) =>
  spool.database.read((sql) => sql.change(statement, parameters));
const editByHand = async (queue: string) =>
  byHandWithoutMarker('UPDATE tasks SET ready_at = NOW(3), scheduled_at = NOW(3) WHERE queue_id = ?', [
    await idOf(queue),
  ]);
const insertMarkers = (rows: readonly [ageMs: number, queueIds: string | null][]) =>
  spool.database.read(async (sql) => {
    for (const [ageMs, queueIds] of rows)
      await sql.change(
        'INSERT INTO transaction_marks (mark, made_at, queue_ids) VALUES (?, NOW(3) - INTERVAL ? MICROSECOND, ?)',
        [randomBytes(16), ageMs * 1_000, queueIds],
      );
  });

/** Runs a test while enough other callers wait for the replica to scan for idle queues. */
const amongIdleQueues = async (test: () => Promise<void>): Promise<void> => {
  const queues = await makeQueues(3);
  const polls = queues.map((queue) => here.takeOne(queue, { waitMs }));
  for (const queue of queues) await untilIdle(queue);
  await test();
  for (const queue of queues) await elsewhere.enqueue(queue);
  await Promise.all(polls);
};

describe('The scan for idle queues', () => {
  it('looks into no queue that is empty, delayed, limited or paused, and rests until a commit', async () => {
    const [later, paused] = [await here.makeQueue(), await here.makeQueue()];
    const limited = await here.makeQueue({ limits: { maxInProgress: 1 } });
    await here.enqueue(later, delayed);
    await here.enqueue(paused);
    await here.pause(paused);
    const busy = await watch([later, paused, limited, ...(await makeQueues(10))]);
    const looks = countStatements(spool.database, /AS has_lanes, q/);
    const scans = countStatements(spool.database, /AS due_in/);
    expect([await busy(), await busy(), await busy(), scans()]).toEqual([[], [], [], 1]);
    expect([await busy(1), scans()]).toEqual([[], 2]);
    await elsewhere.enqueue(limited, { delayMs: 1_000 });
    expect(await busy()).toEqual([limited]);
    await elsewhere.resume(paused);
    expect(await busy()).toEqual([paused, limited]);
    await byHand(spool, 'UPDATE tasks SET ready_at = NOW(3), scheduled_at = NOW(3) WHERE queue_id = ?', [
      await idOf(later),
    ]);
    expect([await busy(), looks()]).toEqual([[later, paused, limited], 0]);
  });

  it('scans no backlog, and finds the tasks behind one and those parked beside it', async () => {
    const before = await here.makeQueue();
    const large = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    const behind = await here.makeQueue();
    for (let batch = 0; batch < 5; batch += 1) await here.enqueueBatch(large, repeat(420, delayed));
    await here.enqueue(behind);
    const overflows = countStatements(spool.database, /FROM counters WHERE queue_id IN/);
    expect([await (await watch([before, behind]))(), overflows()]).toEqual([[behind], 0]);
    const busy = await watch([before, large, behind]);
    expect([await busy(), overflows()]).toEqual([[behind], 1]);
    const looksIntoSeveral = countStatements(spool.database, /AS has_lanes, q[^]*UNION ALL/);
    await here.enqueueBatch(large, repeat(3, { limitKey: 'a' }));
    expect(await busy()).toEqual([large, behind]);
    await here.takeOne(large);
    expect(await here.dequeue(large)).toEqual([]);
    expect(await readRows(spool, "SELECT id FROM tasks WHERE lane = 'a'")).toHaveLength(2);
    expect([await busy(), looksIntoSeveral()]).toEqual([[large, behind], 0]);
  });

  it('reads large queues together, and finds a task behind a queue with many due tasks', async () => {
    const [idle, flooded, idleBehind, behind] = [
      await here.makeQueue(),
      await here.makeQueue(),
      await here.makeQueue(),
      await here.makeQueue(),
    ];
    for (const queue of [idle, flooded, idleBehind, behind])
      await here.enqueueBatch(queue, repeat(510, delayed));
    const busy = await watch([idle, flooded, idleBehind, behind]);
    const looks = countStatements(spool.database, /AS has_lanes, q/);
    await here.enqueue(behind, { priority: 9 });
    expect([await busy(), looks()]).toEqual([[behind], 0]);
    await here.enqueueBatch(flooded, repeat(100, {}));
    expect([await busy(1), looks()]).toEqual([[flooded, behind], 1]);
  });

  it('finds a task as soon as a bookmark has gone back for it', async () => {
    const [empty, marked, ready] = [await here.makeQueue(), await here.makeQueue(), await here.makeQueue()];
    for (const queue of [marked, ready]) await here.enqueue(queue);
    const [bookmarks, bookmark] = [new Bookmarks(), new QueueBookmark()];
    const allAt = (atMs: number): number[] => bookmark.at(0).map(() => atMs);
    bookmarks.byQueue.set(await idOf(marked), bookmark);
    bookmark.swept(allAt(Infinity), performance.now() + hourMs);
    bookmark.moveUp(allAt(Infinity), Date.now() + 500);
    const busy = await watch([empty, marked, ready], bookmarks);
    expect(await busy()).toEqual([ready]);
    bookmark.notice(allAt(0));
    expect(await busy()).toEqual([marked, ready]);
  });
});

describe('The commit markers', () => {
  const makeDelayed = async (count: number) => {
    const queues = await makeQueues(count);
    for (const queue of queues) await here.enqueue(queue, delayed);
    return queues;
  };

  it('make a poll read only the queues that they name, once', async () => {
    const [named, other] = await makeDelayed(2);
    const busy = await watch([named, other]);
    await busy();
    await editByHand(other);
    await elsewhere.enqueue(named, delayed);
    const scans = countStatements(spool.database, /AS due_in/);
    expect([await busy(), await busy(), scans()]).toEqual([[], [], 1]);
    await insertMarkers([[0, null]]);
    expect(await busy()).toEqual([other]);
  });

  it.each([
    ['900 ms, behind many others', 900, 80],
    ['8 seconds, behind a few others', 8_000, 20],
  ])('are found although their commit took %s', async (_, ageMs, others) => {
    const [queue] = await makeDelayed(1);
    const busy = await watch([queue]);
    await insertMarkers(Array.from({ length: others }, () => [0, '']));
    expect([await busy(), await busy()]).toEqual([[], []]);
    await editByHand(queue);
    expect(await busy()).toEqual([]);
    await byHandWithoutMarker(
      'INSERT INTO transaction_marks (mark, made_at, queue_ids) SELECT ?, MAX(made_at) - INTERVAL ? MICROSECOND, ? FROM transaction_marks',
      [randomBytes(16), ageMs * 1_000, `0,${await idOf(queue)}`],
    );
    expect(await busy()).toEqual([queue]);
  });

  it('stand for any queue if they are too many to read', async () => {
    const [queue] = await makeDelayed(1);
    const busy = await watch([queue]);
    await busy();
    await editByHand(queue);
    await insertMarkers(Array.from({ length: 110 }, () => [0, '']));
    expect(await busy()).toEqual([queue]);
  });

  it('are not read for a while if each poll finds one that names no queue', async () => {
    const busy = await watch(await makeDelayed(1));
    const reads = countStatements(spool.database, /made_at, queue_ids FROM/);
    const scans = countStatements(spool.database, /AS due_in/);
    for (let poll = 0; poll < 5; poll += 1) {
      await insertMarkers([[0, null]]);
      await busy();
    }
    expect([reads(), scans()]).toEqual([4, 5]);
  });

  it.each([3_600, -3_600])(
    "stand for any queue when the database's clock steps by %i seconds",
    async (seconds) => {
      await spool.database.read(async (sql) => {
        const woken = new WokenQueues({ read: (work) => work(sql) });
        expect([await woken.read(1), await woken.read(1)].at(-1)).toEqual({
          hasCommits: false,
          queueIds: [],
        });
        await sql.change('SET timestamp = UNIX_TIMESTAMP() + ?', [seconds]);
        try {
          expect((await woken.read(1)).queueIds).toBe('any');
        } finally {
          await sql.change('SET timestamp = DEFAULT');
        }
      });
    },
  );

  it('name a queue in a further row if it is woken after the ids, and any queue if there are too many', async () => {
    const namesOf = async (early: number[], late: number[]) => {
      await deleteMarkers();
      await spool.database.write(async (sql) => {
        const woken = [...early];
        sql.wakesOnly(() => woken);
        if (sql.marker === null) sql.defer('DO 0');
        else sql.marker.insertWithIds(sql, ['DO 0', []], 1);
        woken.push(...late);
      });
      const rows = await readRows(spool, 'SELECT queue_ids FROM transaction_marks ORDER BY queue_ids');
      return rows.map((row) => row.queue_ids);
    };
    const many = Array.from({ length: 52 }, (_, index) => 1_000 + index);
    const cases = [
      { early: [7], late: [7], rows: ['7'], onlyRow: '7' },
      { early: [7], late: [7, 8], rows: ['7', '8'], onlyRow: '7,8' },
      { early: [], late: many.slice(1), rows: ['', many.slice(1).join()], onlyRow: many.slice(1).join() },
      { early: [], late: many, rows: [null, ''], onlyRow: null },
      { early: many, late: [7], rows: [null], onlyRow: null },
    ];
    // OceanBase and Galera write no marker with the ids.
    for (const { early, late, rows, onlyRow } of cases)
      expect(await namesOf(early, late)).toEqual(spool.database.isPipelined ? rows : [onlyRow]);
  });

  it('of everyday calls and of the background jobs never say "any queue"', async () => {
    const queue = await here.makeQueue();
    await deleteMarkers();
    await here.enqueueBatch(queue, repeat(3, { threadId: 'a' }));
    const first = await here.takeOne(queue);
    await here.keepalive([first]);
    await here.complete([first]);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await here.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey: 'a' });
    for (const job of spool.application.app.get(JOBS)) await job.run();
    const rows = await readRows(spool, 'SELECT DISTINCT queue_ids FROM transaction_marks ORDER BY queue_ids');
    expect(rows).toEqual([{ queue_ids: '' }, { queue_ids: String(await idOf(queue)) }]);
  });
});

describe('Among more than 200 queues @slow', () => {
  const roundMs = hourMs / 6;
  setUpTimers({ recheckRoundMs: roundMs });

  it('each round rechecks a share of them, and a task that is due before its turn is not late', async () => {
    const queues = await makeQueues(402);
    const [soon, ...edited] = queues.slice(0, 7);
    for (const queue of edited) await here.enqueue(queue, delayed);
    const busy = await watch(queues);
    await here.enqueue(soon, { delayMs: 2.5 * roundMs });
    expect(await busy(0)).toEqual([]);
    const read = jest.spyOn(DueQueueReader.prototype, 'read');
    for (const queue of edited) await editByHand(queue);
    await busy(1);
    const [[share, aheadMs], [rest]] = read.mock.calls;
    read.mockRestore();
    const ids = await Promise.all(queues.map(idOf));
    const inTurn = ids.filter((id) => id % 3 === 2);
    expect([new Set([...share, ...rest]), aheadMs]).toEqual([
      new Set([...inTurn, await idOf(soon)]),
      3 * roundMs + 200,
    ]);
    await busy(2);
    expect(await busy(3)).toEqual(expect.arrayContaining(edited));
  });
});

describe('A caller that waits in an idle queue', () => {
  it('gets a task of its type from another replica when that falls due', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const poll = here.takeOne(queue, { waitMs, types: ['mail'] });
      await untilIdle(queue);
      const { id } = await elsewhere.enqueue(queue, { type: 'mail', delayMs: 150 });
      expect((await poll).id).toBe(id);
    }));

  it('learns that another replica has deleted the queue', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const poll = here.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'one', waitMs });
      await untilIdle(queue);
      await elsewhere.call('DELETE', `/v1/queues/${queue}`);
      expect((await poll).body).toMatchObject({ code: 'queue_not_found' });
    }));

  it('renews its wait without a claim, and is still recorded as a worker', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const first = here.takeOne(queue, { waitMs });
      await untilIdle(queue);
      await here.dequeue(queue, { waitMs: 100, workerId: 'renewing' });
      const noted = jest.spyOn(spool.application.app.get(WorkersSeen), 'note');
      const claims = countStatements(spool.database, /AS entry_id/);
      const second = here.takeOne(queue, { waitMs, workerId: 'renewing' });
      await untilWaiting(spool, queue, 2);
      expect([claims(), noted.mock.calls.length]).toEqual([0, 1]);
      noted.mockRestore();
      await spool.application.app.get(WorkersSeen).flush();
      expect(await readRows(spool, "SELECT 1 FROM workers WHERE worker_id = 'renewing'")).toHaveLength(1);
      await elsewhere.enqueueBatch(queue, repeat(2, {}));
      await Promise.all([first, second]);
    }));
});

it('Retention sends no statement per queue while nothing has expired', async () => {
  const queue = await here.makeQueue();
  await here.enqueue(queue);
  await here.complete([await here.takeOne(queue)]);
  const searches = countStatements(spool.database, /tags FROM (finished|dead)_tasks/);
  expect([await spool.application.app.get(PruneFinished).run(), searches()]).toEqual([0, 0]);
});
