import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const keysOf = async (action, filter) => (await operations.preview({ action, filter })).limitKeys;
const tasksOf = (...keys) => keys.map((limitKey) => ({ limitKey }));

describe('the limit keys of a preview', () => {
  it('are those of the tasks that the action would change, the largest first', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, [...tasksOf('acme', 'Acme', 'Acme'), {}]);
    await calls.enqueueBatch(queue, tasksOf('müller'));
    await operations.run({ action: 'cancel', filter: { queue } });
    await calls.enqueueBatch(queue, tasksOf('acme'));
    const largest = async (action) =>
      (await keysOf(action, { queue })).largest.map(({ limitKey, count }) => `${limitKey} ${count}`);

    expect(await keysOf('delete', { queue })).toMatchObject({ count: 2, withoutKey: 1, isAtLeast: false });
    expect(await largest('restart')).toEqual(['Acme 2', 'acme 1']);
    expect(await largest('purge')).toEqual(['acme 1']);
    expect(await largest('restore')).toEqual(['müller 1']);
    expect(await largest('erase')).toEqual(['Acme 2', 'acme 2', 'müller 1']);
    expect(await largest('retry-now')).toEqual([]);
    expect(await keysOf('hold', { queue })).toBeUndefined();
  });

  it('are all counted, although only the largest are listed', async () => {
    const queue = await calls.makeQueue();
    const count = limits.filterValues + 1;
    await calls.enqueueBatch(queue, tasksOf(...repeat(count).map((_, at) => `key-${at}`)));
    const keys = await keysOf('cancel', { queue });
    expect([keys.count, keys.largest.length]).toEqual([count, limits.filterValues]);
  });
});
