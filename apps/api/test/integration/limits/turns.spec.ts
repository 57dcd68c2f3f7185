// @slow It waits for polls, and for the note of a dead replica to end.
import { afterEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { hourMs, leasesOf, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../../src/database/database.js';
import { WorkerCalls } from '../../../src/core/claim/worker-calls.js';
import { TypeFilter } from '../../../src/core/claim/type-filter.js';
import { readNotes, untilNotes } from '../../support/turn-notes.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const leaving: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  await Promise.all(leaving.splice(0).map((leave) => leave()));
  await expectConsistent(spool);
});

const databaseOf = ({ application }) => application.app.get(Database);
const ofQueue = "limit_key = '' AND queue_id = (SELECT id FROM queues WHERE name = ?)";
const report = { type: 'report', limitKey: 'a' };
const mail = { type: 'mail', limitKey: 'a' };
/** A replica whose callers are kept out by a limit sends this statement only to search for their tasks. */
const searchStatement = /INDEX \(tasks_by_type\)/;
const oneSlot = { maxInProgress: 1 };

/** Makes a queue whose limit is filled with reports, and has more reports waiting. */
const fill = async (limits, reports = 50) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, limits });
  for (let left = reports; left > 0; left -= 1_000)
    await here.enqueueBatch(queue, repeat(Math.min(left, 1_000), report));
  const [held] = await here.dequeue(queue, { types: ['report'], max: 9 });
  return { queue, held };
};

/** Starts a long poll at the other replica. */
const wait = async (queue, types) => {
  const dequeueId = crypto.randomUUID();
  const body = { workerId: 'waiting', waitMs: 30_000, types };
  const response = elsewhere.call('POST', `/v1/queues/${queue}/dequeue`, body, {
    'spool-dequeue-id': dequeueId,
  });
  const leave = () =>
    elsewhere.call('POST', `/v1/queues/${queue}/cancel-dequeues`, { dequeueIds: [dequeueId] });
  leaving.push(leave);
  await untilWaiting(sibling, queue, 1, types);
  return { leave, task: response.then(({ body: { tasks } }) => tasks[0]) };
};

/** Completes a report and asks for the next in the same call, as a library does. */
const exchange = async (queue, task) => {
  const body = { complete: leasesOf([task]), dequeue: { workerId: 'reports', types: ['report'] } };
  const headers = { 'spool-dequeue-id': crypto.randomUUID() };
  return (await here.call('POST', `/v1/queues/${queue}/exchange`, body, headers)).body.tasks[0];
};

/** Waits until the other replica has searched the queue a few more times. */
const untilSearched = async () => {
  const searches = countStatements(databaseOf(sibling), searchStatement);
  await until('further searches', () => searches() > 10);
};

