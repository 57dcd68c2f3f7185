// @nightly It restarts thousands of tasks.
import { describe, expect, it } from '@jest/globals';
import { limits, type Problem } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, setUpOperations, workOff } from '@spool/test-bed/support/operation-calls.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat } from '@spool/test-bed/support/task-calls.js';
import { StepOperations } from '../../../src/features/operations/step-operations.job.js';

const { spool, here, operations, elsewhere } = setUpOperations();
const startProcess = setUpProcesses(spool);

const shared = { threadScope: 'installation' } as const;
const failureOf = (type: string) => ({ error: { type, message: 'broken' }, retryable: false });

const restart = async (filter: object, options: object = {}) =>
  (await operations.create({ action: 'restart', filter, canaryPerGroup: 5, ...options })).id;

const groupOf = async (id: string, queue: string) =>
  (await operations.get(id)).groups.find((group) => group.queue === queue);

/** Works on queues until the operation has this state and no restarted task is left; returns the tasks as they ran. */
const workUntil = async (id: string, state: string, queues: string[], broken: string[] = []) => {
  const ran = [];
  for (;;) {
    const before = ran.length;
    for (const queue of queues) {
      const held = await here.dequeue(queue, { max: 500 });
      if (held.length === 0) continue;
      ran.push(...held);
      await (broken.includes(queue) ? here.fail(held, failureOf('Broken')) : here.complete(held));
    }
    if (ran.length > before) continue;
    const { verified } = await operations.until(
      id,
      'at a halt or with work',
      (now) => now.verified.waiting > 0 || now.state === state,
    );
    if (verified.waiting === 0) return ran;
  }
};

const untilWaiting = (id: string, done: number) =>
  operations.until(id, `waiting after ${done} tasks`, (now) => now.state === 'canary' && now.done === done);

const cancelEnqueued = (queue: string) => operations.run({ action: 'cancel', filter: { queue } });

