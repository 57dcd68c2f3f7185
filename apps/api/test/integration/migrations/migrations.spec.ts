// @slow It interrupts and reverts each migration.
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { queueConfiguration } from '@spool/contracts';
import type { DataSource, QueryRunner } from 'typeorm';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import {
  createTestDatabase,
  startSpool,
  type TestDatabase,
  type TestSpool,
} from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { ErrorGroupFolding } from '../../../src/core/error-groups.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { migrations } from '../../../src/database/migrations/index.js';
import { migrateDown, migrateUp } from '../../../src/database/run-migrations.js';
import { leaseKeyOf } from '../../../src/store/leases/leases.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { SteadyLoad } from '../../support/traffic.js';

let database: TestDatabase;
let dataSource: DataSource;
let replica: TestSpool | undefined;

beforeEach(async () => {
  database = await createTestDatabase();
  dataSource = await connectDataSource({ url: database.url, poolSize: 2 }, migrations);
});

afterEach(async () => {
  await replica?.close();
  replica = undefined;
  await dataSource.destroy();
  await database.drop();
});

/** Starts a replica over the database of the test. */
const serve = async (): Promise<TestSpool> =>
  (replica = await startSpool({ environment: { DATABASE_URL: database.url } }));

/** Brings the database to where the first `count` migrations leave it. */
const migrateTo = async (count: number): Promise<void> => {
  const partly = await connectDataSource({ url: database.url, poolSize: 1 }, migrations.slice(0, count));
  try {
    await migrateUp(partly);
  } finally {
    await partly.destroy();
  }
};

const steps = migrations.map((_, index) => index + 1);
const revertible = migrations.filter(({ prototype }) => 'down' in prototype);

/** A migration of a later version. */
const nextMigration = 'AddNextVersion9999999999999';

const tableNames = async (): Promise<string[]> => {
  const tables: object[] = await dataSource.query('SHOW TABLES');
  return tables.flatMap((row) => Object.values(row)).map(String);
};

const readSchemaText = async (): Promise<string[]> => {
  const texts = await Promise.all(
    (await tableNames()).map(async (name) => {
      const [row]: object[] = await dataSource.query(`SHOW CREATE TABLE ${name}`);
      return String(Object.values(row ?? {})[1]).replace(/ AUTO_INCREMENT=\d+/, '');
    }),
  );
  return texts.sort();
};

const insertTask = `
  INSERT INTO tasks (queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes)
  VALUES (1, 0, 1, NOW(3), NOW(3), 'null', 4)`;
const insertLease = `
  INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
  VALUES (X'00000000000000000000000000000001', 1, 1, 'worker-1', NOW(3), NOW(3))`;

const nextIds = async (): Promise<bigint[]> => {
  for (const insert of [insertTask, insertLease]) await dataSource.query(insert);
  const [row]: { id: string; token: string }[] = await dataSource.query(
    'SELECT id, token FROM tasks, leases',
  );
  return [BigInt(row?.id ?? 0), BigInt(row?.token ?? 0)];
};

/** The lease and the dead task among the rows of the first schema. */
const heldLease = { id: '2', leaseToken: '41', threadId: 'blocked' };
const deadId = '5';

const heldKey = threadKeyOf(0, heldLease.threadId);
const retriedKey = threadKeyOf(0, 'retried');
const time = `'2026-11-01 08:00:00.123'`;
const carried = (thread: string | null, attempt: number): string =>
  `1, ${thread === null ? 'NULL' : `X'${threadKeyOf(0, thread)}'`}, ${thread === null ? 'NULL' : `'${thread}'`}, 'mail', ` +
  `${attempt}, 5, NULL, ${time}, ${time}, '{"n":1}', 7, NULL, NULL, NULL`;
const carriedColumns =
  'queue_id, thread_key, thread_id, type, attempt, max_attempts, backoff, scheduled_at, enqueued_at, payload, ' +
  'payload_bytes, traceparent, restarted_from, dead_letter';

