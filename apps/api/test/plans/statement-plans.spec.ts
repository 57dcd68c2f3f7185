// @slow It fills every table with 20,000 rows.
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { BareStore } from '@spool/test-bed/support/bare-store.js';
import { fillTables } from '@spool/test-bed/support/filled-tables.js';
import { threadKeyOf } from '../../src/store/threads/threads.js';
import '@spool/test-bed/support/spool.js';
import { readRecordedSamples } from '@spool/test-bed/support/statement-recorder.js';
import type { Sample } from '@spool/test-bed/support/statement-samples.js';
import { countRowsLookedAt, explain, readPlan, type RecordedStatement } from '../support/query-plan.js';
import { findUnlisted, mayScan, readList, renewList, statementOf, writeList } from './statement-list.js';
import { sampleRareStatements } from './rare-statements.js';
import { readStoreTexts } from './store-texts.js';

const few = 3;
const many = 20_000;
/** Lookups read a row and its index entries for each requested row. */
const rowsLookedAtPerRow = 9;
const rowsLookedAtBeside = 20;

const store = new BareStore();

const threadKeys = Array.from({ length: 200 }, (_, index) => threadKeyOf(0, `thread-${index + few}`));
const groups = Array.from({ length: 40 }, (_, index) => (index + 1).toString(16).padStart(16, '0'));

/** Replaces the keys of the run's threads and error groups by keys that the filled tables have. */
const withExistingKeys = ({ text, parameters }: RecordedStatement): RecordedStatement => {
  let used = 0;
  const next = (keys: readonly string[]): string => keys[(used += 1) % keys.length] ?? '';
  const replace = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(replace);
    if (Buffer.isBuffer(value) && value.length === 16 && (value[0] ?? 0) >= 0x80)
      return Buffer.from(next(threadKeys), 'hex');
    if (Buffer.isBuffer(value) && value.length === 8) return Buffer.from(next(groups), 'hex');
    // A task id of sixteen digits is no group.
    if (typeof value !== 'string' || /^\[[\d,]*\]$/.test(value)) return value;
    return value
      .replaceAll(/\b[89a-f][\da-f]{31}\b/g, () => next(threadKeys))
      .replaceAll(/(?<![\da-f])[\da-f]{16}(?![\da-f])/g, () => next(groups));
  };
  return { text, parameters: parameters.map(replace) };
};

