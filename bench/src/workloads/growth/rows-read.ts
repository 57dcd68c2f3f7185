/**
 * The workload `rows-read` counts the rows that the database reads for one call, or in a second without calls. It does
 * so at a usual size and at ten times that size. The rows are the server's `Handler_read` counters, so those of a call
 * include the background jobs.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Connection } from 'mysql2/promise';
import { readNumber, readStatus, withConnection } from '../../day/connection.js';
import { ratioReading, type Reading, sized, type SizedReading } from '../../readings.js';
import { callInAnyOrder } from '../../sides/side.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../../variants.js';
import { MeasuredQueue } from '../limits/measured-queue.js';
import { indexesFrom } from '../waiting-workers.js';
import { scaled, type Workload } from '../workload.js';

const fullIdleMs = 20_000;
/** Long enough for each job to have met the new rows once. */
const settleMs = 6_000;
const indexingMs = 300_000;

interface Scene {
  readonly side: SpoolSide;
  readonly connection: Connection;
  readonly queue: MeasuredQueue;
  readonly count: number;
  readonly idleMs: number;
}

const rowsOf = async ({ connection }: Scene, work: () => Promise<unknown>): Promise<number> => {
  const before = await readStatus(connection, 'Handler_read%');
  await work();
  return (await readStatus(connection, 'Handler_read%')) - before;
};

const idleRowsOf = async (scene: Scene): Promise<number> => {
  await pause(settleMs);
  return ((await rowsOf(scene, () => pause(scene.idleMs))) * 1_000) / scene.idleMs;
};