const {
  retryOrder: _retryOrder,
  onDeath: _onDeath,
  limits: _limits,
  breaker: _breaker,
  inheritPriority: _inheritPriority,
  lookahead: _lookahead,
  push: _push,
  ttlMs: _ttlMs,
  onExpiry: _onExpiry,
  ...firstConfiguration
} = queueConfiguration.parse({});

/** Rows of each state: free, in progress with a waiting sibling, failed once, dead, completed, restarted. */
const statements = [
  `INSERT INTO queues (id, name, configuration, created_at, updated_at)
   VALUES (1, 'orders', '${JSON.stringify(firstConfiguration)}', ${time}, ${time})`,
  `INSERT INTO tasks (id, ready_at, ${carriedColumns}) VALUES (1, ${time}, ${carried(null, 0)}),
   (2, NULL, ${carried(heldLease.threadId, 1)}), (3, NULL, ${carried(heldLease.threadId, 0)}),
   (4, ${time}, ${carried('retried', 1)}), (8, ${time}, ${carried(null, 0)})`,
  `INSERT INTO threads (thread_key, thread_id, scope_queue_id, front_task_id, size, created_at)
   VALUES (X'${heldKey}', '${heldLease.threadId}', 0, 2, 2, ${time}), (X'${retriedKey}', 'retried', 0, 4, 1, ${time})`,
  `INSERT INTO leases (slot, token, task_id, queue_id, worker_id, started_at, expires_at)
   VALUES (X'${leaseKeyOf(heldLease.id, heldKey)}', ${heldLease.leaseToken}, 2, 1, 'worker-1', ${time}, NOW(3) + INTERVAL 1 DAY)`,
  `INSERT INTO dead_tasks (id, ${carriedColumns}, died_at, error_type, error_message, error_group, settled_token)
   VALUES (${deadId}, ${carried(heldLease.threadId, 5)}, NOW(3), 'HTTP_503', 'The receiver returned 503', X'0102030405060708', 40)`,
  `INSERT INTO finished_tasks (id, ${carriedColumns}, state, finished_at, result, worker_id, started_at, settled_token,
     successor_id, error_type, error_message)
   VALUES (6, ${carried('retried', 1)}, 1, NOW(3), '"done"', 'worker-1', ${time}, 38, NULL, NULL, NULL),
   (7, ${carried(null, 5)}, 2, NOW(3), NULL, NULL, NULL, 39, 8, 'HTTP_503', 'The receiver returned 503')`,
  `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
   VALUES (4, 1, 37, 1, 'worker-2', ${time}, ${time}, 'The lease lapsed.'),
   (${deadId}, 5, 40, 0, 'worker-2', ${time}, ${time}, 'The receiver returned 503')`,
  `INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at) VALUES (1, 'once', 1, NOW(3) + INTERVAL 1 DAY)`,
  `INSERT INTO transaction_marks (mark, made_at) VALUES (X'000102030405060708090A0B0C0D0E0F', NOW(3))`,
  `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES (1, 0, 5, 1, 1, 1, 1)`,
  `INSERT INTO workers (worker_id, queue_id, last_call_at) VALUES ('worker-1', 1, NOW(3))`,
];

/** Fills a database of the first migration alone with rows of each kind. */
const fillFirstSchema = async (): Promise<void> => {
  for (const statement of statements) await dataSource.query(statement);
};

const tablesOfFirstSchema = statements.map((statement) => /INSERT INTO (\w+)/.exec(statement)?.[1] ?? '');
/** A scheduled job writes this column again. */
const isGivenAnew = (column: string): boolean => column === 'error_group';

/** The columns of the first schema; call it right after the first migration. */
const readFirstColumns = async (): Promise<ReadonlyMap<string, string[]>> => {
  const columns = new Map<string, string[]>();
  for (const table of tablesOfFirstSchema) {
    const rows: { Field: string }[] = await dataSource.query(`SHOW COLUMNS FROM ${table}`);
    columns.set(
      table,
      rows.map(({ Field }) => Field).filter((column) => !isGivenAnew(column)),
    );
  }
  return columns;
};

