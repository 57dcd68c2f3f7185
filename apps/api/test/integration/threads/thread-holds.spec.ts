// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import {
  createdApiKey,
  forecast,
  heldThreadPage,
  nextTasks,
  type Page,
  type ThreadRun,
} from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { lapseAtOnce, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  parseResponse,
  repeat,
  setUpReplicas,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { repair } from '../../../src/core/change/repair.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { lockThreads, promoteMembers, threadKeyOf } from '../../../src/store/threads/threads.js';

const { spool, here, elsewhere } = setUpReplicas();

const longAgo = '2001-01-01T00:00:00.000Z';
const audit = { reason: 'audit' };
const fatal = { retryable: false, error: { type: 'HTTP_503', message: 'Away' } };

/** A thread with the payloads A, B and C, which share their time. */
const makeLedger = async (configuration: Parameters<typeof here.makeQueue>[0] = {}) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, ...configuration });
  const threadId = freshName('ledger');
  const tasks = await here.enqueueBatch(
    queue,
    ['A', 'B', 'C'].map((payload) => ({ payload, threadId })),
  );
  const [a = '', b = '', c = ''] = idsOf(tasks);
  return { queue, threadId, a, b, c };
};

it('A call that names a hold ends no other hold (R22)', async () => {
  const { threadId } = await makeLedger();
  const send = (command, body) => here.call('POST', `/v1/threads/${threadId}/${command}`, body);
  const { heldAt } = (await send('hold', { ...audit, heldAt: null })).body.hold;
  const { hold } = (await send('hold', { reason: 'fraud', heldAt })).body;

  for (const seen of [heldAt, null])
    for (const command of ['hold', 'release'])
      expect(await send(command, { ...audit, heldAt: seen })).toMatchObject({ status: 409 });

  expect(await here.thread(threadId)).toMatchObject({ hold });
  for (const _ of repeat(2))
    expect(await send('release', { heldAt: hold.heldAt })).toMatchObject({ body: { hold: null } });
});

it('The undo of a restart does not replace a newer hold (R23)', async () => {
  const { queue, threadId } = await makeLedger({ onDeath: 'hold' });
  const operations = new OperationCalls(here.call);
  await here.fail([await here.takeOne(queue)], fatal);
  const { id } = await operations.run({ action: 'restart', filter: { queue } });
  await elsewhere.command(threadId, 'hold', audit);

  expect(await operations.undo(id)).toMatchObject({ undone: 0 });
  expect(await here.thread(threadId)).toMatchObject({ hold: audit });
});

it('A program cannot release its own hold once a death has replaced it (R23)', async () => {
  const { queue, threadId, a } = await makeLedger({ onDeath: 'hold' });
  const deposit = await here.takeOne(queue);
  await here.command(threadId, 'hold', audit);
  await here.fail([deposit], fatal);
  const refusal = { status: 409, body: { code: 'conflict', detail: expect.stringContaining('"resolve"') } };

  expect(await spool.call('POST', `/v1/threads/${threadId}/release`, {})).toMatchObject(refusal);
  expect(await spool.call('POST', '/v1/thread-holds/release', { threadId })).toMatchObject(refusal);

  expect(await elsewhere.dequeue(queue)).toEqual([]);
  await here.command(threadId, 'resolve', { action: 'retry', deadTaskId: a });
  expect((await elsewhere.takeOne(queue)).payload).toBe('A');
});

/** Completes all that is ready; returns the payloads in their order. */
const drain = async (queue: string): Promise<string> => {
  const tasks = await elsewhere.dequeue(queue, { max: 10 });
  if (tasks.length === 0) return '';
  await elsewhere.complete(tasks);
  return tasks.map(({ payload }) => String(payload)).join('') + (await drain(queue));
};

const holdsOf = async (query: string, { call } = here) =>
  parseResponse(heldThreadPage, 200, await call('GET', `/v1/thread-holds?${query}`));

const refusalOf = async (path: string, body: object, { call } = here) =>
  (await call('POST', `/v1/threads/${path}`, body)).body['code'];

const readOneByOne = async <Item>(path: string, cursor = ''): Promise<Item[]> => {
  const { items, nextCursor } = (await here.call<Page<Item>>('GET', `/v1/threads/${path}?limit=1${cursor}`))
    .body;
  return [...items, ...(nextCursor === null ? [] : await readOneByOne<Item>(path, `&cursor=${nextCursor}`))];
};

const forecastOf = async (request: object, { call } = here) =>
  parseResponse(forecast, 200, await call('POST', '/v1/forecast', request));

