// @nightly It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { joinExplanation, limits, taskChain } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import {
  hourMs,
  idsOf,
  okOf,
  parseResponse,
  repeat,
  setUpReplica,
} from '@spool/test-bed/support/task-calls.js';
import { countJoinCauses } from '../../../src/store/joins/join-causes.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

/** Completes the next task of a queue, and returns the ids of its follow-ups. */
const step = async (queue: string, ...given: object[]): Promise<string[]> => {
  const followUps = given.map((one) => ({ payload: null, ...one }));
  return okOf(await here.complete([await here.takeOne(queue)], { followUps })).followUpIds;
};
const failNext = async (queue: string) => here.fail([await here.takeOne(queue)]);
const restart = async (id: string) => okOf(await here.restart({ ids: [id] })).newId;

describe('The chain of a task', () => {
  const chainOf = async (id: string, call = spool.call) =>
    parseResponse(taskChain, 200, await call('GET', `/v1/tasks/${id}/chain`)).steps;
  const outlineOf = async (id: string, call = spool.call) =>
    (await chainOf(id, call)).map(
      ({ origin, task }) => `${origin?.kind ?? 'first'} ${task?.state ?? 'unknown'}`,
    );

  it('is the same from every step, across queues, forwards, restarts and branches', async () => {
    const repairs = await here.makeQueue({ maxAttempts: 1 });
    const orders = await here.makeQueue({ maxAttempts: 1, deadLetter: { mode: 'forward', queue: repairs } });
    const { id } = await here.enqueue(orders);
    const [ship] = await step(orders, { type: 'ship' }, { delayMs: hourMs });
    await failNext(orders);
    await failNext(repairs);
    await restart((await here.task(ship)).forwardedAs);
    await step(repairs, { type: 'notify' });
    await failNext(repairs);

    expect(await outlineOf(id)).toEqual([
      'first COMPLETED',
      'follow-up FORWARDED',
      'forward RESTARTED',
      'restart COMPLETED',
      'follow-up DEAD',
      'follow-up ENQUEUED',
    ]);
    const steps = await chainOf(id);
    expect(steps[4]).toMatchObject({ origin: { id: steps[3].id }, task: { type: 'notify', queue: repairs } });
    for (const other of steps) expect(await chainOf(other.id)).toEqual(steps);
  });

  it('shows a task of a foreign queue exactly as a deleted one, and nothing beyond it', async () => {
    const [own, foreign] = [await here.makeQueue(), await here.makeQueue()];
    const { id } = await here.enqueue(own);
    const [middle] = await step(own, { queue: foreign });
    const [last] = await step(foreign, { queue: own });
    const call = await callerForQueues(spool, [own]);
    const seen = [await chainOf(id, call), await chainOf(last, call)];

    expect(seen.map(idsOf)).toEqual([
      [id, middle],
      [middle, last],
    ]);
    expect((await call('GET', `/v1/tasks/${middle}/chain`)).status).toBe(404);
    await here.delete([middle]);
    expect([await chainOf(id), await chainOf(last)]).toEqual(seen);
  });

  it('leads back across a restarted task that is gone', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    await here.enqueue(queue);
    const [dead] = await step(queue, {});
    await failNext(queue);
    const again = await restart(dead);
    await here.delete([dead]);
    expect(await outlineOf(again)).toEqual(['first COMPLETED', 'follow-up unknown', 'restart ENQUEUED']);
  });

  it('lists a task once when duplicates form a circle', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { payload: null, dedupKey: 'a' });
    const [second] = await step(queue, { dedupKey: 'b' }, { dedupKey: 'b' });
    expect(await step(queue, { dedupKey: 'a' })).toEqual([id]);
    expect(idsOf(await chainOf(id))).toEqual([id, second]);
  });

  it('says where a long chain is cut', async () => {
    const queue = await here.makeQueue();
    const ids = [(await here.enqueue(queue)).id];
    while (ids.length < limits.chainDepth + 2) ids.push(...(await step(queue, {})));
    const [down, up] = [await chainOf(ids[0]), await chainOf(ids.at(-1))];
    expect([down, up].map(idsOf)).toEqual([ids.slice(0, -1), ids.slice(1)]);
    expect(idsOf([...down, ...up].filter(({ continues }) => continues))).toEqual([ids.at(-2), ids[1]]);
  });

  it('says where a wide chain is cut, and has the rest in the chain of that step', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const [, second] = await step(queue, ...repeat(1_000));
    await step(queue, ...repeat(1_000));
    const last = await step(queue, ...repeat(1_000));
    const steps = await chainOf(id);
    expect(steps).toHaveLength(limits.chainSteps);
    expect(idsOf(steps.filter(({ continues }) => continues))).toEqual([second]);
    expect(idsOf((await chainOf(second)).filter(({ origin }) => origin?.id === second))).toEqual(last);
  });
});

