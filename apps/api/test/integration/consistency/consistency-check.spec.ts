// @slow It has many cases on a real database.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import {
  checkConsistency,
  findPage,
  runCheck,
  walks,
} from '../../../src/store/consistency/consistency-check.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { countRowsLookedAt, statementsOf } from '../../support/query-plan.js';

type Name = 'first' | 'second' | 'head' | 'behind' | 'free' | 'done';

const store = setUpStore();
let ids: Record<Name, string>;

const withIds = (text: string): string =>
  text.replaceAll(/:(first|second|head|behind|free|done)\b/g, (_, name: Name) => ids[name]);

/** Thread `a` has its first member in progress, thread `b` a head and a member behind it. */
beforeEach(async () => {
  await store.empty();
  const [done = ''] = await store.enqueue([{}]);
  await store.take(1);
  await store.complete([done]);
  const [first = '', second = ''] = await store.enqueue([{ thread: 'a' }, { thread: 'a' }]);
  await store.take(1);
  const [head = '', behind = '', free = ''] = await store.enqueue([{ thread: 'b' }, { thread: 'b' }, {}]);
  ids = { done, first, second, head, behind, free };
});

/** Each contradiction that a change by hand can cause, with one of its findings. */
const rowCorruptions: readonly (readonly [what: string, statement: string, finding: RegExp])[] = [
  [
    'the history of a task that is gone',
    `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
       VALUES (999, 1, 1, 0, 'worker', NOW(3), NOW(3), 'refused')`,
    /^The history remains of task 999, which is gone\.$/,
  ],
  [
    'a lease whose task is gone',
    'DELETE FROM tasks WHERE id = :first',
    /^The lease with token \d+ holds task :first, which is not live\.$/,
  ],
  [
    'a lease in a slot that is not its thread’s',
    `UPDATE leases SET slot = UNHEX('80000000000000000000000000000001') WHERE task_id = :first`,
    /^The lease of task :first is in slot 80000000000000000000000000000001, which is not that of its thread or its own\.$/,
  ],
  [
    'a lease that names another queue than its task',
    'UPDATE leases SET queue_id = 77 WHERE task_id = :first',
    /^The lease of task :first names queue 77, but the task is in queue \d+\.$/,
  ],
  [
    'two leases for one task',
    `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
       SELECT UNHEX('80000000000000000000000000000002'), task_id, queue_id, worker_id, started_at, expires_at
       FROM leases WHERE task_id = :first`,
    /^There are 2 leases for task :first\.$/,
  ],
  [
    'two members of a thread in progress',
    `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
       SELECT UNHEX('80000000000000000000000000000003'), :second, queue_id, worker_id, started_at, expires_at
       FROM leases WHERE task_id = :first`,
    /^There are 2 members of thread [0-9A-F]{32} in progress\.$/,
  ],
  [
    'a task that is offered while it is in progress',
    'UPDATE tasks SET ready_at = scheduled_at WHERE id = :first',
    /^In progress, yet offered for dequeue: task :first\.$/,
  ],
  [
    'a task that is offered behind a lease',
    'UPDATE tasks SET ready_at = scheduled_at WHERE id = :second',
    /^Offered for dequeue behind task :first, which is in progress: task :second\.$/,
  ],
  [
    'a head that is not offered',
    'UPDATE tasks SET ready_at = NULL WHERE id = :head',
    /^Nobody runs in thread [0-9A-F]{32}, but its head, task :head, is not offered\.$/,
  ],
  [
    'a task in progress whose lease is gone',
    'DELETE FROM leases WHERE task_id = :first',
    /^Nobody runs in thread [0-9A-F]{32}, but its head, task :first, is not offered\.$/,
  ],
  [
    'a second candidate in a thread',
    'UPDATE tasks SET ready_at = scheduled_at WHERE id = :behind',
    /^Offered for dequeue, but not the head of thread [0-9A-F]{32}: task :behind\.$/,
  ],
  [
    'a task without a thread that nobody offers',
    'UPDATE tasks SET ready_at = NULL WHERE id = :free',
    /^Without a thread, in nobody's hands, and not offered: task :free\.$/,
  ],
  [
    'a task that is offered before its time',
    'UPDATE tasks SET scheduled_at = ready_at + INTERVAL 1 HOUR WHERE id = :free',
    /^Offered before its time: task :free\.$/,
  ],
  [
    'a thread without members',
    'DELETE FROM tasks WHERE id IN (:head, :behind)',
    /^Without a member: thread [0-9A-F]{32}\.$/,
  ],
  [
    'members without their thread',
    'DELETE FROM threads WHERE front_task_id = :head',
    /^Without a row, but with members: thread [0-9A-F]{32}\.$/,
  ],
  [
    'a thread whose row names another front',
    'UPDATE threads SET front_task_id = :behind WHERE front_task_id = :head',
    /^The front of thread [0-9A-F]{32} is task :head, but its row names :behind\.$/,
  ],
  [
    'a head that is not the earliest, compared as numbers',
    'UPDATE tasks SET scheduled_at = scheduled_at - INTERVAL 1 SECOND WHERE id = :behind',
    /^The front of thread [0-9A-F]{32} is task :behind, but its row names :head\.$/,
  ],
  [
    'a thread whose size is wrong',
    'UPDATE threads SET size = 5 WHERE front_task_id = :head',
    /^There are 2 members of thread [0-9A-F]{32}, but its row says 5\.$/,
  ],
  [
    'a thread whose key is not made from its id',
    `UPDATE threads SET thread_id = 'another' WHERE front_task_id = :head`,
    /^The key is not made from scope and id: thread [0-9A-F]{32}\.$/,
  ],
  [
    'a member that carries another id than its thread',
    `UPDATE tasks SET thread_id = 'another' WHERE id = :behind`,
    /^Another thread id than that of thread [0-9A-F]{32} is on task :behind\.$/,
  ],
  [
    'a thread id without a thread',
    `UPDATE tasks SET thread_id = 'another' WHERE id = :free`,
    /^A thread id without a thread, or the reverse, is on task :free\.$/,
  ],
  [
    'a task in progress that was never attempted',
    'UPDATE tasks SET attempt = 0 WHERE id = :first',
    /^In progress without an attempt: task :first\.$/,
  ],
  [
    'more attempts than allowed',
    'UPDATE tasks SET attempt = 6 WHERE id = :first',
    /^More attempts than allowed: task :first\.$/,
  ],
  [
    'an enqueued task with no attempt left',
    'UPDATE tasks SET attempt = 5 WHERE id = :head',
    /^Enqueued, with no attempt left: task :head\.$/,
  ],
  [
    'a task whose queue is gone',
    'UPDATE tasks SET queue_id = 77 WHERE id = :free',
    /^Of a queue that does not exist: task :free\.$/,
  ],
  [
    'a task that is live and dead',
    `INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         died_at, error_message)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         NOW(3), 'broken' FROM tasks WHERE id = :free`,
    /^Both live and dead: task :free\.$/,
  ],
  [
    'a task that is live and finished',
    `INSERT INTO finished_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload,
         payload_bytes, state, finished_at)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, 2, NOW(3)
       FROM tasks WHERE id = :free`,
    /^Both live and finished: task :free\.$/,
  ],
  [
    'a task that is dead and finished',
    `INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         died_at, error_message)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         NOW(3), 'broken' FROM finished_tasks WHERE id = :done`,
    /^Both dead and finished: task :done\.$/,
  ],
  [
    'live tasks that the counters do not know',
    'DELETE FROM tasks WHERE id = :free',
    /^Queue orders has 4 tasks live, but its counters say 5\.$/,
  ],
  [
    'a group that counts a dead task too many',
    `INSERT INTO error_groups (error_group, queue_id, message, dead, threads, first_seen_at, last_seen_at, sample_task_id)
       VALUES (UNHEX('0123456789abcdef'), 1, 'broken', 1, 1, NOW(3), NOW(3), 1)`,
    /^Group 0123456789ABCDEF has 0 dead tasks in 0 threads, but counts 1 in 1\.$/,
  ],
  [
    'leases that the counters do not know',
    'UPDATE counters SET in_progress = in_progress + 2 WHERE in_progress > 0',
    /^Queue orders has 1 tasks in progress, but its counters say 3\.$/,
  ],
  [
    'waiting tasks that the counters do not know',
    'UPDATE counters SET waiting = waiting + 1 WHERE waiting > 0',
    /^Queue orders has 2 tasks waiting, but its counters say 3\.$/,
  ],
  [
    'dead tasks that the counters do not know',
    'UPDATE counters SET dead = dead + 1 WHERE live > 0',
    /^Queue orders has 0 tasks dead, but its counters say 1\.$/,
  ],
  [
    'completed tasks that the counters do not know',
    'DELETE FROM finished_tasks',
    /^Queue orders has 0 tasks completed, but its counters say 1\.$/,
  ],
];