const takesLocks = ({ text }: RecordedStatement): boolean =>
  !/^(SELECT|WITH|\()/.test(text) || /FOR UPDATE|FOR SHARE|LOCK IN SHARE MODE/.test(text);

const sent = [...(await sampleRareStatements()), ...readRecordedSamples()];
if (process.env['SPOOL_RECORD_STATEMENTS'] !== undefined)
  writeList(renewList(readList(), sent, readStoreTexts()));
const listed = readList();
/** Code can join the same texts into a new statement, which only the other tests of this run can show. */
const unlisted = findUnlisted(listed, sent);

const serverKind = process.env['SPOOL_TEST_SERVER'] === 'mysql' ? 'mysql' : 'mariadb';
const startedAtMs = Date.now();
const boundedOf = (samples: readonly Sample[]): RecordedStatement[] =>
  samples
    .filter((sample) => !mayScan(sample))
    .map((sample) => withExistingKeys(statementOf(sample, serverKind, startedAtMs)));
const bounded = boundedOf(listed);

/** One test for each listed statement, and a single test for all others, so that every run has the same tests. */
const testEach = (
  title: string,
  applies: (statement: RecordedStatement) => boolean,
  check: (statement: RecordedStatement) => Promise<void>,
): void => {
  for (const statement of bounded.filter(applies)) it(`${title}: ${statement.text}`, () => check(statement));

  it(`${title}: each statement of this run that the list lacks`, async () => {
    const faults: string[] = [];
    for (const statement of boundedOf(unlisted).filter(applies))
      await check(statement).catch((error) => faults.push(`${statement.text}\n${error.message}`));
    expect(faults).toEqual([]);
  });
};

const countValues = (value: unknown): number => {
  if (Array.isArray(value)) return value.reduce<number>((sum, one) => sum + countValues(one), 0);
  if (typeof value !== 'string' || !value.startsWith('[')) return 1;
  try {
    return (JSON.parse(value) as unknown[]).length;
  } catch {
    // A user's text may begin with a bracket, and a payload is no JSON once its digits were taken for a group.
    return 1;
  }
};

/** The number of rows that a statement requests: its limits, offsets and keys. */
const rowsAskedFor = ({ text, parameters }: RecordedStatement): number => {
  const limits = [...text.matchAll(/(?:LIMIT|OFFSET) (\?|\d+)/g)].map(({ 1: limit, index }) =>
    limit === '?' ? Number(parameters[text.slice(0, index).split('?').length - 1]) : Number(limit),
  );
  const real = limits.filter((limit) => limit < 1_000_000);
  return (
    real.reduce((sum, limit) => sum + limit, 0) +
    parameters.reduce<number>((sum, one) => sum + countValues(one), 0)
  );
};

const planOf = (statement: RecordedStatement) => store.database.read((sql) => explain(sql, statement));

const countRows = async (statement: RecordedStatement): Promise<number> => {
  try {
    return await store.database.read((sql) => countRowsLookedAt(sql, statement));
  } catch (error) {
    // The filled tables already have rows with these keys.
    if (error instanceof Error && error.message.includes('Duplicate entry')) return 0;
    throw error;
  }
};

const expectNoOtherLocks = async (statement: RecordedStatement): Promise<void> => {
  const { steps, sorts } = await planOf(statement);
  expect(sorts).toBe(false);
  expect(steps.filter(({ isFullScan, index }) => isFullScan || index === null)).toEqual([]);
};

const expectFewReads = async (statement: RecordedStatement): Promise<void> => {
  const allowed = rowsLookedAtPerRow * rowsAskedFor(statement) + rowsLookedAtBeside;
  expect(await countRows(statement)).toBeLessThanOrEqual(allowed);
};

describe('The plan of a statement', () => {
  const row = { select_type: 'SIMPLE', table: 't', type: 'eq_ref', key: 'PRIMARY', Extra: null };

  it('excludes tables that are not in the schema', () => {
    const { steps } = readPlan([
      {
        ...row,
        table: 'given',
        type: 'ALL',
        key: null,
        Extra: 'Table function: json_table; Using temporary',
      },
      { ...row, table: '<derived2>', type: 'ALL', key: null },
      { ...row, table: null, type: null, key: null, Extra: 'no matching row in const table' },
      { ...row, select_type: 'INSERT', table: 'dead_tasks', type: 'ALL', key: null },
      row,
    ]);
    expect(steps).toEqual([{ table: 't', isFullScan: false, index: 'PRIMARY' }]);
  });

  it('shows a full scan of a table and of an index, but not a loose index scan', () => {
    const scans = readPlan([
      { ...row, type: 'ALL', key: null },
      { ...row, type: 'index', key: 'tasks_ready', Extra: 'Using index' },
      { ...row, type: 'range', key: 'tasks_ready', Extra: 'Using where; Using index for group-by' },
    ]).steps.map(({ isFullScan }) => isFullScan);
    expect(scans).toEqual([true, true, false]);
  });

  it('shows a sort on any row', () => {
    expect(readPlan([{ ...row, Extra: 'Using where; Using filesort' }, row]).sorts).toBe(true);
    expect(readPlan([row]).sorts).toBe(false);
  });
});

describe.each([0, few, many])('with %d rows in each table', (rows) => {
  beforeAll(async () => {
    await store.start();
    await fillTables(store, rows);
  });

  afterAll(() => store.close());

  testEach('locks no other rows', takesLocks, expectNoOtherLocks);

  if (rows === many) {
    testEach('reads few rows', () => true, expectFewReads);

    it('counts every row that a search without an index reads', async () => {
      const statement = { text: 'SELECT t.id FROM tasks t WHERE t.payload_bytes = ?', parameters: [0] };
      expect(await countRows(statement)).toBeGreaterThanOrEqual(many);
    });
  }

  it('shows a lock without a forced index as a full scan in a small table', async () => {
    const ids = Array.from({ length: 200 }, (_, index) => index + 1);
    const plan = await planOf({
      text: `SELECT t.id FROM tasks t WHERE t.id IN (?) FOR UPDATE`,
      parameters: [ids],
    });
    expect(plan.steps.some(({ isFullScan }) => isFullScan)).toBe(rows <= few);
  });

  it('shows a search without an index and an order without one', async () => {
    const text = `SELECT t.id FROM tasks t WHERE t.payload LIKE ? ORDER BY t.payload_bytes LIMIT 20`;
    const plan = await planOf({ text, parameters: ['%plain%'] });
    expect(plan).toEqual({ sorts: true, steps: [{ table: 't', isFullScan: true, index: null }] });
  });
});

it('a parameter that only looks like a list requests one row', () => {
  const parameters = ['[1.5,9007199254740993]', '[urgent] Call back', '[1,2,3]'];
  expect(rowsAskedFor(withExistingKeys({ text: 'INSERT INTO tasks VALUES ?', parameters }))).toBe(5);
});
