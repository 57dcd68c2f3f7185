import { z } from 'zod';
import { lockOrder } from '../../src/core/transaction/lock-order.js';
import { Database } from '../../src/database/database.js';
import { PipelinedSession, type Sql } from '../../src/database/pipelined-session.js';
import { HexBytes } from '../../src/database/statement-text.js';
import type { TransactionPurpose } from '../../src/telemetry/transaction-kinds.js';

export type LockedTable = (typeof lockOrder)[number];

const isOrdered = (table: string): table is LockedTable => lockOrder.some((name) => name === table);

/** A plain INSERT into these tables adds rows that no other transaction can lock: see {@link lockOrder}. */
const tablesOfNewRows = [
  'joins',
  'operations',
  'schedules',
  'queues',
  'dead_tasks',
  'tasks',
  'finished_tasks',
  'operation_tasks',
];

/** The tables that the order leaves out, each with the reason why its locks close no cycle. */
const unorderedTables: Readonly<Record<string, string>> = {
  audit_log: 'each row is new, and its indexing skips locked rows',
  audit_mentions: 'the lock of the audit entry guards the row',
  audited_tasks: 'the lock of the row in operation_tasks guards the row',
  awaited_endings: 'the lock of the task guards the row',
  deleted_tasks: 'the lock of the task guards the row',
  expiry_checks: 'the lock of the task guards the row',
  failed_attempts: 'the lock of the task guards the row',
  hold_events: 'the lock of the thread guards the row, and a pruning skips locked rows',
  join_tasks: 'each row is new, or its join has ended',
  payloads: 'the lock of the task guards the row',
  task_events: 'the lock of the task guards the row, and a pruning skips locked rows',
  task_logs: 'the lock of the task guards the row',
  thread_holds: 'the lock of the thread guards the row, or that of a queue without live tasks',
  operation_queues: 'the lock of the operation guards the row',
  schedule_runs: 'the lock of the schedule guards the row',
  error_group_changes: 'the lock of the dead task guards the row, and a fold skips locked rows',
  error_group_hours: 'the lock of the fold guards the row',
  error_group_threads: 'the lock of the fold guards the row',
  missing_commits: 'the lock of primary_server guards the row',
  id_spans: 'its transaction locks no other table',
  shard_blocks: 'its transaction locks no other table',
  transaction_marks: 'each row is new, with a random key',
};

interface RecordedStatement {
  readonly text: string;
  /** The ids, keys and names in its parameters. */
  readonly keys: readonly string[];
  /** The current members of the threads that it returned. */
  readonly currentIds: string[];
}

