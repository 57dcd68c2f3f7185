import { afterEach, describe, expect, it } from '@jest/globals';
import { limits, workerPauseResult } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { lapseAtOnce } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, parseResponse, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

afterEach(() => expectConsistent(spool));

const minuteMs = 60_000;
const ofQueue = '(SELECT id FROM queues WHERE name = ?)';

/** Makes a queue, and leases one task for each of these keys. */
const hold = async (keys, configuration = {}) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, ...configuration });
  await here.enqueueBatch(
    queue,
    keys.map((limitKey) => ({ limitKey })),
  );
  return { queue, tasks: await here.dequeue(queue, { max: keys.length }) };
};
const send = ({ id, leaseToken }, body = {}, call = elsewhere.call) =>
  call('POST', `/v1/tasks/${id}/pause-limit-key`, { leaseToken, forMs: minuteMs, ...body });
const pause = async (task, body = {}, call = elsewhere.call) =>
  parseResponse(workerPauseResult, 200, await send(task, body, call));
const operate = (queue, action, body) => here.call('POST', `/v1/queues/${queue}/overrides/${action}`, body);
const overridesOf = async (queue) => (await here.call('GET', `/v1/overrides?queue=${queue}`)).body.items;
const auditOf = async (queue) =>
  (await here.call('GET', `/v1/audit?target=queue:${queue}&action=limit-key.pause`)).body.items;
const refusalOf = ({ status, body }) => `${status} ${body.code}`;

