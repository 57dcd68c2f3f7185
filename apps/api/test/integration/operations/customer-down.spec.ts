// @nightly It restarts thousands of tasks.
import { describe, expect, it } from '@jest/globals';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

const down = 'merchant-0';
const typeError = { error: { type: 'TypeError', message: 'amount is undefined' } };
const outage = { error: { type: 'HTTP_503', message: 'Service Unavailable' }, retryAfterMs: 3_600_000 };

/** A bad deploy has killed the tasks of 25 merchants. The oldest ones belong to the merchant that is down. */
const afterBadDeploy = async (count: number) => {
  const queue = await here.makeQueue({ maxAttempts: 25 });
  await makeDead(here, queue, repeat(20, { limitKey: down }), typeError);
  const others = repeat(count - 20).map((_, index) => ({
    limitKey: `merchant-${index % 25}`,
    threadId: `${queue}-payment-${index % 1_000}`,
    payload: index,
  }));
  await makeDead(here, queue, others, typeError);
  return queue;
};

/** Runs the ready tasks once, as a worker with the fix would. Returns them. */
const work = async (queue: string) => {
  const held = await here.dequeue(queue, { max: 500 });
  const { failing = [], passing = [] } = Object.groupBy(held, ({ limitKey }) =>
    limitKey === down ? 'failing' : 'passing',
  );
  if (failing.length > 0) await here.fail(failing, outage);
  if (passing.length > 0) await here.complete(passing);
  return held;
};

const untilWaiting = (id: string, done: number) =>
  operations.until(id, `waiting after ${done} tasks`, (now) => now.state === 'canary' && now.done === done);
const keysOf = (tasks) => new Set(tasks.map(({ limitKey }) => limitKey));

/** Works until every task has ended, except those of the merchant that is down. Each thread must keep its order. */
const expectEnd = async (id: string, queue: string, total: number, ran = []) => {
  const ofDown = 20 + Math.ceil((total - 20) / 25);
  await eventually('the end of the restart', async () => {
    ran.push(...(await work(queue)));
    const { state, verified } = await operations.get(id);
    return state === 'completed' && verified.passed === total - ofDown ? true : null;
  });
  const healthy = ran.filter(({ limitKey }) => limitKey !== down);
  for (const tasks of Map.groupBy(healthy, ({ threadId }) => threadId).values()) {
    const payloads = tasks.map(({ payload }) => Number(payload));
    expect(payloads).toEqual(payloads.toSorted((left, right) => left - right));
  }
};

describe.each(['canary', 'canaryPerGroup'])('While one customer is down, a restart with %s', (option) => {
  const restart = async (queue: string, others = {}) =>
    (await operations.create({ action: 'restart', filter: { queue }, [option]: 5, ...others })).id;

  it('tries five other customers, and ends by itself', async () => {
    const queue = await afterBadDeploy(3_034);
    await here.enqueue(queue, { limitKey: down });
    await work(queue);
    const id = await restart(queue);
    await untilWaiting(id, 5);
    const canaries = await work(queue);
    expect(keysOf(canaries).size).toBe(5);
    expect(keysOf(canaries)).not.toContain(down);
    await expectEnd(id, queue, 3_034, canaries);
  }, 120_000);

  it('ends by itself if the key of that customer is paused', async () => {
    const queue = await afterBadDeploy(120);
    await spool.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey: down });
    await expectEnd(await restart(queue), queue, 120);
  });

  it('goes on at the word of an operator if that customer is among its canary tasks', async () => {
    const queue = await afterBadDeploy(120);
    const id = await restart(queue);
    await untilWaiting(id, 5);
    const canaries = await work(queue);
    expect(keysOf(canaries).size).toBe(5);
    await untilWaiting(id, 5);
    expect(await operations.get(id)).toMatchObject({
      verified: { passed: 4 },
      retrying: [{ errorType: 'HTTP_503' }],
    });
    await operations.command(id, 'pause');
    expect(await operations.command(id, 'resume', { anyway: true })).not.toHaveProperty('isUnchanged');
    await expectEnd(id, queue, 120, canaries);
  });

  it('finds the other keys behind a long row of one key, also at a rate', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(510, { limitKey: 'large' }));
    await makeDead(
      here,
      queue,
      ['b', 'b', 'c', 'c', 'd', 'e'].map((limitKey) => ({ limitKey })),
    );
    const id = await restart(queue, { ratePerSecond: 10 });
    await untilWaiting(id, 5);
    expect(keysOf(await here.dequeue(queue, { max: 9 })).size).toBe(5);
    await operations.command(id, 'cancel');
  });

  it('does not take a running first attempt for a failure', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, [{ limitKey: 'busy' }]);
    await makeDead(here, queue, repeat(6, { limitKey: 'idle' }));
    await here.enqueue(queue, { limitKey: 'busy', threadId: freshName('thread') });
    await here.takeOne(queue);
    await untilWaiting(await restart(queue), 5);
    expect(keysOf(await here.dequeue(queue, { max: 9 }))).toContain('busy');
  });
});

describe('A command on an operation', () => {
  it('says whether it has changed nothing', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(3));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canaryPerGroup: 1 });
    const [{ group }] = (await untilWaiting(id, 1)).groups;
    const isUnchanged = async (command, body?) => (await operations.command(id, command, body)).isUnchanged;
    expect(await operations.command(id, 'resume')).toMatchObject({ state: 'canary', isUnchanged: true });
    expect(await operations.resumeGroup(id, group, 'canary')).toMatchObject({ isUnchanged: true });
    expect([await isUnchanged('pause'), await isUnchanged('pause'), await isUnchanged('resume')]).toEqual([
      undefined,
      true,
      undefined,
    ]);
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await operations.untilState(id, 'paused');
    expect([await isUnchanged('resume'), await isUnchanged('resume', { anyway: true })]).toEqual([
      true,
      true,
    ]);
    expect([await isUnchanged('cancel'), await isUnchanged('cancel')]).toEqual([undefined, true]);
  });
});
