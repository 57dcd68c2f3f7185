// @slow It compares many drawn batches with single calls.
import { describe, expect, it } from '@jest/globals';
import { testSeed } from '@spool/test-bed/support/choices.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import * as fc from 'fast-check';

const { here, elsewhere } = setUpReplicas();

const sent = fc
  .record({
    dedupKey: fc.constantFrom('a', 'a', 'b'),
    dedupMode: fc.constantFrom('keep', 'replace', 'replace', 'debounce'),
    dedupMatch: fc.constantFrom(undefined, 'key'),
    payload: fc.constantFrom(1, 2, 3),
    type: fc.constantFrom(...Array(11).fill('sync'), 'other'),
    priority: fc.constantFrom(1, 5),
    scheduledAt: fc.constantFrom(
      '2020-01-01T00:00:00.000Z',
      '2021-01-01T00:00:00.000Z',
      '2022-01-01T00:00:00.000Z',
    ),
    expiresAt: fc.constantFrom(undefined, '2100-01-01T00:00:00.000Z'),
    hasRow: fc.boolean(),
  })
  .map(({ hasRow, ...task }) => ({
    ...task,
    outboxKey: hasRow ? `${task.dedupKey} ${task.payload} ${task.type}` : undefined,
  }));

/** What has become of the first task before the batch comes. */
const fates = {
  waits: () => undefined,
  runs: (queue) => here.takeOne(queue),
  retries: async (queue) => here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs }),
  died: async (queue) => here.fail([await here.takeOne(queue)], { retryable: false }),
  completed: async (queue) => here.complete([await here.takeOne(queue)]),
};

const prepare = async ({ first, fate, retryOrder }) => {
  const queue = await here.makeQueue({ retryOrder, threadScope: 'queue' });
  const { id } = await here.enqueue(queue, { ...first, threadId: 'record' });
  await fates[fate](queue);
  return { queue, ids: [id] };
};

/** The stored tasks in the order of their creation, and which of them each response named. */
const outcomeOf = async ({ queue, ids }, responses) => {
  const all = [...new Set([...ids, ...responses.map(({ id }) => id)])];
  const tasks = await Promise.all(all.map((id) => here.task(id)));
  expect(await here.tasks({ queue })).toHaveLength(all.length);
  return {
    responses: responses.map(({ id, deduplicated }) => [all.indexOf(id), deduplicated]),
    tasks: tasks.map(({ state, payload, type, priority, expiresAt, attempt, scheduledAt, supersededBy }) => ({
      state,
      payload,
      type,
      priority,
      expiresAt,
      scheduledAt: attempt === 0 ? scheduledAt : null,
      supersededBy: all.indexOf(supersededBy),
    })),
  };
};

describe('A batch with dedup keys (D6)', () => {
  it('gives what single calls in its order give, or is refused whole, and its replay is equal', async () => {
    const cases = fc.record({
      first: sent,
      fate: fc.constantFrom(...Object.keys(fates)),
      retryOrder: fc.constantFrom('compete', 'block'),
      tasks: fc.array(sent, { minLength: 2, maxLength: 5 }),
    });
    const compare = async (given) => {
      const tasks = given.tasks.map((task) => ({ ...task, threadId: 'record' }));
      const [together, alone] = await Promise.all([prepare(given), prepare(given)]);
      const before = await outcomeOf(together, []);
      const path = `/v1/queues/${together.queue}/tasks/batch`;
      const headers = { 'idempotency-key': freshName('key') };
      const batch = await here.call('POST', path, { tasks }, headers);
      const singles = [];
      for (const task of tasks)
        singles.push((await here.call('POST', `/v1/queues/${alone.queue}/tasks`, task)).body);
      const refusal = singles.find(({ code }) => code !== undefined);
      expect(batch.body.code).toBe(refusal?.code);
      const expected = refusal === undefined ? await outcomeOf(alone, singles) : before;
      expect(await outcomeOf(together, batch.body.tasks ?? [])).toEqual(expected);
      if (refusal !== undefined) return;
      expect((await elsewhere.call('POST', path, { tasks }, headers)).body).toEqual(batch.body);
    };
    const replace = { dedupKey: 'a', dedupMode: 'replace', payload: 1 };
    const given = { first: { ...replace, outboxKey: 'known' }, fate: 'completed', retryOrder: 'compete' };
    const examples = [
      [{ ...given, first: { payload: 0 }, tasks: [replace, { dedupKey: 'a', payload: 2 }] }],
      [{ ...given, tasks: [{ ...replace, payload: 2, outboxKey: 'new' }, given.first] }],
      [
        {
          ...given,
          tasks: [
            { ...replace, payload: 2, outboxKey: 'new' },
            { ...given.first, dedupMode: 'keep' },
          ],
        },
      ],
    ].map(([one]) => [
      {
        ...one,
        tasks: one.tasks.map((task) => ({ ...task, scheduledAt: '2020-01-01T00:00:00Z' })),
        first: { ...one.first, scheduledAt: '2020-01-01T00:00:00Z' },
      },
    ]);
    await fc.assert(fc.property(cases, compare), { seed: testSeed, numRuns: 80, examples });
  });
});
