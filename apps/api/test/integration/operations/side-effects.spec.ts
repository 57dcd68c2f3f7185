import { describe, expect, it } from '@jest/globals';
import { auditEntry, forecast, join as joinSchema, pageOf, routes } from '@spool/contracts';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, type OperationInput } from '@spool/test-bed/support/operation-calls.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, parseResponse, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const inHours = (hours: number): string => new Date(Date.now() + hours * hourMs).toISOString();
const previewed = async (request: OperationInput) => (await operations.preview(request)).sideEffects;
const foreseen = async (request: object) =>
  parseResponse(forecast, 200, await spool.call('POST', '/v1/forecast', request)).sideEffects;

const makeJoin = async (given: readonly object[], waitForDead = false) => {
  const [queue, mail] = [await here.makeQueue({ onDeath: 'hold' }), await here.makeQueue()];
  const response = await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
    tasks: given.map((task) => ({ payload: 1, ...task })),
    join: { task: { queue: mail, payload: 1 }, waitForDead },
  });
  const { tasks, join } = parseResponse(routes.enqueueBatch.responses[201], 201, response);
  return {
    filter: { queue },
    queue,
    ids: idsOf(tasks),
    closedJoins: { count: 1, sample: [join?.id] },
    id: join?.id,
  };
};

describe('E5: a postponement beyond the expiry', () => {
  it('is marked on the task, from the very millisecond of the expiry', async () => {
    const expiresAt = inHours(1);
    const { id } = await here.enqueue(await here.makeQueue(), { expiresAt });
    const moved = async (scheduledAt: string) =>
      (await spool.call('PATCH', `/v1/tasks/${id}`, { scheduledAt })).body;
    expect(await moved(expiresAt)).toMatchObject({ expiresAt, expiresBeforeDue: true });
    expect(await moved(new Date(Date.parse(expiresAt) - 1).toISOString())).not.toHaveProperty(
      'expiresBeforeDue',
    );
  });

  it('is marked in a backoff too', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { ttlMs: hourMs });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: 2 * hourMs });
    expect(await here.task(id)).toMatchObject({ expiresBeforeDue: true });
    expect(await here.enqueue(queue, { expiresAt: inHours(1), delayMs: 2 * hourMs })).toMatchObject({
      expiresBeforeDue: true,
    });
  });

  it('is counted with the threads that the deaths will hold', async () => {
    const [queue, scheduledAt] = [await here.makeQueue({ onDeath: 'hold' }), inHours(2)];
    await here.enqueueBatch(queue, [...repeat(2, { threadId: queue, ttlMs: hourMs }), { ttlMs: hourMs }]);
    expect(await previewed({ action: 'reschedule', filter: { queue }, scheduledAt })).toMatchObject({
      expireBeforeDue: { count: 3 },
      heldByExpiry: 1,
    });
  });

  it('is counted by the preview, the forecast and the operation, which name ten tasks', async () => {
    const [queue, scheduledAt] = [await here.makeQueue(), inHours(2)];
    const tasks = await here.enqueueBatch(queue, [
      ...repeat(11, { expiresAt: scheduledAt }),
      { ttlMs: 3 * hourMs },
      {},
    ]);
    const request = { action: 'reschedule', filter: { queue }, scheduledAt } as const;
    const effects = { expireBeforeDue: { count: 11, sample: idsOf(tasks).slice(0, 10) } };
    expect(await previewed({ ...request, scheduledAt: inHours(1) })).toBeUndefined();
    expect(await previewed(request)).toEqual(effects);
    expect(await foreseen(request)).toEqual(effects);
    expect((await operations.run(request)).sideEffects).toEqual(effects);
  });
});

