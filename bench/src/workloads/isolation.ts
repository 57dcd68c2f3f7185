import { setTimeout as pause } from 'node:timers/promises';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { Ledger } from '../ledger.js';
import { median, ratioReading, type Reading, sized } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { type LeasedTask, RestCaller } from '../sides/rest-caller.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { readTask, TaskGenerator } from '../task.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { secondsText } from './latency.js';
import { elapsedMsOf } from './plain-http.js';
import { countText, queueNames } from './queue-names.js';
import { rateOf, type Workload } from './workload.js';

const uninvolved = queueNames(8);
const stepEveryMs = 50;
const fullDurationMs = 10_000;
const [lockedQueue, lockedThread, fullQueue] = ['locked', 'locked-thread', 'full'];
const lockedProducers = 8;
const lockedPauseMs = 20;

const floods = {
  missing: { queue: 'missing', status: 404, callers: 1 },
  full: { queue: fullQueue, status: 409, callers: 1 },
  'missing-16': { queue: 'missing', status: 404, callers: 16 },
  'full-16': { queue: fullQueue, status: 409, callers: 16 },
} as const;
/** The lock comes last, because its callers leave tasks and leases behind. */
const troubles = ['missing', 'full', 'missing-16', 'full-16', 'locked'] as const;

interface Timed {
  readonly timesMs: number[];
  readonly failures: string[];
}

/** The callers of the queues that are not in trouble. */
class UninvolvedCallers {
  private readonly generator = new TaskGenerator();
  private readonly ledger = new Ledger({ isOrdered: true });
  private steps = 0;

  constructor(private readonly rests: readonly RestCaller[]) {}

  /** Steps start on time even while earlier ones hang, so that a stall shows in the median. */
  async time(durationMs: number): Promise<Timed> {
    const timed: Timed = { timesMs: [], failures: [] };
    const startedAtMs = performance.now();
    const steps: Promise<unknown>[] = [];
    for (let atMs = 0; atMs < durationMs; atMs += stepEveryMs) {
      await pause(Math.max(0, startedAtMs + atMs - performance.now()));
      steps.push(this.step(timed.timesMs).catch((error: unknown) => timed.failures.push(String(error))));
    }
    await Promise.all(steps);
    return timed;
  }

  /** A dequeue skips a task that is locked, so a step may have left its task behind. */
  async violations(): Promise<string[]> {
    for (const queue of uninvolved) await this.drain(inTurn(this.rests, 0), queue, (call) => call);
    return this.ledger.violations(this.steps);
  }

  /** An enqueue into a new thread, an exchange that takes the task, and one that completes it. */
  private async step(timesMs: number[]): Promise<void> {
    const turn = this.steps++;
    const [rest, queue] = [inTurn(this.rests, turn), inTurn(uninvolved, turn)];
    const timed = <Result>(call: Promise<Result>): Promise<Result> => {
      const startedAtMs = performance.now();
      return call.finally(() => timesMs.push(performance.now() - startedAtMs));
    };
    await timed(rest.add(this.generator.next(`thread-${turn}`), queue));
    await this.drain(rest, queue, timed);
  }

  private async drain(
    rest: RestCaller,
    queue: string,
    timed: (call: Promise<LeasedTask | undefined>) => Promise<LeasedTask | undefined>,
  ): Promise<void> {
    const dequeue = { workerId: queue, waitMs: 0 };
    let held = await timed(rest.exchange(queue, dequeue));
    while (held !== undefined) {
      const task = readTask(held.payload);
      this.ledger.begin(task);
      this.ledger.end(task, 'completed');
      held = await timed(rest.exchange(queue, dequeue, held));
    }
  }
}

/** Runs for the duration. Resolves with its own figures when its last call has ended. */
type Trouble = (durationMs: number) => Promise<Reading[]>;

/** Each caller sends its next enqueue as soon as the last one is refused. */
const flood =
  (rests: readonly RestCaller[], { queue, status, callers }: (typeof floods)[keyof typeof floods]): Trouble =>
  async (durationMs) => {
    const generator = new TaskGenerator();
    const untilMs = performance.now() + durationMs;
    let sent = 0;
    await Promise.all(
      Array.from({ length: callers }, async () => {
        while (performance.now() < untilMs)
          await inTurn(rests, sent++).add(generator.next(null), queue, status);
      }),
    );
    return [{ metric: 'refused', unit: 'calls/s', value: rateOf(sent, durationMs) }];
  };

