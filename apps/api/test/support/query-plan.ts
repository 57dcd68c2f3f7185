import { jest } from '@jest/globals';
import { DataSource } from 'typeorm';
import type { Sql } from '../../src/database/pipelined-session.js';
import { payloadOf } from '../../src/store/tasks/payloads.js';

/** A statement as a store function would send it. */
export interface RecordedStatement {
  readonly text: string;
  readonly parameters: readonly unknown[];
}

/** Runs a store function over a connection without rows; returns the statements and finds that it sends. */
export const statementsOf = async (work: (sql: Sql) => unknown): Promise<RecordedStatement[]> => {
  const recorded: RecordedStatement[] = [];
  const record = (text: string, parameters: readonly unknown[] = []): void => {
    recorded.push({ text, parameters });
  };
  const returnNoRows = (text: string, parameters: readonly unknown[] = []): Promise<never[]> => {
    record(text, parameters);
    return Promise.resolve([]);
  };
  const { manager } = new DataSource({ type: 'mysql' });
  jest.spyOn(manager, 'findBy').mockImplementation((_entity, where) => returnNoRows('findBy', [where]));
  await work({
    rows: returnNoRows,
    rowsAtEnd: returnNoRows,
    changeAtEnd: () => Promise.reject(new Error('A session without a marker waits for no commit.')),
    marker: null,
    serverKind: 'mysql',
    change: (text, parameters) => {
      record(text, parameters);
      return Promise.resolve({ affectedRows: 0, insertId: '0' });
    },
    defer: record,
    manager,
  });
  return recorded;
};

/** The plan for one table of a statement. */
export interface PlanStep {
  /** The table's alias. */
  readonly table: string;
  /** Whether it reads every row, or every entry of an index. */
  readonly isFullScan: boolean;
  readonly index: string | null;
}

/** The plan of a statement. */
export interface QueryPlan {
  readonly steps: readonly PlanStep[];
  /** Whether it sorts rows instead of reading them in order. */
  readonly sorts: boolean;
}

/** A row of EXPLAIN; the contents of these columns differ between MySQL and MariaDB. */
export interface ExplainRow {
  readonly select_type: string | null;
  readonly table: string | null;
  readonly type: string | null;
  readonly key: string | null;
  readonly Extra: string | null;
}

const fullScans = new Set(['ALL', 'index']);

/** A derived table: `<derived2>`, or the rows of JSON_TABLE. */
const isDerived = (row: ExplainRow): boolean =>
  row.table?.startsWith('<') === true || row.Extra?.includes('Table function') === true;

/** MySQL lists the target of an INSERT … SELECT as a full scan. */
const isInsertTarget = (row: ExplainRow): boolean => row.select_type === 'INSERT';

/** A loose index scan reads a few entries a group. */
const isSkipped = (row: ExplainRow): boolean => row.Extra?.includes('Using index for group-by') === true;

/** MySQL evaluates a derived table with `LIMIT 1` while it plans, and may then know that a join reads no row. */
const isNeverRead = (row: ExplainRow): boolean => row.Extra === 'Impossible ON condition';

/** Parses the rows of EXPLAIN. Rows without a table need no read. */
export const readPlan = (rows: readonly ExplainRow[]): QueryPlan => ({
  sorts: rows.some((row) => row.Extra?.includes('Using filesort') === true),
  steps: rows.flatMap((row) =>
    row.table === null || isDerived(row) || isInsertTarget(row) || isNeverRead(row)
      ? []
      : [
          {
            table: row.table,
            isFullScan: fullScans.has(row.type ?? 'ALL') && !isSkipped(row),
            index: row.key,
          },
        ],
  ),
});

/**
 * A locking statement reads its derived tables without locks, unless one of them asks for locks itself. The subquery
 * of a payload is no derived table.
 */
const locksDerivedTables = (text: string): boolean =>
  /FOR UPDATE\s*\)/.test(text.replaceAll(payloadOf('t', 'FOR UPDATE'), ''));

/** Reads the plan of a statement from the server, without derived tables that it reads without locks. */
export const explain = async (sql: Sql, { text, parameters }: RecordedStatement): Promise<QueryPlan> => {
  const rows = await sql.rows<ExplainRow>(`EXPLAIN FORMAT=TRADITIONAL ${text}`, parameters);
  return readPlan(rows.filter((row) => row.select_type !== 'DERIVED' || locksDerivedTables(text)));
};

export const countReads = async (sql: Sql): Promise<number> => {
  const rows = await sql.rows<{ Value: string }>(`SHOW SESSION STATUS LIKE 'Handler_read%'`);
  return rows.reduce((sum, { Value }) => sum + Number(Value), 0);
};

/** Runs a statement, rolls it back, and returns the number of rows and index entries that the server read. */
export const countRowsLookedAt = async (
  sql: Sql,
  { text, parameters }: RecordedStatement,
): Promise<number> => {
  await sql.rows('START TRANSACTION');
  const before = await countReads(sql);
  const start = await countReads(sql);
  await sql.rows(text, parameters);
  const end = await countReads(sql);
  await sql.rows('ROLLBACK');
  const readsOfCounting = start - before;
  return end - start - readsOfCounting;
};
