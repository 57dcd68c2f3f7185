import { type Reading, sized, tasksText } from '../readings.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { TaskGenerator } from '../task.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from './workload.js';

const filling = { batchSize: 1_000, inFlight: 1 };
const sampleEveryMs = 100;
const stallTimeoutMs = 30_000;

/** Neither the tasks nor a ledger are kept, since they would grow in the worker's process. */
const drainThread = async (side: SpoolSide, members: number): Promise<WorkloadRun> => {
  const generator = new TaskGenerator();
  for (let left = members; left > 0; left -= filling.batchSize)
    await side.enqueue(generator.spread(Math.min(left, filling.batchSize), 1, `of-${members}`), filling);

  const finished = new AbortController();
  const startedAtMs = performance.now();
  const peakMb = { service: 0, worker: 0 };
  const count = { begun: 0, ended: 0, wrong: 0 };
  let lastEndMs = startedAtMs;
  const sample = (): void => {
    peakMb.service = Math.max(peakMb.service, side.api.memoryMb() ?? 0);
    peakMb.worker = Math.max(peakMb.worker, process.memoryUsage.rss() / 1024 ** 2);
    if (performance.now() - lastEndMs > stallTimeoutMs) finished.abort();
  };
  const sampling = setInterval(sample, sampleEveryMs);
  const draining = side.drain({
    load: { batchSize: 1, inFlight: 1 },
    finished: finished.signal,
    begin: ({ sequence }) => {
      if (sequence !== count.begun || count.begun !== count.ended) count.wrong += 1;
      count.begun += 1;
      return 'completed';
    },
    end: () => {
      count.ended += 1;
      lastEndMs = performance.now();
      if (count.ended === members) finished.abort();
    },
  });
  await draining.finally(() => clearInterval(sampling));
  sample();

  const readings: Reading[] = [
    { metric: 'drained', unit: 'tasks/s', value: rateOf(count.ended, lastEndMs - startedAtMs) },
    { metric: 'peak of the service', unit: 'MB', value: peakMb.service },
    { metric: 'peak of the worker', unit: 'MB', value: peakMb.worker },
  ];
  const violations = [
    ...(count.wrong > 0 ? [`${count.wrong} tasks began out of order, or beside another`] : []),
    ...(count.ended < members ? [`${members - count.ended} tasks never completed`] : []),
  ];
  return { readings: sized(tasksText(members), readings), violations };
};

export const threadMemory: Workload<SpoolSide> = {
  title: 'Memory while a thread drains',
  purpose: 'Whether the resident memory of service and worker depends on the size of a thread: it must not.',
  async run(side, size) {
    // The heaps grow to their working size first.
    const warm = await drainThread(side, scaled(100_000, size, 50));
    const few = await drainThread(side, scaled(10_000, size));
    const many = await drainThread(side, scaled(1_000_000, size, 200));
    const { readings, violations } = sideBySide({ 'short thread': few, 'long thread': many });
    return { readings, violations: [...warm.violations, ...violations] };
  },
};
