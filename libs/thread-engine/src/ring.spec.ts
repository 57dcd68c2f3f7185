import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { rankOf } from './ordering.js';
import { advance, comparePlaces, deal, dealAll, isInRound, type RingCursor, ringStart } from './ring.js';

const taskOf = (id: number, limitKey: string | null, priority = 5) => ({
  id: String(id),
  rank: rankOf(priority, id),
  limitKey,
  priority,
});

type Task = ReturnType<typeof taskOf>;

/** A task for each letter, which is its key. A dash has no key, and a capital letter is urgent. */
const tasksOf = (keys: string) =>
  keys
    .split('')
    .map((key, id) => taskOf(id, key === '-' ? null : key.toLowerCase(), /[A-Z]/.test(key) ? 1 : 5));

const keysOf = (dealt) => dealt.map(({ key }) => key?.limitKey ?? '-').join('');

/** A queue whose keys keep their places. */
class Queue {
  private readonly cursor: RingCursor = new Map();
  private readonly places = new Map<string | null, number>();
  private tasks: Task[] = [];

  constructor(tasks: Task[]) {
    for (const task of tasks) this.add(task);
  }

  add(task: Task) {
    this.tasks.push(task);
    if (!this.places.has(task.limitKey)) this.places.set(task.limitKey, this.places.size + 1);
  }

  claim(count: number) {
    const dealt = dealAll(this.tasks, this.cursor, (key) => this.places.get(key)).slice(0, count);
    advance(this.cursor, dealt, this.places.size);
    const started = dealt.map(({ task }) => task);
    this.tasks = this.tasks.filter((task) => !started.includes(task));
    return started;
  }
}

const claimSizes = fc.array(fc.integer({ min: 1, max: 7 }), { minLength: 1, maxLength: 10 });
const mixedTasks = fc
  .array(fc.constantFrom(...'--aabcAB'.split('')), { maxLength: 30, size: 'max' })
  .map((keys) => tasksOf(keys.join('')));

describe('R20: dealing', () => {
  it.each([
    ['bbbaac', 'bacbab'],
    ['aaa', 'aaa'],
    ['aab---', '-a-b-a'],
    ['----a', '-a---'],
    ['a-bBB', 'bb-ab'],
    ['', ''],
  ])('deals %j as %j', (keys, order) => {
    expect(keysOf(dealAll(tasksOf(keys), new Map()))).toBe(order);
  });

  it('sorts the tasks of a key, and the keys by their places', () => {
    const dealt = dealAll(tasksOf('aab').reverse(), new Map(), (key) => (key === 'a' ? 1 : 2));
    expect(dealt.map(({ task }) => task.id)).toEqual(['0', '2', '1']);
  });

  it('deals the same order for any sizes of the claims', async () => {
    await fc.assert(
      fc.property(mixedTasks, claimSizes, (tasks, sizes) => {
        const queue = new Queue(tasks);
        expect([...sizes, Infinity].flatMap((size) => queue.claim(size))).toEqual(
          new Queue(tasks).claim(Infinity),
        );
      }),
    );
  });

  it('gives keys with backlogs equal shares after every claim', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 5 }), claimSizes, (count, sizes) => {
        const keys = 'abcde'.slice(0, count).split('');
        const queue = new Queue(tasksOf(keys.map((key) => key.repeat(36)).join('')));
        const started: Task[] = [];
        for (const size of sizes) {
          started.push(...queue.claim(size));
          const shares = keys.map((key) => started.filter(({ limitKey }) => limitKey === key).length);
          expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
        }
      }),
    );
  });

  it('deals each task once, by priority, and in order within its key', async () => {
    await fc.assert(
      fc.property(mixedTasks, (tasks) => {
        const started = new Queue(tasks).claim(Infinity);
        const inOrder = tasks.toSorted((left, right) => left.rank - right.rank);
        expect(started.map(({ priority }) => priority)).toEqual(inOrder.map(({ priority }) => priority));
        for (const key of [null, 'a', 'b', 'c']) {
          const hasKey = ({ limitKey }) => limitKey === key;
          expect(started.filter(hasKey)).toEqual(inOrder.filter(hasKey));
        }
      }),
    );
  });

  it('alternates with tasks without a key in each priority, whatever urgent tasks come between', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.constantFrom(null, 'a', 'new'), { minLength: 8, maxLength: 8 }),
        (urgentKeys) => {
          const queue = new Queue(tasksOf('aaabbb------'));
          const started = urgentKeys.flatMap((key, index) => {
            queue.add(taskOf(100 + index, key, 1));
            return queue.claim(2).slice(1);
          });
          expect(started.map(({ limitKey }) => limitKey ?? '-').join('')).toBe('-a-b-a-b');
        },
      ),
    );
  });

  it('ends a round although each start brings a new key', async () => {
    await fc.assert(
      fc.property(claimSizes, (sizes) => {
        const queue = new Queue(tasksOf(`${'a'.repeat(80)}bc`));
        const started: Task[] = [];
        for (const size of sizes)
          for (const task of queue.claim(size)) {
            started.push(task);
            if (task.limitKey !== 'a') queue.add(taskOf(100 + started.length, `new-${started.length}`));
          }
        // The ring never has more than three keys with tasks.
        expect(started.map(({ limitKey }) => (limitKey === 'a' ? 'a' : 'n')).join('')).not.toContain('nnn');
      }),
    );
  });

  it('lets a new key wait for the next round', () => {
    const queue = new Queue(tasksOf('aabb'));
    queue.claim(1);
    queue.add(taskOf(9, 'c'));
    expect(queue.claim(9).map(({ limitKey }) => limitKey)).toEqual(['b', 'a', 'b', 'c']);
  });
});

