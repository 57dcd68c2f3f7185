import { expect, it } from '@jest/globals';
import { toOceanBase } from './oceanbase-dialect.js';

it.each([
  [
    'SELECT /* any order */ id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) FOR UPDATE',
    'SELECT /*+ USE_DAS(tasks) */ /* any order */ id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) FOR UPDATE',
  ],
  [
    '\n  UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.attempt = 1',
    '\n  UPDATE /*+ USE_DAS(t) */ /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.attempt = 1',
  ],
  [
    'DELETE /* any order */ t FROM (SELECT * FROM JSON_TABLE(?)) j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON TRUE',
    'DELETE /*+ USE_DAS(t) USE_NL(t) ORDERED */ /* any order */ t FROM (SELECT /*+ USE_DAS(t) USE_NL(t) ORDERED */ * FROM JSON_TABLE(?)) j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON TRUE',
  ],
  [
    'SELECT t.id FROM leases l STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id',
    'SELECT /*+ USE_NL(t) ORDERED */ t.id FROM leases l STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id',
  ],
  [
    'SELECT 1 FROM tasks t LEFT JOIN (\nSELECT id FROM (SELECT 1 AS id) l) h\n ON h.id = t.id',
    'SELECT /*+ USE_HASH(h) */ 1 FROM tasks t LEFT JOIN (\nSELECT /*+ USE_HASH(h) */ id FROM (SELECT /*+ USE_HASH(h) */ 1 AS id) l) h\n ON h.id = t.id',
  ],
  ['SELECT NOW(3) + INTERVAL ? MICROSECOND', 'SELECT NOW(3) + INTERVAL ? * 0.000001 SECOND'],
  ['a TEXT CHARACTER SET ascii COLLATE ascii_bin', 'a TEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin'],
])('translates %j for OceanBase', (statement, translated) => {
  expect(toOceanBase(statement)).toBe(translated);
});

it.each([
  'INSERT INTO counters (live) VALUES ? ON DUPLICATE KEY UPDATE live = live + 1',
  'SELECT id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?)',
  'SELECT id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) ORDER BY id',
  'SELECT 1 FROM tasks t FORCE INDEX (PRIMARY) JOIN dead_tasks d ON d.id = t.id',
  'SELECT 1 FROM tasks t FORCE INDEX (PRIMARY) WHERE NOT EXISTS (SELECT 1 FROM dead_tasks d WHERE d.id = t.id)',
])('leaves %j as it is', (statement) => {
  expect(toOceanBase(statement)).toBe(statement);
});

it('turns off cost-based rewrites in a union of five branches, but not of four', () => {
  const union = (branches, hint = '') =>
    Array(branches).fill(`(SELECT ${hint}id FROM tasks LIMIT 1)`).join(' UNION ALL ');
  expect(toOceanBase(union(4))).toBe(union(4));
  expect(toOceanBase(union(5))).toBe(union(5, '/*+ NO_COST_BASED_QUERY_TRANSFORMATION */ '));
});
