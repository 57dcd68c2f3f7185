/**
 * The workload `steady-load`. Tasks arrive at random times in random queues, each in a new thread.
 * `SPOOL_TEST_SEED` sets the seed. Each queue has two Node workers with 8 slots, and a handler takes 20 ms.
 * Callers and workers are spread evenly over the replicas. At the peak, the producers keep 640 tasks
 * unfinished, which is twice the number of slots. The warm-up runs at 300 tasks per second. The full
 * benchmark also runs groupmq under these loads.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { startProfiles } from '../profiles.js';
import { type Reading, secondsText, sized } from '../readings.js';
import type { Endpoint, QueuesSide } from '../sides/side.js';
import { startDatabaseTraffic, startProcessorShare, startProcessorTime } from '../task-costs.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { serviceMemory } from './plain-http.js';
import { delayReadings, loadText, queues, Traffic } from './steady-traffic.js';
import type { Workload } from './workload.js';

const loads = [30, 100, 300, 'peak'] as const;
const replicas = 3;
const fullDurationMs = 60_000;
export const warmUpRate = 300;
/** Lets the last completions of one load end before the next is counted. */
export const restMs = 500;

export const measureLoad = async (
  side: QueuesSide,
  endpoint: Endpoint,
  part: string,
  run: () => Promise<number[]>,
): Promise<Reading[]> => {
  const processes = { database: endpoint.serverId, service: side.serviceIds ?? [] };
  const writeProfiles = await startProfiles(side, endpoint, part);
  const traffic = await startDatabaseTraffic(endpoint.url);
  const [processorTime, processorShare] = [startProcessorTime(processes), startProcessorShare(processes)];
  const startedAtMs = performance.now();
  const delaysMs = await run();
  const count = delaysMs.length;
  const readings: Reading[] = [
    ...delayReadings(delaysMs, performance.now() - startedAtMs),
    ...processorShare().map((share) => ({ ...share, metric: share.metric.replace('CPU', 'load') })),
    ...processorTime(count),
    ...(await traffic(count)),
    ...serviceMemory(side),
  ];
  await writeProfiles(count);
  return readings.map((reading) => ({ ...reading, metric: `${part}: ${reading.metric}` }));
};

export const steadyLoad: Workload<QueuesSide> = {
  question: `What does a task cost, and how long does it wait, under a steady load in ${queues.length} queues on ${replicas} replicas?`,
  answer: /: (time to the start, median|CPU of the service and database|commits)$/,
  variants: loads,
  async run(side, size, endpoint, choice) {
    await side.prepare(queues, { replicas });
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const traffic = new Traffic(side);
    const stopWorkers = traffic.startWorkers();
    const readings: Reading[] = [];
    await traffic.run(warmUpRate, durationMs);
    for (const load of chosenOf(loads, choice)) {
      await pause(restMs);
      const part = loadText(load);
      readings.push(...(await measureLoad(side, endpoint, part, () => traffic.run(load, durationMs))));
    }
    const errors = await stopWorkers();
    return {
      readings: sized(secondsText(durationMs / 1_000), readings),
      violations: [...traffic.violations(), ...errors],
    };
  },
};