const keysOf = (parameter: unknown): string[] => {
  if (Array.isArray(parameter)) return parameter.flatMap(keysOf);
  if (parameter instanceof HexBytes) return [parameter.digits];
  if (Buffer.isBuffer(parameter)) return [parameter.toString('hex')];
  return String(parameter).match(/\b\w+\b(?!":)/g) ?? [];
};

export const statementOf = (text: string, parameters: readonly unknown[] = []): RecordedStatement => ({
  text: text.replaceAll('`', '').replaceAll(/\s+/g, ' ').trim(),
  keys: keysOf(parameters),
  currentIds: [],
});

const lockingRead = /FOR UPDATE|FOR SHARE|LOCK IN SHARE MODE/;
/** The lock clause of a SELECT does not reach into this subquery. `customers.spec.ts` checks that on each server. */
const plainSubquery = /\(SELECT 1 FROM lanes n FORCE INDEX \(PRIMARY\) WHERE n.queue_id = \? LIMIT 1\)/g;
const lockingInsert = /ON DUPLICATE KEY UPDATE (\w+) = \1$/;

/** The tables whose rows a statement locks. */
export const tablesLockedBy = ({ text }: RecordedStatement): string[] => {
  const [, insertedInto] = /^INSERT INTO (\w+)/.exec(text) ?? [];
  const locksInserted =
    insertedInto !== undefined &&
    (!tablesOfNewRows.includes(insertedInto) || text.includes('ON DUPLICATE KEY UPDATE'));
  const read =
    /^(UPDATE|DELETE)/.test(text) || lockingRead.test(text)
      ? [
          ...text.replaceAll(plainSubquery, '').matchAll(/(?:FROM|JOIN|^UPDATE(?: \/\*.*?\*\/)?) ([a-z_]+)/g),
        ].map(([, table = '']) => table)
      : [];
  return [...(locksInserted ? [insertedInto] : []), ...read];
};

/**
 * The locks of a transaction that break the order. A statement may return to a table that the transaction has locked
 * before: to write, or to lock again by keys that it holds. The lock of a thread counts for its current member.
 */
export const violationsOf = (statements: readonly RecordedStatement[]): string[] => {
  const violations: string[] = [];
  const heldTables = new Set<LockedTable>();
  const heldKeys = new Set<string>();
  for (const statement of statements) {
    const { text, keys, currentIds } = statement;
    const isLock = lockingRead.test(text) || lockingInsert.test(text);
    const isElection = text.includes('tasks_line') && heldTables.has('threads');
    const locksNewRows = isLock && !isElection && !keys.every((key) => heldKeys.has(key));
    const isWaitFree =
      text.endsWith('SKIP LOCKED') ||
      (isLock &&
        /^\(?SELECT /.test(text) &&
        !lockingRead.test(text.replaceAll('FOR UPDATE SKIP LOCKED', '')));
    for (const table of tablesLockedBy(statement)) {
      if (!isOrdered(table)) {
        if (!(table in unorderedTables)) violations.push(`${table} has no place in the order: ${text}`);
        continue;
      }
      const later = lockOrder.slice(lockOrder.indexOf(table) + 1).find((other) => heldTables.has(other));
      if (later !== undefined && !isWaitFree && (locksNewRows || !heldTables.has(table)))
        violations.push(`${table} after ${later}: ${text}`);
      heldTables.add(table);
    }
    // Nobody else sees a new operation, so its creation may write it again.
    if (text.startsWith('INSERT INTO operations ')) heldTables.add('operations');
    // A claim inserts the leases of the tasks that it has locked.
    if (isWaitFree && heldTables.has('tasks')) heldTables.add('leases');
    if (isLock) for (const key of [...keys, ...currentIds]) heldKeys.add(key);
  }
  return violations;
};

interface RecordedTransaction {
  readonly kind: TransactionPurpose['kind'];
  readonly statements: RecordedStatement[];
}

/** A database that records the statements of each transaction, in the order in which they run. */
export class RecordingDatabase extends Database {
  readonly recorded: RecordedTransaction[] = [];

  override write<Result>(
    work: (sql: Sql) => Promise<Result>,
    purpose: TransactionPurpose = { kind: 'other' },
  ): Promise<Result> {
    return super.write((sql) => {
      const statements: RecordedStatement[] = [];
      this.recorded.push({ kind: purpose.kind, statements });
      recordStatements(sql, statements);
      return work(sql);
    }, purpose);
  }
}

const threadRows = z.array(z.object({ front_task_id: z.string() })).catch([]);

/** Records what a session sends: statements that return rows, deferred ones, and those of its repositories. */
const recordStatements = (session: Sql, statements: RecordedStatement[]): void => {
  if (!(session instanceof PipelinedSession)) throw new Error('The session is of another class.');
  const send = session.send.bind(session);
  const defer = session.defer.bind(session);
  session.send = async (statement, parameters) => {
    const recorded = statementOf(statement, parameters);
    statements.push(recorded);
    const response = await send(statement, parameters);
    recorded.currentIds.push(...threadRows.parse(response).map((row) => row.front_task_id));
    return response;
  };
  const changeAtEnd = session.changeAtEnd.bind(session);
  session.changeAtEnd = (statement, parameters) => {
    statements.push(statementOf(statement, parameters));
    return changeAtEnd(statement, parameters);
  };
  session.defer = (statement, parameters) => {
    statements.push(statementOf(statement, parameters));
    defer(statement, parameters);
  };
};
