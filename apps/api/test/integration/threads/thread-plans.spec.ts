import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import type { Outcome } from '../../../src/core/change/locked-tasks.js';

const store = setUpStore();
let first: string;
let second: string;
let third: string;

const moved = (id: string, scheduledAtMs: number): Outcome => ({
  kind: 'returned',
  id,
  scheduledAtMs,
  attempt: 0,
});

/** Checks the rows, and claims the next task. */
const nextOne = async (): Promise<string | undefined> => {
  await expectConsistent(store);
  return (await store.take(10))[0]?.id;
};

const decisions = async (): Promise<number> => {
  const [row] = await readRows<{ decisions: number | string }>(store, 'SELECT decisions FROM threads');
  return Number(row?.decisions);
};

beforeEach(async () => {
  await store.empty();
  [first = '', second = '', third = ''] = await store.enqueue(
    [1_000, 2_000, 3_000].map((scheduledAtMs) => ({ thread: 'a', scheduledAtMs })),
  );
});

afterEach(() => expectConsistent(store));

describe('The row of a thread', () => {
  it.each([
    ['a member behind others gets another time', () => store.settle([moved(third, 2_500)])],
    [
      'the running member returns unchanged',
      async () => {
        await store.take(1);
        await store.settle([moved(first, 1_000)]);
      },
    ],
  ])('changes when %s: concurrent decisions of a cluster conflict', async (_, decide) => {
    const before = await decisions();
    await decide();
    expect(await decisions()).toBeGreaterThan(before);
  });
});

describe('A member that gets another time', () => {
  it.each([
    ['the same', 1_000],
    ['a later one before its sibling’s', 1_500],
    ['an earlier one', 1],
  ])('stays the head with %s', async (_, scheduledAtMs) => {
    await store.settle([moved(first, scheduledAtMs)]);
    expect(await nextOne()).toBe(first);
  });

  it('runs after its sibling with a later time', async () => {
    expect(await store.settle([moved(first, 2_500)])).toEqual([second]);
    expect(await nextOne()).toBe(second);
  });

  it('displaces the head with an earlier time (R3)', async () => {
    await store.settle([moved(third, 500)]);
    expect(await nextOne()).toBe(third);
  });

  it('is elected with the whole batch', async () => {
    await store.settle([moved(first, 9_000), moved(third, 700), moved(second, 600)]);
    expect(await nextOne()).toBe(second);
  });

  it('does not interrupt the running member', async () => {
    await store.take(1);
    await store.settle([moved(third, 1)]);
    expect(await nextOne()).toBeUndefined();
    await expectConsistent(store);
    expect(await store.complete([first])).toEqual([third]);
  });

  it('goes behind a later arrival with an earlier time when it is released', async () => {
    await store.take(1);
    const [early] = await store.enqueue([{ thread: 'a', scheduledAtMs: 1 }]);
    expect(await store.settle([moved(first, 1_000)])).toEqual([early]);
    expect(await nextOne()).toBe(early);
  });
});
