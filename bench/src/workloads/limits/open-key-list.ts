/**
 * The workload `open-key-list` measures what the list of limit keys costs, with 100,000 waiting tasks on three replicas.
 * In `20-queues` and `one-queue` the tasks belong to 1,000 keys. In `unique-keys` each task has a key of its own.
 *
 * One page asks every five seconds, as the console does, and a crowd asks ten times a second. Both go to the replicas in
 * turn, as behind a gateway. The processor time of the same installation without a page is subtracted. The round is wrong
 * if the counts differ from what was enqueued. A turn lasts as long as a replica shares a count at most.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { SpoolClient } from '@spool/client';
import { batchesWithin, limits } from '@spool/contracts';
import { median, type Reading, sized, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { startProcessorShare } from '../../task-costs.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { indexesFrom } from '../waiting-workers.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';

const shapes = {
  '20-queues': { queues: 20, keys: 1_000 },
  'one-queue': { queues: 1, keys: 1_000 },
  'unique-keys': { queues: 1, keys: Infinity },
} as const;
const shapeNames = ['20-queues', 'one-queue', 'unique-keys'] as const;
const readers = [
  ['one page', 5_000],
  ['a crowd', 100],
] as const;

/** Every second task waits behind another one of its thread. */
const fill = async ({ client }: SpoolSide, queue: string, count: number, keys: number): Promise<void> => {
  await client.queues.put(queue, {});
  const tasks = indexesFrom(0, count).map((index) => ({
    payload: { index },
    limitKey: `customer-${index % keys}`,
    threadId: `${queue}-${index >> 1}`,
  }));
  for (const batch of batchesWithin(tasks, 1_000, () => 1)) await client.tasks.enqueueBatch(queue, batch);
};

/** Asks each client in turn, every `everyMs`. Returns how long each call took. */
const keepAsking = async (clients: readonly SpoolClient[], everyMs: number, durationMs: number) => {
  const timesMs: number[] = [];
  for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
    const startedMs = performance.now();
    await clients[timesMs.length % clients.length]?.limitKeys.list();
    timesMs.push(performance.now() - startedMs);
    await pause(everyMs);
  }
  return timesMs;
};

const measure = async (
  side: SpoolSide,
  name: (typeof shapeNames)[number],
  count: number,
  durationMs: number,
): Promise<WorkloadRun> => {
  const { queues, keys } = shapes[name];
  for (const index of indexesFrom(0, queues)) await fill(side, `${name}.${index}`, count / queues, keys);
  const { key: apiKey } = await side.client.apiKeys.create({ name, scopes: ['read'], queues: [`${name}.*`] });
  const clients = side.replicas.map(({ url }) => new side.library.SpoolClient({ url, apiKey }));
  const shareOf = async (work: Promise<unknown>): Promise<number> => {
    const read = startProcessorShare({ database: side.endpoint.serverId, service: [] });
    await work;
    return read()[0]?.value ?? NaN;
  };
  await pause(durationMs / 8);
  const atRest = await shareOf(pause(durationMs / 8));
  const readings: Reading[] = [];
  for (const [reader, everyMs] of readers) {
    const asking = keepAsking(clients, everyMs, durationMs);
    const value = (await shareOf(asking)) - atRest;
    readings.push(
      { metric: `${reader}: CPU of the database`, unit: '% of a core', value },
      { metric: `${reader}: median call`, unit: 'ms', value: median(await asking) },
    );
  }
  let counted = 0;
  for await (const { counts } of clients[0]?.limitKeys.list({ limit: limits.listItems }) ?? [])
    counted += counts.ready + counts.waiting;
  const violations = counted === count ? [] : [`the list counts ${counted} of ${count} tasks`];
  return { readings: sized(tasksText(count), readings), violations };
};

export const openKeyList: Workload<SpoolSide> = {
  question: 'How much of a database core does an open list of limit keys take?',
  answer: /database/,
  variants: shapeNames,
  async run(side, size, _endpoint, choice) {
    await side.prepare([], 3);
    const runs: Record<string, WorkloadRun> = {};
    for (const name of chosenOf(shapeNames, choice))
      runs[name] = await measure(side, name, 20 * scaled(5_000, size), durationMsOf(120_000, size, choice));
    return sideBySide(runs);
  },
};
