import { expect, it } from '@jest/globals';
import { inTurns, takeTurns, workOffInTurns } from './turns.js';

it('Queues alternate, and each keeps its order', () => {
  const items = [7, 7, 7, 2, 2, 5].map((queueId, id) => ({ queueId, id }));
  expect(inTurns(items).map(({ id }) => id)).toEqual([0, 3, 5, 1, 4, 2]);
});

it('An item behind 100,000 of another queue is in the first batch, and no item comes twice', async () => {
  let due = Array.from({ length: 100_002 }, (_, id) => ({ id, queueId: id > 100_000 ? 2 : 1 }));
  const worked = [];
  await workOffInTurns({
    batchSize: 60_000,
    find: async (end, limit) => (end === 'earliest' ? due : due.toReversed()).slice(0, limit),
    keyOf: ({ id }) => String(id),
    work: async (batch) => {
      worked.push(batch);
      const done = new Set(batch);
      due = due.filter((item) => !done.has(item));
      return batch.length;
    },
  });
  expect(worked[0][1].queueId).toBe(2);
  expect(worked.flat().length).toBe(100_002);
});

it('A run ends when other replicas have taken the whole backlog', async () => {
  const due = [1, 2, 3].map((id) => ({ id, queueId: 1 }));
  const offered = [];
  await workOffInTurns({
    batchSize: 1,
    find: async () => (offered.length < 10 ? due : []),
    keyOf: ({ id }) => String(id),
    work: async (batch) => {
      offered.push(...batch);
      return 0;
    },
  });
  expect(offered).toEqual(due);
});

it('Work that is found during a long run joins its rounds', async () => {
  const taken: string[] = [];
  const found = [
    new Map([['long', async () => taken.push('long') < 4]]),
    new Map([['late', async () => taken.push('late') < 0]]),
  ];
  await takeTurns(() => found.shift() ?? new Map(), 0);
  expect(taken).toEqual(['long', 'long', 'late', 'long']);
});
