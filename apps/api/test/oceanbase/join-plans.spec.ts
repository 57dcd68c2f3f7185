import { expect, it } from '@jest/globals';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { toOceanBase } from '../../src/database/server/oceanbase-dialect.js';
import { idTable } from '../../src/store/sql/key-lists.js';

const { spool, here } = setUpReplica();

// A full scan looks cheapest while a table is small, and OceanBase keeps that plan when the table grows.
it.each([
  ['a list of ids', idTable.replace('?', "'[1, 2]'"), 'id'],
  ['another table', 'failed_attempts', 'token'],
])('a forced join from %s looks up each row of a small table', async (_, source, column) => {
  await makeDead(here, await here.makeQueue(), repeat(3));
  const statement = toOceanBase(
    `SELECT d.attempt FROM ${source} j STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.${column}`,
  );
  const plan = JSON.stringify(await readRows(spool, `EXPLAIN ${statement}`));
  expect(plan).toContain('NESTED-LOOP JOIN');
  expect(plan).toMatch(/TABLE GET\s*\|d\b/);
});
