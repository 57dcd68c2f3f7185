import { limits } from '@spool/contracts';
import { sized, tasksText } from '../readings.js';
import type { Load } from '../sides/side.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { TaskGenerator } from '../task.js';
import { batches, fillAndDrain, scaled, sideBySide, type Workload, type WorkloadRun } from './workload.js';

/** In this order, a steady drift of the machine favours neither setting. */
const turns = ['without', 'with', 'with', 'without'] as const;

const compare = async (side: SpoolSide, enqueue: Load, count: number): Promise<WorkloadRun> => {
  const generator = new TaskGenerator();
  const run = () => fillAndDrain(side, generator.spread(count, 0), { ...batches, enqueue });
  const warmUp = await run();
  const violations = [...warmUp.violations];
  const rates = { with: 0, without: 0 };
  for (const turn of turns) {
    await side.client.queues.patch(queue, { limits: { maxLive: turn === 'with' ? limits.maxLive : null } });
    const result = await run();
    rates[turn] += result.enqueuedPerSecond / 2;
    violations.push(...result.violations);
  }
  const readings = sized(tasksText(count), [
    { metric: 'enqueued without maxLive', unit: 'tasks/s', value: rates.without },
    { metric: 'enqueued with maxLive', unit: 'tasks/s', value: rates.with },
  ]);
  return { readings, violations };
};

export const maxLive: Workload<SpoolSide> = {
  title: 'Enqueues into a queue with a maximum size',
  purpose: 'The cost of checking the size of a queue that is not full.',
  run: async (side, size) =>
    sideBySide({
      batches: await compare(side, batches.enqueue, scaled(30_000, size)),
      '64 callers': await compare(side, { batchSize: 1, inFlight: 64 }, scaled(10_000, size)),
      'one caller': await compare(side, { batchSize: 1, inFlight: 1 }, scaled(1_000, size)),
    }),
};
