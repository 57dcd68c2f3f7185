import { expect, it, jest } from '@jest/globals';
import { ScanPacer } from './scan-pacer.js';
import { CounterShards } from './transaction/counter-shards.js';

it('a scan rests only beside a transaction, and the rests of several scans add up to at most 3 seconds', async () => {
  const shards = new CounterShards(0);
  const pacer = new ScanPacer(shards);
  expect(pacer.restMsAfter(0, 100)).toBe(0);
  const rests = await shards.withShard(async () => [1, 2, 3, 4].map(() => pacer.restMsAfter(0, 100)));
  expect(rests).toEqual([900, 1_800, 2_700, 3_000]);
  expect(await shards.withShard(async () => pacer.restMsAfter(5_000, 5_010))).toBe(90);
});

it.each([
  ['a first page', undefined, { items: [], nextCursor: 'next' }, 0],
  ['a full page', 'cursor', { items: [1], nextCursor: 'next' }, 0],
  ['a last page', 'cursor', { items: [], nextCursor: null }, 0],
  ['a further page that ran out of time', 'cursor', { items: [], nextCursor: 'next' }, 1],
])('whether %s rests depends on its cursors and its length', async (_, cursor, page, rests) => {
  const pacer = new ScanPacer(new CounterShards(0));
  const rest = jest.spyOn(pacer, 'restMsAfter');
  await pacer.pace({ cursor, limit: 1 }, Promise.resolve(page));
  expect(rest).toHaveBeenCalledTimes(rests);
});