/** Every row, with the columns of the first schema. */
const readFirstRows = async (columns: ReadonlyMap<string, string[]>): Promise<Record<string, unknown>> => {
  const rows: Record<string, unknown> = {};
  for (const [table, names] of columns)
    rows[table] = await dataSource.query(`SELECT ${names.join(', ')} FROM ${table} ORDER BY 1, 2`);
  return rows;
};

describe('A database of the first migration, with rows of each kind', () => {
  it('keeps every row over each migration up and down, and a replica serves it', async () => {
    await migrateTo(1);
    await fillFirstSchema();
    const columns = await readFirstColumns();
    const before = await readFirstRows(columns);
    for (const count of steps) {
      await migrateTo(count);
      expect(await readFirstRows(columns)).toEqual(before);
    }
    for (const _ of revertible) {
      await migrateDown(dataSource);
      expect(await readFirstRows(columns)).toEqual(before);
    }

    const spool = await serve();
    const calls = new TaskCalls(spool.call);
    expect(await calls.complete([heldLease])).toEqual([
      { id: heldLease.id, status: 'ok', promoted: expect.any(String) },
    ]);
    expect((await calls.restart({ ids: [deadId] })).map(({ status }) => status)).toEqual(['ok']);
    const next = await calls.dequeue('orders', { max: 10 });
    expect(next.map(({ threadId }) => String(threadId)).sort()).toEqual([
      heldLease.threadId,
      'null',
      'null',
      'retried',
    ]);
    expect(next.every(({ leaseToken }) => BigInt(leaseToken) > BigInt(heldLease.leaseToken))).toBe(true);
    await calls.complete(next);
    await expectConsistent(spool);
  });
});

describe('A replica', () => {
  it('serves while the next version adds a column to every table under load @nightly', async () => {
    const spool = await serve();
    await new TaskCalls(spool.call).putQueue('orders');
    const load = SteadyLoad.start({ url: spool.url, apiKey: spool.apiKey, queue: 'orders' });
    await load.untilMore(40);
    for (const table of await tableNames())
      await dataSource.query(`ALTER TABLE ${table} ADD COLUMN next_version VARCHAR(10) NULL`);
    await dataSource.query(
      `INSERT INTO migrations (timestamp, name) VALUES (9999999999999, '${nextMigration}')`,
    );
    await load.untilMore(40);
    const newer = await spool.call('GET', '/health/ready');
    await load.finish();

    expect([newer.status, newer.body]).toEqual([
      200,
      { status: 'ok', checks: { database: 'ok', migrations: `newer: ${nextMigration}` } },
    ]);
    const { failures, ledger } = load;
    expect([failures, ledger.violations, ledger.notRunOnce]).toEqual([[], [], []]);
    await expectConsistent(spool, { acceptedIds: ledger.acknowledgedIds });

    await dataSource.query('UPDATE schema_floor SET floor = 9999999999999');
    const tooNew = await spool.call('GET', '/health/ready');
    expect([tooNew.status, tooNew.body]).toEqual([
      503,
      {
        status: 'unavailable',
        checks: { database: 'ok', migrations: `the schema is too new for this replica: ${nextMigration}` },
      },
    ]);
    await expect(spool.startSibling()).rejects.toThrow('start a newer version');
  });
});

const breakingPatterns = [
  /\bDROP\s+(TABLE|COLUMN|PRIMARY)\b/i,
  /\bRENAME\b/i,
  /\bCHANGE\s+(COLUMN\s+)?\w+\s+\w+/i,
  /\bMODIFY\s+(COLUMN\s+)?\w+\s[^,]*\bNOT\s+NULL\b/i,
];
const addsColumn = /\bADD\s+COLUMN\s+[^,]*?\bNOT\s+NULL\b(?<rest>[^,]*)/gi;
const dropsKey = /\bDROP\s+(?:KEY|INDEX)\s+(?<name>\w+)/gi;

