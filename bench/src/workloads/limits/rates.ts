/**
 * Queues with rates, and a Node worker at each replica.
 *
 * In `waiting-keys`, each key may start one task per hour, and the tasks of new keys arrive one after the other.
 * With `parked`, 50,000 keys each have a second task that is parked. The rows come from the server's `Handler_read`
 * counters, so they include the poller and the background jobs. With `fresh`, 2,000 keys have ten tasks each, and the new
 * keys arrive as soon as the first tasks have started.
 *
 * In `slow-rate`, a queue with a backlog has a rate of 20 per second and the default burst.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { readStatus, withConnection } from '../../day/connection.js';
import { median, ratioReading, type Reading, secondsText, sized } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { rateOf, scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, replicas } from './measured-queue.js';

const hourly = { limits: { perKey: { rate: { tasks: 1, perMs: 3_600_000 } } } };
const workersOf = (concurrency: number) => replicas.map((replica) => ({ replica, concurrency }));
const newKeys = 20;
/** The completion of a task, and the claims that follow it, belong to the cost of that task. */
const settleMs = 50;
const keysText = (count: number): string => `${count.toLocaleString('en')} keys`;

/** The workers of the queue must be running. */
const measureNewKeys = (side: SpoolSide, queue: MeasuredQueue, part: string) =>
  withConnection(side.endpoint.url, async (connection): Promise<[Reading, ...Reading[]]> => {
    const [rows, waitsMs]: [number[], number[]] = [[], []];
    while (rows.length < newKeys) {
      const rowsBefore = await readStatus(connection, 'Handler_read%');
      const [started, sentAtMs] = [queue.starts.size, performance.now()];
      await queue.enqueue(1, () => ({ limitKey: `new-${started}` }));
      await queue.untilStarted(started + 1);
      waitsMs.push(performance.now() - sentAtMs);
      await pause(settleMs);
      rows.push((await readStatus(connection, 'Handler_read%')) - rowsBefore);
    }
    return [
      { metric: `${part}: median of the rows read`, unit: 'rows', value: median(rows) },
      { metric: `${part}: most rows read`, unit: 'rows', value: Math.max(...rows) },
      { metric: `${part}: median wait`, unit: 'ms', value: median(waitsMs) },
      { metric: `${part}: longest wait`, unit: 'ms', value: Math.max(...waitsMs) },
    ];
  });

const enqueueForKeys = (queue: MeasuredQueue, keys: number, tasksPerKey: number) =>
  queue.enqueue(keys * tasksPerKey, (index) => ({ limitKey: `waiting-${index % keys}` }));

const besideParkedKeys = async (side: SpoolSide, keys: number): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, 'parked', hourly);
  const measure = (part: string) =>
    queue.withWorkers(workersOf(5), async () => {
      await measureNewKeys(side, queue, 'warm-up');
      return await measureNewKeys(side, queue, part);
    });
  const usual = await measure('no key waits');
  const started = queue.starts.size;
  await enqueueForKeys(queue, keys, 2);
  await queue.withWorkers(workersOf(250), () => queue.untilStarted(started + keys));
  await queue.park();
  const beside = await measure('keys wait');
  const ratio = ratioReading('rows read ÷ those without waiting keys', beside[0], usual[0]);
  return { readings: sized(keysText(keys), [...usual, ...beside, ratio]), violations: queue.violations };
};

const besideFreshKeys = async (side: SpoolSide, keys: number): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, 'fresh', hourly);
  await enqueueForKeys(queue, keys, 10);
  const readings = await queue.withWorkers(workersOf(20), async () => {
    await queue.untilStarted(keys);
    return await measureNewKeys(side, queue, 'keys have just reached their rate');
  });
  return { readings: sized(keysText(keys), readings), violations: queue.violations };
};

/** The queue of `fresh` comes last, because its rows would count for the other queue. */
const backlogs = ['parked', 'fresh'] as const;

export const waitingKeys: Workload<SpoolSide> = {
  question: 'What does the task of a new key cost while many keys wait for their rate?',
  variants: backlogs,
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const name of chosenOf(backlogs, choice))
      runs[name] =
        name === 'parked'
          ? await besideParkedKeys(side, scaled(50_000, size))
          : await besideFreshKeys(side, scaled(2_000, size));
    return sideBySide(runs);
  },
};

const perSecond = 20;
const warmUpTasks = 20;

export const slowRate: Workload<SpoolSide> = {
  question: 'How much of a rate of 20 tasks per second does a queue deliver?',
  async run(side, size, _endpoint, choice) {
    const durationMs = durationMsOf(5_000, size, choice);
    const limits = { rate: { tasks: perSecond, perMs: 1_000 } };
    const queue = await MeasuredQueue.create(side, 'slow', { limits });
    const count = Math.ceil((perSecond * durationMs) / 1_000);
    await queue.enqueue(2 * (warmUpTasks + count), () => ({}));
    await queue.withWorkers(workersOf(5), () => queue.untilStarted(warmUpTasks + count + 1));
    const timesMs = Array.from(queue.starts.values(), ({ atMs }) => atMs).slice(warmUpTasks);
    const value = rateOf(timesMs.length - 1, Math.max(...timesMs) - Math.min(...timesMs));
    const readings: Reading[] = [
      { metric: 'delivered', unit: 'tasks/s', value },
      { metric: 'delivered ÷ allowed', unit: 'ratio', value: value / perSecond },
    ];
    return { readings: sized(secondsText(durationMs / 1_000), readings), violations: queue.violations };
  },
};