describe('A restart with a canary for each error group', () => {
  it('lets five of 3,000 tasks die again, finishes the other errors and keeps every order', async () => {
    const queues = await Promise.all([1, 2, 3, 4].map(() => here.makeQueue(shared)));
    const [orders, invoices, hooks, crm] = queues;
    const [tag, prefix] = [freshName('deploy'), freshName('customer')];
    let step = 0;
    const kill = (queue: string, count: number, firstThread = 0) => {
      step += 1;
      const tasks = Array.from({ length: count }, (_, index) => ({
        threadId: `${prefix}-${firstThread + index}`,
        payload: step,
        tags: [tag],
      }));
      return makeDead(here, queue, tasks, failureOf('Broken'));
    };
    await kill(orders, 600);
    await kill(invoices, 800);
    // The tasks of one dequeue come back in any order. No canary task may be among the twelve that have a successor.
    await kill(crm, 388);
    await kill(crm, 12, 388);
    await kill(orders, 600, 388);
    await kill(hooks, 600, 400);

    const id = await restart({ tag });
    await untilWaiting(id, 15);
    await elsewhere.command(id, 'pause');
    await elsewhere.command(id, 'resume');
    await untilWaiting(id, 15);
    await cancelEnqueued(hooks);
    await untilWaiting(id, 20);
    const doomed = await startProcess();
    const starts = await Promise.all(spool.applications().map((one) => stopJobs(one, StepOperations)));
    const killMidway = async () => {
      await operations.until(id, 'past the first canaries', ({ done }) => done > 100);
      await doomed.kill();
      for (const start of starts) start();
    };
    const [ran] = await Promise.all([workUntil(id, 'paused', queues, [crm]), killMidway()]);

    const stopped = await operations.get(id);
    expect(stopped).toMatchObject({ action: 'restart', total: 3_000, canaryPerGroup: 5 });
    const { failedAgain } = stopped.verified;
    expect(failedAgain).toBeGreaterThan(0);
    expect(failedAgain).toBeLessThanOrEqual(5);
    expect(stopped.groups).toMatchObject([
      { queue: orders, state: 'passed', total: 1_200, pending: 12, blocked: 12, verified: { passed: 1_188 } },
      { queue: invoices, state: 'passed', pending: 0, verified: { passed: 800 } },
      { queue: hooks, state: 'passed', pending: 0, verified: { passed: 595, deleted: 5 } },
      { queue: crm, state: 'stopped', errorType: 'Broken', pending: 400 - failedAgain, behind: 12 },
    ]);

    await elsewhere.command(id, 'resume');
    expect((await operations.untilState(id, 'paused')).done).toBe(stopped.done);
    await elsewhere.resumeGroup(id, stopped.groups[3].group, 'canary');
    ran.push(...(await workUntil(id, 'completed', queues)));
    expect(await groupOf(id, crm)).toMatchObject({ state: 'passed', pending: 0, verified: { failedAgain } });
    const lastSteps = new Map();
    for (const { threadId, payload } of ran) {
      expect(payload).toBeGreaterThan(lastSteps.get(threadId) ?? 0);
      lastSteps.set(threadId, payload);
    }
  }, 300_000);

  it('passes small groups that wait behind each other in one thread, at a rate', async () => {
    const queues = [await here.makeQueue(shared), await here.makeQueue(shared)];
    const threadId = freshName('thread');
    for (const payload of [0, 1, 2, 3]) await makeDead(here, queues[payload % 2], [{ threadId, payload }]);
    const id = await restart({ threadId }, { ratePerSecond: 20 });
    await untilWaiting(id, 1);
    expect(await groupOf(id, queues[1])).toMatchObject({ state: 'waiting', canaries: [] });
    expect((await workUntil(id, 'completed', queues)).map(({ payload }) => payload)).toEqual([0, 1, 2, 3]);
    expect((await operations.get(id)).groups).toMatchObject([{ state: 'passed' }, { state: 'passed' }]);
  });

  it('keeps a thread behind its dead canary task, until the rest is restarted anyway', async () => {
    const { queue, threadId } = await here.makePair();
    await makeDead(here, queue, [{ threadId }, { threadId }, { threadId }]);
    const id = await restart({ queue });
    await workUntil(id, 'paused', [queue], [queue]);
    const { group, canaries } = await groupOf(id, queue);
    expect(canaries).toMatchObject([{ outcome: 'failed_again' }]);
    await eventually('the problem', async () => {
      const { body } = await spool.call('GET', '/v1/problems');
      return (
        JSON.stringify(body).includes(
          `Operation ${id} was stopped by its canary: tasks of 1 of 1 error group`,
        ) || null
      );
    });
    await operations.resumeGroup(id, group, 'canary');
    await operations.untilState(id, 'paused');
    expect(await groupOf(id, queue)).toMatchObject({ state: 'waiting', pending: 2, blocked: 2, behind: 2 });
    await operations.resumeGroup(id, group, 'rest');
    expect(await workUntil(id, 'completed', [queue])).toHaveLength(2);
    expect(await groupOf(id, queue)).toMatchObject({ state: 'forced' });
  });

  it.each([
    ['its own group', 0],
    ['another group', 1],
  ])('keeps a task of %s behind a canary task until a restart of that completes', async (_, second) => {
    const queues = [await here.makeQueue(shared), await here.makeQueue(shared)];
    const threadId = freshName('thread');
    await makeDead(here, queues[0], [{ threadId, payload: 0 }]);
    await makeDead(here, queues[second], [{ threadId, payload: 1 }]);
    const id = await restart({ threadId });
    await workUntil(id, 'paused', queues, queues);
    const restartCanary = async () => {
      const { group, state, pending, deadCanaries, ...counts } = await groupOf(id, queues[0]);
      expect([deadCanaries.length, counts.triable, counts.wouldPass]).toEqual([1, 0, 1]);
      await spool.call('POST', '/v1/dead-tasks/restart', { ids: deadCanaries });
      if (state === 'stopped' && pending > 0) await operations.resumeGroup(id, group, 'canary');
      else await operations.command(id, 'resume');
      await untilWaiting(id, 1);
      return await here.takeOne(queues[0]);
    };

    await here.fail([await restartCanary()], failureOf('Broken'));
    expect((await operations.untilState(id, 'paused')).done).toBe(1);
    await here.complete([await restartCanary()]);
    expect(await workUntil(id, 'completed', queues)).toMatchObject([{ payload: 1 }]);
  });

  it('stays stopped when its dead canary tasks are deleted', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(7));
    const id = await restart({ queue });
    await here.deleteDead(idsOf(await workUntil(id, 'paused', [queue], [queue])));
    await operations.command(id, 'resume');
    await operations.untilState(id, 'paused');
    expect(await groupOf(id, queue)).toMatchObject({ state: 'stopped', pending: 2 });
  });

  it('begins with the task that holds its thread, since no other can run', async () => {
    const queues = [await here.makeQueue(shared), await here.makeQueue({ ...shared, onDeath: 'hold' })];
    const threadId = freshName('thread');
    for (const queue of queues) await makeDead(here, queue, [{ threadId }]);
    expect(await workUntil(await restart({ threadId }), 'completed', queues)).toHaveLength(2);
  });

  it('is a restart in lists, keeps its tasks from other operations, and can be undone', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(7));
    const id = await restart({ queue });
    await untilWaiting(id, 5);
    expect((await operations.list(`?action=restart&queue=${queue}`)).items).toMatchObject([{ id }]);
    expect(await operations.preview({ action: 'delete', filter: { queue } })).toMatchObject({
      eligible: 0,
      pendingIn: [{ id, action: 'restart' }],
    });
    expect(await operations.undo(id)).toMatchObject({ undone: 5 });
    expect(await groupOf(id, queue)).toMatchObject({ undone: 5, pending: 2 });
    expect(await here.deadTasks({ queue })).toHaveLength(7);
  });

  it('refuses bad requests, and a key that does not cover its queues', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(7));
    for (const order of [{ action: 'delete' }, { action: 'restart', canary: 5 }]) {
      const request = { ...order, filter: { queue }, canaryPerGroup: 5 };
      const { status, body } = await spool.call<Problem>('POST', '/v1/operations', request);
      expect([status, body.errors?.[0]?.path]).toEqual([400, '/canaryPerGroup']);
    }
    const id = await restart({ queue });
    const { group } = await groupOf(id, queue);
    const resume = async (call, one: string) =>
      (await call('POST', `/v1/operations/${id}/groups/${one}/resume`, { restart: 'rest' })).status;
    expect(await resume(spool.call, 'f'.repeat(16))).toBe(409);
    expect(await resume(await callerForQueues(spool, ['other']), group)).toBe(404);
    await operations.command(id, 'cancel');
    expect(await resume(spool.call, group)).toBe(409);
  });

  it('refuses more error groups than its limit', async () => {
    const queue = await here.makeQueue();
    for (let made = 0; made <= limits.operationGroups; made += 500) {
      await here.enqueueBatch(queue, repeat(Math.min(500, limits.operationGroups + 1 - made)));
      const items = (await here.dequeue(queue, { max: 500 })).map(({ id, leaseToken }, index) => {
        const letters = String(made + index).replaceAll(/\d/g, (digit) => 'ghijklmnop'[digit]);
        return { id, leaseToken, ...failureOf(`Error${letters}`) };
      });
      await spool.call('POST', '/v1/tasks/fail', { items });
    }
    const request = { action: 'restart', filter: { queue }, canaryPerGroup: 5 };
    const { status, body } = await spool.call<Problem>('POST', '/v1/operations', request);
    expect([status, body.errors?.[0]?.message]).toEqual([400, expect.stringContaining('1,000 error groups')]);
  });
});

describe('A restart with one canary', () => {
  it('tries other tasks when its tasks are cancelled', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(20));
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 5 });
    await untilWaiting(id, 5);
    await cancelEnqueued(queue);
    await untilWaiting(id, 10);
    await workOff(here, queue);
    expect(await operations.untilState(id, 'completed')).toMatchObject({ done: 20 });
  });
});
