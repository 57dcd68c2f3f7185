import { expect, it, jest } from '@jest/globals';
import { SpoolClient } from '../src/index.js';

const fetch = jest.fn(async () => new Response(null, { status: 418 }));
const { operations } = new SpoolClient({ url: 'http://spool.invalid', fetch });

it.each(['erase', 'purge', 'delete', 'drop'])(
  '%s refuses a filter member without a value',
  async (action) => {
    for (const member of [{ tag: undefined }, { tag: null }])
      await expect(
        operations.create({ action, filter: { queue: 'orders', ...member }, maxCount: 9 }),
      ).rejects.toThrow(`"${Object.keys(member)[0]}" of its filter has no value`);
    expect(fetch).not.toHaveBeenCalled();
  },
);

it.each([
  { action: 'cancel', filter: { queue: 'orders', tag: undefined } },
  { action: 'purge', filter: { queue: 'orders', priority: 0 }, reason: undefined },
])('sends %j', async (operation) => {
  await expect(operations.create(operation)).rejects.toMatchObject({ status: 418 });
});
