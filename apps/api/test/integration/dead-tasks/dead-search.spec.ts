// @eachServer The servers differ in their JSON and their collations.
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, noBackoff, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

const get = (path, query = {}) => spool.call('GET', `/v1/${path}?${new URLSearchParams(query).toString()}`);
const failure = (type, message, ...lines) => ({ error: { type, message, stack: lines.join('\n') } });

const failures = {
  java: failure(
    'BookingException',
    'Could not book',
    'BookingException: Could not book',
    '\tat com.shop.TimeoutGuard.run(TimeoutGuard.java:404)',
    'Caused by: java.sql.SQLException: Deadlock found',
    '\t... 404 more',
  ),
  python: failure(
    'ExceptionGroup',
    'unhandled errors',
    '  + Exception Group Traceback (most recent call last):',
    '  |   File "shop.py", line 404, in run',
    '  |     await fetch(timeout=3)',
    '  | ExceptionGroup: unhandled errors',
    '  +-+---------------- 1 ----------------',
    '    |   File "shop.py", line 404, in fetch',
    '    |     return prices[timeout]',
    "    | KeyError: 'Größe'",
  ),
  node: failure(
    'TypeError',
    'fetch failed',
    '    at listOnTimeout (node:internal/timers:404:17) {',
    '  [cause]: Error: connect ECONNREFUSED',
  ),
  go: failure('panic', '100% lost', 'panic: nil map', '', 'main.withTimeout()', '\tshop/main.go:404 +0x1d'),
};