describe('L12: a worker that pauses the key of its task', () => {
  it('needs only the scope work, keeps its lease, and stops only that key of that queue', async () => {
    const { queue, tasks } = await hold(['a']);
    const other = await here.makeQueue();
    const worker = await callerForQueues(spool, [queue], ['work']);

    const result = await pause(tasks[0], { reason: 'HTTP 429' }, worker);

    const [{ pause: stored }] = await overridesOf(queue);
    expect(result).toEqual({
      id: tasks[0].id,
      status: 'ok',
      limitKey: 'a',
      until: stored.until,
      changed: true,
    });
    expect(Date.parse(stored.until) - Date.parse(stored.since)).toBe(minuteMs);
    const { setByName: _name, ...audited } = stored;
    expect(await auditOf(queue)).toMatchObject([
      { reason: 'HTTP 429', after: { limitKey: 'a', pause: audited } },
    ]);
    expect(await here.release(tasks)).toMatchObject([{ status: 'ok' }]);
    const [, free] = await here.enqueueBatch(queue, [{ limitKey: 'a' }, { limitKey: 'b' }]);
    await here.enqueue(other, { limitKey: 'a' });
    expect(idsOf(await here.dequeue(queue, { max: 9 }))).toEqual([free.id]);
    expect(await here.dequeue(other)).toHaveLength(1);
  });

  it('stores the reason without the password of a URL', async () => {
    const { queue, tasks } = await hold(['a']);
    await pause(tasks[0], { reason: '429 from https://app:s@host/ '.padEnd(limits.reasonCharacters, 'x') });
    const reason = '429 from https://app:***@host/ '.padEnd(limits.reasonCharacters, 'x');
    expect(await overridesOf(queue)).toMatchObject([{ pause: { reason } }]);
    expect(await auditOf(queue)).toMatchObject([{ reason }]);
  });

  it('may name a reserved task', async () => {
    const queue = await here.makeQueue({ lookahead: 5, keepaliveTimeoutMs: hourMs });
    const threadId = freshName('thread');
    await here.enqueueBatch(queue, repeat(2, { threadId, limitKey: 'a' }));
    const [{ reservation }] = await here.dequeue(queue, { lookahead: 5 });
    expect(await pause(reservation[0])).toMatchObject({ limitKey: 'a', changed: true });
  });

  it('writes once for many tasks on two replicas, and again only for a clearly later end', async () => {
    const { queue, tasks } = await hold(Array(30).fill('a'));
    const forMs = 30 * minuteMs;
    const results = await Promise.all(
      tasks.map((task, index) => pause(task, { forMs }, index % 2 === 0 ? here.call : elsewhere.call)),
    );
    expect(results.filter(({ changed }) => changed)).toHaveLength(1);
    expect(await pause(tasks[0], { forMs: 1_000 })).toMatchObject({
      until: results[0].until,
      changed: false,
    });
    expect(await auditOf(queue)).toHaveLength(1);
    expect(await pause(tasks[0], { forMs: hourMs })).toMatchObject({ changed: true });
  });

  it.each([
    [{}, false],
    [{ forMs: minuteMs, reason: 'Moving' }, true],
  ])(
    "keeps the author and the reason of an operator's pause %j, and the key's limits",
    async (terms, changed) => {
      const { queue, tasks } = await hold(['a']);
      await operate(queue, 'set-limits', { limitKey: 'a', maxInProgress: 3 });
      const { body: before } = await operate(queue, 'pause', { limitKey: 'a', ...terms });
      const worker = await callerForQueues(spool, [queue], ['work']);

      const result = await pause(tasks[0], { forMs: hourMs, reason: 'HTTP 429' }, worker);

      expect([result.changed, result.until !== before.pause.until]).toEqual([changed, changed]);
      expect(await overridesOf(queue)).toEqual([
        { ...before, pause: { ...before.pause, until: result.until } },
      ]);
    },
  );

  it.each(['', 'a\0b', 'cut \ud83e', '🧵'.repeat(250), "'; --"])('accepts the reason %j', async (reason) => {
    const { queue, tasks } = await hold(['a']);
    await pause(tasks[0], { reason });
    expect((await overridesOf(queue))[0].pause.reason).toBe(reason.toWellFormed());
    expect(await auditOf(queue)).toHaveLength(1);
  });

  it('pauses nothing with a wrong token, a bad duration, or a task that it may not see', async () => {
    const { queue, tasks } = await hold([null, 'a', 'b', 'c', 'd']);
    const [withoutKey, first, second, completed, released] = tasks;
    await here.complete([completed]);
    await here.release([released]);
    const stranger = await callerForQueues(spool, ['another'], ['work']);

    const responses = await Promise.all([
      send({ ...first, leaseToken: second.leaseToken }),
      send(released),
      send(completed),
      send({ ...first, id: '999999999' }),
      send(first, {}, stranger),
      send(withoutKey),
      ...[999, hourMs + 1, 1_500.5, -1, 'soon', null, undefined].map((forMs) => send(first, { forMs })),
    ]);

    expect(responses.map(refusalOf)).toEqual([
      '409 lease_lost',
      '409 lease_lost',
      '409 already_settled',
      '404 task_not_found',
      '404 task_not_found',
      '409 conflict',
      ...Array(7).fill('400 validation_failed'),
    ]);
    expect(await overridesOf(queue)).toEqual([]);
  });

  it('pauses nothing with a lease that has expired, but can still release its task', async () => {
    const { queue, tasks } = await hold(['a']);
    const restarts = await Promise.all([spool, sibling].map(({ application }) => stopJobs(application)));
    try {
      await lapseAtOnce(spool, idsOf(tasks));
      expect(refusalOf(await send(tasks[0]))).toBe('409 lease_lost');
      expect(await here.release(tasks)).toMatchObject([{ status: 'ok' }]);
    } finally {
      for (const restart of restarts) restart();
    }
    expect(await overridesOf(queue)).toEqual([]);
  });

  it('leaves the last overrides of a queue to operators', async () => {
    const { queue, tasks } = await hold(['last', 'further', 'by hand']);
    const [{ id }] = await readRows(spool, `SELECT ${ofQueue} AS id`, [queue]);
    const [since, until] = [new Date(), new Date('2100-01-01')];
    await byHand(
      spool,
      'INSERT INTO overrides (queue_id, limit_key, paused_at, paused_until, paused_by, expires_at) VALUES ?',
      [
        Array.from({ length: limits.overridesOfWorkers - 1 }, (_, index) => [
          id,
          `key ${index}`,
          since,
          until,
          'key:1',
          until,
        ]),
      ],
    );

    await pause(tasks[0]);
    const refused = await send(tasks[1]);

    expect([refusalOf(refused), refused.body.detail]).toEqual([
      '409 conflict',
      expect.stringContaining('9000'),
    ]);
    expect(await operate(queue, 'set-limits', { limitKey: 'by hand', maxInProgress: 1 })).toMatchObject({
      status: 200,
    });
    expect(await pause(tasks[2])).toMatchObject({ changed: true });
    expect(await pause(tasks[0], { forMs: hourMs })).toMatchObject({ changed: true });
    await byHand(spool, 'DELETE FROM overrides WHERE queue_id = ?', [id]);
  });
});