describe('The side effects in a preview', () => {
  it('foretell what a cancel and its undo do to a join and to expiries', async () => {
    const { filter, ids, id, closedJoins } = await makeJoin([{}, { ttlMs: hourMs }, {}]);
    expect(await previewed({ action: 'cancel', filter: { ids: ids.slice(0, 1) } })).toEqual({ leaveJoin: 1 });
    expect(await previewed({ action: 'purge', filter })).toEqual({ leaveJoin: 3, closedJoins });
    expect(await previewed({ action: 'prioritize', priority: 1, filter })).toBeUndefined();
    const lost = { returnWithoutJoin: 3, returnWithoutExpiry: 1 };
    expect(await previewed({ action: 'cancel', filter })).toEqual({ leaveJoin: 3, closedJoins, ...lost });
    const cancel = await operations.run({ action: 'cancel', filter });
    await until(
      'the end of the join',
      async () => (await here.read(joinSchema, `/v1/joins/${id}`)).state === 'closed',
    );
    expect(await previewed({ action: 'restore', filter })).toEqual(lost);
    expect(await operations.undo(cancel.id)).toMatchObject({ undone: 3, sideEffects: lost });
    expect(await previewed({ action: 'cancel', filter })).toBeUndefined();
  });

  it('close no join whose task is running, unless that task is deleted', async () => {
    const { queue, filter, ids, closedJoins } = await makeJoin([{}, {}]);
    await here.takeOne(queue);
    expect(await foreseen({ action: 'delete', ids })).toEqual({ leaveJoin: 2, closedJoins });
    expect((await operations.run({ action: 'cancel', filter })).sideEffects).toEqual({ leaveJoin: 1 });
    expect(await previewed({ action: 'restore', filter })).toBeUndefined();
  });

  it('close a join that waits for dead tasks only with the last of them', async () => {
    const threadId = freshName('order');
    const { queue, filter, closedJoins } = await makeJoin([{ threadId }, {}], true);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    expect(await previewed({ action: 'delete', filter })).toEqual({ leaveJoin: 1 });
    await here.complete([await here.takeOne(queue)]);
    for (const action of ['delete', 'drop'] as const)
      expect(await previewed({ action, filter })).toEqual({ leaveJoin: 1, closedJoins });
    expect(await foreseen({ action: 'drop', threadId })).toEqual({ leaveJoin: 1, closedJoins });
    expect(await previewed({ action: 'restart', filter })).toBeUndefined();
  });

  it('say that tasks which never ran block their join, also after its dead tasks are deleted', async () => {
    const { queue, filter } = await makeJoin([{}, {}, {}], true);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    expect(await previewed({ action: 'cancel', filter })).toEqual({ blockJoin: 2 });
    expect((await operations.run({ action: 'purge', filter })).sideEffects).toEqual({ blockJoin: 2 });
    expect(await previewed({ action: 'delete', filter })).toEqual({ leaveJoin: 1 });
  });

  it('leave out a dead task that its join does not wait for', async () => {
    const { queue, filter } = await makeJoin([{}, {}]);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    expect(await previewed({ action: 'delete', filter })).toBeUndefined();
  });

  it.each([
    ['restart', 'die'],
    ['retry', 'die'],
    ['restore', 'cancel'],
  ] as const)('count the expired tasks that a %s would run', async (action, onExpiry) => {
    const queue = await here.makeQueue({ onExpiry, onDeath: 'hold' });
    const { id } = await here.enqueue(queue, { threadId: freshName('code'), expiresAt: inHours(-1) });
    await until('the expiry', async () => (await here.task(id)).state !== 'ENQUEUED');
    expect(await previewed({ action, filter: { queue } })).toEqual({
      returnWithoutExpiry: 1,
      returnExpired: 1,
    });
  });
});

describe('The audit history of a task', () => {
  const historyOf = async (id: string) =>
    (await here.read(pageOf(auditEntry), `/v1/audit?target=task:${id}`)).items;

  it.each([
    ['resolve', { action: 'drop' }],
    ['resolve', { action: 'retry' }],
    ['resolve', { action: 'skip' }],
  ] as const)('has the %s %j of the thread that it held', async (command, body) => {
    const { queue, threadId, first, second } = await here.makePair({ onDeath: 'hold' });
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await here.command(threadId, command, { reason: 'checked', ...body });
    expect(await historyOf(first)).toMatchObject([
      { action: `thread.${command}`, queue, reason: 'checked', target: { id: threadId } },
    ]);
    expect(await historyOf(second)).toEqual([]);
  });

  it('has a call that changed several tasks, however many such calls have followed', async () => {
    const [other = '', id = '', third = ''] = await makeDead(here, await here.makeQueue(), repeat(3));
    await here.restart({ ids: [id, third] });
    expect(await historyOf(id)).toMatchObject([{ action: 'dead-task.restart' }]);
    expect(await historyOf(other)).toEqual([]);
    const later = ['2100-01-01', 'system', 'system', 'system', 'task.delete', 'task'];
    const add = (length: number) =>
      byHand(spool, 'INSERT INTO audit_log (at, actor, actor_type, actor_name, action, target) VALUES ?', [
        Array.from({ length }, () => later),
      ]);
    await add(2_500);
    expect(await historyOf(id)).toHaveLength(1);
  });
});
