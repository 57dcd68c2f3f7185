/**
 * The workload `replica-at-rest` measures what replicas cost while no task arrives. The variant `1` has one replica and
 * 20 queues. The variant `3` has three replicas and 300 queues. Each replica has 20 waiting workers, each in a queue of
 * its own. Every queue has a delayed task, and the queues of the workers have a schedule and a dead task.
 *
 * Afterwards, a task in each queue with a worker shows that the workers were still waiting.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { secondsText, sized, type SizedReading } from '../readings.js';
import { callInAnyOrder } from '../sides/side.js';
import { type SpoolSide, taskInput } from '../sides/spool-side.js';
import { startProcessorShare, startStatementRate } from '../task-costs.js';
import { TaskGenerator } from '../task.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { indexesFrom, queueName, WaitingWorkers } from './waiting-workers.js';
import type { Workload } from './workload.js';

const replicaCounts = [1, 3] as const;
const queueCounts = { 1: 20, 3: 300 } as const;
const workersPerReplica = 20;
/** The slowest of the frequent jobs runs once in this time. */
const fullDurationMs = 10_000;
const dayMs = 86_400_000;

const fillQueue = async ({ client }: SpoolSide, index: number, hasWorker: boolean): Promise<void> => {
  const name = queueName(index);
  await client.queues.put(name, {});
  await client.tasks.enqueue(name, { payload: {}, delayMs: dayMs });
  if (!hasWorker) return;
  await client.tasks.enqueue(name, { payload: {}, expiresAt: new Date(0).toISOString() });
  await client.schedules.put(name, { queue: name, task: { payload: {} }, specs: [{ cron: '0 0 29 2 *' }] });
};

const untilCompleted = async ({ client }: SpoolSide): Promise<void> => {
  while ((await client.tasks.list({ state: 'IN_PROGRESS' })[Symbol.asyncIterator]().next()).done !== true)
    await pause(20);
};

export const replicaAtRest: Workload<SpoolSide> = {
  question: `What does a replica cost while its ${workersPerReplica} workers wait, and no task arrives?`,
  answer: /: (statements|CPU of the service)$/,
  variants: replicaCounts,
  async run(side, size, endpoint, choice) {
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const [readings, violations]: [SizedReading[], string[]] = [[], []];
    const generator = new TaskGenerator();
    for (const replicas of chosenOf(replicaCounts, choice)) {
      const workerCount = workersPerReplica * replicas;
      await side.prepare([], replicas);
      await callInAnyOrder(indexesFrom(0, queueCounts[replicas]), 8, (index) =>
        fillQueue(side, index, index < workerCount),
      );
      const workers = new WaitingWorkers(side.replicas);
      try {
        await workers.growTo(workerCount);
        await pause(durationMs / 2);
        const readRate = await startStatementRate(endpoint.url);
        const readShares = startProcessorShare({ database: endpoint.serverId, service: side.serviceIds });
        await pause(durationMs);
        const part = replicas === 1 ? 'one replica' : `${replicas} replicas`;
        for (const one of sized(secondsText(durationMs / 1_000), [...readShares(), await readRate()]))
          readings.push({ ...one, metric: `${part}: ${one.metric}` });
        await workers.arrivals.time(workerCount, () =>
          callInAnyOrder(indexesFrom(0, workerCount), 8, async (index) => {
            await side.client.tasks.enqueue(queueName(index), taskInput(generator.next(null)));
          }),
        );
        // A completion that is lost with its worker would repeat its task in the next variant.
        await untilCompleted(side);
        violations.push(...workers.violations());
      } finally {
        workers.close();
      }
    }
    return { readings, violations };
  },
};
