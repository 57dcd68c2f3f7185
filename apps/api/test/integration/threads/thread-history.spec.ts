import { describe, expect, it } from '@jest/globals';
import { entriesOf, oneStrip, pastOfStrip, threadHistory } from '@spool/contracts';
import { callerForQueues, signInAdmin } from '@spool/test-bed/support/callers.js';
import { byHand, countRows, countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  noBackoff,
  repeat,
  setUpReplica,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { CreateThreadHistory1764812000000 } from '../../../src/database/migrations/1764812000000-create-thread-history.js';
import { PruneEvents } from '../../../src/features/retention/prune-events.job.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { newHolder, takeFreeBlock } from '../../../src/store/queues/shard-blocks.js';
import { countEndings } from '../../../src/store/threads/thread-events.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);
const strict = { retryOrder: 'block', onDeath: 'hold' } as const;
const secret = { type: 'SecretError', message: 'secret card 4242' };

const historyOf = (threadId: string, query = '', calls = here) =>
  calls.read(threadHistory, `/v1/threads/${threadId}/history?summary=true${query.replace('?', '&')}`);
/** The events of a thread, oldest first. */
const eventsOf = async (threadId: string) => (await historyOf(threadId)).events.toReversed();
const kindsOf = async (threadId: string) => (await eventsOf(threadId)).map(({ kind }) => kind);
const stripOf = async (threadId: string, calls = here) =>
  pastOfStrip(await calls.read(oneStrip, `/v1/thread-strip?threadId=${threadId}`)).map((one) =>
    'kind' in one ? (one.afterwards ?? one.kind) : one.state,
  );
const rowsOf = async (threadId: string) => {
  const where = `WHERE thread_key = UNHEX('${threadKeyOf(0, threadId)}')`;
  return (await countRows(spool, `task_events ${where}`)) + (await countRows(spool, `hold_events ${where}`));
};

const makeThread = async (count: number, settings = {}, task = {}) => {
  const [queue, threadId] = [await here.makeQueue(settings), freshName('account')];
  const ids = idsOf(await here.enqueueBatch(queue, repeat(count, { threadId, ...task })));
  const complete = async () => await here.complete([await here.takeOne(queue)]);
  const die = async () => await here.fail([await here.takeOne(queue)], { error: secret, retryable: false });
  return { queue, threadId, ids, complete, die };
};

describe('The history of a thread', () => {
  it('has a dropped, a deleted and a cancelled task between the completed ones', async () => {
    const { threadId, ids, complete, die } = await makeThread(7, strict, { type: 'book', payload: 'secret' });
    const admin = new TaskCalls((await signInAdmin(spool)).call);
    await complete();
    await die();
    await admin.command(threadId, 'resolve', { action: 'drop', reason: 'A duplicate' });
    await complete();
    await admin.call('POST', '/v1/tasks/delete', { ids: [ids[3]], reason: 'Sent by mistake' });
    await complete();
    await operations.run({ action: 'cancel', filter: { ids: [ids[5]] }, reason: 'Withdrawn' });
    await complete();

    const history = await historyOf(threadId);
    const [byAdmin, bySystem] = [{ type: 'operator', name: 'admin' }, { type: 'system' }];
    expect(history.events.toReversed()).toMatchObject([
      {
        kind: 'died',
        taskId: ids[1],
        type: 'book',
        by: bySystem,
        reason: 'Attempt 1 of 5 failed.',
        leftThread: true,
      },
      { kind: 'held', taskId: ids[1], by: bySystem, leftThread: false },
      {
        kind: 'dropped',
        taskId: ids[1],
        by: byAdmin,
        reason: 'A duplicate',
        leftThread: false,
        taskGone: true,
      },
      { kind: 'released', taskId: ids[1], by: byAdmin, reason: 'A duplicate' },
      { kind: 'deleted', taskId: ids[3], by: byAdmin, reason: 'Sent by mistake', leftThread: true },
      { kind: 'cancelled', taskId: ids[5], by: { type: 'api-key' }, reason: 'Withdrawn' },
    ]);
    expect(history.summary).toMatchObject({ completed: 4, notCompleted: 3, restarted: 0, isAtLeast: false });
    expect(JSON.stringify(history)).not.toMatch(/secret/i);
    expect(await here.statusOf(ids[3])).toBe(404);
    expect((await stripOf(threadId)).join(' ')).toBe(
      'COMPLETED dropped COMPLETED deleted COMPLETED cancelled COMPLETED',
    );
  });

  it.each([
    ['expired', { onExpiry: 'die' }],
    ['expired', { onExpiry: 'cancel' }],
    ['discarded', { deadLetter: { mode: 'discard' } }],
  ])('says that an expired task was %s with %j', async (kind, settings) => {
    const { threadId } = await makeThread(1, settings, { expiresAt: '2020-01-01T00:00:00Z' });
    await until('the expiry', async () => (await eventsOf(threadId)).length > 0);
    expect(await eventsOf(threadId)).toMatchObject([{ kind, reason: expect.stringContaining('expired') }]);
  });

  it('links a forward to its copy, and a superseded task to its newer version', async () => {
    const target = await here.makeQueue();
    const settings = { deadLetter: { mode: 'forward', queue: target }, backoff: noBackoff };
    const { queue, threadId, die } = await makeThread(1, settings);
    await die();
    const version = { threadId, dedupKey: 'k', dedupMode: 'replace' } as const;
    await here.enqueue(queue, { ...version, payload: 1 });
    await here.fail([await here.takeOne(queue)]);
    const second = await here.enqueue(queue, { ...version, payload: 2 });
    const running = await here.takeOne(queue);
    const third = await here.enqueue(queue, { ...version, payload: 3 });
    await here.fail([running]);
    expect(await eventsOf(threadId)).toMatchObject([
      { kind: 'forwarded', successorId: (await here.takeOne(target)).id },
      { kind: 'superseded', successorId: second.id },
      { kind: 'superseded', taskId: second.id, successorId: third.id },
    ]);
  });

  it('links a death to its restart, and forgets the restart when it is undone', async () => {
    const { queue, threadId, ids, die, complete } = await makeThread(1);
    await die();
    const restart = await operations.run({ action: 'restart', filter: { queue } });
    expect(await kindsOf(threadId)).toEqual(['died', 'restarted']);
    await operations.undo(restart.id);
    expect(await kindsOf(threadId)).toEqual(['died']);
    const [{ newId }] = await here.restart({ ids });
    await complete();
    await here.delete(ids);
    expect((await eventsOf(threadId))[1]).toMatchObject({
      kind: 'restarted',
      taskId: ids[0],
      successorId: newId,
    });
    expect((await historyOf(threadId)).summary).toMatchObject({
      completed: 1,
      notCompleted: 0,
      restarted: 1,
    });
    expect(await stripOf(threadId)).toEqual(['restarted', 'COMPLETED']);
  });

  it('has no gap for a restored task, and names who has undone the restore', async () => {
    const { queue, threadId } = await makeThread(1);
    await operations.run({ action: 'cancel', filter: { queue } });
    const restore = await operations.run({ action: 'restore', filter: { queue } });
    expect(await rowsOf(threadId)).toBe(0);
    await new OperationCalls((await signInAdmin(spool)).call).undo(restore.id);
    expect(await eventsOf(threadId)).toMatchObject([{ kind: 'cancelled', by: { name: 'admin' } }]);
  });

  it('names who has undone a restart as the cause of the hold that returns', async () => {
    const { queue, threadId, ids, die } = await makeThread(1, strict);
    await die();
    const { id } = await operations.run({ action: 'restart', filter: { queue } });
    await new OperationCalls((await signInAdmin(spool)).call).undo(id);
    expect((await eventsOf(threadId)).filter(({ kind }) => kind === 'held')).toMatchObject([
      { taskId: ids[0], by: { type: 'system' }, reason: `Task ${ids[0]} died.` },
      { taskId: ids[0], by: { name: 'admin' }, reason: `Operation ${id} was undone.` },
    ]);
  });

  it('still counts a completed task that was deleted', async () => {
    const { threadId, ids, complete } = await makeThread(1);
    await complete();
    await here.delete(ids);
    expect(await kindsOf(threadId)).toEqual(['completed', 'deleted']);
    expect((await historyOf(threadId)).summary).toMatchObject({ completed: 1, notCompleted: 0 });
  });

  it('has the holds of callers and of bulk changes, and their ends', async () => {
    const threadId = freshName('account');
    await here.command(threadId, 'hold', {
      reason: 'An audit',
      until: new Date(Date.now() + 700).toISOString(),
    });
    await until('the end of the hold', async () => (await eventsOf(threadId)).length === 2);
    const queue = await here.makeQueue();
    await here.enqueue(queue, { threadId });
    await operations.undo(
      (await operations.run({ action: 'hold', filter: { queue }, reason: 'A freeze' })).id,
    );
    expect(await eventsOf(threadId)).toMatchObject([
      { kind: 'held', queue: null, reason: 'An audit', until: expect.any(String) },
      { kind: 'released', by: { type: 'system' }, reason: 'The hold expired.' },
      { kind: 'held', queue, reason: 'A freeze' },
      { kind: 'released', reason: expect.stringContaining('undone') },
    ]);
  });

  it('gives the same entries in pages of any size, and counts only attempts for the limit', async () => {
    const { queue, threadId, complete, die } = await makeThread(454);
    for (const step of [complete, die, complete]) await step();
    await operations.run({ action: 'purge', filter: { queue } });
    await here.enqueue(queue, { threadId });
    await here.takeOne(queue);
    const readAll = async (limit: number) => {
      const pages = [await historyOf(threadId, `?limit=${limit}`)];
      for (let cursor; (cursor = pages.at(-1).nextCursor);)
        pages.push(await historyOf(threadId, `?limit=${limit}&cursor=${cursor}`));
      expect(Math.max(...pages.map(({ items }) => items.length))).toBeLessThanOrEqual(limit);
      return pages.flatMap(entriesOf);
    };
    const entries = await readAll(200);
    expect(entries.map((one) => one.kind ?? one.outcome)).toEqual([
      null,
      ...repeat(451).map(() => 'purged'),
      'completed',
      'died',
      'failed',
      'completed',
    ]);
    for (const limit of [1, 2]) expect(await readAll(limit)).toEqual(entries);
    const parts = [{ threadKey: threadKeyOf(0, threadId), queueIds: repeat(200).map((_, id) => id) }];
    expect(await spool.database.read((sql) => countEndings(sql, parts, 100))).toMatchObject({
      isAtLeast: true,
    });
  });

  it('shows a caller only its queues, and an API key no names', async () => {
    const { queue: foreign, threadId, ids } = await makeThread(25);
    const own = await here.makeQueue();
    await here.command(threadId, 'hold', { reason: 'Foreign' });
    await here.delete([(await here.enqueue(own, { threadId })).id]);
    await here.delete(ids);
    const calls = new TaskCalls(await callerForQueues(spool, [own], ['read']));
    const history = await historyOf(threadId, '', calls);
    expect(history.events).toMatchObject([{ queue: own, by: { id: null, name: '(hidden)' } }]);
    expect(history.summary).toMatchObject({ notCompleted: 1 });
    expect(JSON.stringify(history)).not.toContain(`"${foreign}"`);
    expect(await stripOf(threadId, calls)).toEqual(['deleted']);
  });

  it('costs a completion and a task without a thread no statement', async () => {
    const { queue, complete, die } = await makeThread(1);
    const statements = countStatements(spool.database, /(INSERT|UPDATE|DELETE)[^]*(task|hold)_events/);
    await complete();
    const ids = idsOf(await here.enqueueBatch(queue, repeat(4)));
    for (const step of [complete, die, die]) await step();
    await here.restart({ ids: [ids[1]] });
    await here.delete(ids);
    expect(statements()).toBe(0);
  });

  it('is complete since the retention of completed tasks, or since an earlier release has last served', async () => {
    const { threadId, complete } = await makeThread(1, { retention: { completedMs: 2 * hourMs } });
    await complete();
    const ageOf = async () =>
      (Date.now() - Date.parse((await historyOf(threadId)).summary.completeSince)) / hourMs;
    expect(await ageOf()).toBeCloseTo(2, 1);
    await byHand(
      spool,
      "UPDATE shard_blocks SET holder = REPEAT('x', 16), renewed_at = NOW(3) - INTERVAL 1 HOUR",
    );
    expect(await ageOf()).toBeCloseTo(1, 1);
    await spool.database.write((sql) => takeFreeBlock(sql, newHolder()));
    expect(await ageOf()).toBeCloseTo(1, 1);
  });

  it('is not complete for longer because its retention was raised, and names its queues', async () => {
    const { queue, threadId, complete } = await makeThread(1, { retention: { completedMs: hourMs / 2 } });
    await complete();
    await here.call('PATCH', `/v1/queues/${queue}`, { retention: { completedMs: 24 * hourMs } });
    await here.makeQueue({ retention: { completedMs: 0 } });
    const { summary } = await historyOf(threadId);
    expect((Date.now() - Date.parse(summary.completeSince)) / hourMs).toBeCloseTo(0.5, 1);
    expect(summary.queues).toEqual([queue]);
  });
});

describe('An erasure', () => {
  it.each(['tag', 'limitKey', 'threadId', 'queue'])('by %s leaves no event behind', async (field) => {
    const name = freshName('customer "é"');
    const { queue, threadId, ids, complete, die } = await makeThread(6, strict, {
      tags: ['a', name],
      limitKey: name,
    });
    const other = await makeThread(1, {}, { tags: [`${name}x`], limitKey: `${name}x` });
    await other.die();
    await here.delete(other.ids);
    await complete();
    await die();
    await here.command(threadId, 'resolve', { action: 'drop' });
    await here.command(threadId, 'hold', { reason: name });
    await here.command(threadId, 'release');
    await here.delete([ids[0], ids[2]]);
    await die();
    const filter = { [field]: { tag: name, limitKey: name, threadId, queue }[field] };
    expect(await operations.preview({ action: 'erase', filter })).toMatchObject({ eligible: 6 });
    expect(await operations.run({ action: 'erase', filter })).toMatchObject({ done: 6, failed: 0 });
    expect([await rowsOf(threadId), await rowsOf(other.threadId)]).toEqual([0, 2]);
  });

  it('by id follows restarts through deleted tasks, and leaves the other events', async () => {
    const { threadId, ids, die } = await makeThread(1);
    for (const _ of repeat(2)) {
      await die();
      ids.push((await here.restart({ ids: ids.slice(-1) }))[0].newId);
    }
    await here.delete(ids.slice(0, 2));
    await here.command(threadId, 'hold', { reason: 'An audit' });
    await operations.run({ action: 'erase', filter: { ids: [ids[2]] } });
    expect(await kindsOf(threadId)).toEqual(['held']);
    await operations.run({ action: 'erase', filter: { threadId } });
    expect(await rowsOf(threadId)).toBe(0);
  });

  it.each(['type', 'tag', 'limitKey'])('of a %s that a thread lacks leaves its holds', async (field) => {
    const { threadId } = await makeThread(1);
    await here.command(threadId, 'hold', { reason: 'An audit' });
    const erasure = await operations.run({ action: 'erase', filter: { threadId, [field]: 'other' } });
    expect([erasure.total, await kindsOf(threadId)]).toEqual([0, ['held']]);
  });
});

describe('The retention of events', () => {
  const prune = async () => {
    await spool.application.app.get(PruneFinished).run();
    await spool.application.app.get(PruneEvents).run();
  };

  it('outlasts a cancelled task, and ends with that of completed tasks', async () => {
    const { queue, threadId, ids } = await makeThread(1, {
      retention: { completedMs: hourMs, cancelledMs: 0 },
    });
    await here.command(threadId, 'hold', { reason: 'An audit' });
    await operations.run({ action: 'cancel', filter: { queue } });
    await until('the end of the task', () => prune().then(async () => (await here.statusOf(ids[0])) === 404));
    expect(await eventsOf(threadId)).toMatchObject([{ kind: 'held' }, { kind: 'cancelled', taskGone: true }]);
    await here.putQueue(queue, { retention: { completedMs: 0 } });
    await until('the end of the events', () => prune().then(async () => (await rowsOf(threadId)) === 0));
  });

  it('makes up for what an earlier release has deleted, restored or left without an event', async () => {
    const { queue, threadId, ids, die } = await makeThread(4, { retention: { completedMs: 0 } });
    await die();
    await die();
    await operations.run({ action: 'cancel', filter: { ids: [ids[2]] } });
    await byHand(spool, 'DELETE FROM task_events WHERE id IN (?)', [ids]);
    const migrator = await connectDataSource({ url: spool.databaseUrl, poolSize: 1 });
    const runner = migrator.createQueryRunner();
    // Spool migrates in UTC, and OceanBase's default is another time zone.
    await runner.query("SET time_zone = '+00:00'");
    await new CreateThreadHistory1764812000000().up(runner).finally(() => migrator.destroy());
    expect(await eventsOf(threadId)).toMatchObject([
      { kind: 'died' },
      { kind: 'died' },
      { kind: 'cancelled', by: null },
    ]);
    await here.deleteDead([ids[0]]);
    await byHand(spool, 'UPDATE task_events SET kept_from = NULL WHERE id = ?', [ids[0]]);
    await byHand(spool, 'UPDATE task_events SET id = ? WHERE id = ?', [ids[3], ids[2]]);
    await until('the correction', () => prune().then(async () => (await rowsOf(threadId)) === 1));
    expect(await eventsOf(threadId)).toMatchObject([{ taskId: ids[1], queue }]);
  });

  it('lasts as long as a dead task, and ends with its queue', async () => {
    const { queue, threadId, ids, die } = await makeThread(1, { retention: { completedMs: 0 } });
    await die();
    await prune();
    expect(await kindsOf(threadId)).toEqual(['died']);
    await here.putQueue(queue, { retention: { completedMs: hourMs } });
    await here.deleteDead(ids);
    await prune();
    expect(await kindsOf(threadId)).toEqual(['died', 'deleted']);
    await spool.call('DELETE', `/v1/queues/${queue}`);
    await prune();
    expect(await rowsOf(threadId)).toBe(0);
  });
});
