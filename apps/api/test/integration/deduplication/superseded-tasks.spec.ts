// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { hourMs, idsOf, noBackoff, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';

const { spool, here, elsewhere } = setUpReplicas();

const longBackoff = { type: 'fixed', initialMs: hourMs, maxMs: hourMs } as const;
const modes = [{ dedupMode: 'replace' }, { dedupMode: 'debounce', delayMs: 0 }] as const;

/** A queue in which version 1 of a record is running. `edit` enqueues a version, and returns the response's task. */
const startFirst = async (configuration = {}, given = {}) => {
  const queue = await here.makeQueue({ backoff: longBackoff, ...configuration });
  const edit = async (payload, changes = {}) => {
    const task = { payload, threadId: queue, dedupKey: 'record', ...modes[0], ...given, ...changes };
    return (await elsewhere.call('POST', `/v1/queues/${queue}/tasks`, task)).body;
  };
  await edit(1);
  return { queue, edit, first: await here.takeOne(queue) };
};

const expectOnly = async (queue, first, second) => {
  expect(await here.task(first.id)).toMatchObject({
    state: 'CANCELLED',
    supersededBy: second.id,
    payload: 1,
  });
  const taken = await here.takeOne(queue);
  expect(taken).toMatchObject({ id: second.id, payload: 2, attempt: 1 });
  await here.complete([taken]);
  expect((await here.queue(queue)).counts).toMatchObject({
    ready: 0,
    backoff: 0,
    waiting: 0,
    inProgress: 0,
    dead: 0,
  });
};

const closeWindow = async ({ id }) => {
  const past = "expires_at = '2020-01-01'";
  await byHand(spool, `UPDATE dedup_keys SET ${past} WHERE task_id = ?`, [id]);
  await sweepOnce(spool);
};

describe('An older task that waits for its retry (D2)', () => {
  it.each([
    ['replace', {}, modes[0]],
    ['debounce', {}, modes[1]],
    ['replace, in a thread that the retry blocks', { retryOrder: 'block' }, {}],
    ['replace, without a thread', {}, { threadId: null }],
  ])('is cancelled by %s', async (_, configuration, given) => {
    const { queue, edit, first } = await startFirst(configuration, given);
    await here.fail([first]);
    await expectOnly(queue, first, await edit(2));
  });

  it('makes room for the newer task in a full queue', async () => {
    const { queue, edit, first } = await startFirst({ limits: { maxLive: 1 } });
    await here.fail([first]);
    await expectOnly(queue, first, await edit(2));
  });

  it('is found after its window, and its key goes once no live task has it', async () => {
    const { queue, edit, first } = await startFirst();
    await here.fail([first]);
    await closeWindow(first);
    const second = await edit(2);
    await expectOnly(queue, first, second);
    await closeWindow(second);
    expect(await readRows(spool, 'SELECT 1 FROM dedup_keys WHERE task_id = ?', [second.id])).toEqual([]);
  });

  it.each([
    ['type', { type: 'other' }],
    ['thread', { threadId: 'other' }],
  ])('stays if the newer task has another %s', async (_, changes) => {
    const { edit, first } = await startFirst();
    await here.fail([first]);
    expect((await edit(2, changes)).id).not.toBe(first.id);
    expect(await here.task(first.id)).toMatchObject({ state: 'ENQUEUED', attempt: 1 });
  });

  it('stays if it belongs to a join', async () => {
    const queue = await here.makeQueue({ backoff: longBackoff });
    const task = { payload: 1, dedupKey: 'record', ...modes[0] };
    await here.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: [task],
      join: { task: { payload: 0 } },
    });
    const first = await here.takeOne(queue);
    await here.fail([first]);
    await here.enqueue(queue, task);
    expect(await here.task(first.id)).toMatchObject({ state: 'ENQUEUED', attempt: 1 });
  });

  it('is erased without the task that supersedes it', async () => {
    const { edit, first } = await startFirst();
    await here.fail([first]);
    const second = await edit(2);
    await new OperationCalls(here.call).run({ action: 'erase', filter: { ids: [first.id] } });
    expect([await here.statusOf(first.id), await here.statusOf(second.id)]).toEqual([404, 200]);
  });
});