describe('The consistency check', () => {
  it('finds nothing in a sound installation', async () => {
    expect(await checkConsistency(store.database, { acceptedIds: Object.values(ids) })).toEqual([]);
    expect(await checkConsistency(store.database, { rowsAtOnce: 1 })).toEqual([]);
  });

  it.each(rowCorruptions)('reports %s', async (_, statement, finding) => {
    expect(await store.byHand(withIds(statement))).toBeGreaterThan(0);
    const found = await checkConsistency(store.database);
    expect(found).toContainEqual(expect.stringMatching(withIds(finding.source)));
    expect(await checkConsistency(store.database, { rowsAtOnce: 1 })).toEqual(found);
  });

  it('reports a key whose top bit is that of a task’s own lease key', async () => {
    const key = threadKeyOf(0, 'b');
    await store.byHand('UPDATE threads SET thread_key = UNHEX(?) WHERE front_task_id = ?', [
      `0${key.slice(1)}`,
      ids.head,
    ]);
    expect(await checkConsistency(store.database)).toContainEqual(
      expect.stringMatching(/^The key is not made from scope and id/),
    );
  });

  it('reports an accepted task that is in no table', async () => {
    expect(await checkConsistency(store.database, { acceptedIds: [ids.free, '999'] })).toEqual([
      'Accepted, and nowhere to be found: task 999.',
    ]);
  });

  it('reports a deleted task that is live, and none that is in no table', async () => {
    await store.settle([{ kind: 'deleted', id: ids.free, event: null }]);
    const acceptedIds = [ids.free, ids.head];
    expect(await checkConsistency(store.database, { acceptedIds, deletedIds: [ids.free] })).toEqual([]);
    expect(await checkConsistency(store.database, { acceptedIds, deletedIds: acceptedIds })).toEqual([
      `Deleted, and yet live: task ${ids.head}.`,
    ]);
  });
});

