import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { queueConfiguration } from '@spool/contracts';
import { findProgram } from '@spool/test-bed/machine.js';
import type { DataSource, QueryRunner } from 'typeorm';
import { leaseKeyOf } from '../../src/store/leases.js';
import { threadKeyOf } from '../../src/store/threads.js';

/** The lease in these rows. */
export const heldLease = { id: '2', leaseToken: '41', threadId: 'blocked' };
/** The dead task in these rows. */
export const deadId = '5';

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
   VALUES (${deadId}, ${carried(heldLease.threadId, 5)}, NOW(3), 'HTTP_503', 'The receiver answered 503', X'0102030405060708', 40)`,
  `INSERT INTO finished_tasks (id, ${carriedColumns}, state, finished_at, result, worker_id, started_at, settled_token,
     successor_id, error_type, error_message)
   VALUES (6, ${carried('retried', 1)}, 1, NOW(3), '"done"', 'worker-1', ${time}, 38, NULL, NULL, NULL),
   (7, ${carried(null, 5)}, 2, NOW(3), NULL, NULL, NULL, 39, 8, 'HTTP_503', 'The receiver answered 503')`,
  `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
   VALUES (4, 1, 37, 1, 'worker-2', ${time}, ${time}, 'The lease lapsed.'),
   (${deadId}, 5, 40, 0, 'worker-2', ${time}, ${time}, 'The receiver answered 503')`,
  `INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at) VALUES (1, 'once', 1, NOW(3) + INTERVAL 1 DAY)`,
  `INSERT INTO transaction_marks (mark, made_at) VALUES (X'000102030405060708090A0B0C0D0E0F', NOW(3))`,
  `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES (1, 0, 5, 1, 1, 1, 1)`,
  `INSERT INTO workers (worker_id, queue_id, last_call_at) VALUES ('worker-1', 1, NOW(3))`,
];

/** Fills a database of the first migration alone with rows of each kind. */
export const fillFirstSchema = async (dataSource: DataSource): Promise<void> => {
  for (const statement of statements) await dataSource.query(statement);
};

const tablesOfFirstSchema = statements.map((statement) => /INSERT INTO (\w+)/.exec(statement)?.[1] ?? '');
/** A scheduled job writes this column again. */
const isGivenAnew = (column: string): boolean => column === 'error_group';

/** The columns of the first schema; call it right after the first migration. */
export const readFirstColumns = async (dataSource: DataSource): Promise<ReadonlyMap<string, string[]>> => {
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
export const readRows = async (
  dataSource: DataSource,
  columns: ReadonlyMap<string, string[]>,
): Promise<Record<string, unknown>> => {
  const rows: Record<string, unknown> = {};
  for (const [table, names] of columns)
    rows[table] = await dataSource.query(`SELECT ${names.join(', ')} FROM ${table} ORDER BY 1, 2`);
  return rows;
};

const packages = ['mariadb-client'];

const connectionOptions = (databaseUrl: string): string[] => {
  const { hostname, port, username, pathname } = new URL(databaseUrl);
  return [`--host=${hostname}`, `--port=${port}`, `--user=${username}`, pathname.slice(1)];
};

/** Runs a database client with a file as its input or output; throws its error output when it fails. */
const runClient = async (
  name: string,
  options: readonly string[],
  file: { readonly path: string; readonly flags: 'r' | 'w' },
): Promise<void> => {
  const program = await findProgram({ name, packages });
  const handle = await open(file.path, file.flags);
  try {
    const child = spawn(program.path, ['--no-defaults', ...options], {
      env: program.environment,
      stdio: file.flags === 'r' ? [handle.fd, 'ignore', 'pipe'] : ['ignore', handle.fd, 'pipe'],
    });
    let output = '';
    child.stderr?.on('data', (chunk: Buffer) => (output += chunk.toString('utf8')));
    const [code]: unknown[] = await once(child, 'close');
    if (code !== 0) throw new Error(`${name} ended with ${String(code)}:\n${output}`);
  } finally {
    await handle.close();
  }
};

/** Dumps a database under load, as in docs/operations.md. */
export const dumpDatabase = (databaseUrl: string, path: string): Promise<void> =>
  runClient('mariadb-dump', ['--single-transaction', '--quick', ...connectionOptions(databaseUrl)], {
    path,
    flags: 'w',
  });

/** Restores a dump into an empty database. */
export const restoreDatabase = (databaseUrl: string, path: string): Promise<void> =>
  runClient('mariadb', connectionOptions(databaseUrl), { path, flags: 'r' });

const breakingPatterns = [
  /\bDROP\s+(TABLE|COLUMN|PRIMARY)\b/i,
  /\bRENAME\b/i,
  /\bCHANGE\s+(COLUMN\s+)?\w+\s+\w+/i,
  /\bMODIFY\s+(COLUMN\s+)?\w+\s[^,]*\bNOT\s+NULL\b/i,
];
const addsColumn = /\bADD\s+COLUMN\s+[^,]*?\bNOT\s+NULL\b(?<rest>[^,]*)/gi;
const dropsKey = /\bDROP\s+(?:KEY|INDEX)\s+(?<name>\w+)/gi;

/** Whether a statement removes a table, column or key of the previous version, or requires a value that it does not insert. */
export const isBreaking = (statement: string): boolean =>
  breakingPatterns.some((pattern) => pattern.test(statement)) ||
  [...statement.matchAll(addsColumn)].some(
    ({ groups }) => !/DEFAULT|AUTO_INCREMENT/i.test(groups?.['rest'] ?? ''),
  ) ||
  [...statement.matchAll(dropsKey)].some(
    ({ groups }) => !new RegExp(`ADD\\s+(KEY|INDEX)\\s+${groups?.['name'] ?? ''}\\b`, 'i').test(statement),
  );

/** Whether a statement makes replicas of older versions stop serving. */
export const raisesFloor = (statement: string): boolean => /^\s*UPDATE\s+schema_floor\b/i.test(statement);

/** The error that interrupts a migration. */
export class Interruption extends Error {}

/** A query runner that reports its statements and fails after a number of them. */
export const watchedRunner = (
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
