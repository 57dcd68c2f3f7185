/**
 * The workload `obstacles` takes six tasks, one after the other, from behind tasks that it cannot take. A dequeue that
 * returns nothing is repeated, and the repetitions count too. In a push queue, the figures run from enqueue to delivery.
 *
 * The rows are the server's `Handler_read` counters, plus the entries that index condition pushdown has passed (InnoDB's
 * `icp_no_match`). Both count for the whole server, so they include the background jobs, such as the one that parks.
 */
import { EventEmitter, once } from 'node:events';
import type { Connection } from 'mysql2/promise';
import { readNumber, readStatus, withConnection } from '../../day/connection.js';
import { median, type Reading, sized, tasksText } from '../../readings.js';
import { startPushReceiver } from '../../sides/push-receiver.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf } from '../../variants.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from '../workload.js';
import { type Columns, insertBacklog } from './insert-backlog.js';
import { MeasuredQueue } from './measured-queue.js';

const takenCount = 6;
const patienceMs = 120_000;
const limitKey = 'large';
const wanted = { type: 'mail' };
const selectPassed = "SELECT count FROM information_schema.innodb_metrics WHERE name = 'icp_no_match'";

interface Scene {
  readonly side: SpoolSide;
  readonly connection: Connection;
  readonly queue: MeasuredQueue;
  readonly insert: (columns: Columns) => Promise<void>;
}

const costOf = async (connection: Connection, work: () => Promise<unknown>) => {
  const readCounters = () =>
    Promise.all([readStatus(connection, 'Handler_read%'), readNumber(connection, selectPassed)]);
  const [[readBefore, passedBefore], startedAtMs] = [await readCounters(), performance.now()];
  await work();
  const [timeMs, [readAfter, passedAfter]] = [performance.now() - startedAtMs, await readCounters()];
  return { read: readAfter - readBefore, passed: passedAfter - passedBefore, timeMs };
};

const measure = async ({ connection }: Scene, take: () => Promise<unknown>): Promise<Reading[]> => {
  // Reading the counters reads hundreds of rows itself.
  let ownRows = Infinity;
  for (let round = 0; round < 10; round += 1)
    ownRows = Math.min(ownRows, (await costOf(connection, () => Promise.resolve())).read);
  const [rows, passed, timesMs]: [number[], number[], number[]] = [[], [], []];
  while (rows.length < takenCount) {
    const cost = await costOf(connection, take);
    rows.push(cost.read - ownRows + cost.passed);
    passed.push(cost.passed);
    timesMs.push(cost.timeMs);
  }
  const readingsOf = (name: string, unit: Reading['unit'], [first = 0, ...later]: number[]): Reading[] => [
    { metric: `first task: ${name}`, unit, value: first },
    { metric: `median of the later tasks: ${name}`, unit, value: median(later) },
  ];
  return [
    ...readingsOf('examined', 'rows', rows),
    ...readingsOf('passed within the index', 'rows', passed),
    ...readingsOf('time', 'ms', timesMs),
  ];
};

const measureTakes = (scene: Scene, types?: string[]): Promise<Reading[]> =>
  measure(scene, async () => {
    for (const endMs = performance.now() + patienceMs; performance.now() < endMs;) {
      const [task] = await scene.queue.dequeue(1, types);
      if (task?.type === wanted.type) return;
      if (task !== undefined) throw new Error('A task that had to wait was handed out.');
    }
    throw new Error('A task was never handed out.');
  });

const measureDequeues = async (scene: Scene, types?: string[]): Promise<Reading[]> => {
  await scene.queue.enqueue(takenCount, () => wanted);
  return await measureTakes(scene, types);
};

const ofKey = { limit_key: `'${limitKey}'` };

