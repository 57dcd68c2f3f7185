import { Ledger } from '../../ledger.js';
import { type SizedReading, tasksText } from '../../readings.js';
import { callOneByOne } from '../../sides/side.js';
import { queue, type SpoolSide } from '../../sides/spool-side.js';
import { type BenchTask, TaskGenerator } from '../../task.js';
import { chosenOf } from '../../variants.js';
import { batches, Drain, scaled, type Workload } from '../workload.js';
import { DatabaseGauge } from './database-gauge.js';
import { idempotencyKey, KeyedCaller, type KeyKind, keyKinds, noKey, orderedKey } from './keyed-caller.js';

const tasksPerThread = 12;
const variants = ['tables', 'log'];
const callers = 16;
const loggedCases = [
  [100, noKey],
  [1_000, noKey],
  [100, idempotencyKey],
  [100, orderedKey],
] as const;
/** The columns by which the jobs delete what a task leaves behind. */
const ages = {
  finished_tasks: 'finished_at',
  idempotency_keys: 'expires_at',
  dedup_keys: 'expires_at',
  transaction_marks: 'made_at',
};

const tasksOf = (count: number, payloadBytes: number): BenchTask[] =>
  new TaskGenerator().spread(count, Math.ceil(count / tasksPerThread)).map((task) => ({
    ...task,
    note: 'x'.repeat(payloadBytes - JSON.stringify({ ...task, note: '' }).length),
  }));

class SpaceRun {
  readonly readings: SizedReading[] = [];
  readonly violations: string[] = [];

  constructor(
    private readonly side: SpoolSide,
    private readonly gauge: DatabaseGauge,
    private readonly caller: KeyedCaller,
  ) {}

  async measureTasks(count: number, payloadBytes: number): Promise<void> {
    const { side, gauge } = this;
    await this.empty('tasks', 'threads', 'finished_tasks');
    await side.enqueue(tasksOf(count, payloadBytes), { ...batches.enqueue, inFlight: 1 });
    const waiting = (await gauge.tableBytes('tasks')) + (await gauge.tableBytes('threads'));
    this.note(`a waiting task with ${payloadBytes} bytes`, waiting, count);
    await this.drain(count);
    this.note(`a completed task with ${payloadBytes} bytes`, await gauge.tableBytes('finished_tasks'), count);
  }

  async measureKeys(count: number, kind: KeyKind): Promise<void> {
    if (kind.table === undefined) return;
    await this.empty(kind.table);
    await callOneByOne(tasksOf(count, 100), callers, (task) => this.caller.add(task, kind));
    this.note(kind.name, await this.gauge.tableBytes(kind.table), count);
    await this.drain(count);
  }

  /** From the enqueue to the deletion. No calls share a transaction, which is the most expensive case. */
  async measureLog(count: number, image: string): Promise<void> {
    const { side, gauge } = this;
    await this.setRowImage(image);
    for (const [payloadBytes, kind] of loggedCases) {
      await this.empty(...Object.keys(ages));
      const before = await gauge.logBytes();
      for (const task of tasksOf(count, payloadBytes)) {
        await this.caller.add(task, kind);
        const { tasks } = await side.client.tasks.dequeue(queue, { workerId: 'worker', waitMs: 5_000 });
        for (const { id, leaseToken } of tasks) await side.client.tasks.complete(id, { leaseToken });
        if (tasks.length !== 1) this.violations.push(`a dequeue returned ${tasks.length} tasks`);
      }
      for (const [table, age] of Object.entries(ages))
        await gauge.query(`UPDATE ${table} SET ${age} = '2020-01-01'`);
      for (const [table, age] of Object.entries(ages))
        await gauge.untilNone(`SELECT 1 FROM ${table} WHERE ${age} = '2020-01-01' LIMIT 1`);
      const bytes = (await gauge.logBytes()) - before;
      this.note(`the ${image} binary log, with ${payloadBytes} bytes and ${kind.name}`, bytes, count);
    }
  }

  /** Only new connections get the setting, so it ends those of the replica. */
  private async setRowImage(image: string): Promise<void> {
    const { gauge } = this;
    await gauge.query('SET GLOBAL binlog_row_image = ?', image);
    const others =
      'SELECT id AS id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()';
    // A connection may have ended meanwhile.
    await Promise.allSettled(
      (await gauge.query(others)).map((row) => gauge.query('KILL ?', Number(row['id']))),
    );
  }

  private async empty(...tables: string[]): Promise<void> {
    // Truncating `tasks` would reset its ids. It has no rows by now.
    for (const table of tables)
      await this.gauge.query(`${table === 'tasks' ? 'OPTIMIZE' : 'TRUNCATE'} TABLE ${table}`);
  }

  private async drain(target: number): Promise<void> {
    const ledger = new Ledger({ isOrdered: true });
    await new Drain({ side: this.side, ledger, load: batches.dequeue, target }).run();
    this.violations.push(...ledger.violations(target));
  }

  private note(what: string, bytes: number, count: number): void {
    this.readings.push({
      metric: `bytes of ${what}`,
      unit: 'per task',
      value: bytes / count,
      size: tasksText(count),
    });
  }
}

export const diskSpace: Workload<SpoolSide> = {
  title: 'Disk space',
  purpose: 'What a task and its keys take in the tables and in the binary log.',
  variants,
  run: (side, size, { url }, choice) =>
    DatabaseGauge.use(url, async (gauge) => {
      const parts = chosenOf(variants, choice);
      const caller = new KeyedCaller(side.api);
      const run = new SpaceRun(side, gauge, caller);
      try {
        if (parts.includes('tables')) {
          for (const payloadBytes of [100, 1_000]) await run.measureTasks(scaled(20_000, size), payloadBytes);
          for (const kind of keyKinds) await run.measureKeys(scaled(10_000, size), kind);
        }
        if (parts.includes('log'))
          for (const image of ['FULL', 'MINIMAL']) await run.measureLog(scaled(200, size), image);
        return { readings: run.readings, violations: run.violations };
      } finally {
        caller.close();
        await gauge.query('SET GLOBAL binlog_row_image = DEFAULT');
      }
    }),
};