describe('R22: a hold', () => {
  it('lets the running task end, takes arrivals in order, and hands out nothing', async () => {
    const { queue, threadId, a, b } = await makeLedger();
    const running = await here.takeOne(queue);
    const { hold } = await here.command(threadId, 'hold', audit);
    await here.enqueue(queue, { threadId, payload: 'E', scheduledAt: longAgo });
    expect(await here.thread(threadId)).toMatchObject({ hold, inProgress: { id: a } });
    expect(await here.complete([running])).toEqual([{ id: a, status: 'ok' }]);
    await sweepOnce(spool);
    expect(await drain(queue)).toBe('');
    const { causes, next } = await here.explain(b);
    expect([causes[0], next]).toEqual([{ code: 'thread_held', ...audit }, { code: 'after_release' }]);
    expect(await holdsOf(`queue=${queue}`)).toMatchObject({
      total: 1,
      items: [{ threadId, size: 3, ...audit }],
    });
    await here.command(threadId, 'release');
    expect(await drain(queue)).toBe('EBC');
  });

  it('outlives the last member, and ends at its time', async () => {
    const { queue, threadId, a, b, c } = await makeLedger();
    await here.command(threadId, 'hold', { ...audit, until: '2100-01-01T00:00:00Z' });
    await here.delete([a, b, c]);
    expect(await here.thread(threadId)).toBeNull();
    expect((await holdsOf(`threadId=${threadId}`)).items).toMatchObject([{ size: 0 }]);
    expect(await here.enqueue(queue, { threadId, payload: 'D' })).toMatchObject({ phase: 'waiting' });
    await byHand(spool, 'UPDATE thread_holds SET expires_at = NOW(3) WHERE expires_at IS NOT NULL');
    expect(await here.takeOne(queue, { waitMs: 30_000 })).toMatchObject({ payload: 'D' });
    expect(await refusalOf(`${threadId}/hold`, { ...audit, until: longAgo })).toBe('validation_failed');
  });

  it('holds from its response on, whatever races with it', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    for (let round = 0; round < 20; round += 1) {
      const threadId = freshName('racing');
      if (round % 4 > 0) await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
      const running = round % 4 > 1 ? await here.dequeue(queue) : [];
      await Promise.all([
        here.command(threadId, 'hold', audit),
        running.length > 0 ? elsewhere.complete(running) : elsewhere.dequeue(queue),
        elsewhere.enqueue(queue, { threadId, scheduledAt: longAgo }),
      ]);
      expect(await drain(queue)).toBe('');
    }
  });

  it('is hidden from a key of other queues, which cannot end it', async () => {
    const { threadId } = await makeLedger();
    const own = await here.makeQueue();
    const stranger = new TaskCalls(await callerForQueues(spool, [own]));
    expect(await refusalOf(`${threadId}/hold`, audit, stranger)).toBe('thread_not_found');
    await here.command(threadId, 'hold', audit);
    const { id } = await here.enqueue(own, { threadId });
    const { threads } = await forecastOf({ action: 'reschedule', threadId, scheduledAt: longAgo }, stranger);
    expect(threads).toMatchObject([{ before: [id], after: [id], overtakes: [], omitted: 3 }]);
    expect((await stranger.thread(threadId))?.hold).toMatchObject({ reason: '(hidden)' });
    expect((await holdsOf('', stranger)).total).toBe(0);
    expect(await refusalOf(`${threadId}/release`, {}, stranger)).toBe('forbidden');
  });

  it('of a queue’s own thread ends with the queue', async () => {
    const queue = await here.makeQueue({ threadScope: 'queue' });
    const { total } = await holdsOf('');
    await here.call('POST', `/v1/thread-holds?queue=${queue}`, { threadId: '..', ...audit });
    expect((await holdsOf('threadId=..')).items).toMatchObject([{ queue }]);
    await here.call('DELETE', `/v1/queues/${queue}`);
    expect((await holdsOf('')).total).toBe(total);
  });
});