const covered = (
  outcome: number,
  given: { taskId?: string; newId?: string; place?: number; groups?: string } = {},
): string => {
  const { taskId = '901', newId = '902', place = 1, groups = `UNHEX('0000000000000001'), NULL` } = given;
  return `INSERT INTO operation_tasks (operation_id, place, task_id, queue_id, died_at, outcome, new_id, error_group, new_group)
    VALUES (7, ${place}, ${taskId}, 1, NOW(3), ${outcome}, ${newId}, ${groups})`;
};
const deadCopy = (id: string): string => `
  INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, died_at, error_message)
  SELECT ${id}, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, NOW(3), 'broken' FROM tasks WHERE id = :free`;
const finishedCopy = (id: string, state: number, successor = 'NULL'): string => `
  INSERT INTO finished_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, state, finished_at, successor_id)
  SELECT ${id}, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, ${state}, NOW(3), ${successor} FROM tasks WHERE id = :free`;

/** Rows of operation 7 that contradict others, with one of their findings. */
const operationCorruptions: readonly (readonly [what: string, statements: string[], finding: string])[] = [
  [
    'an awaited restart that is in no table',
    [covered(2)],
    'Restarted and awaited, but not live: task 901 of operation 7.',
  ],
  [
    'a live task that is another’s restart',
    [covered(2, { newId: ':free' })],
    'Restarted and awaited, but not live: task 901 of operation 7.',
  ],
  [
    'a restart that has ended and is live',
    [covered(3, { newId: ':free' })],
    'Said to have ended, but its restart is live: task 901 of operation 7.',
  ],
  [
    'a restart that passed and is dead',
    [covered(3), deadCopy('902')],
    'Said to have passed, but its restart is dead: task 901 of operation 7.',
  ],
  [
    'a restart that failed again and completed',
    [covered(4), finishedCopy('902', 1)],
    'Said to have failed again, but its restart completed: task 901 of operation 7.',
  ],
  [
    'a restarted task that is dead',
    [covered(3), deadCopy('901')],
    'Restarted, and dead all the same: task 901 of operation 7.',
  ],
  [
    'a deleted task that is dead',
    [covered(6), deadCopy('901')],
    'Deleted, and dead all the same: task 901 of operation 7.',
  ],
  [
    'an undone restart whose record is kept',
    [covered(8), finishedCopy('901', 2, '902')],
    'Undone, and its restart is kept: task 901 of operation 7.',
  ],
  [
    'a task that is restarted twice',
    [covered(3), covered(3, { newId: '903', place: 2 })],
    'Restarted 2 times by operations: task 901.',
  ],
  [
    'a task of an operation that is not there',
    [covered(1), 'DELETE FROM operations WHERE id = 7'],
    'Of an operation that does not exist: task 901 of operation 7.',
  ],
  [
    'a total that is not that of the tasks',
    [covered(1), covered(1, { taskId: '904', place: 2 })],
    'Operation 7 says total 1, but its tasks say 2.',
  ],
  ['a done task that is not counted', [covered(6)], 'Operation 7 says done 0, but its tasks say 1.'],
  ['a failed task that is not counted', [covered(7)], 'Operation 7 says failed 0, but its tasks say 1.'],
  ['an undone task that is not counted', [covered(8)], 'Operation 7 says undone 0, but its tasks say 1.'],
  ['an end that is not counted', [covered(3)], 'Operation 7 counts 0 of kind 1, but its tasks say 1.'],
  [
    'an end by an error that is counted as another',
    [
      covered(4, { groups: `UNHEX('0000000000000001'), UNHEX('0000000000000002')` }),
      `INSERT INTO operation_counts (operation_id, kind, error_group, slot, count, sample_id)
      VALUES (7, 2, UNHEX('0000000000000002'), 0, 1, 902)`,
    ],
    'Operation 7 counts 0 of kind 3, but its tasks say 1.',
  ],
];

