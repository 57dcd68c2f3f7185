/** The workload `distant-database` counts the runs of jobs on an idle replica whose database is 16 ms away. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { secondsText, sized } from '../readings.js';
import { SpoolSide } from '../sides/spool-side.js';
import { durationMsOf } from '../variants.js';
import type { Workload } from './workload.js';

const oneWayMs = 8;
const fullDurationMs = 20_000;

const forwardLate = (from: Socket, to: Socket): void => {
  from.setNoDelay();
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), oneWayMs));
  from.on('close', () => to.destroy()).on('error', () => to.destroy());
};

const countRuns = async ({ api }: SpoolSide): Promise<number> => {
  const response = await fetch(`${api.url}/metrics`, { headers: { authorization: `Bearer ${api.apiKey}` } });
  return (await response.text())
    .matchAll(/^spool_job_duration_seconds_count\S* (\d+)$/gm)
    .reduce((sum, [, runs]) => sum + Number(runs), 0);
};

const rateOfRuns = async (side: SpoolSide, durationMs: number): Promise<number> => {
  await pause(durationMs / 2);
  const before = await countRuns(side);
  await pause(durationMs);
  return (((await countRuns(side)) - before) * 1_000) / durationMs;
};

export const distantDatabase: Workload<SpoolSide> = {
  question: 'Do the jobs of an idle replica rest, although its database is far away?',
  async run(side, size, endpoint, choice) {
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const url = new URL(endpoint.url);
    const [host, port] = [url.hostname, Number(url.port)];
    const proxy = createServer((client) => {
      const server = connect({ host, port });
      forwardLate(client, server);
      forwardLate(server, client);
    }).listen(0, host);
    await once(proxy, 'listening');
    url.port = String((proxy.address() as AddressInfo).port);
    const distant = await SpoolSide.start({ ...endpoint, url: url.href });
    try {
      const [near, far] = await Promise.all([rateOfRuns(side, durationMs), rateOfRuns(distant, durationMs)]);
      const readings = sized(secondsText(durationMs / 1_000), [
        { metric: 'runs of jobs, near', unit: 'per second', value: near },
        { metric: 'runs of jobs, 16 ms away', unit: 'per second', value: far },
      ]);
      return { readings, violations: [] };
    } finally {
      await distant.close();
      proxy.close();
    }
  },
};