describe('An older task that is running (D2)', () => {
  it('may complete', async () => {
    const { queue, edit, first } = await startFirst();
    const second = await edit(2);
    expect(await here.task(first.id)).toMatchObject({ state: 'IN_PROGRESS', supersededBy: second.id });
    expect((await here.thread(queue)).ifItFails).toEqual({ outcome: 'cancelled', supersededBy: second.id });
    expect(await here.complete([first])).toMatchObject([{ status: 'ok', promoted: second.id }]);
    expect(await here.task(first.id)).not.toHaveProperty('supersededBy');
  });

  it.each([
    ['a failure', {}, (task) => here.fail([task]), 1],
    ['a fatal failure', { onDeath: 'hold' }, (task) => here.fail([task], { retryable: false }), 1],
    ['a release', {}, (task) => here.release([task]), 0],
    ['a take-back', {}, (task) => here.takeBack([task.id]), 1],
  ])('is cancelled by %s', async (_, configuration, end, failures) => {
    const { queue, edit, first } = await startFirst(configuration);
    const second = await edit(2);
    expect(await end(first)).toMatchObject([{ status: 'ok', outcome: 'cancelled', promoted: second.id }]);
    expect((await here.task(first.id)).history).toHaveLength(failures);
    await expectOnly(queue, first, second);
  });

  it('is cancelled by a lapse', async () => {
    const { queue, edit, first } = await startFirst({ backoff: noBackoff });
    const second = await edit(2);
    await expireLeases(spool, [first.id]);
    expect(await here.codesOfEveryCall(first)).toEqual(['lease_lost']);
    await expectOnly(queue, first, second);
  });

  it('tells a repeated failure that it was cancelled', async () => {
    const { edit, first } = await startFirst();
    await edit(2);
    const repeated = { code: 'already_settled', outcome: 'cancelled' };
    expect(await here.fail([first, first])).toMatchObject([{ outcome: 'cancelled' }, repeated]);
    expect(await elsewhere.fail([first])).toMatchObject([repeated]);
  });

  it('counts its failure for the breaker', async () => {
    const { queue, edit, first } = await startFirst({ breaker: { minAttempts: 1, probeEveryMs: hourMs } });
    await edit(2);
    await here.fail([first]);
    expect((await here.queue(queue)).breakerStatus).toMatchObject({ state: 'open' });
  });

  it('never starts again when its failure races with the newer task', async () => {
    for (let round = 0; round < 10; round++) {
      const { queue, edit, first } = await startFirst({ backoff: noBackoff });
      const [second] = await Promise.all([edit(2), here.fail([first])]);
      await expectOnly(queue, first, second);
    }
  });

  it('holds no thread if it expires after it was only reserved', async () => {
    const queue = await here.makeQueue({ lookahead: 5, onDeath: 'hold', retryOrder: 'block' });
    const task = { threadId: queue, dedupKey: 'record', ...modes[0] };
    const [, first] = await here.enqueueBatch(queue, [
      { threadId: queue },
      { ...task, payload: 1, ttlMs: hourMs },
    ]);
    const ahead = await here.takeOne(queue, { lookahead: 5 });
    const second = await here.enqueue(queue, { ...task, payload: 2 });
    await here.complete([ahead]);
    await byHand(spool, "UPDATE tasks SET expiry = '2020-01-01' WHERE id = ?", [first.id]);
    await byHand(spool, "UPDATE expiry_checks SET check_at = '2020-01-01' WHERE task_id = ?", [first.id]);
    await spool.application.app.get(ExpireTasks).run();
    await until('the expiry', async () => (await here.task(first.id)).state !== 'ENQUEUED');
    await expectOnly(queue, first, second);
  });

  it('is cancelled by its failure if it was only reserved', async () => {
    const queue = await here.makeQueue({ lookahead: 5 });
    const task = { threadId: queue, dedupKey: 'record', ...modes[0] };
    const [ahead, first] = await here.enqueueBatch(queue, [{ threadId: queue }, { ...task, payload: 1 }]);
    const { leaseToken } = await here.takeOne(queue, { lookahead: 5 });
    const second = await here.enqueue(queue, { ...task, payload: 2 });
    const fail = [{ id: first.id, leaseToken, error: { message: 'broken' } }];
    const response = await here.exchange(queue, { complete: [{ id: ahead.id, leaseToken }], fail });
    expect(response.fail).toMatchObject([{ outcome: 'cancelled' }]);
    await expectOnly(queue, first, second);
  });
});