describe('The search of dead tasks', () => {
  const ids = {};
  const queue = 'searched';

  beforeAll(async () => {
    await calls.putQueue(queue, { backoff: noBackoff });
    for (const [name, failed] of Object.entries(failures))
      [ids[name]] = await makeDead(calls, queue, [{ threadId: `of-${name}`, payload: `in ${name}` }], failed);
    ids.retried = (await calls.enqueue(queue, { priority: 2, limitKey: 'acme', tags: ['vip'] })).id;
    await calls.fail([await calls.takeOne(queue)], failure('Http', 'Too Many Requests'));
    await calls.fail([await calls.takeOne(queue)], { ...failure('Http', '404 Not Found'), retryable: false });
  });

  afterAll(() => expectConsistent(spool));

  it.each([
    ['error:deadlock', ['java']],
    ['error:GRÖßE', ['python']],
    ['econnrefused', ['node']],
    ['error:"nil map"', ['go']],
    ['error:%', ['go']],
    ['error:"\' OR ?"', []],
    ['error:"at com.shop"', []],
    ['error:404', ['retried']],
    ['error:timeout', []],
    ['error:"too many"', []],
    ['errorType:Http', ['retried']],
    ['attempts:>1', ['retried']],
    ['attempts:1 thread:of-*o*', ['python', 'node', 'go']],
    ['attempts:<1', []],
    ['queue:sear* priority:2 key:acme tag:vip worker:* state:dead', ['retried']],
    ['payload:"in go" age:<1h', ['go']],
    ['age:>1h', []],
    ['state:expired', []],
  ])('lists, counts, exports and previews the same tasks for %s', async (q, names) => {
    const expected = names.map((name) => ids[name]);
    const filter = { queue, q };
    const exported = await fetch(
      `${spool.url}/v1/dead-tasks/export?${new URLSearchParams(filter).toString()}`,
      {
        headers: { authorization: `Bearer ${spool.apiKey}` },
      },
    );
    const lines = (await exported.text()).split('\n').filter(Boolean);
    expect(lines.map((line) => JSON.parse(line).id)).toEqual(expected);
    expect(idsOf(await calls.deadTasks(filter))).toEqual(expected.toReversed());
    expect((await get('dead-tasks/histogram', filter)).body.total).toBe(names.length);
    expect((await operations.preview({ action: 'restart', filter })).eligible).toBe(names.length);
  });

  it.each([
    ['error:deadlock', 'java'],
    ['error:"too many"', 'retried'],
    ['attempts:>=2', 'retried'],
    ['errorType:panic', 'go'],
  ])('shares %s with the search of all tasks, which looks at every attempt', async (q, name) => {
    expect(idsOf((await get('search', { q: `queue:${queue} ${q}` })).body.items)).toEqual([ids[name]]);
  });

  it.each([
    [' ', 'The search is empty'],
    ['error:', 'The value is missing'],
    ['eror:x', 'There is no filter "eror"'],
    ['attempts:many', 'Write a number of attempts'],
    ['state:ready', 'dead or expired'],
    ['queue:other', 'contradicts the filter "queue"'],
  ])('deletes nothing for "%s"', async (q, text) => {
    const { status, body } = await spool.call('POST', '/v1/operations', {
      action: 'delete',
      filter: { queue, q },
    });
    expect([status, body.detail]).toEqual([400, expect.stringContaining(text)]);
  });

  it('previews the messages of root causes', async () => {
    const { messages } = await operations.preview({
      action: 'delete',
      filter: { ids: [ids.java, ids.retried] },
    });
    expect(messages).toEqual(['Deadlock found', '404 Not Found']);
  });

  it('finds nothing in the queues of others', async () => {
    const outsider = await callerForQueues(spool, [await calls.makeQueue()]);
    const request = { action: 'delete', filter: { q: 'queue:* error:deadlock' } };
    expect(await new OperationCalls(outsider).preview(request)).toMatchObject({ total: 0, messages: [] });
    expect((await outsider('GET', `/v1/dead-tasks?q=queue:${queue}`)).status).toBe(404);
  });

  it('searches, filters and sorts the groups, also across pages', async () => {
    const typesOf = async (query) => {
      const { items, nextCursor: cursor } = (await get('dead-tasks/groups', { queue, limit: 2, ...query }))
        .body;
      return [
        ...items.map(({ errorType }) => errorType),
        ...(cursor ? await typesOf({ ...query, cursor }) : []),
      ];
    };
    const [{ group }] = await calls.deadTasks({ queue, errorType: 'TypeError' });
    await spool.call('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'resolved', note: 'new firewall' });
    expect(await typesOf({ q: 'deadlock' })).toEqual(['BookingException']);
    expect(await typesOf({ q: 'firewall', status: 'resolved' })).toEqual(['TypeError']);
    await makeDead(calls, queue, repeat(2), failures.java);
    await makeDead(calls, queue, [{}], failures.node);
    await makeDead(calls, queue, [{}], failures.python);
    expect(await typesOf({ status: 'regressed' })).toEqual(['TypeError']);
    expect(await typesOf({ status: 'open' })).toEqual([
      'BookingException',
      'ExceptionGroup',
      'Http',
      'panic',
    ]);
    expect(await typesOf({ status: 'open', sort: 'last-seen' })).toEqual([
      'ExceptionGroup',
      'BookingException',
      'Http',
      'panic',
    ]);
    expect(await typesOf({ status: 'open', sort: 'first-seen' })).toEqual([
      'Http',
      'panic',
      'ExceptionGroup',
      'BookingException',
    ]);
    expect((await get('dead-tasks/groups', { q: 'thread:a' })).status).toBe(400);
  });

  it('takes a group apart by the messages that it shows', async () => {
    const own = await calls.makeQueue();
    const messages = ['No order 17', 'No order 18'];
    for (const message of messages) await makeDead(calls, own, repeat(2), { error: { message } });
    const [{ group }] = await calls.deadTasks({ queue: own });
    expect((await get(`dead-tasks/groups/${group}`)).body.messages.toSorted()).toEqual(messages);
    const request = { action: 'delete', filter: { group, q: 'error:"order 17"' } };
    expect((await operations.preview(request)).messages).toEqual(['No order 17']);
    expect(await operations.run(request)).toMatchObject({ done: 2, filter: request.filter });
    expect((await get(`dead-tasks/groups/${group}`)).body.messages).toEqual(['No order 18']);
  });

  it.each(['\n', '\nabc', ' ', '|', '\nat ', '\n    x', '\nFile "', '\n\t.go', 'x', '😀'])(
    'finds the cause behind a trace of the maximum size that repeats %j',
    async (part) => {
      const own = await calls.makeQueue();
      const filler = part.repeat((limits.errorStackBytes - 40) / Buffer.byteLength(part));
      const made = await makeDead(
        calls,
        own,
        [{}],
        failure('Odd', 'odd', `  File "a"\n\t${filler}`, 'Caused by: needle'),
      );
      expect(idsOf(await calls.deadTasks({ queue: own, q: 'error:needle' }))).toEqual(made);
    },
  );
});