/** Locks a thread's row. Producers keep enqueueing into the thread, and its task is completed again and again. */
const lockThread = async (url: string, rests: readonly RestCaller[]): Promise<Trouble> => {
  const generator = new TaskGenerator();
  const dequeue = { workerId: lockedQueue, waitMs: 0 };
  await inTurn(rests, 0).add(generator.next(lockedThread), lockedQueue);
  const held = await inTurn(rests, 0).exchange(lockedQueue, dequeue);
  if (held === undefined) throw new Error('The thread that is to be locked has no task.');
  const calls = [
    (rest: RestCaller) => rest.exchange(lockedQueue, dequeue, held),
    (rest: RestCaller) => rest.complete(held),
    ...Array.from(
      { length: lockedProducers },
      () => (rest: RestCaller) => rest.add(generator.next(lockedThread), lockedQueue),
    ),
  ];
  const connection = await createConnection({ uri: url });
  const [found] = await connection.query<RowDataPacket[]>(
    'SELECT thread_key FROM threads WHERE thread_id = ?',
    [lockedThread],
  );
  if (found.length !== 1) throw new Error(`The thread that is to be locked has ${found.length} rows.`);
  await connection.beginTransaction();
  await connection.query('SELECT 1 FROM threads WHERE thread_key = ? FOR UPDATE', [found[0]?.['thread_key']]);
  return async (durationMs) => {
    const untilMs = performance.now() + durationMs;
    let slowestMs = 0;
    const callers = calls.map(async (call, index) => {
      for (let turn = index; performance.now() < untilMs; turn += 1) {
        const elapsedMs = await elapsedMsOf(() => Promise.allSettled([call(inTurn(rests, turn))]));
        slowestMs = Math.max(slowestMs, elapsedMs);
        await pause(lockedPauseMs);
      }
    });
    await pause(durationMs);
    await connection.end();
    await Promise.all(callers);
    return [{ metric: 'slowest call of that thread', unit: 'ms', value: slowestMs }];
  };
};

const troubleText = (name: (typeof troubles)[number]): string =>
  name === 'locked'
    ? 'beside a locked thread'
    : `beside ${countText(floods[name].callers, 'caller')} of a ${floods[name].queue} queue`;

const readingsOf = ({ timesMs, failures }: Timed): [Reading, ...Reading[]] => [
  { metric: 'median', unit: 'ms', value: median(timesMs) },
  { metric: 'slowest', unit: 'ms', value: Math.max(...timesMs) },
  { metric: 'failed', unit: 'calls', value: failures.length },
];

const named = (part: string, readings: readonly Reading[]): Reading[] =>
  readings.map((reading) => ({ ...reading, metric: `${part}: ${reading.metric}` }));

export const isolation = (replicas: number): Workload<SpoolSide> => ({
  title: `Calls of uninvolved queues, ${countText(replicas, 'replica')}`,
  purpose: 'Whether the calls of other queues feel a locked thread, or a flood of a missing or full queue.',
  variants: troubles,
  async run(side, size, endpoint, choice) {
    await side.prepare([...uninvolved, lockedQueue], replicas);
    await side.client.queues.put(fullQueue, { limits: { maxLive: 1 } });
    await side.client.tasks.enqueue(fullQueue, { payload: null });
    const rests = side.replicas.map((replica) => new RestCaller(replica));
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const callers = new UninvolvedCallers(rests);
    try {
      const [warm, usual] = [await callers.time(durationMs), await callers.time(durationMs)];
      const usualReadings = readingsOf(usual);
      const readings = named('as usual', usualReadings);
      const failures = [...warm.failures, ...usual.failures];
      for (const name of chosenOf(troubles, choice)) {
        const trouble =
          name === 'locked' ? await lockThread(endpoint.url, rests) : flood(rests, floods[name]);
        const [timed, troubleReadings] = await Promise.all([callers.time(durationMs), trouble(durationMs)]);
        const own = readingsOf(timed);
        const ratio = ratioReading('median ÷ usual', own[0], usualReadings[0]);
        readings.push(...named(troubleText(name), [...own, ratio, ...troubleReadings]));
        failures.push(...timed.failures);
      }
      const violations =
        failures.length === 0
          ? await callers.violations()
          : [`${failures.length} uninvolved calls failed. The first: ${failures[0]}`];
      return { readings: sized(secondsText(durationMs / 1_000), readings), violations };
    } finally {
      for (const rest of rests) rest.close();
    }
  },
});
