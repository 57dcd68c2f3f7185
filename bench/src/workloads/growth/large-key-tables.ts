import { Ledger } from '../../ledger.js';
import { sized, type SizedReading, tasksText } from '../../readings.js';
import type { SpoolSide } from '../../sides/spool-side.js';
import { TaskGenerator } from '../../task.js';
import { Parts } from '../parts.js';
import { batches, Drain, scaled, type Workload, type WorkloadRun } from '../workload.js';
import { DatabaseGauge } from './database-gauge.js';
import { KeyedCaller, keyKinds } from './keyed-caller.js';

const callers = 64;
const poolBytes = 16 * 2 ** 20;
const rowsAtOnce = 20_000;

/** The keys are spread evenly, as random ones are. They are inserted in order, which is much faster. */
const fillings = [
  {
    table: 'idempotency_keys',
    rows: 300_000,
    insert: "(digest, expires_at, result) SELECT UNHEX(hex), NOW(3) + INTERVAL 23 HOUR, REPEAT('x', 280)",
  },
  {
    table: 'dedup_keys',
    rows: 700_000,
    insert: `(queue_id, dedup_key, task_id, expires_at, digest)
      SELECT (SELECT MIN(id) FROM queues), CONCAT('outbox-', RPAD(hex, 36, '0')), 1, NOW(3) + INTERVAL 29 DAY, ''`,
  },
];

const fill = async (gauge: DatabaseGauge, size: number): Promise<SizedReading[]> => {
  const readings: SizedReading[] = [];
  for (const { table, rows, insert } of fillings) {
    const count = Math.ceil((rows * size) / rowsAtOnce) * rowsAtOnce;
    for (let from = 0; from < count; from += rowsAtOnce) {
      const keys = Array.from({ length: rowsAtOnce }, (_, index) =>
        Math.floor(((from + index) / count) * 2 ** 32)
          .toString(16)
          .padStart(8, '0'),
      );
      await gauge.query(
        `INSERT INTO ${table} ${insert} FROM JSON_TABLE(?, '$[*]' COLUMNS (hex CHAR(8) PATH '$')) j`,
        JSON.stringify(keys),
      );
    }
    const value = (await gauge.tableBytes(table)) / 2 ** 20;
    readings.push({
      metric: `size of ${table}`,
      unit: 'MB',
      value,
      size: `${count.toLocaleString('en')} keys`,
    });
  }
  return readings;
};

const readPoolBytes = (gauge: DatabaseGauge): Promise<number> =>
  gauge.sum('bytes', 'SELECT @@innodb_buffer_pool_size AS bytes');

const resizePool = async (gauge: DatabaseGauge, bytes: number): Promise<void> => {
  await gauge.query('SET GLOBAL innodb_buffer_pool_size = ?', bytes);
  await gauge.untilNone(
    "SHOW GLOBAL STATUS WHERE Variable_name = 'Innodb_buffer_pool_resize_status' AND Value NOT LIKE 'Completed%'",
  );
};

const enqueueEachKind = async (
  side: SpoolSide,
  gauge: DatabaseGauge,
  count: number,
): Promise<WorkloadRun> => {
  const generator = new TaskGenerator();
  const parts = new Parts(side, side.endpoint);
  const caller = new KeyedCaller(side.api);
  const readings: SizedReading[] = [];
  for (const kind of keyKinds) {
    const metric = `enqueued with ${kind.name}`;
    const before = await gauge.status('Innodb_pages_read');
    const part = await parts.enqueue(metric, generator.spread(count, 0), callers, (task) =>
      caller.add(task, kind),
    );
    const value = ((await gauge.status('Innodb_pages_read')) - before) / count;
    readings.push(
      ...part.readings,
      ...sized(tasksText(count), [{ metric: `${metric}: pages read`, unit: 'per task', value }]),
    );
  }
  caller.close();
  const ledger = new Ledger({ isOrdered: true });
  const target = keyKinds.length * count;
  await new Drain({ side, ledger, load: batches.dequeue, target }).run();
  return { readings, violations: ledger.violations(target) };
};

export const largeKeyTables: Workload<SpoolSide> = {
  question: `What does each kind of key cost ${callers} callers when its table is far larger than the buffer pool?`,
  run: (side, size, { url }) =>
    DatabaseGauge.use(url, async (gauge) => {
      const count = scaled(5_000, size);
      const usualBytes = await readPoolBytes(gauge);
      await resizePool(gauge, poolBytes);
      try {
        const tables = await fill(gauge, size);
        const warm = await enqueueEachKind(side, gauge, Math.ceil(count / 2));
        const { readings, violations } = await enqueueEachKind(side, gauge, count);
        const value = (await readPoolBytes(gauge)) / 2 ** 20;
        const pool = sized(tasksText(count), [{ metric: 'size of the buffer pool', unit: 'MB', value }]);
        return {
          readings: [...pool, ...tables, ...readings],
          violations: [...warm.violations, ...violations],
        };
      } finally {
        await resizePool(gauge, usualBytes);
      }
    }),
};