describe('The explanation of a join', () => {
  const makeJoin = async (queue: string, given: object[], waitForDead = true) => {
    const { body } = await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: given.map((one) => ({ payload: null, ...one })),
      join: { task: { payload: null }, waitForDead },
    });
    return { id: body.join.id, ids: idsOf(body.tasks) };
  };
  const explain = async (id: string, call = spool.call) =>
    parseResponse(joinExplanation, 200, await call('GET', `/v1/joins/${id}/explain`));

  it('counts what a search for each cause finds, and names no foreign queue', async () => {
    const [queue, paused] = [await here.makeQueue(), await here.makeQueue()];
    await here.pause(paused);
    const { id } = await makeJoin(queue, [
      {},
      { maxAttempts: 1 },
      {},
      ...repeat(3, { threadId: queue }),
      {},
      { delayMs: hourMs },
    ]);
    await step(queue, { queue: paused });
    await failNext(queue);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await here.takeOne(queue);
    await here.enqueue(queue);

    const { causes, others } = await explain(id);
    expect(causes.map(({ code, count }) => `${count} ${code}`).join()).toBe(
      '1 dead,1 paused,2 waiting,1 backoff,1 scheduled,1 ready,1 running',
    );
    expect(others).toBe(0);
    for (const cause of causes) {
      const q = encodeURIComponent(`join:${id} state:${cause.code} queue:${cause.queue}`);
      const { items } = (await spool.call('GET', `/v1/search?q=${q}`)).body;
      expect([items.length, items.at(-1).id]).toEqual([cause.count, cause.oldestTaskId]);
    }
    expect(await explain(id, await callerForQueues(spool, [queue]))).toEqual({
      causes: causes.filter((cause) => cause.queue === queue),
      others: 1,
    });
    const stranger = await callerForQueues(spool, [paused]);
    expect((await stranger('GET', `/v1/joins/${id}/explain`)).status).toBe(404);
  });

  it('leaves out dead tasks that the join does not wait for', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const { id } = await makeJoin(queue, repeat(2), false);
    await failNext(queue);
    expect(await explain(id)).toMatchObject({ causes: [{ code: 'ready' }], others: 0 });
  });

  it('finds the last tasks of a large join behind the finished ones, up to its limit', async () => {
    const queue = await here.makeQueue();
    const { id, ids } = await makeJoin(queue, [{ delayMs: hourMs }, ...repeat(9)]);
    await here.complete(await here.dequeue(queue, { max: 6 }));
    const causes = await spool.database.read((sql) => countJoinCauses(sql, 'tasks', id, 2));
    expect(new Set(causes)).toEqual(
      new Set([
        { code: 'scheduled', queue, count: 1, oldestTaskId: ids[0] },
        { code: 'ready', queue, count: 2, oldestTaskId: ids[7] },
      ]),
    );
  });
});

describe('The filter for expired tasks', () => {
  const enqueueExpired = async (queue: string): Promise<string> => {
    const { id } = await here.enqueue(queue, { expiresAt: '2020-01-01T00:00:00Z' });
    return eventually('the expiry', async () => ((await here.task(id)).expired === true ? id : null));
  };
  const listed = async (query: Record<string, string>) => idsOf(await here.tasks(query));

  it('tells an expiry from a cancellation, until the task is restored', async () => {
    const queue = await here.makeQueue({ onExpiry: 'cancel' });
    const { id } = await here.enqueue(queue, { ttlMs: hourMs });
    await operations.run({ action: 'cancel', filter: { queue } });
    const [first, second] = [await enqueueExpired(queue), await enqueueExpired(queue)];
    expect(await listed({ queue, expired: 'false' })).toEqual([id]);

    const search = `/v1/search?q=state:expired+queue:${queue}&limit=1`;
    const page = (await spool.call('GET', search)).body;
    const next = (await spool.call('GET', `${search}&cursor=${String(page.nextCursor)}`)).body;
    expect([...idsOf([...page.items, ...next.items]), next.nextCursor]).toEqual([second, first, null]);

    await operations.run({ action: 'restore', filter: { queue } });
    expect(await listed({ queue, expired: 'true' })).toEqual([]);
  });

  it('finds deaths also after a restart or a forward, but not the error EXPIRED of a worker', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    await here.enqueue(queue, { ttlMs: hourMs });
    await here.fail([await here.takeOne(queue)], {
      error: { type: 'EXPIRED', message: 'The card has expired.' },
    });
    const forwarding = await here.makeQueue({ deadLetter: { mode: 'forward', queue } });
    const [dead, restarted, forwarded] = [
      await enqueueExpired(queue),
      await enqueueExpired(queue),
      await enqueueExpired(forwarding),
    ];
    await restart(restarted);
    expect(await listed({ expired: 'true' })).toEqual([forwarded, restarted, dead]);
    expect(await listed({ queue, expired: 'true', state: 'DEAD' })).toEqual([dead]);
    expect((await spool.call('GET', '/v1/tasks?expired=yes')).status).toBe(400);
  });
});
