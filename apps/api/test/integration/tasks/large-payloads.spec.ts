import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, noBackoff, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { PruneStrayPayloads } from '../../../src/features/retention/prune-stray-payloads.job.js';
import { checkConsistency } from '../../../src/store/consistency/consistency-check.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

/** A payload whose JSON has this many bytes. */
const sized = (bytes: number, start = '') => `${start}é😀`.padEnd(bytes - 5, 'x');
const large = (start = '') => sized(5_000, start);
const storedOf = (ids: readonly string[]) => countRows(spool, `payloads WHERE id IN (${ids.join()})`);
const lose = (ids: readonly string[]) => byHand(spool, 'DELETE FROM payloads WHERE id IN (?)', [ids]);
const die = async (queue: string) => await here.fail([await here.takeOne(queue)], { retryable: false });

const replace = async (queue: string, dedupKey: string, payload: string) =>
  (await spool.call('POST', `/v1/queues/${queue}/tasks`, { payload, dedupKey, dedupMode: 'replace' })).body;

beforeAll(() => stopJobs(spool.application, PruneStrayPayloads));
afterEach(() => expectConsistent(spool));

describe('A large payload', () => {
  it.each([
    ['plain tasks', 3, {}],
    ['tagged tasks', 3, { tags: ['a'] }],
    ['more bytes than one statement takes', 12, {}],
  ])('has a row of its own, and reaches its worker, among %s', async (_, count, fields) => {
    const queue = await here.makeQueue();
    const sizes = [limits.inlinePayloadBytes, limits.inlinePayloadBytes + 1, 20, 200_000];
    const payloads = repeat(count).flatMap((_task, round) => sizes.map((bytes) => sized(bytes, `${round}`)));
    const ids = idsOf(
      await here.enqueueBatch(
        queue,
        payloads.map((payload) => ({ payload, ...fields })),
      ),
    );
    expect(await storedOf(ids)).toBe(2 * count);
    const held = await here.dequeue(queue, { max: 100 });
    expect(held.map(({ payload }) => payload)).toEqual(payloads);
    await here.complete(held);
    expect((await here.task(ids[3])).payload).toBe(payloads[3]);
  });

  it('fits the packets of the server in the largest batch, although escaping doubles it', async () => {
    const queue = await here.makeQueue();
    const payload = "'".repeat(limits.payloadBytes - 2);
    const count = Math.floor(limits.requestBodyBytes / (limits.payloadBytes + 20));
    const ids = idsOf(await here.enqueueBatch(queue, repeat(count, { payload })));
    expect([await storedOf(ids), (await here.task(ids.at(-1))).payload === payload]).toEqual([count, true]);
  });

  it('is not left by an enqueue that is refused or repeated', async () => {
    const queue = await here.makeQueue();
    const task = { payload: large(), dedupKey: 'once' };
    await here.enqueue(queue, task);
    const before = await countRows(spool, 'payloads');
    const post = (tasks) => spool.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks });
    expect((await post([task])).body.tasks).toMatchObject([{ deduplicated: true }]);
    const conflicting = { ...task, payload: large('other') };
    expect((await post([{ payload: large() }, conflicting])).body.code).toBe('dedup_conflict');
    expect(await countRows(spool, 'payloads')).toBe(before);
  });

  it('reaches a waiting worker, the next task of an exchange, and a reservation', async () => {
    const [queue, ahead] = [await here.makeQueue(), await here.makeQueue({ lookahead: 5 })];
    const waiting = here.dequeue(queue, { waitMs: 10_000 });
    const tasksOf = (threadId: string) => ['a', 'b'].map((start) => ({ threadId, payload: large(start) }));
    await here.enqueueBatch(queue, tasksOf(queue));
    const [{ id, leaseToken, payload }] = await waiting;
    const next = await here.exchange(queue, {
      complete: [{ id, leaseToken }],
      dequeue: { workerId: 'w' },
    });
    expect([payload, next.tasks[0].payload]).toEqual([large('a'), large('b')]);
    await here.enqueueBatch(ahead, tasksOf(ahead));
    expect(await here.takeOne(ahead, { lookahead: 5 })).toMatchObject({
      reservation: [{ payload: large('b') }],
    });
  });

  it('stays through a cancel, a death, a restart and its undo, and goes with an erasure', async () => {
    const [queue, payload] = [await here.makeQueue(), large('needle')];
    const { id } = await here.enqueue(queue, { payload });
    await operations.undo((await operations.run({ action: 'cancel', filter: { queue } })).id);
    await die(queue);
    await operations.undo((await operations.run({ action: 'restart', filter: { queue } })).id);
    const headers = { authorization: `Bearer ${spool.apiKey}` };
    const exported = await fetch(`${spool.url}/v1/dead-tasks/export?queue=${queue}`, { headers });
    expect(await exported.text()).toContain(payload);
    const [{ newId }] = await here.restart({ ids: [id] });
    const { body } = await spool.call('GET', `/v1/search?q=queue:${queue}+payload:needle`);
    expect(body.items).toMatchObject(
      [newId, id].map((one) => ({ id: one, payloadMatch: { text: 'needle' } })),
    );
    expect((await here.takeOne(queue)).payload).toBe(payload);
    await operations.run({ action: 'erase', filter: { queue } });
    expect(await storedOf([id, newId])).toBe(0);
  });

  it('is copied by a forward and for a waiting read, and goes with a task that is not kept', async () => {
    const target = await here.makeQueue({ retention: { completedMs: 0 } });
    const queue = await here.makeQueue({ deadLetter: { mode: 'forward', queue: target } });
    await here.enqueue(queue, { payload: large() });
    await die(queue);
    const copy = await here.takeOne(target);
    const awaited = await here.enqueue(target, { payload: large('b'), awaited: true });
    await here.complete([copy, await here.takeOne(target)]);
    expect([copy.payload, await storedOf(idsOf([copy, awaited]))]).toEqual([large(), 0]);
    expect((await spool.call('GET', `/v1/tasks/${awaited.id}?waitMs=1`)).body.payload).toBe(large('b'));
  });

  it('goes when the retention of its task ends', async () => {
    const queue = await here.makeQueue({ retention: { completedMs: 1, deadMs: 1 } });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(3, { payload: large() })));
    await here.complete([await here.takeOne(queue)]);
    await die(queue);
    await operations.run({ action: 'cancel', filter: { queue } });
    const prune = spool.application.app.get(PruneFinished);
    await until('the pruning', () => prune.run().then(async () => (await storedOf(ids)) === 0));
  });

  it('can replace a payload of either size, and be replaced by one', async () => {
    const queue = await here.makeQueue();
    for (const payload of ['small', large('a'), large('b'), 'again', large('c')]) {
      const { id } = await replace(queue, 'k', payload);
      expect([(await here.task(id)).payload, await storedOf([id])]).toEqual([
        payload,
        Number(payload.length > 9),
      ]);
    }
  });

  it('is never older than the last replacement when a claim meets that', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 30; round += 1) {
      const first = await replace(queue, `k${round}`, large('old'));
      const [second, held] = await Promise.all([
        replace(queue, `k${round}`, large('new')),
        here.takeOne(queue, { waitMs: 10_000 }),
      ]);
      expect(held.payload).toBe(large(second.id === first.id ? 'new' : 'old'));
      await here.delete([first.id, second.id]);
    }
  });

  it('is read under a lock, so that a claim gets a change that was open when it began', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { payload: large('old') });
    const claims = countStatements(spool.database, /payloads p/);
    const { held } = await spool.database.write(async (sql) => {
      await sql.change('UPDATE payloads SET payload = ? WHERE id = ?', [JSON.stringify(large('new')), id]);
      const taking = here.takeOne(queue);
      await until('the claim', () => claims() > 0);
      await pause(100);
      return { held: taking };
    });
    expect((await held).payload).toBe(large('new'));
  });

  it('costs a small task no statement', async () => {
    const queue = await here.makeQueue({ retention: { completedMs: 0 } });
    const statements = countStatements(spool.database, /(INTO|DELETE.*) payloads/);
    await here.enqueueBatch(queue, repeat(2));
    await here.complete(await here.dequeue(queue, { max: 2 }));
    expect(statements()).toBe(0);
  });
});

