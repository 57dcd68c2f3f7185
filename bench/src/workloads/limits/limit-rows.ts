/**
 * The locks and the settings of limits, in transactions that span queues.
 *
 * In `locked-limits`, another connection locks the limit rows of twelve queues for 5 s, as a frozen replica does. Each of
 * those queues has a Node worker at every replica, and the variant is its concurrency. Every 50 ms, one of the queues gets
 * a task. At the same time, a queue without limits gets a task, which one exchange takes and another completes.
 *
 * In `changed-limits`, one replica changes the limits of 30 queues. Another replica then gets an exchange for each of them
 * at once. The rollbacks come from the server's own counter.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { readColumn, readStatus, withConnection } from '../../day/connection.js';
import { median, type Reading, secondsText, sized } from '../../readings.js';
import { inTurn } from '../../sides/in-turn.js';
import { RestCaller } from '../../sides/rest-caller.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { TaskGenerator } from '../../task.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { countText, queueNames } from '../queue-names.js';
import { sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, replicas } from './measured-queue.js';

const stepEveryMs = 50;
const unlimited = 'unlimited';
const concurrencies = [5, 120];
const generator = new TaskGenerator();

/** The durations and the failures of some calls. */
class Calls {
  private readonly timesMs: number[] = [];
  private failed = 0;

  async time<Result>(call: Promise<Result>): Promise<Result | undefined> {
    const startedAtMs = performance.now();
    const [settled] = await Promise.allSettled([call]);
    this.timesMs.push(performance.now() - startedAtMs);
    if (settled.status === 'fulfilled') return settled.value;
    this.failed += 1;
    return undefined;
  }

  readings(name: string): Reading[] {
    return [
      { metric: `${name}: median`, unit: 'ms', value: median(this.timesMs) },
      { metric: `${name}: slowest`, unit: 'ms', value: Math.max(...this.timesMs) },
      { metric: `${name}: failed`, unit: 'calls', value: this.failed },
    ];
  }
}

/** Steps start on time even while earlier ones hang. `afterLast` runs when the last step has started. */
const timeCalls = async (
  side: SpoolSide,
  limited: readonly string[],
  durationMs: number,
  afterLast?: () => Promise<void>,
): Promise<Reading[]> => {
  const callers = side.replicas.map((replica) => new RestCaller(replica));
  const [enqueues, others] = [new Calls(), new Calls()];
  const dequeue = { workerId: unlimited, waitMs: 0 };
  const useUnlimited = async (rest: RestCaller): Promise<void> => {
    await others.time(rest.add(generator.next(null), unlimited));
    let held = await others.time(rest.exchange(unlimited, dequeue));
    while (held !== undefined) held = await others.time(rest.exchange(unlimited, dequeue, held));
  };
  const steps: Promise<unknown>[] = [];
  const startedAtMs = performance.now();
  for (let turn = 0; turn * stepEveryMs < durationMs; turn += 1) {
    // Each queue meets each replica, although twelve is a multiple of three.
    const rest = inTurn(callers, turn + Math.floor(turn / limited.length));
    steps.push(enqueues.time(rest.add(generator.next(null), inTurn(limited, turn))), useUnlimited(rest));
    await pause(Math.max(0, startedAtMs + (turn + 1) * stepEveryMs - performance.now()));
  }
  await afterLast?.();
  await Promise.all(steps);
  for (const rest of callers) rest.close();
  return [
    ...enqueues.readings('enqueues of the locked queues'),
    ...others.readings('calls of another queue'),
  ];
};

const withLockedLimits = async (side: SpoolSide, concurrency: number, durationMs: number) => {
  const names = queueNames(12).map((name) => `${name}_${concurrency}`);
  const queues: MeasuredQueue[] = [];
  for (const name of names)
    queues.push(await MeasuredQueue.create(side, name, { limits: { maxInProgress: 500 } }));
  const measure = (): Promise<Reading[]> =>
    withConnection(side.endpoint.url, async (connection) => {
      await timeCalls(side, names, 2_000);
      const ids = await readColumn(connection, 'SELECT id FROM queues WHERE name IN (?)', [names]);
      await connection.beginTransaction();
      for (const id of ids) {
        const lock = "SELECT 1 FROM rate_buckets WHERE queue_id = ? AND limit_key = '' FOR UPDATE";
        if ((await readColumn(connection, lock, [id])).length !== 1)
          throw new Error('A queue has no limit row.');
      }
      return await timeCalls(side, names, durationMs, () => connection.rollback());
    });
  const workers = replicas.map((replica) => ({ replica, concurrency }));
  const measuring = measure();
  await Promise.all(queues.map((queue) => queue.withWorkers(workers, () => measuring)));
  // The claims of a locked queue may fail.
  for (const { errors } of queues) errors.length = 0;
  return {
    readings: sized(secondsText(durationMs / 1_000), await measuring),
    violations: queues.flatMap(({ violations }) => violations),
  };
};

export const lockedLimits: Workload<SpoolSide> = {
  question: 'Do the locked limits of twelve queues slow down their enqueues, or the calls of another queue?',
  variants: concurrencies,
  async run(side, size, _endpoint, choice) {
    await side.prepare([unlimited], replicas.length);
    const runs: Record<string, WorkloadRun> = {};
    for (const concurrency of chosenOf(concurrencies, choice))
      runs[`concurrency ${concurrency}`] = await withLockedLimits(
        side,
        concurrency,
        durationMsOf(5_000, size, choice),
      );
    return sideBySide(runs);
  },
};

const changes = 5;

export const changedLimits: Workload<SpoolSide> = {
  question: 'How many transactions are rolled back after the limits of 30 queues have changed?',
  async run(side, _size, endpoint) {
    const names = queueNames(30);
    await side.prepare(names, replicas.length, { limits: { maxInProgress: 100 } });
    const rest = new RestCaller(inTurn(side.replicas, 1));
    const violations: string[] = [];
    const countRollbacks = (maxInProgress: number): Promise<number> =>
      withConnection(endpoint.url, async (connection) => {
        await Promise.all(names.map((name) => rest.add(generator.next(null), name)));
        await side.prepare(names, replicas.length, { limits: { maxInProgress } });
        const before = await readStatus(connection, 'Com_rollback');
        const taken = await Promise.all(
          names.map((name) => rest.exchange(name, { workerId: name, waitMs: 0 })),
        );
        const rollbacks = (await readStatus(connection, 'Com_rollback')) - before;
        if (taken.includes(undefined)) violations.push('An exchange did not get the task of its queue.');
        await Promise.all(taken.flatMap((task) => task ?? []).map((task) => rest.complete(task)));
        return rollbacks;
      });
    try {
      const [usual, changed]: [number[], number[]] = [[], []];
      for (let turn = 0; turn < changes; turn += 1) {
        usual.push(await countRollbacks(100 + turn));
        changed.push(await countRollbacks(101 + turn));
      }
      const readings: Reading[] = [
        { metric: 'rollbacks without a change', unit: 'calls', value: median(usual) },
        { metric: 'rollbacks after the change', unit: 'calls', value: median(changed) },
      ];
      return { readings: sized(countText(names.length, 'queue'), readings), violations };
    } finally {
      rest.close();
    }
  },
};