describe('Unread tasks', () => {
  const a = { limitKey: 'a', place: 1 };
  const b = { limitKey: 'b', place: 2 };

  it('are dealt behind the read tasks of their key, up to their count', () => {
    const ofKeys = [
      { ...a, tasks: [taskOf(1, 'a')], unread: { priority: 5, count: 2 } },
      { ...b, tasks: [], unread: { priority: 5, count: 1 } },
    ];
    const dealt = deal({ tasks: [], unread: { priority: 5, count: 1 } }, ofKeys, new Map(), 9);
    expect(keysOf(dealt)).toBe('-abaa');
    expect(dealt.map(({ task }) => task?.id)).toEqual([undefined, '1', undefined, undefined, undefined]);
  });

  it('come before less urgent tasks, and stop at the count of the deal', () => {
    const ofKeys = [
      { ...a, tasks: [taskOf(1, 'a')] },
      { ...b, tasks: [], unread: { priority: 1, count: Infinity } },
    ];
    expect(deal({ tasks: [] }, ofKeys, new Map(), 2)).toEqual(
      Array.from({ length: 2 }, () => expect.objectContaining({ task: undefined, priority: 1 })),
    );
  });
});

describe('Places', () => {
  it('are compared by their number, and then by the UTF-8 bytes of their keys', async () => {
    const key = fc.string({
      unit: fc.constantFrom('a', 'B', ' ', 'é', '\uFFFD', '😀', '😁', '𐀀'),
      maxLength: 3,
    });
    await fc.assert(
      fc.property(key, key, (left, right) => {
        const order = comparePlaces({ place: 1, limitKey: left }, { place: 1, limitKey: right });
        expect(Math.sign(order)).toBe(Buffer.compare(Buffer.from(left), Buffer.from(right)));
        expect(comparePlaces({ place: 1, limitKey: left }, { place: 2, limitKey: right })).toBeLessThan(0);
      }),
      { numRuns: 500 },
    );
  });

  it('are in a round from behind its cursor to its last place', () => {
    const round = { after: { place: 2, limitKey: 'k' }, lastPlace: 3, isKeyNext: true };
    expect([1, 2, 3, 4].filter((place) => isInRound(round, { place, limitKey: 'k' }))).toEqual([3]);
    expect(isInRound({ ...round, after: ringStart }, { place: 0, limitKey: 'a' })).toBe(true);
  });
});
