/**
 * Task types that share a limit. All workers are Node workers that ask for one type.
 *
 * In `urgent-tasks`, three workers run `bulk` tasks of priority 9, which take 50 ms each. Ten `urgent` tasks of priority 0
 * arrive one after the other, and their worker is idle. With `apart`, no `bulk` worker calls the replica of that worker.
 * A task that has not started three seconds after the last enqueue counts with the time that it has waited until then.
 *
 * In `other-types`, two queues take turns: first, second, second, first. Only the second has the other type.
 * With `no-worker` and `busy-worker`, 100 earlier tasks of that type wait, and the queue has two slots or a rate.
 * With `idle-worker`, 20,000 tasks of one key are parked, and the worker of the other type has nothing to do.
 *
 * In `taking-turns`, two types have the same priority and one worker each. With `apart`, the workers call different
 * replicas. First, five tasks of the idle worker arrive one after the other behind 1,000 `bulk` tasks. Then the rate of
 * two busy types is compared with the rate of two workers of one type. With `mixed`, their tasks alternate in the queue. With `behind`, every
 * claim of the second type has to read past the 1,000 tasks.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { median, ratioReading, type Reading, secondsText, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { MeasuredQueue, type WorkerPlan } from './measured-queue.js';

const limitsOf = {
  slots: { maxInProgress: 2 },
  'key-slots': { perKey: { maxInProgress: 2 } },
  'one-slot': { maxInProgress: 1 },
  'five-slots': { maxInProgress: 5 },
  rate: { rate: { tasks: 20, perMs: 1_000 } },
};
const limitNames = ['slots', 'key-slots', 'rate'] as const;
type LimitName = (typeof limitNames)[number];

const bulk = { limitKey: 'customer', type: 'bulk' };
const urgent = { limitKey: 'customer', type: 'urgent' };
const bulkMs = 50;
/** No limit of these queues lets more tasks start in a millisecond. */
const mostPerMs = 3 / bulkMs;
const bulkWorkersAt = (replicas: readonly number[]): WorkerPlan[] =>
  replicas.map((replica) => ({ replica, concurrency: 2, type: bulk.type, handlerMs: bulkMs }));

const places = { apart: [0, 0, 2], together: [1, 1, 1] };
const placeNames = ['apart', 'together'] as const;
/** Neither the handlers nor the rate have this period. */
const urgentEveryMs = 437;
const patienceMs = 3_000;

const timeUrgentTasks = async (
  queue: MeasuredQueue,
  bulkReplicas: readonly number[],
  count: number,
): Promise<WorkloadRun> => {
  await queue.topUp(2 * mostPerMs * (count * urgentEveryMs + patienceMs), () => bulk, 9);
  const workers = [...bulkWorkersAt(bulkReplicas), { replica: 1, concurrency: 2, type: urgent.type }];
  const sentAtMs = new Map<number, number>();
  const countWaiting = (): number => [...sentAtMs.keys()].filter((one) => !queue.starts.has(one)).length;
  const readings = await queue.withWorkers(workers, async (): Promise<Reading[]> => {
    await queue.untilStarted(5);
    while (sentAtMs.size < count) {
      const atMs = await pause(urgentEveryMs).then(() => performance.now());
      for (const { number } of await queue.enqueue(1, () => urgent, 0)) sentAtMs.set(number, atMs);
    }
    const untilMs = performance.now() + patienceMs;
    while (countWaiting() > 0 && performance.now() < untilMs) await pause(10);
    const waitsMs = Array.from(sentAtMs, ([one, atMs]) => (queue.starts.get(one)?.atMs ?? untilMs) - atMs);
    return [
      { metric: 'median wait', unit: 'ms', value: median(waitsMs) },
      { metric: 'longest wait', unit: 'ms', value: Math.max(...waitsMs) },
      { metric: 'not started', unit: 'tasks', value: countWaiting() },
    ];
  });
  return { readings: sized(tasksText(count), readings), violations: queue.violations };
};

