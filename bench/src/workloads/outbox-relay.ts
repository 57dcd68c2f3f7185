/**
 * The workload `outbox-relay`. One relay sends backlogs of 5,000 rows, each committed at once, from a table on Spool's
 * database server. A backlog has 1,000 threads, and each thread stays in one queue. The time runs from the commit until
 * the table is empty. Without `--variant`, only plain rows in 1 and in 20 queues are measured. Python has no relay of
 * its own, so the variant `node` stands for Python and Django too.
 */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { mysql2Driver, Outbox } from '@spool/client/outbox';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { ownCheckout } from '../checkouts.js';
import { memoryReading, ratioReading, type Reading, secondsText, sized } from '../readings.js';
import { relayPrograms } from '../sides/relay-programs.js';
import type { SpoolSide } from '../sides/spool-side.js';
import type { Command } from '../sides/worker-programs.js';
import { residentMemoryMb } from '../task-costs.js';
import { type BenchTask, padded, readTask, TaskGenerator } from '../task.js';
import { type Choice, chosenOf, durationMsOf } from '../variants.js';
import { countText, queueNames } from './queue-names.js';
import { rateOf, scaled, stallTimeoutMs, type Workload } from './workload.js';

const relays = ['node', 'java'] as const;
const queueCounts = [1, 20, 200] as const;
const shapeNames = ['plain', 'debounced', 'few-threads', 'large'] as const;

interface Shape {
  readonly rows: number;
  readonly threads: number;
  readonly payloadBytes?: number;
  readonly isDebounced?: boolean;
}

const shapes: Readonly<Record<(typeof shapeNames)[number], Shape>> = {
  plain: { rows: 5_000, threads: 1_000 },
  debounced: { rows: 5_000, threads: 1_000, isDebounced: true },
  'few-threads': { rows: 5_000, threads: 20 },
  large: { rows: 200, threads: 100, payloadBytes: 243 * 1_024 },
};

const debounce = { dedupMode: 'debounce', delayMs: 600_000, dedupWindowMs: 600_000 } as const;

const namedOr = <Variant extends string | number>(all: readonly Variant[], usual: number, choice: Choice) =>
  all.some((one) => choice.variants.includes(String(one))) ? chosenOf(all, choice) : all.slice(0, usual);