describe('The consistency check of operations', () => {
  beforeEach(async () => {
    await store.byHand(`
    INSERT INTO operations (id, action, state, attention, filter, created_by, is_past_canary, total, done, failed, undone,
      paced_until_us, created_at)
    VALUES (7, 'restart', 'running', 2, '{}', 'key:1', 0, 1, 0, 0, 0, 0, NOW(3))`);
  });

  it('finds nothing for a pending task', async () => {
    await store.byHand(covered(1));
    expect(await checkConsistency(store.database)).toEqual([]);
  });

  it.each(operationCorruptions)('reports %s', async (_, statements, finding) => {
    for (const statement of statements) expect(await store.byHand(withIds(statement))).toBe(1);
    expect(await checkConsistency(store.database)).toContain(finding);
  });
});

describe('The consistency check of many rows', () => {
  const many = 5_000;
  const ofEachKind = 20;
  const rowsAtOnce = 100;
  const readsARow = 15;

  beforeEach(async () => {
    const tasks = Array.from({ length: 1_000 }, (_, index) =>
      index % 2 === 0 ? {} : { thread: `thread-${index}` },
    );
    for (let count = 0; count < many; count += tasks.length) await store.enqueue(tasks);
    await readRows(store, 'ANALYZE TABLE tasks, threads');
  });

  it('reports each page and the first findings of each kind, and a page reads in proportion to its rows', async () => {
    await store.byHand('UPDATE tasks SET attempt = max_attempts + 1 WHERE thread_key IS NULL');
    const rows = new Map<string, number>();
    const found = await checkConsistency(store.database, {
      rowsAtOnce,
      onPage: (walk, count) => rows.set(walk, (rows.get(walk) ?? 0) + count),
    });
    expect(found).toHaveLength(ofEachKind);
    expect(rows.get('live tasks')).toBe(many + Object.keys(ids).length - 1);

    for (const walk of walks) {
      const page = await store.database.read((sql) => findPage(sql, walk, walk.start, rowsAtOnce));
      if (page === null) continue;
      for (const check of walk.checks) {
        const statements = await statementsOf((sql) => runCheck(sql, check, page, ofEachKind));
        for (const statement of statements) {
          const count = await store.database.read((sql) => countRowsLookedAt(sql, statement));
          expect(count).toBeLessThanOrEqual(rowsAtOnce * readsARow);
        }
      }
    }
  });
});
