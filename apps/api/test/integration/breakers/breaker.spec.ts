import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import {
  auditEntry,
  healthProblems,
  nextTasks,
  pageOf,
  type Problem,
  type QueueBreaker,
} from '@spool/contracts';
import { byHand, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually, lapseAtOnce, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { hourMs, idsOf, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

const outage = { error: { type: 'HTTP_503', message: 'The provider is away' }, retryAfterMs: 0 };

/** A queue with ten tasks of one attempt. No time of it comes while the tests run. */
const makeQueue = async (breaker: Partial<QueueBreaker> = {}): Promise<string> => {
  const queue = await here.makeQueue({
    maxAttempts: 1,
    keepaliveTimeoutMs: hourMs,
    breaker: { minAttempts: 3, windowMs: hourMs, probeEveryMs: hourMs, ...breaker },
  });
  await here.enqueueBatch(queue, repeat(10));
  return queue;
};

const take = (queue: string, max = 10) => here.dequeue(queue, { max });
const statusOf = async (queue: string) => (await elsewhere.queue(queue)).breakerStatus;
const command = (queue: string, verb: 'open' | 'close', body = {}) =>
  elsewhere.call('POST', `/v1/queues/${queue}/breaker/${verb}`, body);
const patch = (queue: string, breaker: unknown) =>
  elsewhere.call('PATCH', `/v1/queues/${queue}`, { breaker });

const makeProbeDue = (queue: string) =>
  byHand(
    spool,
    `UPDATE breakers SET state = JSON_SET(state, '$.probedAtMs', 0)
       WHERE queue_id = (SELECT id FROM queues WHERE name = ?)`,
    [queue],
  );

describe('A breaker', () => {
  it('opens by the attempts of all replicas, hands out one probe, and closes when one completes (B1 to B3)', async () => {
    const queue = await makeQueue();
    const held = await take(queue, 5);
    await here.complete(held.slice(0, 1));
    expect(await here.fail(held.slice(1, 2), outage)).toMatchObject([{ outcome: 'dead' }]);
    expect(await elsewhere.fail(held.slice(2, 4), outage)).toMatchObject([
      { outcome: 'retrying' },
      { outcome: 'retrying' },
    ]);
    await here.complete(held.slice(4));
    expect(await statusOf(queue)).toMatchObject({ state: 'open', reason: '3 of 4 attempts failed' });
    expect(await take(queue)).toEqual([]);

    await makeProbeDue(queue);
    const racing = [here, elsewhere].flatMap((calls) => [
      calls.dequeue(queue, { max: 10 }),
      calls.dequeue(queue, { max: 10, types: [null] }),
    ]);
    const probes = (await Promise.all(racing)).flat();
    const dequeue = { workerId: 'worker-1', max: 10 };
    const fail = probes.map(({ id, leaseToken }) => ({ id, leaseToken, ...outage }));
    expect(await here.exchange(queue, { fail, dequeue })).toMatchObject({
      fail: [{ outcome: 'retrying' }],
      tasks: [],
    });

    const waiting = elsewhere.dequeue(queue, { max: 10, waitMs: 30_000 });
    await untilWaiting(sibling, queue);
    await makeProbeDue(queue);
    const complete = (await waiting).map(({ id, leaseToken }) => ({ id, leaseToken }));
    expect((await here.exchange(queue, { complete, dequeue })).tasks).toHaveLength(6);
    const log = await here.read(pageOf(auditEntry), `/v1/audit?target=queue:${queue}&limit=2`);
    expect(log.items.map(({ action, actor }) => `${action} ${actor.type}`)).toEqual([
      'queue.close-breaker system',
      'queue.open-breaker system',
    ]);
  });

  it.each([
    ['alone', {}, {}],
    ['in one limit key', { limits: { perKey: { maxInProgress: 1 } } }, { limitKey: 'customer' }],
  ])('B2: probes a good task behind urgent ones that always fail, %s', async (_, settings, given) => {
    const breaker = { minAttempts: 1, windowMs: hourMs, probeEveryMs: hourMs };
    const queue = await here.makeQueue({ breaker, ...settings });
    const tasks = await here.enqueueBatch(
      queue,
      [0, 0, 5].map((priority) => ({ priority, ...given })),
    );
    await here.fail(await take(queue, 1), outage);
    const probed = [];
    for (let probes = 0; probes < 4; probes += 1) {
      await makeProbeDue(queue);
      const probe = await take(queue);
      probed.push(...idsOf(probe));
      await (probes < 3 ? here.fail(probe, outage) : here.complete(probe));
    }
    expect(new Set(probed.slice(0, 3))).toEqual(new Set(idsOf(tasks)));
    expect(probed[3]).toBe(probed[0]);
    expect(await statusOf(queue)).toMatchObject({ state: 'closed' });
  });

  it.each([{}, { types: [null] }])(
    'B2: probes the priorities in turn, for a dequeue with %j',
    async (dequeue) => {
      const queue = await here.makeQueue({ breaker: { probeEveryMs: hourMs } });
      await here.enqueueBatch(queue, [...repeat(150, { priority: 0 }), { priority: 4 }, { priority: 9 }]);
      await command(queue, 'open');
      const priorities = [];
      for (let probes = 0; probes < 4; probes += 1) {
        await makeProbeDue(queue);
        const probe = await here.takeOne(queue, dequeue);
        priorities.push(probe.priority);
        await here.fail([probe], outage);
      }
      expect(priorities).toEqual([0, 4, 9, 0]);
    },
  );

  it('B2: probes the less urgent task of another key, behind many that fail', async () => {
    const limits = { perKey: { maxInProgress: 1 } };
    const queue = await here.makeQueue({ limits, breaker: { probeEveryMs: hourMs } });
    await here.enqueueBatch(queue, [
      ...repeat(150, { priority: 0, limitKey: 'failing' }),
      { limitKey: 'good' },
    ]);
    await command(queue, 'open');
    await makeProbeDue(queue);
    await here.fail([await here.takeOne(queue)], outage);
    await makeProbeDue(queue);
    expect(await here.takeOne(queue)).toMatchObject({ limitKey: 'good' });
  });

  describe('B2: gives limit keys turns as probes', () => {
    const backlogOf = (limitKey: string | null, fields = {}) => repeat(150, { limitKey, ...fields });
    /** Returns the keys of the first probes, which the replicas take in turn, and give back. */
    const keysOfProbes = async (queue: string, count: number, dequeue = {}) => {
      await command(queue, 'open');
      const keys = [];
      for (let probes = 0; probes < count; probes += 1) {
        await makeProbeDue(queue);
        const calls = probes % 2 === 0 ? here : elsewhere;
        const probe = await calls.takeOne(queue, dequeue);
        keys.push(probe.limitKey ?? null);
        await calls.release([probe]);
      }
      return keys;
    };
    const makeWith = async (tasks: object[], settings = {}) => {
      const queue = await here.makeQueue({ breaker: { probeEveryMs: hourMs }, ...settings });
      await here.enqueueBatch(queue, tasks);
      return queue;
    };
    const override = (queue: string, action: string, limitKey: string) =>
      here.call('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey });

    it.each([{}, { types: [null] }])('for a dequeue with %j', async (dequeue) => {
      const queue = await makeWith([...backlogOf('a'), ...backlogOf('b'), { limitKey: 'c' }]);
      expect(await keysOfProbes(queue, 5, dequeue)).toEqual(['a', 'b', 'c', 'a', 'b']);
    });

    it('also a key that is alone, and tasks without a key', async () => {
      expect(await keysOfProbes(await makeWith(backlogOf('a')), 3)).toEqual(['a', 'a', 'a']);
      const queue = await makeWith([...backlogOf('a'), ...backlogOf(null)]);
      expect(await keysOfProbes(queue, 4)).toEqual([null, 'a', null, 'a']);
    });

    it.each([true, false])(
      'but spends no outage on a small key, with refundAttempts: %s',
      async (refundAttempts) => {
        const breaker = { probeEveryMs: hourMs, refundAttempts };
        const queue = await makeWith([...backlogOf('large'), { limitKey: 'small' }], { breaker });
        await command(queue, 'open');
        const keys = [];
        for (let probes = 0; probes < 12; probes += 1) {
          await makeProbeDue(queue);
          const probe = await here.takeOne(queue);
          keys.push(probe.limitKey);
          await here.fail([probe], outage);
        }
        expect(keys.filter((key) => key === 'small')).toHaveLength(1);
      },
    );

    it('also a key whose tasks failed before the breaker opened', async () => {
      const queue = await makeWith([{ limitKey: 'c' }, ...backlogOf('a')]);
      await here.fail([await here.takeOne(queue)], outage);
      expect(await keysOfProbes(queue, 2)).toEqual(['a', 'c']);
    });

    it('if one key has tasks of every priority', async () => {
      const everywhere = backlogOf('a').map((task, index) => ({ priority: index % 10, ...task }));
      expect(await keysOfProbes(await makeWith([...everywhere, { limitKey: 'c' }]), 2)).toEqual(['a', 'c']);
    });

    it('and still reaches every priority of a key', async () => {
      const queue = await makeWith([
        ...backlogOf('a', { priority: 0 }),
        { limitKey: 'a', priority: 5 },
        ...backlogOf('b', { priority: 9 }),
      ]);
      await keysOfProbes(queue, 2);
      await makeProbeDue(queue);
      expect(await here.takeOne(queue)).toMatchObject({ limitKey: 'a', priority: 5 });
    });

    it('past failing tasks without a key, and past many keys that pause', async () => {
      const behindKeyless = await makeWith([...backlogOf('a'), ...backlogOf(null), { limitKey: 'c' }]);
      expect(await keysOfProbes(behindKeyless, 3)).toEqual([null, 'a', 'c']);
      const behindMany = await makeWith([
        ...['a', 'b', 'c', 'd', 'e'].flatMap((key) => backlogOf(key)),
        { limitKey: 'f' },
      ]);
      expect(await keysOfProbes(behindMany, 7)).toEqual(['a', 'b', 'c', 'd', 'e', 'f', 'a']);
    });

    it('and tries another priority at the fifth probe, however many keys fail', async () => {
      const urgent = repeat(60).map((_, key) => ({ limitKey: `k${key}`, priority: 1 }));
      const queue = await makeWith([...urgent, { limitKey: 'k0', priority: 9 }]);
      await keysOfProbes(queue, 4);
      await makeProbeDue(queue);
      expect(await here.takeOne(queue)).toMatchObject({ priority: 9 });
    });

    it('as the table of the guarantees shows', async () => {
      const page = readFileSync(inRepository('docs/reference/guarantees.md'), 'utf8');
      const shown = [...page.matchAll(/^\| \d +\| `([a-e])` +\| (\d) /gm)];
      const queue = await makeWith([
        ...['a', 'b', 'c', 'd', 'e'].flatMap((key) => backlogOf(key)),
        { limitKey: 'a', priority: 9 },
      ]);
      await command(queue, 'open');
      expect(shown).toHaveLength(6);
      for (const [, limitKey, priority] of shown) {
        await makeProbeDue(queue);
        const probe = await here.takeOne(queue);
        expect([probe.limitKey, probe.priority ?? 5]).toEqual([limitKey, Number(priority)]);
        await here.fail([probe], outage);
      }
    });

    it.each([
      ['an error that is not retryable', {}, { retryable: false }],
      ['one attempt without refunds', { maxAttempts: 1 }, {}],
    ])('and can kill all tasks of a small key, with %s', async (_, settings, failure) => {
      const breaker = { probeEveryMs: hourMs, refundAttempts: false };
      const tasks = [...backlogOf('large'), ...repeat(2, { limitKey: 'small' })];
      const queue = await makeWith(tasks, { breaker, ...settings });
      await command(queue, 'open');
      const dead = [];
      for (let probes = 0; probes < 4; probes += 1) {
        await makeProbeDue(queue);
        const probe = await here.takeOne(queue);
        const [result] = await here.fail([probe], { error: outage.error, ...failure });
        if (result?.outcome === 'dead') dead.push(probe.limitKey);
      }
      expect(dead).toEqual(['large', 'small', 'large', 'small']);
    });

    it('if their tasks are parked, and past a key that stays paused', async () => {
      const queue = await makeWith([
        ...backlogOf('a'),
        ...backlogOf('b'),
        ...backlogOf('paused'),
        { limitKey: 'c' },
      ]);
      for (const key of ['a', 'b', 'paused', 'c']) await override(queue, 'pause', key);
      await until('the parking', async () => {
        await take(queue);
        return (await readRows(spool, "SELECT 1 FROM tasks WHERE lane = 'c'")).length > 0;
      });
      for (const key of ['a', 'b', 'c']) await override(queue, 'resume', key);
      expect(await keysOfProbes(queue, 4)).toEqual(['a', 'b', 'c', 'a']);
    });

    it('and leaves the turn to the workers of another type', async () => {
      const queue = await makeWith([...backlogOf('a', { type: 'sync' }), { limitKey: 'c', type: 'mail' }], {
        breaker: { probeEveryMs: 1 },
      });
      await command(queue, 'open');
      const takeSync = () => here.takeOne(queue, { types: ['sync'], waitMs: 30_000 });
      const [first, second] = [await takeSync(), await takeSync()];
      expect(Date.parse(second.leaseExpiresAt) - Date.parse(first.leaseExpiresAt)).toBeGreaterThanOrEqual(
        250,
      );
    });
  });

  it('B2: leaves a probe to the workers of another type before it repeats one', async () => {
    const queue = await here.makeQueue({ breaker: { minAttempts: 1, windowMs: hourMs, probeEveryMs: 1 } });
    await here.enqueue(queue, { type: 'failing', priority: 0 });
    await here.enqueue(queue, { type: 'good' });
    const takeOf = (type: string) => here.dequeue(queue, { types: [type], waitMs: 30_000 });
    await here.fail(await takeOf('failing'), outage);
    const [first] = await takeOf('failing');
    await here.fail(first === undefined ? [] : [first], outage);
    const [repeated] = await takeOf('failing');
    const betweenMs = Date.parse(repeated?.leaseExpiresAt ?? '') - Date.parse(first?.leaseExpiresAt ?? '');
    expect(betweenMs).toBeGreaterThanOrEqual(250);
    await here.complete(await takeOf('good'));
    expect(await statusOf(queue)).toMatchObject({ state: 'closed' });
  });

  it('B5: refunds an attempt once, keeps it in the history, and leaves restarts alone', async () => {
    const queue = await makeQueue({ minAttempts: 1 });
    const task = await here.takeOne(queue);
    const repeated = { code: 'already_settled', outcome: 'retrying' };
    expect(await here.fail([task, task], outage)).toMatchObject([{ outcome: 'retrying' }, repeated]);
    expect(await elsewhere.fail([task], outage)).toMatchObject([repeated]);
    expect(await here.task(task.id)).toMatchObject({
      attempt: 1,
      maxAttempts: 2,
      refundedAttempts: 1,
      history: [{ outcome: 'failed' }],
    });
    await patch(queue, null);
    await here.fail(await take(queue));
    await here.restart({ ids: [task.id] });
    expect(await take(queue)).toMatchObject([{ attempt: 1, maxAttempts: 1 }]);
    await patch(queue, {});
    expect(await statusOf(queue)).toMatchObject({ state: 'closed', since: null });
  });

  it('counts lapses, but no release, no task that is taken back, and no other error type', async () => {
    const queue = await makeQueue({ minAttempts: 1, errorTypes: ['KEEPALIVE_LAPSED', 'TAKEN_BACK'] });
    const held = await take(queue, 4);
    await here.takeBack(idsOf(held.slice(0, 1)));
    await here.release(held.slice(1, 2));
    await here.fail(held.slice(2, 3), outage);
    await lapseAtOnce(spool, idsOf(held.slice(3)));
    await sweepOnce(spool);
    expect(await statusOf(queue)).toMatchObject({ state: 'open', reason: '1 of 2 attempts failed' });
    expect(await here.task(held[3]?.id ?? '')).toMatchObject({ state: 'ENQUEUED', refundedAttempts: 1 });
  });

  it('is opened and closed by hand, is explained, and ramps up (B4, B6)', async () => {
    const queue = await makeQueue({ rampMs: 24 * hourMs });
    const { id } = await here.enqueue(queue);
    expect((await command(queue, 'open', { reason: 'repairs' })).body).toMatchObject({
      breakerStatus: { state: 'open', reason: 'repairs' },
    });
    const { since, nextProbeAt } = (await statusOf(queue)) ?? {};
    expect(Date.parse(nextProbeAt ?? '') - Date.parse(since ?? '')).toBe(hourMs);
    const waiting = here.dequeue(queue, { max: 10, waitMs: 30_000 });
    await untilWaiting(spool, queue);
    const { causes, next } = await here.explain(id);
    expect(causes).toContainEqual({ code: 'breaker_open', taskId: id, queue, since, until: nextProbeAt });
    expect(next).toEqual({ code: 'after_probe', taskId: id, at: nextProbeAt });

    await command(queue, 'close');
    const first = await waiting;
    expect([first.length, await take(queue)]).toEqual([1, []]);
    const ramp = { code: 'breaker_ramp', limit: 1, until: (await statusOf(queue))?.rampUntil };
    expect((await here.explain(id)).causes[0]).toMatchObject(ramp);
    await here.complete(first);
    expect(await take(queue)).toHaveLength(1);
    expect((await patch(queue, { rampMs: 0 })).body).toMatchObject({
      breaker: { minAttempts: 3, rampMs: 0 },
    });
    expect(await take(queue)).toHaveLength(9);
  });

  it('shows in the look ahead', async () => {
    const queue = await makeQueue({ rampMs: 24 * hourMs });
    const lookAhead = async () => {
      const { items, later } = await here.read(nextTasks, `/v1/queues/${queue}/next`);
      return { ids: idsOf(items), reason: later[0]?.reason, at: later[0]?.at };
    };
    await command(queue, 'open');
    const at = (await statusOf(queue))?.nextProbeAt ?? '';
    expect(await lookAhead()).toEqual({ ids: [], reason: 'breaker_open', at });
    await makeProbeDue(queue);
    const beforeProbe = await lookAhead();
    expect(beforeProbe).toMatchObject({ ids: [(await here.takeOne(queue)).id], reason: 'breaker_open' });
    expect(Date.parse(beforeProbe.at ?? '')).toBeGreaterThanOrEqual(Date.parse(at));
    await command(queue, 'close');
    expect(await lookAhead()).toMatchObject({ ids: [], reason: 'breaker_ramp' });
  });

  it('is a problem and a metric while it is open', async () => {
    const queue = await makeQueue();
    await here.fail(await take(queue), outage);
    const problem = await eventually('the problem', async () => {
      const { items } = await here.read(healthProblems, `/v1/problems?queue=${queue}`);
      return items.find(({ kind }) => kind === 'open-breaker') ?? null;
    });
    expect(problem.message).toContain('(10 of 10 attempts failed)');
    const samples = [
      `spool_queue_breaker_open{queue="${queue}"} 1`,
      `spool_attempts_refunded_total{queue="${queue}"} 10`,
    ];
    await until('the metrics', async () => {
      const response = await fetch(`${spool.url}/metrics`, {
        headers: { authorization: `Bearer ${spool.apiKey}` },
      });
      const lines = (await response.text()).split('\n');
      return samples.every((sample) => lines.includes(sample));
    });
  });

  it('costs a queue without one no statement, and holds on every replica once it is added', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    await withoutJobs(spool.application, async () => {
      const sent = countStatements(spool.database, /\bbreakers\b|\btask_tags\b/);
      await here.enqueueBatch(queue, repeat(3));
      await here.fail(await take(queue, 1), outage);
      await here.complete(await take(queue, 1));
      expect(sent()).toBe(0);
      const { status, body } = await here.call<Problem>('POST', `/v1/queues/${queue}/breaker/open`);
      expect([status, body.detail]).toEqual([409, expect.stringContaining('has no breaker')]);
      await patch(queue, { probeEveryMs: hourMs });
      await command(queue, 'open');
      expect(await take(queue)).toEqual([]);
      expect(sent()).toBeGreaterThan(0);
    });
  });
});