export const urgentTasks: Workload<SpoolSide> = {
  question: 'How long does an urgent task wait while the workers of another type use up a limit?',
  variants: [...limitNames, ...placeNames],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const limit of chosenOf(limitNames, choice))
      for (const place of chosenOf(placeNames, choice)) {
        const queue = await MeasuredQueue.create(side, `${limit}-${place}`, { limits: limitsOf[limit] });
        runs[`${limit}, ${place}`] = await timeUrgentTasks(queue, places[place], scaled(10, size, 2));
      }
    return sideBySide(runs);
  },
};

/** Measures two rates twice each, after a warm-up. The order evens out a machine that gets faster or slower. */
const compareRates = async (
  alone: () => Promise<number>,
  beside: () => Promise<number>,
): Promise<Reading[]> => {
  await beside();
  const rates = [await alone(), await beside(), await beside(), await alone()] as const;
  const usual: Reading = { metric: 'alone', unit: 'tasks/s', value: (rates[0] + rates[3]) / 2 };
  const other: Reading = { metric: 'beside it', unit: 'tasks/s', value: (rates[1] + rates[2]) / 2 };
  return [usual, other, ratioReading('beside it ÷ alone', other, usual)];
};

const besideWaitingType = async (
  side: SpoolSide,
  limit: LimitName,
  hasWorker: boolean,
  turnMs: number,
): Promise<WorkloadRun> => {
  // The busy worker holds a slot all the time, so its queue has one more.
  const slots = { maxInProgress: hasWorker ? 3 : 2 };
  const limits = { slots, 'key-slots': { perKey: slots }, rate: limitsOf.rate }[limit];
  const name = `${limit}-${hasWorker ? 'busy' : 'absent'}`;
  const alone = await MeasuredQueue.create(side, `${name}-alone`, { limits: limitsOf[limit] });
  const beside = await MeasuredQueue.create(side, name, { limits });
  await beside.enqueue(100, () => urgent, 0);
  const turnOf = (queue: MeasuredQueue) => async () => {
    await queue.topUp(2 * mostPerMs * turnMs, () => bulk, 9);
    return await queue.rateWith(bulkWorkersAt([0, 1, 2]), turnMs);
  };
  const busy = hasWorker ? [{ replica: 1, concurrency: 1, type: urgent.type, handlerMs: 3_600_000 }] : [];
  const readings = await beside.withWorkers(busy, async () => {
    await beside.untilStarted(busy.length);
    return await compareRates(turnOf(alone), turnOf(beside));
  });
  return {
    readings: sized(secondsText(turnMs / 1_000), readings),
    violations: [...alone.violations, ...beside.violations],
  };
};

const besideIdleWorker = async (side: SpoolSide, count: number, turnMs: number): Promise<WorkloadRun> => {
  const queue = await MeasuredQueue.create(side, 'parked', { limits: limitsOf['key-slots'] });
  const turn = async (others: readonly WorkerPlan[]): Promise<number> => {
    await queue.topUp(count, () => bulk);
    const held = await queue.dequeue(2);
    await queue.park();
    await side.client.tasks.releaseBatch(held.map(({ id, leaseToken }) => ({ id, leaseToken })));
    return await queue.rateWith([{ replica: 0, concurrency: 2, type: bulk.type }, ...others], turnMs);
  };
  const idle = [0, 1].map((replica) => ({ replica, concurrency: 2, type: urgent.type }));
  const readings = await compareRates(
    () => turn([]),
    () => turn(idle),
  );
  return { readings: sized(tasksText(count), readings), violations: queue.violations };
};

const others = ['no-worker', 'busy-worker', 'idle-worker'] as const;

