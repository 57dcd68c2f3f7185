/**
 * The workload `isolation` measures whether trouble in one queue slows down eight other queues on the same
 * replica. Together, those eight queues get 20 tasks per second. Each task is enqueued, taken by one exchange
 * and completed by another, and every call is timed. If one of those calls fails, the round counts as wrong.
 * Each kind of trouble lasts 10 s.
 *
 * In `locked`, another connection locks the row of one thread. Eight callers keep enqueueing into that
 * thread. Two more callers keep trying to complete the thread's running task, one with `complete` and one
 * with `exchange`.
 *
 * In the other variants, one caller or 16 callers flood a missing or a full queue. Each caller sends its next
 * enqueue as soon as Spool has refused the previous enqueue.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { Ledger } from '../ledger.js';
import { median, ratioReading, type Reading, secondsText, sized } from '../readings.js';
import { inTurn } from '../sides/in-turn.js';
import { type LeasedTask, RestCaller } from '../sides/rest-caller.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { readTask, TaskGenerator } from '../task.js';
import { chosenOf, durationMsOf } from '../variants.js';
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

  constructor(private readonly rest: RestCaller) {}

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
    for (const queue of uninvolved) await this.drain(queue, (call) => call);
    return this.ledger.violations(this.steps);
  }

  /** An enqueue into a new thread, an exchange that takes the task, and one that completes it. */
  private async step(timesMs: number[]): Promise<void> {
    const turn = this.steps++;
    const queue = inTurn(uninvolved, turn);
    const timed = <Result>(call: Promise<Result>): Promise<Result> => {
      const startedAtMs = performance.now();
      return call.finally(() => timesMs.push(performance.now() - startedAtMs));
    };
    await timed(this.rest.add(this.generator.next(`thread-${turn}`), queue));
    await this.drain(queue, timed);
  }

  private async drain(
    queue: string,
    timed: (call: Promise<LeasedTask | undefined>) => Promise<LeasedTask | undefined>,
  ): Promise<void> {
    const dequeue = { workerId: queue, waitMs: 0 };
    let held = await timed(this.rest.exchange(queue, dequeue));
    while (held !== undefined) {
      const task = readTask(held.payload);
      this.ledger.begin(task);
      this.ledger.end(task, 'completed');
      held = await timed(this.rest.exchange(queue, dequeue, held));
    }
  }
}

/** Runs for the duration. Resolves with its own figures when its last call has ended. */
type Trouble = (durationMs: number) => Promise<Reading[]>;

/** Each caller sends its next enqueue as soon as the last one is refused. */
const flood =
  (rest: RestCaller, { queue, status, callers }: (typeof floods)[keyof typeof floods]): Trouble =>
  async (durationMs) => {
    const generator = new TaskGenerator();
    const untilMs = performance.now() + durationMs;
    let sent = 0;
    await Promise.all(
      Array.from({ length: callers }, async () => {
        for (; performance.now() < untilMs; sent += 1) await rest.add(generator.next(null), queue, status);
      }),
    );
    return [{ metric: 'refused', unit: 'calls/s', value: rateOf(sent, durationMs) }];
  };

/** Locks a thread's row. Producers keep enqueueing into the thread, and its task is completed again and again. */
const lockThread = async (url: string, rest: RestCaller): Promise<Trouble> => {
  const generator = new TaskGenerator();
  const dequeue = { workerId: lockedQueue, waitMs: 0 };
  await rest.add(generator.next(lockedThread), lockedQueue);
  const held = await rest.exchange(lockedQueue, dequeue);
  if (held === undefined) throw new Error('The thread that is to be locked has no task.');
  const calls = [
    () => rest.exchange(lockedQueue, dequeue, held),
    () => rest.complete(held),
    ...Array.from(
      { length: lockedProducers },
      () => () => rest.add(generator.next(lockedThread), lockedQueue),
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
    const callers = calls.map(async (call) => {
      while (performance.now() < untilMs) {
        const elapsedMs = await elapsedMsOf(() => Promise.allSettled([call()]));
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

export const isolation: Workload<SpoolSide> = {
  question:
    'Does a locked thread, or a flood of a missing or full queue, slow down the calls of other queues?',
  answer: /^(as usual|beside 16 callers .*|beside a locked thread): (median|slowest)$/,
  variants: troubles,
  async run(side, size, endpoint, choice) {
    await side.prepare([...uninvolved, lockedQueue], 1);
    await side.client.queues.put(fullQueue, { limits: { maxLive: 1 } });
    await side.client.tasks.enqueue(fullQueue, { payload: null });
    const rest = new RestCaller(side.api);
    const durationMs = durationMsOf(fullDurationMs, size, choice);
    const callers = new UninvolvedCallers(rest);
    try {
      const [warm, usual] = [await callers.time(durationMs), await callers.time(durationMs)];
      const usualReadings = readingsOf(usual);
      const readings = named('as usual', usualReadings);
      const failures = [...warm.failures, ...usual.failures];
      for (const name of chosenOf(troubles, choice)) {
        const trouble = name === 'locked' ? await lockThread(endpoint.url, rest) : flood(rest, floods[name]);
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
      rest.close();
    }
  },
};