describe('R23: a death that holds its thread', () => {
  it.each([
    ['retry', 'ABC', ['RESTARTED']],
    ['skip', 'BC', ['DEAD']],
    ['drop', 'BC', []],
  ])('is resolved once by %s', async (action, order, states) => {
    const { queue, threadId, a, b } = await makeLedger({ onDeath: 'hold' });
    await here.fail([await here.takeOne(queue)], fatal);
    const { hold } = await here.command(threadId, 'hold', audit);
    expect(hold).toMatchObject({ reason: `task ${a} died: HTTP_503`, deadTaskId: a });
    expect((await holdsOf(`group=${hold?.group ?? ''}`)).total).toBe(1);
    expect(await refusalOf(`${threadId}/resolve`, { action, deadTaskId: b })).toBe('conflict');
    const [foreseen] = (await forecastOf({ action, threadId })).threads;
    expect([foreseen?.after[0], foreseen?.heldAfter]).toEqual([action === 'retry' ? a : b, false]);
    const codes = await Promise.all(
      [here, elsewhere].map((calls) => refusalOf(`${threadId}/resolve`, { action }, calls)),
    );
    expect(new Set(codes)).toEqual(new Set([undefined, 'conflict']));
    await sweepOnce(spool);
    expect(await drain(queue)).toBe(order);
    expect((await here.tasks({ queue })).filter(({ id }) => id === a).map(({ state }) => state)).toEqual(
      states,
    );
  });

  it('stays when its task cannot be retried', async () => {
    const { queue, threadId, a } = await makeLedger({ onDeath: 'hold', maxAttempts: 1 });
    await here.takeOne(queue);
    await lapseAtOnce(spool, [a]);
    await until('the death', async () => (await here.task(a)).state === 'DEAD');
    const key = await here.call('POST', '/v1/api-keys', {
      name: 'own',
      scopes: ['operate'],
      sharesThreads: false,
    });
    const postponed = { ids: [a], scheduledAt: '2100-01-01T00:00:00Z' };
    const restricted = spool.callWith(parseResponse(createdApiKey, 201, key).key);
    expect((await restricted('POST', '/v1/dead-tasks/restart', postponed)).status).toBe(403);
    await here.deleteDead([a]);
    expect((await here.call('POST', '/v1/forecast', { action: 'retry', threadId })).status).toBe(409);
    expect(await refusalOf(`${threadId}/resolve`, { action: 'retry' })).toBe('conflict');
    expect(await drain(queue)).toBe('');
  });

  it('ends with a restart in front, and returns with its undo', async () => {
    const { queue, threadId, a } = await makeLedger({ onDeath: 'hold' });
    const running = await here.takeOne(queue);
    await here.fail([running], fatal);
    const operations = new OperationCalls(spool.call);
    const { body } = await here.call('POST', '/v1/operations', {
      action: 'restart',
      filter: { queue },
      dryRun: true,
    });
    expect(body).toMatchObject({ threads: { items: [{ ahead: 0, behind: 2 }] } });
    const { id } = await operations.create({ action: 'restart', filter: { queue } });
    await until('the restart', async () => (await here.task(a)).state === 'RESTARTED');
    const head = { restartedFrom: a, attempt: 0, scheduledAt: running.scheduledAt };
    expect(await here.thread(threadId)).toMatchObject({ hold: null, head });
    await here.call('POST', `/v1/operations/${id}/undo`);
    await until('the undo', async () => (await here.task(a)).state === 'DEAD');
    expect((await here.thread(threadId))?.hold?.reason).toBe(`task ${a} died: HTTP_503`);
  });
});

describe('R24: a blocking retry', () => {
  it('is passed by nobody, is listed first, and can be brought forward', async () => {
    const { queue, threadId, a, b, c } = await makeLedger({ retryOrder: 'block' });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    const early = await here.enqueue(queue, { threadId, payload: 'E', scheduledAt: longAgo });
    await sweepOnce(spool);
    expect(await drain(queue)).toBe('');
    expect((await here.explain(b)).causes.map(({ code }) => code)).toEqual([
      'behind_in_thread',
      'blocking_retry',
      'backoff',
    ]);
    expect(idsOf(await readOneByOne<{ id: string }>(`${threadId}/members`))).toEqual([a, early.id, b, c]);
    await here.call('PATCH', `/v1/tasks/${a}`, { scheduledAt: early.enqueuedAt });
    expect(await drain(queue)).toBe('AEBC');
  });
});

describe('A repair', () => {
  it('keeps a held thread held, and its pinned member in front', async () => {
    const { queue, threadId, a } = await makeLedger({ retryOrder: 'block' });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: 0 });
    await here.command(threadId, 'hold', audit);
    const kinds = await spool.application.app
      .get(TaskTransactions)
      .run({ kind: 'repair' }, async (transaction) => {
        const leaseKey = threadKeyOf(0, threadId);
        await lockThreads(transaction.sql, [leaseKey]);
        promoteMembers(transaction.sql, [{ memberId: a, eligibleAtMs: 1, size: 3 }]);
        return await repair(transaction, { kind: 'thread', leaseKey, taskIds: [] });
      });
    expect([kinds, await drain(queue)]).toEqual([['second_candidate'], '']);
    await here.command(threadId, 'release');
    expect(await drain(queue)).toBe('ABC');
  });
});

