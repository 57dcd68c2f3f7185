// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { hourMs, setUpReplicas } from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();

const setUp = async (given, configuration = {}) => {
  const queue = await here.makeQueue(configuration);
  const rowOf = (payload) => ({ payload, outboxKey: `row-${payload}`, threadId: queue, ...given });
  const post = async (tasks, calls = here) =>
    (await calls.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks })).body;
  const send = async (rows, calls = here) => (await post(rows.map(rowOf), calls)).tasks;
  const payloads = async () => {
    const tasks = await here.tasks({ queue, state: 'ENQUEUED' });
    return (await Promise.all(tasks.map(({ id }) => here.task(id))))
      .map(({ payload }) => payload)
      .sort((left, right) => left - right);
  };
  return { queue, rowOf, post, send, payloads };
};

const replacing = { dedupKey: 'record', dedupMode: 'replace' };

describe('An outboxKey (D4)', () => {
  it('keeps a row that is sent again from replacing a newer payload, also if its batch merged it', async () => {
    const { queue, send, payloads } = await setUp(replacing);
    const [{ id }] = await send([1, 2]);
    await send([3]);
    expect(await send([1], elsewhere)).toMatchObject([{ id, payload: 3, deduplicated: true }]);
    expect(await send([1, 2, 3, 4])).toMatchObject([1, 2, 3, 4].map(() => ({ id, payload: 4 })));
    const running = await here.takeOne(queue);
    await send([2, 4]);
    expect(await payloads()).toEqual([]);
    expect(await here.fail([running])).toMatchObject([{ outcome: 'retrying' }]);
  });

  it('does not move a debounced task when a row is sent again', async () => {
    const { send } = await setUp({ ...replacing, dedupMode: 'debounce', delayMs: hourMs });
    const [{ scheduledAt }] = await send([1]);
    expect(await send([1])).toMatchObject([{ scheduledAt }]);
  });

  it('leaves the last payload when relays race with overlapping pages', async () => {
    const { send, payloads } = await setUp(replacing);
    const relay = async (calls, size) => {
      for (let first = 1; first <= 24; first += size)
        await send(
          Array.from({ length: size }, (_, index) => first + index),
          calls,
        );
    };
    await Promise.all([relay(here, 3), relay(elsewhere, 4), relay(elsewhere, 1)]);
    expect(await payloads()).toEqual([24]);
  });

  it('leaves a throttle its own window, and remembers a row that the throttle dropped', async () => {
    const { send, payloads } = await setUp({ dedupKey: 'record', dedupMatch: 'key' });
    const [{ id }] = await send([1, 2]);
    const closing =
      "UPDATE dedup_keys SET expires_at = '2020-01-01' WHERE task_id = ? AND dedup_key = 'record'";
    await byHand(spool, closing, [id]);
    await send([1, 2, 3]);
    expect(await payloads()).toEqual([1, 3]);
  });

  it('works without a dedup window, within a batch, and apart from an equal dedupKey', async () => {
    const { post, send, payloads } = await setUp({}, { dedupWindowMs: 0 });
    const [first, second] = await send([1, 1]);
    expect(second).toMatchObject({ id: first.id, deduplicated: true });
    await send([1]);
    await post([{ payload: 2, dedupKey: 'row-1', dedupWindowMs: hourMs }]);
    expect(await payloads()).toEqual([1, 2]);
  });

  it.each([
    [undefined, 30 * 24],
    [2 * hourMs, 2],
  ])('with the window %s is remembered for %i hours', async (outboxWindowMs, hours) => {
    const [{ id }] = await (await setUp({ outboxWindowMs })).send([1]);
    const left =
      'SELECT ROUND(TIMESTAMPDIFF(MINUTE, NOW(3), expires_at) / 60) AS hours FROM dedup_keys WHERE task_id = ?';
    expect((await readRows(spool, left, [id])).map((row) => Number(row.hours))).toEqual([hours]);
  });

  it.each([
    ['another payload', { payload: 'other' }, 'dedup_conflict'],
    ['no characters', { outboxKey: '' }, 'validation_failed'],
    ['101 characters', { outboxKey: 'k'.repeat(101) }, 'validation_failed'],
    ['a character outside ASCII', { outboxKey: 'é' }, 'validation_failed'],
    ['only its window', { outboxKey: null, outboxWindowMs: 1 }, 'validation_failed'],
  ])('is refused with %s', async (_, changes, code) => {
    const { post, rowOf, send, payloads } = await setUp(replacing);
    await send([1]);
    expect(await post([{ ...rowOf(1), ...changes }])).toMatchObject({ code });
    expect(await payloads()).toEqual([1]);
  });
});