describe('A task whose payload is missing', () => {
  it('dies in a claim, which goes on, and can be deleted', async () => {
    const [queue, threadId] = [await here.makeQueue({ backoff: noBackoff }), freshName('thread')];
    const tasks = [{ threadId }, { threadId }, {}, { threadId }].map((task) => ({
      ...task,
      payload: large(),
    }));
    const ids = idsOf(await here.enqueueBatch(queue, tasks));
    await lose(ids.slice(0, 3));
    expect(await checkConsistency(spool.database)).toContain(`Without its payload: task ${ids[0]}.`);
    expect(await here.dequeue(queue, { max: 5 })).toMatchObject([{ id: ids[3], payload: large() }]);
    expect((await here.deadTasks({ queue })).map(({ error }) => error.type)).toEqual(
      repeat(3).map(() => 'PAYLOAD_MISSING'),
    );
    expect(await spool.call('GET', `/v1/tasks/${ids[0]}`)).toMatchObject({
      status: 500,
      body: { detail: expect.stringContaining('is missing') },
    });
    expect(await here.delete(ids)).toMatchObject(ids.map(() => ({ status: 'ok' })));
  });

  it('is refused alone in a restart, and a new payload repairs it', async () => {
    const queue = await here.makeQueue();
    const [lost, healthy] = await makeDead(here, queue, repeat(2, { payload: large() }));
    await lose([lost]);
    expect(await here.restart({ ids: [lost, healthy] })).toMatchObject([
      { id: lost, status: 'error', detail: expect.stringContaining('restart it with a new payload') },
      { id: healthy, status: 'ok' },
    ]);
    const [{ newId }] = await here.restart({ ids: [lost], payload: large('new') });
    expect([await here.task(lost), await here.task(newId)]).toMatchObject([
      { state: 'RESTARTED', payload: null },
      { payload: large('new'), edit: {} },
    ]);
  });

  it('is exported without a payload, beside the others', async () => {
    const queue = await here.makeQueue();
    const ids = await makeDead(here, queue, repeat(3, { payload: large() }));
    await lose([ids[1]]);
    const linesOf = async (format: string) => {
      const response = await fetch(`${spool.url}/v1/dead-tasks/export?queue=${queue}&format=${format}`, {
        headers: { authorization: `Bearer ${spool.apiKey}` },
      });
      return (await response.text()).trim().split('\n');
    };
    const tasks = (await linesOf('jsonl')).map((line) => JSON.parse(line));
    expect(tasks.map(({ id, payload }) => [id, payload])).toEqual([
      [ids[0], large()],
      [ids[1], undefined],
      [ids[2], large()],
    ]);
    expect((await linesOf('csv')).slice(1).map((line) => line.includes('xxx'))).toEqual([true, false, true]);
    await here.delete([ids[1]]);
  });

  it('does not fail a batch that repeats its dedup key, and is repaired by a replace', async () => {
    const queue = await here.makeQueue();
    const task = { payload: large(), dedupKey: 'lost' };
    const { id } = await here.enqueue(queue, task);
    await lose([id]);
    const { body } = await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: [task, { payload: 1 }],
    });
    expect(body.tasks).toMatchObject([{ id, deduplicated: true }, { payload: 1 }]);
    await replace(queue, 'lost', large('new'));
    expect((await here.task(id)).payload).toBe(large('new'));
  });

  it('does not hide the restart that changed it', async () => {
    const [id] = await makeDead(here, await here.makeQueue(), [{ payload: large() }]);
    const [{ newId }] = await here.restart({ ids: [id], payload: 'new' });
    await lose([id]);
    expect(await here.task(newId)).toMatchObject({ payload: 'new', edit: {} });
    await here.delete([id]);
  });

  it('fails in a bulk restart, which restarts the others', async () => {
    const queue = await here.makeQueue();
    const ids = await makeDead(here, queue, repeat(5, { payload: large() }));
    await lose([ids[2]]);
    expect(await operations.run({ action: 'restart', filter: { queue } })).toMatchObject({
      done: 4,
      failed: 1,
    });
    await here.delete([ids[2]]);
  });

  it('gives its forwarded copy no payload either', async () => {
    const target = await here.makeQueue();
    const queue = await here.makeQueue({ deadLetter: { mode: 'forward', queue: target } });
    const { id } = await here.enqueue(queue, { payload: large() });
    await lose([id]);
    expect([await here.dequeue(queue), await here.dequeue(target)]).toEqual([[], []]);
    await here.delete([id, ...idsOf(await here.deadTasks({ queue: target }))]);
  });

  it('is told from a payload without a task by the check', async () => {
    await byHand(spool, "INSERT INTO payloads VALUES (999999, '1')");
    expect(await checkConsistency(spool.database)).toEqual(['A payload is left of task 999999.']);
    await lose(['999999']);
  });
});

describe('A payload that no task uses', () => {
  it('is deleted, and the payloads of live, dead and finished tasks stay', async () => {
    const queue = await here.makeQueue();
    const [dead] = await makeDead(here, queue, [{ payload: large() }]);
    const [finished, live, small] = idsOf(
      await here.enqueueBatch(queue, [...repeat(2, { payload: large() }), { payload: 1 }]),
    );
    await here.complete([await here.takeOne(queue)]);
    const strayIds = [small, ...repeat(1_200).map((_, index) => String(900_000 + index))];
    await byHand(spool, 'INSERT INTO payloads VALUES ?', [strayIds.map((id) => [id, '1'])]);
    await until('their deletion', async () => {
      await spool.application.app.get(PruneStrayPayloads).run();
      return (await storedOf(strayIds)) === 0;
    });
    expect(await storedOf([dead, finished, live])).toBe(3);
  });
});
