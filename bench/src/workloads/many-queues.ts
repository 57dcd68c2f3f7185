/**
 * The workloads `requests-in-many-queues` and `push-in-many-queues`, on one replica.
 * Each of 64 callers spreads its tasks over 16 threads, whatever the number of queues. Each side
 * warms up with the whole workload at half the size.
 *
 * `requests-in-many-queues` fills the queues in batches before it measures exchanges, and drains them in
 * batches after it has measured enqueues. Those batches are not measured.
 *
 * In `push-in-many-queues`, the handlers of both sides run in the same process as the callers, and verify no
 * signatures. Spool pushes at concurrency 500, its maximum, and Restate keeps its default of 1,000. Spool's
 * handler is a `node:http` server. Restate has a virtual object for each queue, which its SDK serves over
 * HTTP/2 and which is called through `/send`. Restate runs as one node with four partitions and syncs its log
 * to disk. It listens on loopback only, with telemetry and the web UI off.
 */
import { Ledger } from '../ledger.js';
import { ratioReading, type Reading, sized, type SizedReading } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { RestCaller } from '../sides/rest-caller.js';
import { callOneByOne, type PushingSide } from '../sides/side.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { chosenOf } from '../variants.js';
import { Arrivals } from './arrivals.js';
import { Parts } from './parts.js';
import { callers, elapsedMsOf, exchangeAll, measureWarm } from './plain-http.js';
import { countText, queueNames } from './queue-names.js';
import { drainInBatches, fillInBatches, Spread } from './spread.js';
import { rateOf, scaled, type Workload } from './workload.js';

interface Measured {
  readonly rate: Reading;
  readonly readings: readonly SizedReading[];
}

/** Measures the same work with each number of queues, and divides each rate by the rate of one queue. */
const compare = async (
  metric: string,
  queueCounts: readonly number[],
  measure: (metric: string, queueCount: number) => Promise<Measured>,
): Promise<SizedReading[]> => {
  const all: SizedReading[] = [];
  let inOne: Reading | undefined;
  for (const queueCount of queueCounts) {
    const queuesText = countText(queueCount, 'queue');
    const { rate, readings } = await measure(`${metric} in ${queuesText}`, queueCount);
    const ratios =
      inOne === undefined ? [] : [ratioReading(`${metric}: ${queuesText} ÷ 1 queue`, rate, inOne)];
    all.push(...readings, ...sized(readings[0]?.size ?? '', ratios));
    if (queueCount === 1) inOne = rate;
  }
  return all;
};

const callMetrics = {
  enqueue: 'enqueued',
  keys: 'enqueued with an `Idempotency-Key`',
  exchange: 'exchanged',
  types: 'exchanged with `types`',
} as const;
type Call = keyof typeof callMetrics;
const calls: readonly Call[] = ['enqueue', 'keys', 'exchange', 'types'];
const requestQueueCounts = [1, 8, 64];
const type = 'order';

/** Measures one kind of plain call. Batches do the other half of the work, outside the measurement. */
class PlainCalls {
  readonly violations: string[] = [];
  private readonly rest: RestCaller;
  private readonly parts: Parts;

  constructor(private readonly side: SpoolSide) {
    this.rest = new RestCaller(side.api);
    this.parts = new Parts(side, side.endpoint);
  }

  async measure(call: Call, metric: string, spread: Spread): Promise<Measured> {
    const { side, rest, parts } = this;
    const { tasks, queues } = spread;
    const ledger = new Ledger({ isOrdered: true });
    let measured: Measured;
    if (call === 'enqueue' || call === 'keys') {
      const add = call === 'keys' ? 'addRepeatably' : 'add';
      measured = await parts.enqueue(metric, tasks, callers, (task) => rest[add](task, spread.queueOf(task)));
      await drainInBatches(side, spread, ledger);
    } else {
      await fillInBatches(side, spread, () => (call === 'types' ? { type } : {}));
      const placeOf = (worker: number) => ({ rest, queueName: inTurn(queues, worker) });
      const exchange = () => exchangeAll(ledger, placeOf, call === 'types' ? { types: [type] } : {});
      measured = await parts.measure(metric, tasks.length, async () =>
        rateOf(tasks.length, await elapsedMsOf(exchange)),
      );
    }
    this.violations.push(...ledger.violations(tasks.length));
    return measured;
  }

  close(): void {
    this.rest.close();
  }
}

export const requestsInManyQueues: Workload<SpoolSide> = {
  question: `Do ${callers} callers with one request per task get the same rate in many queues as in one queue?`,
  answer: /^(enqueued|exchanged)( in (1 queue|64 queues)|: 64 queues ÷ 1 queue)$/,
  variants: [...calls, ...requestQueueCounts],
  async run(side, fullSize, _endpoint, choice) {
    const queueCounts = chosenOf(requestQueueCounts, choice);
    await side.prepare(queueCounts.flatMap(queueNames), 1);
    const plain = new PlainCalls(side);
    try {
      return await measureWarm(side, fullSize, async (size) => {
        const readings: SizedReading[] = [];
        for (const call of chosenOf(calls, choice)) {
          const measure = (metric: string, queueCount: number) =>
            plain.measure(call, metric, new Spread(scaled(20_000, size), queueCount));
          readings.push(...(await compare(callMetrics[call], queueCounts, measure)));
        }
        return { readings, violations: plain.violations };
      });
    } finally {
      plain.close();
    }
  },
};

const pushQueueCounts = [1, 50];

export const pushInManyQueues: Workload<PushingSide> = {
  question: 'How fast do tasks get from a POST to a pushed handler, in one queue and in 50 queues?',
  answer: /^delivered( in \d+ queues?|: 50 queues ÷ 1 queue)$/,
  variants: pushQueueCounts,
  async run(side, fullSize, endpoint, choice) {
    const queueCounts = chosenOf(pushQueueCounts, choice);
    const parts = new Parts(side, endpoint);
    const arrivals = new Arrivals();
    await side.pushTo(arrivals.handle, queueCounts.flatMap(queueNames));
    return measureWarm(side, fullSize, async (size) => {
      const count = scaled(15_000, size);
      const readings = await compare('delivered', queueCounts, (metric, queueCount) => {
        const spread = new Spread(count, queueCount);
        const send = () =>
          callOneByOne(spread.tasks, callers, (task) => side.add(task, spread.queueOf(task)));
        return parts.measure(metric, count, async () => rateOf(count, await arrivals.time(count, send)));
      });
      return { readings, violations: arrivals.violations() };
    });
  },
};