export const otherTypes: Workload<SpoolSide> = {
  question:
    'What does a type without a free worker, or an idle worker of another type, cost a limited queue?',
  variants: [...others, ...limitNames],
  async run(side, size, _endpoint, choice) {
    const turnMs = durationMsOf(2_000, size, choice);
    const runs: Record<string, WorkloadRun> = {};
    for (const other of chosenOf(others, choice)) {
      if (other === 'idle-worker')
        runs[other] = await besideIdleWorker(side, scaled(20_000, size, 1_000), turnMs);
      else
        for (const limit of chosenOf(limitNames, choice))
          runs[`${other}, ${limit}`] = await besideWaitingType(side, limit, other === 'busy-worker', turnMs);
    }
    return sideBySide(runs);
  },
};

const turnLimitNames = ['one-slot', 'five-slots', 'key-slots', 'rate'] as const;
const mail = { limitKey: 'customer', type: 'mail' };
const turnTaskMs = 20;
const orders = ['mixed', 'behind'] as const;

const takeTurns = async (
  side: SpoolSide,
  limit: (typeof turnLimitNames)[number],
  { place, isMixed }: { readonly place: (typeof placeNames)[number]; readonly isMixed: boolean },
  turnMs: number,
): Promise<WorkloadRun> => {
  const create = (name: string) =>
    MeasuredQueue.create(side, `${limit}-${place}-${isMixed}-${name}`, { limits: limitsOf[limit] });
  const [alone, beside] = [await create('alone'), await create('beside')];
  const bulkWorker = { replica: 0, concurrency: 8, type: bulk.type, handlerMs: turnTaskMs };
  const mailWorker = { ...bulkWorker, replica: place === 'apart' ? 1 : 0, type: mail.type };
  const waitsMs: number[] = [];
  await beside.topUp(1_000, () => bulk);
  await beside.withWorkers([bulkWorker, mailWorker], async () => {
    while (waitsMs.length < 5) {
      await pause(urgentEveryMs).then(() => beside.topUp(1_000, () => bulk));
      const sentAtMs = performance.now();
      const [{ number } = { number: -1 }] = await beside.enqueue(1, () => mail);
      while (!beside.starts.has(number) && performance.now() < sentAtMs + patienceMs) await pause(5);
      waitsMs.push((beside.starts.get(number)?.atMs ?? performance.now()) - sentAtMs);
    }
  });
  const most = Math.max(1_000, (5 * turnMs) / turnTaskMs);
  const planOf = (index: number) => (index % 2 === 0 ? bulk : mail);
  const busy = isMixed ? await create('mixed') : beside;
  if (!isMixed) await beside.enqueue(3 * most, () => mail);
  const turnOf = (queue: MeasuredQueue, workers: readonly WorkerPlan[]) => async () => {
    await queue.topUp(most, queue === busy && isMixed ? planOf : () => bulk);
    return await queue.rateWith(workers, turnMs);
  };
  const readings: Reading[] = [
    { metric: 'median wait', unit: 'ms', value: median(waitsMs) },
    { metric: 'longest wait', unit: 'ms', value: Math.max(...waitsMs) },
    ...(await compareRates(
      turnOf(alone, [bulkWorker, { ...mailWorker, type: bulk.type }]),
      turnOf(busy, [bulkWorker, mailWorker]),
    )),
  ];
  return {
    readings: sized(secondsText(turnMs / 1_000), readings),
    violations: [...new Set([alone, beside, busy])].flatMap(({ violations }) => violations),
  };
};

export const takingTurns: Workload<SpoolSide> = {
  question:
    'How long does a task wait behind a backlog of another type, and what do turns cost two busy types?',
  variants: [...turnLimitNames, ...placeNames, ...orders],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const limit of chosenOf(turnLimitNames, choice))
      for (const place of chosenOf(placeNames, choice))
        for (const order of chosenOf(orders, choice))
          runs[`${limit}, ${place}, ${order}`] = await takeTurns(
            side,
            limit,
            { place, isMixed: order === 'mixed' },
            durationMsOf(2_000, size, choice),
          );
    return sideBySide(runs);
  },
};
