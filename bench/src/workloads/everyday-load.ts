/**
 * The workload `everyday-load` gives every product the arrivals of `steady-load`, at rates that leave the workers
 * waiting. Each queue has one worker with 8 slots, and a handler takes 10 ms. bench/README.md lists the settings of each
 * product. The variant `log-bytes` runs only when it is named, because its larger payloads change the other figures.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type Reading, secondsText, sized } from '../readings.js';
import type { QueuesSide } from '../sides/side.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { everydayLoads, totalProcessorTime } from './compared-rates.js';
import { DatabaseGauge } from './growth/database-gauge.js';
import { measureLoad, restMs, warmUpRate } from './steady-load.js';
import { loadText, queues, Traffic } from './steady-traffic.js';
import type { Workload } from './workload.js';

const fullDurationMs = 30_000;
const shape = { workersPerQueue: 1, handlerMs: 10 };

/** A library has no service, and Restate's service is also its database. */
const totalOf = (part: string, readings: readonly Reading[]): Reading => {
  const used = (by: string) => readings.find(({ metric }) => metric === `${part}: CPU of the ${by}`)?.value;
  const servers = used('service and database') ?? used('database');
  const client = used('client');
  if (servers === undefined || client === undefined) throw new Error('A processor time is missing.');
  return { metric: `${part}: ${totalProcessorTime}`, unit: 'ms', value: (servers + client) / 1_000 };
};

const startLogBytes = async (url: string, part: string, traffic: Traffic) => {
  if (!url.startsWith('mysql:')) throw new Error('The variant log-bytes needs --side spool-mysql-binlog.');
  const read = () => DatabaseGauge.use(url, (gauge) => gauge.logBytes());
  const [bytesBefore, sentBefore] = [await read(), traffic.sent];
  return async (): Promise<Reading> => ({
    metric: `${part}: bytes of the binary log`,
    unit: 'per task',
    value: ((await read()) - bytesBefore) / (traffic.sent - sentBefore),
  });
};

export const everydayLoad: Workload<QueuesSide> = {
  question: `What does a task cost in each product, and how long does it wait, when workers wait in ${queues.length} queues?`,
  answer: /: (time to the start|CPU)/,
  variants: [...everydayLoads, 'log-bytes'],
  async run(side, size, endpoint, choice) {
    await side.prepare(queues, { hasWaitingWorkers: true });
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const isLogRead = choice.variants.includes('log-bytes');
    const traffic = new Traffic(side, isLogRead ? { ...shape, payloadBytes: 1_000 } : shape);
    const stopWorkers = traffic.startWorkers();
    const readings: Reading[] = [];
    await traffic.run(warmUpRate, durationMs);
    await pause(restMs);
    for (const load of chosenOf(everydayLoads, choice)) {
      await side.forgetThreads?.();
      await side.analyze?.();
      const part = loadText(load);
      const logBytes = isLogRead ? await startLogBytes(endpoint.url, part, traffic) : undefined;
      const measured = await measureLoad(side, endpoint, part, () => traffic.run(load, durationMs));
      readings.push(totalOf(part, measured), ...measured);
      await pause(restMs);
      if (logBytes !== undefined) readings.push(await logBytes());
    }
    const errors = await stopWorkers();
    return {
      readings: sized(secondsText(durationMs / 1_000), readings),
      violations: [...traffic.violations(), ...errors],
    };
  },
};
