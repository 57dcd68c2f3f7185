import { setTimeout as pause } from 'node:timers/promises';
import { startProfiles } from '../profiles.js';
import { ratioReading, type Reading, sized } from '../readings.js';
import type { Endpoint, QueuesSide } from '../sides/side.js';
import { SpoolQueues } from '../sides/spool-queues.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { startDatabaseTraffic, startProcessorShare, startProcessorTime } from '../task-costs.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { secondsText } from './latency.js';
import { serviceMemory } from './plain-http.js';
import { countText } from './queue-names.js';
import { delayReadings, loadText, queues, Traffic } from './steady-traffic.js';
import type { Workload } from './workload.js';

const loads = [30, 100, 300, 'peak'] as const;
const fullDurationMs = 60_000;
const warmUpRate = 300;
/** Lets the last completions of one load end before the next is counted. */
const restMs = 500;

const measure = async (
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

export const steadyLoad = (replicas: number): Workload<QueuesSide> => ({
  title: `A steady load in ${queues.length} queues, ${countText(replicas, 'replica')}`,
  purpose: 'What a task costs, and how long it waits, when tasks arrive one by one and at the peak.',
  variants: loads,
  async run(side, size, endpoint, choice) {
    await side.prepare(queues, replicas);
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const traffic = new Traffic(side);
    const stopWorkers = traffic.startWorkers();
    const readings: Reading[] = [];
    await traffic.run(warmUpRate, durationMs);
    for (const load of chosenOf(loads, choice)) {
      await pause(restMs);
      const part = loadText(load);
      readings.push(...(await measure(side, endpoint, part, () => traffic.run(load, durationMs))));
    }
    const errors = await stopWorkers();
    return {
      readings: sized(secondsText(durationMs / 1_000), readings),
      violations: [...traffic.violations(), ...errors],
    };
  },
});

const limitedLoad = 100;

export const steadyLoadWithLimits: Workload<SpoolSide> = {
  title: `${limitedLoad} tasks per second in ${queues.length} limited queues, 3 replicas`,
  purpose: 'How much longer a task waits when its queue has a `maxInProgress` that is never reached.',
  async run(spool, size, endpoint, choice) {
    const side = new SpoolQueues(spool);
    await side.prepare([], 3);
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const [readings, violations]: [Reading[], string[]] = [[], []];
    for (const [part, limits] of [
      ['without a limit', {}],
      ['with a limit', { maxInProgress: 1_000 }],
    ] as const) {
      const names = queues.map((name) => `${name}-${Object.keys(limits).length}`);
      await spool.prepare(names, 3, { limits });
      const traffic = new Traffic(side, names);
      const stopWorkers = traffic.startWorkers();
      await traffic.run(limitedLoad, durationMs);
      await pause(restMs);
      readings.push(...(await measure(side, endpoint, part, () => traffic.run(limitedLoad, durationMs))));
      violations.push(...(await stopWorkers()), ...traffic.violations());
    }
    const [plain, limited] = readings.filter(({ metric }) => metric.endsWith('median'));
    if (plain !== undefined && limited !== undefined)
      readings.push(ratioReading('time to the start: with a limit ÷ without', limited, plain));
    return { readings: sized(secondsText(durationMs / 1_000), readings), violations };
  },
};
