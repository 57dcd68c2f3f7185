import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const get = (path, query) =>
  spool.call('GET', `/v1/dead-tasks${path}?${new URLSearchParams(query).toString()}`);

describe('A filter of dead tasks with several error groups or queues', () => {
  const ids = {};
  const groups = {};

  beforeAll(async () => {
    for (const [type, queue, count] of [
      ['Price', 'a', 3],
      ['Stock', 'a', 1],
      ['Vat', 'b', 2],
      ['Mail', 'c', 4],
    ]) {
      await calls.putQueue(queue, {});
      ids[type] = await makeDead(calls, queue, repeat(count, {}), { error: { type, message: 'It broke' } });
      groups[type] = (await calls.deadTasks({ errorType: type }))[0].group;
    }
  });

  afterAll(() => expectConsistent(spool));

  it.each([
    ['groups', () => ({ groups: [groups.Price, groups.Vat] }), ['Price', 'Vat']],
    ['a group twice', () => ({ groups: [groups.Vat, groups.Vat] }), ['Vat']],
    ['queues', () => ({ queues: ['a', 'c'] }), ['Price', 'Stock', 'Mail']],
    ['groups and queues', () => ({ groups: [groups.Price, groups.Vat], queues: ['b', 'c'] }), ['Vat']],
    ['groups and a group', () => ({ groups: [groups.Price, groups.Vat], group: groups.Vat }), ['Vat']],
    ['groups and a text', () => ({ groups: [groups.Price, groups.Vat], q: 'error:price' }), ['Price']],
    ['queues and a queue of the search', () => ({ queues: ['a', 'b'], q: 'queue:b' }), ['Vat']],
    ['queues and another queue', () => ({ queues: ['a', 'b'], queue: 'c' }), []],
  ])('selects by %s in the list, the histogram, the export and the preview', async (_, filterOf, types) => {
    const filter = filterOf();
    const expected = types.flatMap((type): string[] => ids[type]).toSorted();

    expect(idsOf((await get('', filter)).body.items).toSorted()).toEqual(expected);
    expect((await get('/histogram', filter)).body.total).toBe(expected.length);
    const { body: text } = await get('/export', { ...filter, format: 'csv' });
    expect(text.match(/^"?\d+/gm) ?? []).toHaveLength(expected.length);
    expect((await operations.preview({ action: 'restart', filter })).eligible).toBe(expected.length);
  });

  it('takes a repeated parameter, also in the list of groups', async () => {
    const { body } = await get('/groups', 'queues=b&queues=c');
    expect(body.items.map(({ errorType }) => errorType)).toEqual(['Mail', 'Vat']);
  });

  it.each([
    { groups: [] },
    { groups: '' },
    { queues: [] },
    { queues: ['a', ''] },
    { queues: [7] },
    { queues: null },
    { groups: ['Price'] },
    { queues: Array.from({ length: limits.filterValues + 1 }, () => 'a') },
    { q: '-queue:c' },
    { q: '!type:mail' },
    { q: 'NOT queue:c' },
  ])('refuses an operation with the filter %j', async (filter) => {
    const { status } = await spool.call('POST', '/v1/operations', { action: 'delete', filter });
    expect(status).toBe(400);
  });

  it('is refused for an action that would ignore it', async () => {
    const request = { action: 'drop', filter: { groups: [groups.Vat] } };
    expect((await spool.call('POST', '/v1/operations', request)).status).toBe(400);
  });

  it('finds neither a queue nor a group that the caller does not cover', async () => {
    const call = await callerForQueues(spool, ['a']);
    for (const other of ['b', 'missing'])
      expect((await call('GET', `/v1/dead-tasks?queues=a,${other}`)).body.code).toBe('queue_not_found');
    const filter = { groups: [groups.Stock, groups.Vat] };
    const preview = await new OperationCalls(call).preview({ action: 'restart', filter });
    expect(preview.groups).toMatchObject([{ group: groups.Stock }]);
  });

  it('lists its groups in a preview, names the operation that has some tasks, and deletes only the rest', async () => {
    const other = await operations.create({ action: 'restart', filter: { group: groups.Mail }, canary: 1 });
    await operations.untilState(other.id, 'canary');
    const filter = { groups: [groups.Vat, groups.Price, groups.Mail] };

    expect(await operations.preview({ action: 'delete', filter })).toMatchObject({
      groups: [
        { group: groups.Price, queue: 'a', count: 3, errorType: 'Price', message: 'It broke' },
        { group: groups.Vat, queue: 'b', count: 2 },
      ],
      pendingIn: [{ id: other.id }],
    });
    expect(await operations.run({ action: 'delete', filter })).toMatchObject({ filter, done: 5 });
    expect(idsOf(await calls.deadTasks({ queues: 'a,b' }))).toEqual(ids.Stock);
  });
});