const startRelay = ({ api, endpoint }: SpoolSide, [program, ...options]: Command) => {
  const { host, pathname, username } = new URL(endpoint.url);
  return spawn(program, options, {
    cwd: endpoint.directory,
    env: {
      PATH: process.env['PATH'],
      SPOOL_URL: api.url,
      SPOOL_API_KEY: api.apiKey,
      SPOOL_OUTBOX_DATABASE_URL: endpoint.url,
      JDBC_URL: `jdbc:mysql://${host}${pathname}?user=${username}&sslMode=DISABLED`,
    },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
};

/** Writes backlogs for a running relay, and checks what reaches Spool. */
class Backlogs {
  readonly violations: string[] = [];
  private readonly outbox: Outbox<Connection>;

  constructor(
    private readonly side: SpoolSide,
    private readonly connection: Connection,
  ) {
    this.outbox = new Outbox(mysql2Driver(connection));
  }

  createTable(): Promise<void> {
    return this.outbox.createTable();
  }

  /** Repeats backlogs until the relay has worked for `durationMs`. Returns the rows per second. */
  async measure(shape: Shape, queues: readonly string[], durationMs: number): Promise<number> {
    let [rows, elapsedMs, expected] = [0, 0, await this.countTasks(queues)];
    while (elapsedMs < durationMs) {
      const tasks = new TaskGenerator().spread(shape.rows, shape.threads, randomUUID());
      await this.write(tasks, shape, queues);
      elapsedMs += await this.untilEmpty();
      rows += tasks.length;
      expected += shape.isDebounced === true ? Math.min(shape.rows, shape.threads) : tasks.length;
      await this.checkFirstThread(tasks, shape);
    }
    const stored = await this.countTasks(queues);
    if (stored !== expected) this.violations.push(`${stored} tasks in place of ${expected}`);
    return rateOf(rows, elapsedMs);
  }

  /** Each call of the outbox writes for one queue, so the rows of several queues are written here, to mix them. */
  private async write(tasks: readonly BenchTask[], shape: Shape, queues: readonly string[]): Promise<void> {
    const rows = tasks.map((task) => {
      const key = `${Date.now()}-${randomUUID()}`;
      const keys =
        shape.isDebounced === true
          ? { outboxKey: key, dedupKey: task.threadId, ...debounce }
          : { dedupKey: key };
      const payload = shape.payloadBytes === undefined ? task : padded(task, shape.payloadBytes);
      const queue = queues[(task.number % shape.threads) % queues.length];
      return [queue, task.threadId, JSON.stringify({ payload, ...keys }), Date.now()];
    });
    const insertRows = shape.payloadBytes === undefined ? 1_000 : 10;
    await this.connection.beginTransaction();
    for (let start = 0; start < rows.length; start += insertRows)
      await this.connection.query(
        'INSERT INTO spool_outbox (queue, thread_id, task, created_at_ms) VALUES ?',
        [rows.slice(start, start + insertRows)],
      );
    await this.connection.commit();
  }

  private async untilEmpty(): Promise<number> {
    const startedAtMs = performance.now();
    for (;;) {
      const [left] = await this.connection.query<RowDataPacket[]>(
        'SELECT id FROM spool_outbox ORDER BY id DESC LIMIT 1',
      );
      const elapsedMs = performance.now() - startedAtMs;
      if (left.length === 0) return elapsedMs;
      if (elapsedMs > 2 * stallTimeoutMs) throw new Error('The relay has not emptied the outbox.');
      await pause(10);
    }
  }

  private async countTasks(queues: readonly string[]): Promise<number> {
    let count = 0;
    for (const queue of queues) {
      const { ready, waiting, scheduled } = (await this.side.client.queues.get(queue)).counts;
      count += ready + waiting + scheduled;
    }
    return count;
  }

  private async checkFirstThread(tasks: readonly BenchTask[], { isDebounced = false }: Shape): Promise<void> {
    const { client } = this.side;
    const threadId = tasks[0]?.threadId ?? '';
    const written = tasks.filter((task) => task.threadId === threadId).map(({ sequence }) => sequence);
    const stored: number[] = [];
    for await (const member of client.threads.members(threadId))
      if ('id' in member) stored.push(readTask((await client.tasks.get(member.id)).payload).sequence);
    if (stored.join() !== written.slice(isDebounced ? -1 : 0).join())
      this.violations.push(`a thread has the tasks ${stored.join()}`);
  }
}

const measureRelay = async (backlogs: Backlogs, name: string, size: number, choice: Choice) => {
  const durationMs = durationMsOf(2_000, size, choice);
  const counts = namedOr(queueCounts, 2, choice);
  const readings: Reading[] = [];
  // One queue needs too few requests to warm up the code that sends them.
  await backlogs.measure(shapes.plain, queueNames(Math.max(...counts)), 2 * durationMs);
  for (const shapeName of namedOr(shapeNames, 1, choice)) {
    const shape = { ...shapes[shapeName], rows: scaled(shapes[shapeName].rows, size) };
    let ofOne: Reading | undefined;
    for (const count of counts) {
      const value = await backlogs.measure(shape, queueNames(count), durationMs);
      const metric = `${name}, ${shapeName}, ${countText(count, 'queue')}`;
      const rate: Reading = { metric, unit: 'tasks/s', value };
      readings.push(rate, ...(ofOne === undefined ? [] : [ratioReading(`${metric} ÷ 1 queue`, rate, ofOne)]));
      if (count === 1) ofOne = rate;
    }
  }
  return readings;
};

export const outboxRelay: Workload<SpoolSide> = {
  question:
    "How many rows per second does one outbox relay send, to one queue and to many? Java's heap is limited to 128 MB.",
  answer: / queues?$/,
  variants: [...relays, ...queueCounts, ...shapeNames],
  async run(side, size, { url, checkout = ownCheckout }, choice) {
    await side.prepare(namedOr(queueCounts, 2, choice).flatMap(queueNames), 1);
    const connection = await createConnection(url);
    const backlogs = new Backlogs(side, connection);
    const readings: Reading[] = [];
    try {
      await backlogs.createTable();
      for (const name of chosenOf(relays, choice)) {
        const relay = startRelay(side, await relayPrograms[name](checkout));
        const exit = once(relay, 'exit');
        process.once('exit', () => relay.kill('SIGKILL'));
        try {
          readings.push(...(await measureRelay(backlogs, name, size, choice)));
          readings.push(...memoryReading(`${name}, memory at the end`, residentMemoryMb(relay.pid ?? 0)));
        } finally {
          relay.kill('SIGKILL');
          await exit;
        }
      }
    } finally {
      await connection.end();
    }
    const seconds = durationMsOf(2_000, size, choice) / 1_000;
    return { readings: sized(secondsText(seconds), readings), violations: backlogs.violations };
  },
};