describe('L9: a worker that waits at another replica', () => {
  it.each([
    [oneSlot, 1_000],
    [oneSlot, 5_000],
    [{ maxInProgress: 5 }, 1_000],
    [{ perKey: oneSlot }, 1_000],
    [{ maxInProgress: 1, perKey: oneSlot }, 50],
    [{ maxInProgress: 2, perKey: oneSlot }, 50],
  ])('gets the next free slot of %j, behind %i tasks of another type', async (limits, reports) => {
    const { queue, held } = await fill(limits, reports);
    const { id } = await here.enqueue(queue, mail);
    const waiting = await wait(queue, ['mail']);
    await untilNotes(spool, queue);

    expect(await exchange(queue, held)).toBeUndefined();

    expect([(await waiting.task).id, await readNotes(spool, queue)]).toEqual([id, []]);
  });

  it('gets the next token', async () => {
    const { queue } = await fill({ rate: { tasks: 1, perMs: hourMs } });
    const { id } = await here.enqueue(queue, mail);
    const waiting = await wait(queue, ['mail']);
    await untilNotes(spool, queue);
    await byHand(spool, `UPDATE rate_buckets SET missing_tokens = 0 WHERE ${ofQueue}`, [queue]);

    const request = { max: 1, workerId: 'w', keepaliveTimeoutMs: null, mayYield: true };
    const calls = spool.application.app.get(WorkerCalls);
    const { shares } = await calls.dequeue(queue, [{ ...request, types: new TypeFilter(['report']) }]);

    expect([shares, (await waiting.task).id]).toEqual([[[]], id]);
  });

  it('gets a slot if it takes every type, and then takes the first task', async () => {
    const { queue, held } = await fill(oneSlot);
    const waiting = await wait(queue, undefined);
    await untilNotes(spool, queue);
    expect(await exchange(queue, held)).toBeUndefined();
    expect([(await waiting.task).id, await readNotes(spool, queue)]).toEqual([
      String(Number(held.id) + 1),
      [],
    ]);
  });

  it('gets a slot for a task behind the backlog of a paused key, which causes no note', async () => {
    const { queue, held } = await fill(oneSlot);
    await here.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey: 'paused' });
    await here.enqueueBatch(queue, repeat(1_000, { ...mail, priority: 0, limitKey: 'paused' }));
    const waiting = await wait(queue, ['mail']);
    await untilSearched();
    expect(await readNotes(spool, queue)).toEqual([]);

    const { id } = await here.enqueue(queue, mail);
    await untilNotes(spool, queue);

    expect([await exchange(queue, held), (await waiting.task).id]).toEqual([undefined, id]);
  });

  it('gets a slot for a task behind the backlog of a full key, which is not parked', async () => {
    const { queue, held } = await fill({ maxInProgress: 2 }, 1);
    await here.enqueueBatch(queue, repeat(2, { ...report, limitKey: 'b' }));
    const other = await here.takeOne(queue, { types: ['report'] });
    await here.enqueueBatch(queue, repeat(1_000, mail));
    await here.putQueue(queue, { keepaliveTimeoutMs: hourMs, limits: { maxInProgress: 2, perKey: oneSlot } });
    const { id } = await here.enqueue(queue, { ...mail, limitKey: 'c' });
    const waiting = await wait(queue, ['mail']);
    await untilNotes(spool, queue, 2);
    expect([held.limitKey, await exchange(queue, other), (await waiting.task).id]).toEqual([
      'a',
      undefined,
      id,
    ]);
  });

  it('keeps no slot for a less urgent task, or for a key that is full itself', async () => {
    const { queue, held } = await fill({ maxInProgress: 2, perKey: oneSlot });
    await here.enqueueBatch(queue, [{ type: 'other', limitKey: 'b' }]);
    await here.takeOne(queue, { types: ['other'] });
    await here.enqueueBatch(queue, [
      { ...mail, priority: 9 },
      { ...mail, priority: 0, limitKey: 'b' },
    ]);
    await wait(queue, ['mail']);
    await untilNotes(spool, queue, 2);
    expect(await exchange(queue, held)).toMatchObject(report);
  });

  it('keeps no slot after it has left', async () => {
    const { queue, held } = await fill(oneSlot);
    await here.enqueue(queue, mail);
    const waiting = await wait(queue, ['mail']);
    await untilNotes(spool, queue);
    await waiting.leave();
    await untilNotes(spool, queue, 0);
    expect(await exchange(queue, held)).toMatchObject(report);
  });

  it('gives up its note when its task is gone', async () => {
    const { queue, held } = await fill(oneSlot);
    const { id } = await here.enqueue(queue, mail);
    await wait(queue, ['mail']);
    await untilNotes(spool, queue);
    await here.call('DELETE', `/v1/tasks/${id}`);
    await here.complete([held]);
    await untilNotes(spool, queue, 0);
    expect(await here.takeOne(queue, { types: ['report'], waitMs: 30_000 })).toMatchObject(report);
  });

  it('is still polled for, and gets its note later, while another transaction locks the limit', async () => {
    const { queue } = await fill(oneSlot);
    const waiting = await wait(queue, ['mail']);
    const other = await holdOpen(spool, `SELECT 1 FROM rate_buckets WHERE ${ofQueue} FOR UPDATE`, [queue]);
    try {
      await here.enqueue(queue, mail);
      await untilSearched();
    } finally {
      await other.end();
    }
    await untilNotes(spool, queue);
    // The replica removes the note in the background, and the next test counts the writes of all queues.
    await waiting.leave();
    await untilNotes(spool, queue, 0);
  });
});

