/**
 * The workload `payload-sizes` enqueues a backlog in 1,000 threads and then processes it, as `comparison` does, with
 * payloads of several sizes. Their text is random. The variant `3-replicas` has payloads of 20 KB.
 */
import type { SizedReading } from '../readings.js';
import type { QueuesSide } from '../sides/side.js';
import { chosenOf } from '../variants.js';
import { Comparison, type Traffic } from './comparison-run.js';
import { Parts } from './parts.js';
import { measureWarm } from './plain-http.js';
import type { Workload } from './workload.js';

const variants = ['100-bytes', '2-kb', '7-kb', '20-kb', '100-kb', '3-replicas'] as const;
const traffics: Readonly<Record<(typeof variants)[number], Omit<Traffic, 'threads' | 'queues'>>> = {
  '100-bytes': { tasks: 10_000, payloadBytes: 100 },
  '2-kb': { tasks: 10_000, payloadBytes: 2_000 },
  '7-kb': { tasks: 5_000, payloadBytes: 7_000 },
  '20-kb': { tasks: 5_000, payloadBytes: 20_000 },
  '100-kb': { tasks: 2_000, payloadBytes: 100_000 },
  '3-replicas': { tasks: 5_000, payloadBytes: 20_000, replicas: 3 },
};

export const payloadSizes: Workload<QueuesSide> = {
  question: 'How fast does each product take and process tasks as their payloads grow?',
  answer: /(enqueue|process)$/,
  variants,
  run(side, fullSize, endpoint, choice) {
    const run = new Comparison(side, new Parts(side, endpoint));
    return measureWarm(side, fullSize, async (size) => {
      const readings: SizedReading[] = [];
      for (const name of chosenOf(variants, choice)) {
        const traffic = { threads: 1_000, queues: 1, ...traffics[name] };
        readings.push(...(await run.withBacklog(`${name}: enqueue`, `${name}: process`, traffic, size)));
      }
      return { readings, violations: run.arrivals.violations() };
    });
  },
};
