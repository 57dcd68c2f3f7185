import { Ledger } from '../ledger.js';
import type { SizedReading } from '../readings.js';
import { RestCaller } from '../sides/rest-caller.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { Parts } from './parts.js';
import { callers, measureWarm } from './plain-http.js';
import { queueNames } from './queue-names.js';
import { drainInBatches, Spread } from './spread.js';
import { scaled, type Workload } from './workload.js';

const queueCount = 8;
/** About 20 KB of ordinary JSON, with as many members and numbers as an order of that size has. */
const lines = Array.from({ length: 160 }, (_, index) => ({
  sku: `SKU-${100_000 + index}`,
  name: `Article number ${index} of the order`,
  quantity: 1 + (index % 5),
  price: (1_999 + index) / 100,
  isGift: index % 7 === 0,
  tags: ['stock', 'eu'],
}));

export const largePayloads: Workload<SpoolSide> = {
  title: `Payloads of 20 KB, ${callers} plain callers`,
  purpose: 'What the checks of a large payload cost the service.',
  async run(side, fullSize, endpoint) {
    await side.prepare(queueNames(queueCount), 1);
    const rest = new RestCaller(side.api);
    const parts = new Parts(side, endpoint);
    const measureAll = async (size: number) => {
      const [readings, violations]: [SizedReading[], string[]] = [[], []];
      for (const [metric, add] of [
        ['enqueued', 'add'],
        ['enqueued with an `Idempotency-Key`', 'addRepeatably'],
      ] as const) {
        const spread = new Spread(scaled(10_000, size), queueCount);
        const measured = await parts.enqueue(metric, spread.tasks, callers, (task) =>
          rest[add](Object.assign({ lines }, task), spread.queueOf(task)),
        );
        const ledger = new Ledger({ isOrdered: true });
        await drainInBatches(side, spread, ledger);
        readings.push(...measured.readings);
        violations.push(...ledger.violations(spread.tasks.length));
      }
      return { readings, violations };
    };
    return await measureWarm(side, fullSize, measureAll).finally(() => rest.close());
  },
};
