import { type SizedReading, tasksText } from '../../readings.js';
import { queue, type SpoolSide } from '../../sides/spool-side.js';
import { startProcessorTime } from '../../task-costs.js';
import { type BenchTask, padded, TaskGenerator } from '../../task.js';
import type { DatabaseGauge } from './database-gauge.js';
import { idempotencyKey, type KeyedCaller, type KeyKind, noKey, orderedKey } from './keyed-caller.js';

interface LogSettings {
  readonly name: string;
  readonly image: 'FULL' | 'MINIMAL';
  readonly compression: 'ON' | 'OFF';
}

const defaults: LogSettings = { name: 'FULL', image: 'FULL', compression: 'OFF' };
const allSettings: readonly LogSettings[] = [
  defaults,
  { name: 'MINIMAL', image: 'MINIMAL', compression: 'OFF' },
  { name: 'MINIMAL and compressed', image: 'MINIMAL', compression: 'ON' },
];

interface LoggedCase {
  readonly payloadBytes: number;
  readonly key: KeyKind;
  readonly course?: 'a wait in its thread' | 'a retry';
}

const usualCase: LoggedCase = { payloadBytes: 1_000, key: noKey };
const loggedCases: readonly LoggedCase[] = [
  { payloadBytes: 100, key: noKey },
  { payloadBytes: 100, key: noKey, course: 'a wait in its thread' },
  { payloadBytes: 100, key: noKey, course: 'a retry' },
  usualCase,
  { ...usualCase, course: 'a wait in its thread' },
  { ...usualCase, course: 'a retry' },
  { payloadBytes: 2_000, key: noKey, course: 'a wait in its thread' },
  { payloadBytes: 20_000, key: noKey, course: 'a wait in its thread' },
  { payloadBytes: 100, key: idempotencyKey },
  { payloadBytes: 100, key: orderedKey },
];
/** The settings take turns, so that a change in the machine's speed meets them all. */
const turns = 6;

/** The columns by which the jobs delete what a task leaves behind. */
const ages = {
  finished_tasks: 'finished_at',
  idempotency_keys: 'expires_at',
  dedup_keys: 'expires_at',
  transaction_marks: 'made_at',
};

const tasksOf = (count: number, { payloadBytes, course }: LoggedCase): BenchTask[] =>
  new TaskGenerator()
    .spread(count, course === 'a wait in its thread' ? 1 : count)
    .map((task) => padded(task, payloadBytes));

/** Measures what MySQL's binary log costs. No calls share a transaction, which is the most expensive case. */
export class BinaryLogRun {
  readonly readings: SizedReading[] = [];
  readonly violations: string[] = [];
  private settings = defaults;

  constructor(
    private readonly side: SpoolSide,
    private readonly gauge: DatabaseGauge,
    private readonly caller: KeyedCaller,
  ) {}

  /** From the enqueue to the deletion. */
  async measureBytes(count: number): Promise<void> {
    const { gauge } = this;
    for (const settings of allSettings) {
      await this.use(settings);
      for (const logged of loggedCases) {
        for (const table of Object.keys(ages)) await gauge.query(`TRUNCATE TABLE ${table}`);
        const before = await gauge.logBytes();
        await this.runTasks(count, logged);
        for (const [table, age] of Object.entries(ages))
          await gauge.query(`UPDATE ${table} SET ${age} = '2020-01-01'`);
        for (const [table, age] of Object.entries(ages))
          await gauge.untilNone(`SELECT 1 FROM ${table} WHERE ${age} = '2020-01-01' LIMIT 1`);
        const { payloadBytes, key, course = key.name } = logged;
        this.readings.push({
          metric: `bytes of the ${settings.name} binary log, with ${payloadBytes} bytes and ${course}`,
          unit: 'per task',
          value: ((await gauge.logBytes()) - before) / count,
          size: tasksText(count),
        });
      }
    }
  }

  /** From the enqueue to the completion. */
  async measureProcessorTime(countPerTurn: number, serverId: number): Promise<void> {
    const count = turns * countPerTurn;
    const sums = new Map<LogSettings, number>();
    await this.runTasks(countPerTurn, usualCase);
    for (let turn = 0; turn < turns; turn += 1)
      for (const settings of turn % 2 === 0 ? allSettings : allSettings.toReversed()) {
        await this.use(settings);
        const read = startProcessorTime({ database: serverId, service: [] });
        await this.runTasks(countPerTurn, usualCase);
        const used = read(count).find(({ metric }) => metric === 'CPU of the database');
        sums.set(settings, (sums.get(settings) ?? 0) + (used?.value ?? Number.NaN));
      }
    for (const [{ name }, value] of sums) {
      const metric = `CPU of the database with the ${name} binary log`;
      this.readings.push({ metric, unit: 'µs/task', value, size: tasksText(count) });
    }
  }

  restoreSettings(): Promise<void> {
    return this.use(defaults);
  }

  private async runTasks(count: number, logged: LoggedCase): Promise<void> {
    const tasks = tasksOf(count, logged);
    const groups = logged.course === 'a wait in its thread' ? [tasks] : tasks.map((task) => [task]);
    const client = this.side.client.tasks;
    for (const group of groups) {
      for (const task of group) await this.caller.add(task, logged.key);
      for (let left = group.length; left > 0; left -= 1) {
        if (logged.course === 'a retry')
          for (const { id, leaseToken } of await this.takeOne())
            await client.fail(id, { leaseToken, error: { message: 'Try again.' }, retryAfterMs: 0 });
        for (const { id, leaseToken } of await this.takeOne()) await client.complete(id, { leaseToken });
      }
    }
  }

  private async takeOne() {
    const { tasks } = await this.side.client.tasks.dequeue(queue, { workerId: 'worker', waitMs: 5_000 });
    if (tasks.length !== 1) this.violations.push(`a dequeue returned ${tasks.length} tasks`);
    return tasks;
  }

  /** Only new connections get the settings, so it ends those of the replica. */
  private async use(settings: LogSettings): Promise<void> {
    if (settings === this.settings) return;
    this.settings = settings;
    const { gauge } = this;
    await gauge.query('SET GLOBAL binlog_row_image = ?', settings.image);
    await gauge.query('SET GLOBAL binlog_transaction_compression = ?', settings.compression);
    const others =
      'SELECT id AS id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()';
    // A connection may have ended meanwhile.
    await Promise.allSettled(
      (await gauge.query(others)).map((row) => gauge.query('KILL ?', Number(row['id']))),
    );
  }
}