describe('A released task (D1)', () => {
  it('is replaced in its place, and gets a new idempotency key with another payload', async () => {
    const { edit, first } = await startFirst();
    const [{ scheduledAt }] = await here.release([first], { delayMs: hourMs });
    const { id, idempotencyKey } = first;
    expect(await edit(1)).toMatchObject({ id, scheduledAt, idempotencyKey });
    const replaced = await edit(2);
    expect(replaced).toMatchObject({
      id,
      scheduledAt,
      payload: 2,
      idempotencyKey: expect.stringMatching(/^task_/),
    });
    expect(replaced.idempotencyKey).not.toBe(idempotencyKey);
  });
});

describe('A waiting task whose window has closed', () => {
  const waitBeyondWindow = async (given = {}) => {
    const queue = await here.makeQueue();
    const task = { payload: 1, dedupKey: 'record', ...modes[0] };
    const first = await here.enqueue(queue, { ...task, ...given });
    await closeWindow(first);
    const send = async (changes) =>
      (await here.call('POST', `/v1/queues/${queue}/tasks`, { ...task, payload: 2, ...changes })).body;
    return { queue, first, send };
  };

  it('has a window again once a writer that knows only expires_at has renewed the key', async () => {
    const { first, send } = await waitBeyondWindow();
    await byHand(spool, 'UPDATE dedup_keys SET expires_at = NOW(3) + INTERVAL 1 HOUR WHERE task_id = ?', [
      first.id,
    ]);
    expect(await send({ payload: 1, dedupMode: 'keep' })).toMatchObject({ id: first.id, deduplicated: true });
  });

  it('is still replaced in its place', async () => {
    const { first, send } = await waitBeyondWindow();
    expect(await send({})).toMatchObject({ id: first.id, payload: 2, scheduledAt: first.scheduledAt });
  });

  it.each([
    ['the mode keep', {}, { dedupMode: 'keep' }],
    ['another type', {}, { type: 'other' }],
    ['replace, if it had the mode keep itself', { dedupMode: 'keep' }, {}],
  ])('is left alone by %s', async (_, given, changes) => {
    const { queue, first, send } = await waitBeyondWindow(given);
    const second = await send(changes);
    expect(idsOf(await here.dequeue(queue, { max: 5 }))).toEqual([first.id, second.id]);
  });
});

describe('maxDelayMs (D3)', () => {
  const debouncing = { payload: 1, dedupKey: 'record', dedupMode: 'debounce' } as const;
  const delayOf = ({ scheduledAt, enqueuedAt }) => Date.parse(scheduledAt) - Date.parse(enqueuedAt);

  it('bounds the time from the first enqueue', async () => {
    const queue = await here.makeQueue();
    const send = async (given) =>
      (await here.call('POST', `/v1/queues/${queue}/tasks`, { ...debouncing, maxDelayMs: hourMs, ...given }))
        .body;
    expect(delayOf(await send({ delayMs: 60_000 }))).toBe(60_000);
    expect(delayOf(await send({ delayMs: hourMs }))).toBe(hourMs);
    expect(delayOf(await send({ scheduledAt: '2100-01-01T00:00:00Z' }))).toBe(hourMs);
    expect(delayOf(await send({ delayMs: 2 * hourMs, dedupKey: 'new' }))).toBe(hourMs);
    await send({ delayMs: hourMs, maxDelayMs: 0, payload: 'last' });
    expect(await here.takeOne(queue)).toMatchObject({ payload: 'last' });
  });

  it.each([undefined, 'keep', 'replace'])('is refused with the mode %s', async (dedupMode) => {
    const task = { ...debouncing, dedupMode, delayMs: 1, maxDelayMs: 1 };
    expect((await here.call('POST', `/v1/queues/${await here.makeQueue()}/tasks`, task)).body).toMatchObject({
      code: 'validation_failed',
      errors: [{ path: '/maxDelayMs' }],
    });
  });
});
