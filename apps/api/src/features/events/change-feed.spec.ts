import { describe, expect, it } from '@jest/globals';
import { testCaller } from '../../../test/support/test-caller.js';
import type { ChangeSnapshot, PartVersion } from '../../store/events/changes.js';
import {
  ChangeFeed,
  type Changes,
  changesFor,
  mergeChanges,
  noChanges,
  noQueue,
  toChangeEvent,
} from './change-feed.js';

const orders: PartVersion = { kind: 'tasks', queueId: 1, version: '1' };
const mail: PartVersion = { kind: 'queues', queueId: 2, version: '1' };
const operations: PartVersion = { kind: 'operations', queueId: 0, version: '1' };
const queueNames = new Map([
  [1, 'orders'],
  [2, 'mail'],
]);

/** A feed over snapshots that the test sets. */
const aFeed = (versions: readonly PartVersion[] = []) => {
  let snapshot: ChangeSnapshot = { versions, queueNames };
  const feed = new ChangeFeed(
    { read: async () => snapshot, beforeRead: (writing) => writing },
    { catchUp: async () => 0 },
  );
  const poll = (next: readonly PartVersion[], names = queueNames): Promise<Changes> => {
    snapshot = { versions: next, queueNames: names };
    return feed.poll();
  };
  return { feed, poll };
};

describe('A poll of the change feed', () => {
  it('finds nothing at first, nor while nothing changes', async () => {
    const { poll } = aFeed();
    expect(await poll([orders, mail])).toEqual(noChanges);
    expect(await poll([mail, orders])).toEqual(noChanges);
  });

  it('finds other versions, new parts and deleted parts', async () => {
    const { feed, poll } = aFeed([orders, mail]);
    await feed.prepare();
    const changes = await poll([{ ...orders, version: '2' }, operations], new Map([[1, 'orders']]));
    expect(changes).toEqual(
      new Map([
        ['tasks', new Set(['orders'])],
        ['operations', new Set([noQueue])],
        ['queues', new Set(['mail'])],
      ]),
    );
  });

  it('finds a mark of a part that has another version beside it', async () => {
    const { feed, poll } = aFeed([orders, { ...orders, version: 'mark 1' }]);
    await feed.prepare();
    expect(await poll([orders, { ...orders, version: 'mark 2' }])).toEqual(changesOf('orders'));
  });

  it('ignores the remains of unknown queues', async () => {
    const { feed, poll } = aFeed();
    await feed.prepare();
    expect(await poll([{ ...orders, queueId: 77 }])).toEqual(noChanges);
  });
});

const changesOf = (...queues: string[]): Changes => new Map([['tasks', new Set(queues)]]);

describe('Changes since an event', () => {
  it('are those of all later events', async () => {
    const { feed, poll } = aFeed([orders, mail]);
    await feed.prepare();
    const startId = feed.lastId;
    expect(feed.since(startId)).toEqual(noChanges);
    await poll([{ ...orders, version: '2' }, mail]);
    const middleId = feed.lastId;
    await poll([
      { ...orders, version: '2' },
      { ...mail, version: '2' },
    ]);
    const queues: Changes = new Map([['queues', new Set(['mail'])]]);
    expect(feed.since(startId)).toEqual(mergeChanges(changesOf('orders'), queues));
    expect(feed.since(middleId)).toEqual(queues);
    expect(feed.since(feed.lastId)).toEqual(noChanges);
  });

  it.each([
    'cd-1',
    'EPOCH-2',
    'EPOCH-',
    'EPOCH',
    '',
    'EPOCH--1',
    'EPOCH-1x',
    `EPOCH-${'9'.repeat(400)}`,
    '\u0000',
  ])('are unknown for the id %j', async (id) => {
    const { feed, poll } = aFeed();
    await feed.prepare();
    await poll([orders]);
    const [epoch = ''] = feed.lastId.split('-');
    expect(feed.since(id.replace('EPOCH', epoch))).toBeNull();
  });

  it('are unknown after three hundred events', async () => {
    const { feed, poll } = aFeed();
    await feed.prepare();
    const startId = feed.lastId;
    let secondId = '';
    for (let event = 1; event <= 301; event += 1) {
      await poll([{ ...orders, version: String(event) }]);
      if (event === 1) secondId = feed.lastId;
    }
    expect(feed.since(startId)).toBeNull();
    expect(feed.since(secondId)).toEqual(changesOf('orders'));
  });
});

const callerOf = (...queuePatterns: string[]) => testCaller(['read'], queuePatterns);
const changes: Changes = new Map([
  ['tasks', new Set(['orders', 'mail'])],
  ['operations', new Set([noQueue])],
]);

describe('Changes', () => {
  it('are limited to the queues that a caller covers', () => {
    expect(changesFor(callerOf('*'), changes)).toEqual(changes);
    expect(changesFor(callerOf('ord*'), changes)).toEqual(changesOf('orders'));
    expect(changesFor(callerOf('shop-*'), changes)).toEqual(noChanges);
  });

  it('are merged, each queue once', () => {
    const other: Changes = new Map([
      ['tasks', new Set(['mail', 'shop'])],
      ['queues', new Set(['shop'])],
    ]);
    expect(toChangeEvent(mergeChanges(changes, other))).toEqual({
      changes: [
        { kind: 'tasks', queues: ['mail', 'orders', 'shop'] },
        { kind: 'operations', queues: [] },
        { kind: 'queues', queues: ['shop'] },
      ],
    });
  });

  it('name at most a thousand queues', () => {
    const named = (count: number): Changes =>
      changesOf(...Array.from({ length: count }, (_, index) => `queue-${index}`));
    expect(toChangeEvent(named(1_000)).changes[0]?.queues).toHaveLength(1_000);
    expect(toChangeEvent(named(1_001))).toEqual({ changes: [{ kind: 'tasks', queues: null }] });
  });
});
