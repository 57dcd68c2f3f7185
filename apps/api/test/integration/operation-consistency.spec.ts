import { beforeEach, describe, expect, it } from '@jest/globals';
import '../support/spool.js';
import { checkConsistency } from '../../src/store/consistency-check.js';
import { setUpStore } from '../support/bare-store.js';

/** A covered task in rows of operation 7, and one of the findings about it. */
interface Corruption {
  readonly what: string;
  readonly row: string;
  readonly more?: string;
  readonly finding: string;
}

const row = (
  outcome: number,
  given: { taskId?: string; newId?: string; place?: number; groups?: string } = {},
): string => {
  const { taskId = '901', newId = '902', place = 1, groups = `UNHEX('0000000000000001'), NULL` } = given;
  return `INSERT INTO operation_tasks (operation_id, place, task_id, queue_id, died_at, outcome, new_id, error_group, new_group)
    VALUES (7, ${place}, ${taskId}, 1, NOW(3), ${outcome}, ${newId}, ${groups})`;
};
const deadCopy = (id: string): string => `
  INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, died_at, error_message)
  SELECT ${id}, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, NOW(3), 'broken' FROM tasks WHERE id = :live`;
const finishedCopy = (id: string, state: number, successor = 'NULL'): string => `
  INSERT INTO finished_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, state, finished_at, successor_id)
  SELECT ${id}, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, ${state}, NOW(3), ${successor} FROM tasks WHERE id = :live`;

const corruptions: readonly Corruption[] = [
  {
    what: 'an awaited restart that is in no table',
    row: row(2),
    finding: 'Restarted and awaited, but not live: task 901 of operation 7.',
  },
  {
    what: 'a live task that is another’s restart',
    row: row(2, { newId: ':live' }),
    finding: 'Restarted and awaited, but not live: task 901 of operation 7.',
  },
  {
    what: 'a restart that has ended and is live',
    row: row(3, { newId: ':live' }),
    finding: 'Said to have ended, but its restart is live: task 901 of operation 7.',
  },
  {
    what: 'a restart that passed and is dead',
    row: row(3),
    more: deadCopy('902'),
    finding: 'Said to have passed, but its restart is dead: task 901 of operation 7.',
  },
  {
    what: 'a restart that failed again and completed',
    row: row(4),
    more: finishedCopy('902', 1),
    finding: 'Said to have failed again, but its restart completed: task 901 of operation 7.',
  },
  {
    what: 'a restarted task that is dead',
    row: row(3),
    more: deadCopy('901'),
    finding: 'Restarted, and dead all the same: task 901 of operation 7.',
  },
  {
    what: 'a deleted task that is dead',
    row: row(6),
    more: deadCopy('901'),
    finding: 'Deleted, and dead all the same: task 901 of operation 7.',
  },
  {
    what: 'an undone restart whose record is kept',
    row: row(8),
    more: finishedCopy('901', 2, '902'),
    finding: 'Undone, and its restart is kept: task 901 of operation 7.',
  },
  {
    what: 'a task that is restarted twice',
    row: row(3),
    more: row(3, { newId: '903', place: 2 }),
    finding: 'Restarted 2 times by operations: task 901.',
  },
  {
    what: 'a task of an operation that is not there',
    row: row(1),
    more: 'DELETE FROM operations WHERE id = 7',
    finding: 'Of an operation that does not exist: task 901 of operation 7.',
  },
  {
    what: 'a total that is not that of the tasks',
    row: row(1),
    more: row(1, { taskId: '904', place: 2 }),
    finding: 'Operation 7 says total 1, but its tasks say 2.',
  },
  {
    what: 'a done task that is not counted',
    row: row(6),
    finding: 'Operation 7 says done 0, but its tasks say 1.',
  },
  {
    what: 'a failed task that is not counted',
    row: row(7),
    finding: 'Operation 7 says failed 0, but its tasks say 1.',
  },
  {
    what: 'an undone task that is not counted',
    row: row(8),
    finding: 'Operation 7 says undone 0, but its tasks say 1.',
  },
  {
    what: 'an end that is not counted',
    row: row(3),
    finding: 'Operation 7 counts 0 of kind 1, but its tasks say 1.',
  },
  {
    what: 'an end by an error that is counted as another',
    row: row(4, { groups: `UNHEX('0000000000000001'), UNHEX('0000000000000002')` }),
    more: `INSERT INTO operation_counts (operation_id, kind, error_group, slot, count, sample_id)
      VALUES (7, 2, UNHEX('0000000000000002'), 0, 1, 902)`,
    finding: 'Operation 7 counts 0 of kind 3, but its tasks say 1.',
  },
];

const store = setUpStore();
let live: string;

beforeEach(async () => {
  await store.empty();
  [live = ''] = await store.enqueue([{}]);
  await store.byHand(`
    INSERT INTO operations (id, action, state, attention, filter, created_by, is_past_canary, total, done, failed, undone,
      paced_until_us, created_at)
    VALUES (7, 'restart', 'running', 2, '{}', 'key:1', 0, 1, 0, 0, 0, 0, NOW(3))`);
});

describe('The consistency check of operations', () => {
  it('finds nothing for a pending task', async () => {
    await store.byHand(row(1));
    expect(await checkConsistency(store.database)).toEqual([]);
  });

  it.each(corruptions)('reports $what', async ({ row: covered, more, finding }) => {
    for (const statement of [covered, ...(more === undefined ? [] : [more])])
      expect(await store.byHand(statement.replaceAll(':live', live))).toBe(1);
    expect(await checkConsistency(store.database)).toContain(finding);
  });
});