describe('L9: a worker that polls without a wait', () => {
  it.each([
    [oneSlot, ['mail']],
    [{ perKey: oneSlot }, ['mail']],
    [oneSlot, undefined],
  ])('gets a brief note at %j for the types %j, which ends when it stops', async (limits, types) => {
    const { queue, held } = await fill(limits);
    const { id } = await here.enqueue(queue, { ...mail, priority: 0 });
    const pollUntil = (what, isDone) =>
      until(what, async () => isDone(await elsewhere.dequeue(queue, { types })));
    const hasNote = async () => (await readNotes(spool, queue)).length > 0;

    await pollUntil('a note', hasNote);
    for (const { untilMs } of await readNotes(spool, queue))
      expect(untilMs).toBeLessThanOrEqual(Date.now() + 1_000);
    await untilNotes(spool, queue, 0);

    let running = held;
    await pollUntil('the mail', async ([task]) => {
      if (running !== undefined && (await hasNote())) running = await exchange(queue, running);
      return task?.id === id;
    });
  });
});

describe('L9: workers of one type', () => {
  it('keep their slot, and write nothing, if no worker waits for the other tasks', async () => {
    const { queue, held: first } = await fill(oneSlot);
    await here.enqueue(queue, { ...mail, priority: 0 });
    await wait(queue, ['invoice']);
    const writes = [spool, sibling].map((replica) => countStatements(databaseOf(replica), /turns = VALUES/));
    let held = first;
    for (let count = 0; count < 20; count += 1) held = await exchange(queue, held);
    await untilSearched();
    expect([held.type, writes.map((count) => count())]).toEqual(['report', [0, 0]]);
  });

  it('search for nothing while they have the queue to themselves', async () => {
    const { queue } = await fill(oneSlot);
    const searches = countStatements(databaseOf(sibling), searchStatement);
    const polls = countStatements(databaseOf(sibling), /queue_id, turns FROM rate_buckets/);
    await wait(queue, ['report']);
    await until('ten polls', () => polls() > 10);
    expect(searches()).toBe(0);
  });

  describe('beside the note of a dead replica', () => {
    const setUp = async () => {
      const { queue, held } = await fill(oneSlot);
      const notes = [1, 2, 3].map((types) => ({
        types,
        limitKey: '',
        priority: 0,
        untilMs: Date.now() + 59_000,
      }));
      const turns = JSON.stringify({ takers: [], notes, turns: [] });
      await byHand(spool, `UPDATE rate_buckets SET turns = ? WHERE ${ofQueue}`, [turns, queue]);
      return { queue, held };
    };

    it('get the slot when it has been free for a second', async () => {
      const { queue, held } = await setUp();
      expect(await exchange(queue, held)).toBeUndefined();
      for (const { untilMs } of await readNotes(spool, queue))
        expect(untilMs).toBeLessThanOrEqual(Date.now() + 1_000);
      expect(await here.takeOne(queue, { types: ['report'], waitMs: 30_000 })).toMatchObject(report);
    });

    it.each([{ types: ['report'] }, { types: ['report'], waitMs: 150 }, { waitMs: 30_000 }])(
      'do not yield in the dequeue %j',
      async (request) => {
        const { queue, held } = await setUp();
        await here.complete([held]);
        expect(await here.dequeue(queue, request)).toMatchObject([report]);
        expect(
          (await readNotes(spool, queue)).filter(({ untilMs }) => untilMs > Date.now() + 1_000),
        ).toHaveLength(3);
      },
    );

    it('get their task from an exchange that no long poll follows', async () => {
      const { queue, held } = await setUp();
      const body = { complete: leasesOf([held]), dequeue: { workerId: 'w', types: ['report'] } };
      expect((await here.exchange(queue, body)).tasks).toMatchObject([report]);
    });
  });
});