describe('The four combinations, where A fails twice and dies', () => {
  it.each([
    ['compete', 'advance', 'ABCA', 'D'],
    ['compete', 'hold', 'ABCA', ''],
    ['block', 'advance', 'AABC', 'D'],
    ['block', 'hold', 'AA', ''],
  ] as const)('%s and %s run %s', async (retryOrder, onDeath, order, later) => {
    const { queue, threadId } = await makeLedger({ retryOrder, onDeath, maxAttempts: 2 });
    for (const payload of order) {
      const task = await here.takeOne(queue, { waitMs: 30_000 });
      expect(task.payload).toBe(payload);
      await (payload === 'A' ? here.fail([task], { retryAfterMs: 1 }) : here.complete([task]));
    }
    await here.enqueue(queue, { threadId, payload: 'D' });
    expect(await drain(queue)).toBe(later);
  });
});

describe('A look ahead', () => {
  const nextOf = async (queue: string) => {
    const { items, later } = await here.read(nextTasks, `/v1/queues/${queue}/next`);
    return {
      ids: idsOf(items),
      reasons: later.map(({ reason, at }) => (at === null ? reason : `${reason} until`)),
    };
  };

  it('shows what a dequeue then gets, and why the others wait', async () => {
    const { queue } = await makeLedger({
      limits: { maxInProgress: 3, perKey: { rate: { tasks: 1, perMs: hourMs } } },
    });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    const threadId = freshName('held');
    await here.command(threadId, 'hold', audit);
    await here.enqueueBatch(queue, [
      { limitKey: 'a' },
      { limitKey: 'a' },
      { priority: 9 },
      { priority: 0 },
      { threadId },
      { delayMs: 2 * hourMs },
    ]);
    const { ids, reasons } = await nextOf(queue);
    expect(reasons).toEqual([
      'rate_limit until',
      'in_progress_limit',
      'behind_in_thread',
      'thread_held',
      'behind_in_thread',
      'not_due until',
    ]);
    expect(idsOf(await here.dequeue(queue, { max: 10 }))).toEqual(ids);
    expect(await nextOf(queue)).toEqual({ ids: [], reasons });
  });

  it('forecasts a priority and a limit', async () => {
    const { queue, a, c } = await makeLedger({ inheritPriority: true });
    const { id } = await here.enqueue(queue, { priority: 3 });
    const limited = await forecastOf({ action: 'limits', queue, limits: { maxInProgress: 1 } });
    expect(limited.queues).toEqual([{ queue, before: [id, a], after: [id] }]);
    const { queues } = await forecastOf({ action: 'priority', ids: [c], priority: 0 });
    await here.call('PATCH', `/v1/tasks/${c}`, { priority: 0 });
    expect([queues[0]?.after, (await nextOf(queue)).ids]).toEqual([
      [a, id],
      [a, id],
    ]);
  });

  it('forecasts who passes whom, as the history then shows it', async () => {
    const { queue, threadId, a, b, c } = await makeLedger();
    await here.fail([await here.takeOne(queue)], fatal);
    expect((await forecastOf({ action: 'delete', ids: [b] })).threads).toMatchObject([{ after: [c] }]);
    const { threads } = await forecastOf({ action: 'restart', filter: { queue } });
    expect(threads).toMatchObject([
      { before: [b, c], after: [b, c, a], overtakes: [b, c].map((taskId) => ({ taskId, passes: [a] })) },
    ]);
    await here.restart({ ids: [a] });
    expect(await drain(queue)).toBe('BCA');
    await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId, scheduledAt: longAgo }]);
    await here.complete([await here.takeOne(queue)]);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await here.takeOne(queue);
    const runs = (await readOneByOne<ThreadRun>(`${threadId}/history`)).reverse();
    expect(runs.map(({ overtook }) => overtook?.reason ?? '-').join(' ')).toBe(
      '- restart restart - scheduled_at - backoff',
    );
  });

  it('plays 100 tasks, and says that there are more', async () => {
    const queue = await here.makeQueue();
    const ids = idsOf(await here.enqueueBatch(queue, repeat(101, { delayMs: hourMs })));
    expect(await forecastOf({ action: 'delete', ids })).toMatchObject({
      taskIds: { length: 100 },
      complete: false,
    });
    expect((await nextOf(queue)).reasons).toHaveLength(100);
  });
});