const cases = {
  'other-type': async (scene) => {
    await scene.insert({});
    return await measureDequeues(scene, [wanted.type]);
  },
  lanes: async (scene) => {
    await scene.side.client.queues.put(scene.queue.name, { limits: { perKey: { maxInProgress: 1 } } });
    await scene.insert({ limit_key: "CONCAT('key-', n)", lane: "CONCAT('key-', n)" });
    return await measureDequeues(scene, [wanted.type]);
  },
  // Without rows in `expiry_checks`, the tasks stay, as they do until the job that removes them has caught up.
  expired: async (scene) => {
    await scene.insert({ expiry: 'UTC_TIMESTAMP(3)' });
    return await measureDequeues(scene);
  },
  // The worker holds the first suspect, so it may take no other.
  suspects: async (scene) => {
    await scene.insert({ attempt: 2, lapses: 2 });
    await scene.queue.dequeue(1);
    return await measureDequeues(scene);
  },
  // The key's first task uses up its rate.
  'new-rate': async (scene) => {
    await scene.insert(ofKey);
    await scene.queue.override('set-limits', { limitKey, rate: { tasks: 1, perMs: 3_600_000 } });
    await scene.queue.dequeue(1);
    return await measureDequeues(scene);
  },
  // The dequeues take the parked tasks of the key itself. Tasks without a key would get every other start.
  resumed: async (scene) => {
    await scene.queue.override('pause', { limitKey });
    await scene.insert({ ...ofKey, lane: ofKey.limit_key, type: `'${wanted.type}'` });
    await scene.queue.dequeue(1);
    await scene.queue.override('resume', { limitKey });
    return await measureTakes(scene);
  },
  'paused-push': async (scene) => {
    const { side, queue } = scene;
    const deliveries = new EventEmitter();
    const receiver = await startPushReceiver(() => Promise.resolve(void deliveries.emit('task')));
    try {
      await queue.override('pause', { limitKey });
      await side.client.queues.put(queue.name, { push: { url: receiver.url } });
      await scene.insert(ofKey);
      return await measure(scene, () =>
        Promise.all([
          once(deliveries, 'task', { signal: AbortSignal.timeout(patienceMs) }),
          queue.enqueue(1, () => ({ limitKey: 'other' })),
        ]),
      );
    } finally {
      await receiver.close();
    }
  },
} satisfies Record<string, (scene: Scene) => Promise<Reading[]>>;

type Obstacle = keyof typeof cases;
const names = Object.keys(cases) as Obstacle[];
const sizes = ['small', 'large'] as const;
const usualCounts = { small: 10_000, large: 100_000 };
const counts: Partial<Record<Obstacle, typeof usualCounts>> = {
  'other-type': { small: 1_000, large: 1_000_000 },
  lanes: { small: 500, large: 5_000 },
};

const behind = (side: SpoolSide, obstacle: Obstacle, name: string, count: number): Promise<WorkloadRun> =>
  withConnection(side.endpoint.url, async (connection) => {
    await connection.query("SET GLOBAL innodb_monitor_enable = 'icp_no_match'");
    const queue = await MeasuredQueue.create(side, `${obstacle}-${name}`, {});
    const insert = (columns: Columns) => insertBacklog(connection, queue.name, count, columns);
    const readings = await cases[obstacle]({ side, connection, queue, insert });
    // The job that parks this backlog would count for the next case.
    await connection.query('DELETE FROM tasks WHERE limit_key = ? AND ready_at IS NOT NULL', [limitKey]);
    return { readings: sized(tasksText(count), readings), violations: queue.violations };
  });

export const obstacles: Workload<SpoolSide> = {
  question: 'What does it cost to get a task from behind many tasks that the caller cannot take?',
  answer: /^first task: (examined|time)/,
  variants: [...names, ...sizes],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    for (const obstacle of chosenOf(names, choice)) {
      await behind(side, obstacle, 'warm-up', 100);
      for (const name of chosenOf(sizes, choice)) {
        const count = scaled((counts[obstacle] ?? usualCounts)[name], size);
        runs[`${obstacle}, ${name}`] = await behind(side, obstacle, name, count);
      }
    }
    return sideBySide(runs);
  },
};