const call = async ({ side: { api } }: Scene, path: string, body?: object): Promise<void> => {
  const response = await fetch(`${api.url}/v1${path}`, {
    headers: { authorization: `Bearer ${api.apiKey}`, 'content-type': 'application/json' },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} answered ${response.status}: ${text}`);
};

/** Writes `count` rows. The SQL expression of a column can use `n`, which numbers the rows. */
const insertRows = async (
  { connection, count }: Scene,
  table: string,
  columns: Readonly<Record<string, string | number>>,
): Promise<void> => {
  await connection.query(`SET SESSION cte_max_recursion_depth = ${count}`);
  await connection.query(
    `INSERT INTO ${table} (${Object.keys(columns).join(', ')})
     WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
     SELECT ${Object.values(columns).join(', ')} FROM numbers`,
  );
};

const insertDead = async (scene: Scene, joinId = 'NULL'): Promise<void> => {
  const longAgo = 'UTC_TIMESTAMP(3) - INTERVAL 60 DAY';
  await insertRows(scene, 'dead_tasks', {
    id: 'n + 1000000000',
    queue_id: await readNumber(scene.connection, 'SELECT id FROM queues WHERE name = ?', [scene.queue.name]),
    attempt: 1,
    max_attempts: 1,
    scheduled_at: longAgo,
    enqueued_at: longAgo,
    died_at: `${longAgo} + INTERVAL n SECOND`,
    payload: "'{}'",
    payload_bytes: 2,
    error_message: "'failed'",
    error_group: "UNHEX('0000000000000001')",
    join_id: joinId,
  });
};

const openJoin = (scene: Scene): Promise<void> =>
  call(scene, `/queues/${scene.queue.name}/tasks/batch`, {
    tasks: [{ payload: 1, delayMs: 86_400_000 }],
    join: { task: { payload: 1 } },
  });

/** Each case with its usual size. */
const cases = {
  // Each key has a more urgent task of another type. The first keys have no other, so the claim looks up its keys.
  'urgent-keys': [
    900,
    async (scene) => {
      const { queue, count } = scene;
      await queue.enqueue(100, (index) => ({ limitKey: `first-${index}`, type: 'report' }), 0);
      await queue.enqueue(count, (index) => ({ limitKey: `key-${index}`, type: 'report' }), 0);
      await queue.enqueue(count, (index) => ({ limitKey: `key-${index}`, type: 'mail' }));
      return await rowsOf(scene, () => queue.dequeue(50, ['mail']));
    },
  ],
  // One of the dead tasks holds its thread.
  'restart-preview': [
    30_000,
    async (scene) => {
      const { side, queue } = scene;
      await side.client.queues.put(queue.name, { onDeath: 'hold' });
      await insertDead(scene);
      await queue.enqueue(1, () => ({ threadId: queue.name }));
      const items = (await queue.dequeue(1)).map(({ id, leaseToken }) => ({
        id,
        leaseToken,
        error: { message: 'failed' },
        retryable: false,
      }));
      await call(scene, '/tasks/fail', { items });
      const filter = { queue: queue.name, holdsThread: true };
      return await rowsOf(scene, () =>
        call(scene, '/operations', { action: 'restart', filter, dryRun: true }),
      );
    },
  ],
  // Each entry is a call on two tasks. The search waits for the indexing, in a release that has one.
  'audit-search': [
    20_000,
    async (scene) => {
      await insertRows(scene, 'audit_log', {
        at: 'UTC_TIMESTAMP(3) - INTERVAL n SECOND',
        actor: "'key:bench'",
        actor_type: "'api-key'",
        actor_name: "'bench'",
        action: "'task.cancel'",
        target: "'task'",
        after_state: `CONCAT('{"tasks":2,"ids":["', 2 * n, '","', 2 * n + 1, '"]}')`,
      });
      const countUnindexed = (): Promise<number> =>
        readNumber(scene.connection, 'SELECT COUNT(*) FROM audit_log WHERE is_indexed = 0').catch(() => 0);
      for (const endMs = performance.now() + indexingMs; (await countUnindexed()) > 0; await pause(1_000))
        if (performance.now() > endMs) throw new Error('The audit log was never indexed.');
      return await rowsOf(scene, () => call(scene, '/audit?target=task:20'));
    },
  ],
  // An open join keeps the dead tasks beyond their retention.
  'idle-dead': [
    2_000,
    async (scene) => {
      await scene.side.client.queues.put(scene.queue.name, { retention: { deadMs: 86_400_000 } });
      await openJoin(scene);
      await insertDead(scene, String(await readNumber(scene.connection, 'SELECT MAX(id) FROM joins')));
      return await idleRowsOf(scene);
    },
  ],
  'idle-joins': [
    50,
    async (scene) => {
      await callInAnyOrder(indexesFrom(0, scene.count), 8, () => openJoin(scene));
      return await idleRowsOf(scene);
    },
  ],
} satisfies Record<string, readonly [number, (scene: Scene) => Promise<number>]>;

const names = Object.keys(cases) as (keyof typeof cases)[];
const filledTables = [
  'tasks',
  'lanes',
  'counters',
  'threads',
  'dead_tasks',
  'thread_holds',
  'audit_log',
  'join_counts',
  'join_tasks',
  'joins',
];

export const rowsRead: Workload<SpoolSide> = {
  question: 'How many rows does the database read at a usual size, and at ten times that size?',
  variants: names,
  run: (side, size, endpoint, choice) =>
    withConnection(endpoint.url, async (connection) => {
      const idleMs = durationMsOf(fullIdleMs, size, choice);
      const readings: SizedReading[] = [];
      for (const name of chosenOf(names, choice)) {
        const [usualCount, measure] = cases[name];
        const at = async (times: number, label: string): Promise<Reading> => {
          const count = times * scaled(usualCount, size);
          const queue = await MeasuredQueue.create(side, `${name}-${times}`, {}, 1);
          const value = await measure({ side, connection, queue, count, idleMs });
          for (const table of filledTables) await connection.query(`DELETE FROM ${table}`);
          const unit = name.startsWith('idle') ? 'per second' : 'rows';
          const reading: Reading = { metric: `${name}: ${label}`, unit, value };
          readings.push(...sized(count.toLocaleString('en'), [reading]));
          return reading;
        };
        const [usual, large] = [await at(1, 'usual size'), await at(10, 'ten times')];
        readings.push(...sized('both', [ratioReading(`${name}: growth`, large, usual)]));
      }
      return { readings, violations: [] };
    }),
};
