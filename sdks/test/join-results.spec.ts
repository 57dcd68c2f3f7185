// @slow It installs the Python library, and starts a worker for each case.
// @builds @spool/client
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually, setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { languages } from './support/guide-workers.js';

const recipeOf = (guide: string, name: string) =>
  codeBlocksOf(`docs/guides/${guide}.md`).find(({ code }) => code.includes(name))?.code;

const workers: Readonly<Record<string, string>> = {
  TypeScript: `${recipeOf('joins', 'completedTasksOf')}
    const sum = async (task) => (await completedTasksOf(task)).reduce((total, { result }) => total + result, 0);
    await new Worker({ client: spool, queue: process.env.QUEUE, handlers: { sum } }).start();`,
  Python: `import os
from spool import Client, Task, Worker
client = Client()
worker = Worker(os.environ["QUEUE"])
${recipeOf('python', 'completed_tasks_of')}
@worker.handler("sum")
def add(task: Task[Any]) -> object:
    return sum(completed["result"] for completed in completed_tasks_of(task))
worker.run()`,
};

const spool = setUpSpool({ atEnd: expectConsistent });
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

/** Enqueues a join of the numbers from 1 to `count`, whose final task has one attempt. */
const enqueueJoin = async (count: number, settings = {}) => {
  const queue = freshName('sums');
  await makeClient().queues.put(queue, { maxAttempts: 1, ...settings });
  const parts = Array.from({ length: count }, (_, index) => ({ type: 'part', payload: index + 1 }));
  const { join } = await makeClient().tasks.enqueueJoin(queue, parts, {
    task: { type: 'sum', payload: null },
    waitForDead: true,
  });
  return { queue, joinId: join.id };
};

const takeParts = async (queue: string, max: number) =>
  (await makeClient().tasks.dequeue(queue, { workerId: 'test', types: ['part'], max })).tasks;

const completeParts = async (queue: string, max: number) => {
  for (const { id, leaseToken, payload } of await takeParts(queue, max))
    await makeClient().tasks.complete(id, { leaseToken, result: payload });
};

describe.each(languages.filter(({ language }) => language in workers))(
  "The recipe for a join's results in $language",
  ({ language, build, commandOf }) => {
    const folder = setUpFolder();
    const start = setUpProcesses();
    beforeAll(() => build(folder(), { sums: workers[language] ?? '' }), buildTimeoutMs);

    const runFinalTask = async (queue: string) => {
      const { tasks } = makeClient();
      const id = await eventually('the final task', async () => {
        const { items } = await tasks.list({ queue, type: 'sum' });
        return items[0]?.id ?? null;
      });
      start(commandOf(folder(), 'sums'), { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey, QUEUE: queue });
      return tasks.waitFor(id);
    };

    it('counts a restarted task once', async () => {
      const { queue, joinId } = await enqueueJoin(3);
      for (const { id, leaseToken } of await takeParts(queue, 1)) {
        await makeClient().tasks.fail(id, { leaseToken, error: { message: 'No stock.' } });
        await makeClient().deadTasks.restart({ ids: [id] });
      }
      await completeParts(queue, 3);

      expect((await makeClient().tasks.list({ joinId })).items).toHaveLength(4);
      expect(await runFinalTask(queue)).toMatchObject({ state: 'COMPLETED', result: 6 });
    });

    it('reads every page', async () => {
      const { queue, joinId } = await enqueueJoin(120);
      await completeParts(queue, 120);

      expect((await makeClient().tasks.list({ joinId })).nextCursor).not.toBeNull();
      expect(await runFinalTask(queue)).toMatchObject({ state: 'COMPLETED', result: 7_260 });
    });

    it('fails if the queue has not kept some tasks', async () => {
      const { queue } = await enqueueJoin(3, { retention: { completedMs: 0 } });
      await completeParts(queue, 2);
      await makeClient().queues.patch(queue, { retention: { completedMs: 3_600_000 } });
      await completeParts(queue, 1);

      expect(await runFinalTask(queue)).toMatchObject({
        state: 'DEAD',
        error: { message: 'Found 1 of 3 completed tasks.' },
      });
    });
  },
);
