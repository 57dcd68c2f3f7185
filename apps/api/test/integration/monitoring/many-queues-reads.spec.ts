// @slow It creates over 200 queues.
import { expect, it } from '@jest/globals';
import { healthProblems, operationPreview, pageOf, queueActivity } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { parseResponse, setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';

const { spool, here } = setUpReplica();

const readerOf = async (queues: string) => new TaskCalls(await callerForQueues(spool, [queues], ['read']));

it('the activity of named queues counts their workers, and leaves out the queues of others', async () => {
  const prefix = freshName('staffed');
  const [busy, idle, unnamed, foreign] = [`${prefix}-a`, `${prefix}-b`, `${prefix}-c`, freshName('foreign')];
  for (const queue of [busy, idle, unnamed, foreign]) await here.putQueue(queue);
  await here.enqueueBatch(busy, [{}, {}, {}]);
  await here.dequeue(busy, { workerId: 'long-runner', max: 2 });
  await here.dequeue(busy, { workerId: 'runner' });
  for (const queue of [busy, foreign]) await here.dequeue(queue, { workerId: 'waiter' });
  const reader = await readerOf(`${prefix}-*`);
  const read = async () =>
    (
      await reader.read(
        pageOf(queueActivity),
        `/v1/statistics/queues?queues=${busy},${idle},${foreign},unknown`,
      )
    ).items;
  const expected = [
    { queue: busy, workers: 3 },
    { queue: idle, workers: 0 },
  ];
  expect(await read()).toMatchObject(expected);

  await byHand(spool, "DELETE FROM workers WHERE worker_id = 'long-runner'");
  expect(await read()).toMatchObject(expected);

  await here.dequeue(idle, { workerId: 'runner' });
  await read();
  await byHand(
    spool,
    "UPDATE workers SET last_call_at = NOW(3) - INTERVAL 1 MINUTE WHERE worker_id IN ('runner', 'waiter')",
  );
  // A worker that is busy in another queue stays present.
  expect(await read()).toMatchObject([
    { workers: 3, presentWorkers: 2 },
    { workers: 1, presentWorkers: 1 },
  ]);
  const { body } = await spool.call('GET', `/v1/workers?queue=${busy}`);
  expect(body.items.map(({ presentIn }) => presentIn)).toEqual([[busy], [busy], []]);
});

it('a cut list of problems sums up only the queues of the caller, and a filter finds the unlisted ones', async () => {
  const prefix = freshName('paused');
  const queues = Array.from({ length: 203 }, (_, number) => `${prefix}-${number}`);
  const foreign = freshName('foreign');
  for (const queue of [...queues, foreign]) {
    await here.putQueue(queue);
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
  }
  await until(
    'the problems',
    async () => (await here.read(healthProblems, `/v1/problems?queue=${foreign}`)).items.length > 0,
  );
  const reader = await readerOf(`${prefix}-*`);

  const { items, overall } = await reader.read(healthProblems, '/v1/problems');
  expect(overall).toMatchObject({ problems: 0, notes: 203, queues: 203 });
  expect(overall?.worstQueues).toEqual(items.map(({ queue }) => queue));

  const unlisted = queues.filter((name) => items.every(({ queue }) => queue !== name));
  const found = await reader.read(healthProblems, `/v1/problems?queues=${[...unlisted, foreign].join()}`);
  expect(found.items.map(({ queue }) => queue).toSorted()).toEqual(unlisted.toSorted());
  expect(found).not.toHaveProperty('overall');
});

it('a preview counts the error groups beyond those that it lists', async () => {
  const queue = await here.makeQueue();
  const letter = (number: number) => String.fromCodePoint(103 + number);
  for (let number = 0; number < 102; number++) {
    const type = `Error${letter(number % 20)}${letter(Math.floor(number / 20))}`;
    await makeDead(here, queue, [{}, {}], { error: { type, message: 'failed' } });
  }
  await spool.application.app.get(GroupDeadTasks).run();

  const request = { action: 'restart', filter: { queue }, dryRun: true };
  const preview = parseResponse(operationPreview, 200, await spool.call('POST', '/v1/operations', request));

  expect(preview).toMatchObject({ eligible: 204, groupCount: 102 });
  expect(preview.groups).toHaveLength(100);
});