/** Whether a statement removes a table, column or key of the previous version, or requires a value that it does not insert. */
const isBreaking = (statement: string): boolean =>
  breakingPatterns.some((pattern) => pattern.test(statement)) ||
  [...statement.matchAll(addsColumn)].some(
    ({ groups }) => !/DEFAULT|AUTO_INCREMENT/i.test(groups?.['rest'] ?? ''),
  ) ||
  [...statement.matchAll(dropsKey)].some(
    ({ groups }) => !new RegExp(`ADD\\s+(KEY|INDEX)\\s+${groups?.['name'] ?? ''}\\b`, 'i').test(statement),
  );

/** Whether a statement makes replicas of older versions stop serving. */
const raisesFloor = (statement: string): boolean => /^\s*UPDATE\s+schema_floor\b/i.test(statement);

/** The error that interrupts a migration. */
class Interruption extends Error {}

/** A query runner that reports its statements and fails after a number of them. */
const watchedRunner = (
  runner: QueryRunner,
  { onStatement, endsAfter }: { readonly onStatement?: (text: string) => void; readonly endsAfter: number },
): QueryRunner => {
  let left = endsAfter;
  return new Proxy(runner, {
    get(target, name, receiver) {
      if (name !== 'query') return Reflect.get(target, name, receiver);
      return async (text: string, parameters?: unknown[]): Promise<unknown> => {
        const response: unknown = await target.query(text, parameters);
        onStatement?.(text);
        left -= 1;
        if (left === 0) throw new Interruption();
        return response;
      };
    },
  });
};

