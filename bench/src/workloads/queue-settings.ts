/**
 * The workloads `settings-in-many-queues` and `settings-on-three-replicas`. Callers are spread evenly over
 * the replicas. No limit is ever reached, except in the variant `saturated`. There, each queue begins with
 * 100 tasks of a key whose only slot is taken. In the variants `keys` and `saturated`, each thread has its
 * own limit key.
 */
import { Ledger } from '../ledger.js';
import { ratioReading, type Reading, sized, type SizedReading } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { RestCaller } from '../sides/rest-caller.js';
import type { QueueSettings, SpoolSide } from '../sides/spool-side.js';
import type { BenchTask } from '../task.js';
import { chosenOf } from '../variants.js';
import { Parts } from './parts.js';
import { callers, elapsedMsOf, exchangeAll, measureWarm } from './plain-http.js';
import { countText, queueNames } from './queue-names.js';
import { fillInBatches, Spread } from './spread.js';
import { rateOf, scaled, type Workload } from './workload.js';

const unreached = 1_000;
const settings = {
  plain: { text: 'without settings', ofQueue: {} },
  slots: { text: 'with `maxInProgress`', ofQueue: { limits: { maxInProgress: unreached } } },
  rate: { text: 'with a rate', ofQueue: { limits: { rate: { tasks: 100_000, perMs: 1_000 } } } },
  breaker: { text: 'with a closed breaker', ofQueue: { breaker: {} } },
  keys: { text: 'with `perKey`', ofQueue: { limits: { perKey: { maxInProgress: unreached } } } },
  saturated: { text: 'beside a saturated key', ofQueue: { limits: { perKey: { maxInProgress: 1 } } } },
  lookahead: { text: 'with unused `lookahead`', ofQueue: { lookahead: 100 } },
} as const satisfies Record<string, { readonly text: string; readonly ofQueue: QueueSettings }>;
type Setting = keyof typeof settings;
const names: readonly Setting[] = ['plain', 'slots', 'rate', 'breaker', 'keys', 'saturated', 'lookahead'];
const saturatedTasks = 100;

const keyOf = (setting: Setting, { threadId }: BenchTask): Pick<BenchTask, 'limitKey'> =>
  threadId !== null && (setting === 'keys' || setting === 'saturated') ? { limitKey: threadId } : {};

/** Puts a key with a backlog at the front of each queue, and takes its only slot. */
const saturate = async ({ client }: SpoolSide, queues: readonly string[]): Promise<void> => {
  const tasks = Array.from({ length: saturatedTasks }, () => ({ payload: null, limitKey: 'saturated' }));
  for (const queue of queues) {
    await client.tasks.enqueueBatch(queue, tasks);
    await client.tasks.dequeue(queue, { workerId: 'holder', keepaliveTimeoutMs: 3_600_000 });
  }
};

interface Shape {
  readonly queueCount: number;
  readonly replicas: number;
}

export const queueSettings = ({ queueCount, replicas }: Shape): Workload<SpoolSide> => ({
  question: `What does a limit, a rate or a breaker cost while it holds no task back? ${callers} callers make exchanges in ${queueCount} queues on ${countText(replicas, 'replica')}.`,
  answer: /^exchanged without settings$|÷/,
  variants: names,
  async run(side, fullSize, endpoint, choice) {
    const chosen = chosenOf(names, choice);
    const queuesOf = (setting: Setting): string[] =>
      queueNames(queueCount).map((name) => `${name}-${setting}`);
    for (const setting of chosen) await side.prepare(queuesOf(setting), replicas, settings[setting].ofQueue);
    if (chosen.includes('saturated')) await saturate(side, queuesOf('saturated'));
    const rests = side.replicas.map((replica) => new RestCaller(replica));
    const parts = new Parts(side, endpoint);
    const measureAll = async (size: number) => {
      const [readings, violations]: [SizedReading[], string[]] = [[], []];
      let plain: Reading | undefined;
      for (const setting of chosen) {
        const spread = new Spread(scaled(20_000, size), queueCount, queuesOf(setting));
        const { length } = spread.tasks;
        const ledger = new Ledger({ isOrdered: true });
        await fillInBatches(side, spread, (task) => keyOf(setting, task));
        const placeOf = (worker: number) => ({
          rest: inTurn(rests, worker),
          queueName: inTurn(spread.queues, worker),
        });
        const metric = `exchanged ${settings[setting].text}`;
        const measured = await parts.measure(metric, length, async () =>
          rateOf(length, await elapsedMsOf(() => exchangeAll(ledger, placeOf))),
        );
        const ratios =
          plain === undefined ? [] : [ratioReading(`${metric} ÷ without settings`, measured.rate, plain)];
        readings.push(...measured.readings, ...sized(measured.readings[0]?.size ?? '', ratios));
        violations.push(...ledger.violations(length));
        if (setting === 'plain') plain = measured.rate;
      }
      return { readings, violations };
    };
    return await measureWarm(side, fullSize, measureAll).finally(() => {
      for (const rest of rests) rest.close();
    });
  },
});