describe('The migrations', () => {
  it('continue after an interruption at any statement, up and down @nightly', async () => {
    await migrateUp(dataSource);
    const whole = await readSchemaText();
    for (const table of await tableNames())
      if (table !== 'migrations') await dataSource.query(`DROP TABLE ${table}`);

    const runner = dataSource.createQueryRunner();
    const runInterrupted = async (step: (watched: typeof runner) => Promise<unknown>): Promise<void> => {
      for (let endsAfter = 1; ; endsAfter += 1) {
        try {
          await step(watchedRunner(runner, { endsAfter }));
          return;
        } catch (error) {
          if (!(error instanceof Interruption)) throw error;
        }
      }
    };
    const inOrder = migrations.map((migration) => new migration());
    for (const migration of inOrder) await runInterrupted((watched) => migration.up(watched));
    expect(await readSchemaText()).toEqual(whole);
    const newest = inOrder.slice(-revertible.length);
    for (const migration of newest.toReversed()) await runInterrupted((watched) => migration.down(watched));
    for (const migration of newest) await migration.up(runner);
    expect(await readSchemaText()).toEqual(whole);
    await runner.release();
  });

  it('raise the floor to the newest migration of the last release, and can be reverted down to it', async () => {
    const floorOf = async () => Number((await dataSource.query('SELECT floor FROM schema_floor'))[0].floor);
    await migrateTo(1);
    await migrateUp(dataSource);
    expect(await floorOf()).toBe(1_764_807_000_000);
    for (const _ of revertible) await migrateDown(dataSource);
    expect(await dataSource.query('SELECT name FROM migrations ORDER BY timestamp DESC LIMIT 1')).toEqual([
      { name: 'IndexAuditLog1764807000000' },
    ]);
    expect(await floorOf()).toBe(1_764_801_000_000);
  });

  it('continue the ids and tokens that a revert of all migrations has saved', async () => {
    await dataSource.query('CREATE TABLE next_ids (name VARCHAR(20) PRIMARY KEY, next_id BIGINT UNSIGNED)');
    await dataSource.query("INSERT INTO next_ids VALUES ('tasks', 7000), ('leases', 9000)");
    await migrateUp(dataSource);
    expect(await nextIds()).toEqual([7_000n, 9_000n]);
  });

  it('complete the rows that older releases wrote', async () => {
    await migrateTo(1);
    await fillFirstSchema();
    await migrateTo(migrations.findIndex(({ name }) => name.startsWith('CompleteOldRows')));
    const views = [
      'state:done',
      'queue:a  state:"done" type:b',
      'error:"x state:done y" state:dead',
      'state:undone',
      'state:done error:'.padEnd(1_000, 'x'),
    ];
    for (const [index, filter] of views.entries())
      await dataSource.query(
        'INSERT INTO saved_views (operator_id, name, filter, shared) VALUES (1, ?, ?, 0)',
        [index, filter],
      );
    // More restarted tasks than one page of the migration holds, all with one time.
    const ids = Array.from({ length: 1_200 }, (_, index) => 100 + index);
    await dataSource.query(
      `INSERT INTO finished_tasks (id, ${carriedColumns}, state, finished_at) VALUES ${ids.map((id) => `(${id}, ${carried(null, 1)}, 2, ${time})`).join(', ')}`,
    );
    await dataSource.query(
      `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
       SELECT id, 1, id + 5000, 0, 'w', ${time}, ${time}, 'x' FROM finished_tasks WHERE id >= 100`,
    );
    await dataSource.query('UPDATE finished_tasks SET restarted_from = 100 WHERE id = 1299');
    await dataSource.query(
      `INSERT INTO error_groups (error_group, queue_id, error_type, message, dead, threads, first_seen_at, last_seen_at, sample_task_id)
       VALUES (X'0A02030405060708', 1, 'Gone', 'of a deleted task', 0, 0, ${time}, ${time}, 99)`,
    );

    await migrateUp(dataSource);

    const column = async (query: string) => (await dataSource.query(query)).flatMap(Object.values);
    expect(await column('SELECT filter FROM saved_views ORDER BY id')).toEqual([
      'state:completed',
      'queue:a  state:completed type:b',
      ...views.slice(2),
    ]);
    expect(await column('SELECT timeout_ms FROM leases')).toEqual([firstConfiguration.keepaliveTimeoutMs]);
    expect(await column('SELECT first_token FROM finished_tasks WHERE id >= 100 ORDER BY id')).toEqual(
      ids.map((id) => String((id === 1_299 ? 100 : id) + 5_000)),
    );
    await new ErrorGroupFolding((await serve()).database).catchUp();
    expect(
      await dataSource.query('SELECT error_type, message, dead FROM error_groups WHERE sample_task_id = 99'),
    ).toEqual([{ error_type: null, message: '', dead: '0' }]);
  });

  it('keep what the previous version needs, unless they raise the floor first', async () => {
    const runner = dataSource.createQueryRunner();
    const offences: string[] = [];
    for (const migration of migrations.map((one) => new one())) {
      const ran: string[] = [];
      const onStatement = (text: string): void => void ran.push(text);
      await migration.up(watchedRunner(runner, { onStatement, endsAfter: Infinity }));
      const first = ran.findIndex(isBreaking);
      const floor = ran.findIndex(raisesFloor);
      if (first >= 0 && (floor < 0 || floor > first)) offences.push(`${migration.name}: ${ran[first]}`);
    }
    await runner.release();
    expect(offences).toEqual([]);
  });
});

it('the rule about breaking statements rejects those that remove or require something', () => {
  const breaking = [
    'ALTER TABLE tasks DROP COLUMN type',
    'ALTER TABLE tasks ADD COLUMN a INT NULL, ADD COLUMN b INT NOT NULL',
    'ALTER TABLE tasks MODIFY COLUMN type VARCHAR(10) NOT NULL',
    'ALTER TABLE tasks RENAME COLUMN type TO kind',
    'ALTER TABLE tasks CHANGE COLUMN type kind INT',
    'ALTER TABLE tasks DROP KEY tasks_ready, ADD KEY tasks_soon (ready_at)',
    'DROP TABLE workers',
  ];
  const harmless = [
    'ALTER TABLE tasks ADD COLUMN a INT NULL, ADD COLUMN b INT NOT NULL DEFAULT 0',
    'ALTER TABLE tasks DROP KEY tasks_ready, ADD KEY tasks_ready (ready_at)',
    'CREATE TABLE more (id INT NOT NULL, PRIMARY KEY (id))',
  ];
  expect([...breaking, ...harmless].filter(isBreaking)).toEqual(breaking);
});
