import { beforeAll, beforeEach, expect, jest } from '@jest/globals';
import { pino } from 'pino';
import { z } from 'zod';
import type { TaskTransactions } from '../../src/core/task-transactions.js';
import type { Database } from '../../src/database/database.js';
import { ReconcileThreads } from '../../src/jobs/reconcile-threads.js';
import { Metrics } from '../../src/monitoring/metrics.js';
import { setUpStore } from './bare-store.js';
import { expectConsistent } from './consistency.js';

/** A reconciliation of a test's own, with what it counted and logged. */
export interface TestReconciliation {
  /** Looks at the next page. */
  tick(): Promise<number>;
  /** Looks at every row once, where each table fits into a page. */
  pass(): Promise<number>;
  /** How often each kind of repair was counted in the metric. */
  countedKinds(): Promise<Record<string, number>>;
  /** How often each kind of repair was logged at warn level. */
  readonly warnings: Readonly<Record<string, number>>;
  /** The messages of what was logged at error level. */
  readonly failures: readonly string[];
}

const entry = z.object({ level: z.number(), kind: z.string().optional(), msg: z.string() });
/** The walk goes over threads, leases, tasks and counters. */
const ticksAPass = 4;

/** Starts a walk from its beginning. */
export const startReconciliation = (installation: {
  readonly database: Database;
  readonly transactions: TaskTransactions;
}): TestReconciliation => {
  const warnings: Record<string, number> = {};
  const failures: string[] = [];
  const note = (line: string): void => {
    const { level, kind, msg } = entry.parse(JSON.parse(line));
    if (level === pino.levels.values['warn'] && kind !== undefined)
      warnings[kind] = (warnings[kind] ?? 0) + 1;
    else failures.push(msg);
  };
  const logger = pino({ level: 'warn' }, { write: note });
  const metrics = new Metrics();
  const { database, transactions } = installation;
  const job = new ReconcileThreads(database, transactions, logger, metrics);
  return {
    warnings,
    failures,
    tick: () => job.reconcile(),
    pass: async () => {
      let repairs = 0;
      for (let tick = 0; tick < ticksAPass; tick += 1) repairs += await job.reconcile();
      return repairs;
    },
    countedKinds: async () => {
      const metric = await metrics.registry.getSingleMetric('spool_reconciliation_repairs_total')?.get();
      const counted = (metric?.values ?? []).filter(({ value }) => value > 0);
      return Object.fromEntries(counted.map(({ labels, value }) => [String(labels['kind']), value]));
    },
  };
};

/** One store whose rows the tests corrupt. Before each test it has only the queues `orders`, `fair` and `scoped`. */
export const setUpReconciliation = () => {
  jest.setTimeout(60_000);
  const store = setUpStore();
  beforeAll(async () => {
    await store.addQueue('fair', { ordering: 'fair' });
    await store.addQueue('scoped', { threadScope: 'queue' });
  });
  beforeEach(() => store.empty());

  /** Enqueues three members of thread `a`, due one after the other. */
  const enqueueThree = async (): Promise<[string, string, string]> => {
    const [first = '', second = '', third = ''] = await store.enqueue(
      [1, 2, 3].map((scheduledAtMs) => ({ thread: 'a', scheduledAtMs })),
    );
    return [first, second, third];
  };

  /** Runs tasks until none can be dequeued; returns their ids in running order. */
  const drain = async (queueName = 'orders'): Promise<string[]> => {
    const ran: string[] = [];
    for (;;) {
      const taken = (await store.take(1, queueName)).map(({ id }) => id);
      if (taken.length === 0) return ran;
      await store.complete(taken);
      ran.push(...taken);
    }
  };

  /** A pass that repairs exactly this, after which nothing is wrong and a second pass has nothing to do. */
  const expectRepairs = async (kinds: Record<string, number>): Promise<void> => {
    const reconciliation = startReconciliation(store);
    const repairs = await reconciliation.pass();
    expect(await reconciliation.countedKinds()).toEqual(kinds);
    expect(repairs).toBe(Object.values(kinds).reduce((sum, count) => sum + count, 0));
    expect(reconciliation.warnings).toEqual(kinds);
    await expectConsistent(store);
    expect(await reconciliation.pass()).toBe(0);
  };

  return { store, enqueueThree, drain, expectRepairs };
};

/** A change by hand to thread `a` (two members, the first IN_PROGRESS), thread `b` or a task without a thread. */
export interface RowCorruption {
  readonly what: string;
  readonly statements: readonly string[];
  /** One of the findings of the consistency check. */
  readonly finding: RegExp;
}

/** Each contradiction that hands can make. */
export const rowCorruptions: readonly RowCorruption[] = [
  {
    what: 'the history of a task that is gone',
    statements: [
      `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
       VALUES (999, 1, 1, 0, 'worker', NOW(3), NOW(3), 'refused')`,
    ],
    finding: /^The history remains of task 999, which is gone\.$/,
  },
  {
    what: 'a lease whose task is gone',
    statements: ['DELETE FROM tasks WHERE id = :first'],
    finding: /^The lease with token \d+ holds task :first, which is not live\.$/,
  },
  {
    what: 'a lease in a slot that is not its thread’s',
    statements: [`UPDATE leases SET slot = UNHEX('80000000000000000000000000000001') WHERE task_id = :first`],
    finding:
      /^The lease of task :first is in slot 80000000000000000000000000000001, which is not that of its thread or its own\.$/,
  },
  {
    what: 'a lease that names another queue than its task',
    statements: ['UPDATE leases SET queue_id = 77 WHERE task_id = :first'],
    finding: /^The lease of task :first names queue 77, but the task is in queue \d+\.$/,
  },
  {
    what: 'two leases for one task',
    statements: [
      `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
       SELECT UNHEX('80000000000000000000000000000002'), task_id, queue_id, worker_id, started_at, expires_at
       FROM leases WHERE task_id = :first`,
    ],
    finding: /^There are 2 leases for task :first\.$/,
  },
  {
    what: 'two members of a thread in progress',
    statements: [
      `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
       SELECT UNHEX('80000000000000000000000000000003'), :second, queue_id, worker_id, started_at, expires_at
       FROM leases WHERE task_id = :first`,
    ],
    finding: /^There are 2 members of thread [0-9A-F]{32} in progress\.$/,
  },
  {
    what: 'a task that is offered while it is in progress',
    statements: ['UPDATE tasks SET ready_at = scheduled_at WHERE id = :first'],
    finding: /^In progress, yet offered for dequeue: task :first\.$/,
  },
  {
    what: 'a task that is offered behind a lease',
    statements: ['UPDATE tasks SET ready_at = scheduled_at WHERE id = :second'],
    finding: /^Offered for dequeue behind task :first, which is in progress: task :second\.$/,
  },
  {
    what: 'a head that is not offered',
    statements: ['UPDATE tasks SET ready_at = NULL WHERE id = :head'],
    finding: /^Nobody runs in thread [0-9A-F]{32}, but its head, task :head, is not offered\.$/,
  },
  {
    what: 'a task in progress whose lease is gone',
    statements: ['DELETE FROM leases WHERE task_id = :first'],
    finding: /^Nobody runs in thread [0-9A-F]{32}, but its head, task :first, is not offered\.$/,
  },
  {
    what: 'a second candidate in a thread',
    statements: ['UPDATE tasks SET ready_at = scheduled_at WHERE id = :behind'],
    finding: /^Offered for dequeue, but not the head of thread [0-9A-F]{32}: task :behind\.$/,
  },
  {
    what: 'a task without a thread that nobody offers',
    statements: ['UPDATE tasks SET ready_at = NULL WHERE id = :free'],
    finding: /^Without a thread, in nobody's hands, and not offered: task :free\.$/,
  },
  {
    what: 'a task that is offered before its time',
    statements: ['UPDATE tasks SET scheduled_at = ready_at + INTERVAL 1 HOUR WHERE id = :free'],
    finding: /^Offered before its time: task :free\.$/,
  },
  {
    what: 'a thread without members',
    statements: ['DELETE FROM tasks WHERE id IN (:head, :behind)'],
    finding: /^Without a member: thread [0-9A-F]{32}\.$/,
  },
  {
    what: 'members without their thread',
    statements: ['DELETE FROM threads WHERE front_task_id = :head'],
    finding: /^Without a row, but with members: thread [0-9A-F]{32}\.$/,
  },
  {
    what: 'a thread whose row names another front',
    statements: ['UPDATE threads SET front_task_id = :behind WHERE front_task_id = :head'],
    finding: /^The front of thread [0-9A-F]{32} is task :head, but its row names :behind\.$/,
  },
  {
    what: 'a head that is not the earliest, compared as numbers',
    statements: ['UPDATE tasks SET scheduled_at = scheduled_at - INTERVAL 1 SECOND WHERE id = :behind'],
    finding: /^The front of thread [0-9A-F]{32} is task :behind, but its row names :head\.$/,
  },
  {
    what: 'a thread whose size is wrong',
    statements: ['UPDATE threads SET size = 5 WHERE front_task_id = :head'],
    finding: /^There are 2 members of thread [0-9A-F]{32}, but its row says 5\.$/,
  },
  {
    what: 'a thread whose key is not made from its id',
    statements: [`UPDATE threads SET thread_id = 'another' WHERE front_task_id = :head`],
    finding: /^The key is not made from scope and id: thread [0-9A-F]{32}\.$/,
  },
  {
    what: 'a member that carries another id than its thread',
    statements: [`UPDATE tasks SET thread_id = 'another' WHERE id = :behind`],
    finding: /^Another thread id than that of thread [0-9A-F]{32} is on task :behind\.$/,
  },
  {
    what: 'a thread id without a thread',
    statements: [`UPDATE tasks SET thread_id = 'another' WHERE id = :free`],
    finding: /^A thread id without a thread, or the reverse, is on task :free\.$/,
  },
  {
    what: 'a task in progress that was never attempted',
    statements: ['UPDATE tasks SET attempt = 0 WHERE id = :first'],
    finding: /^In progress without an attempt: task :first\.$/,
  },
  {
    what: 'more attempts than allowed',
    statements: ['UPDATE tasks SET attempt = 6 WHERE id = :first'],
    finding: /^More attempts than allowed: task :first\.$/,
  },
  {
    what: 'an enqueued task with no attempt left',
    statements: ['UPDATE tasks SET attempt = 5 WHERE id = :head'],
    finding: /^Enqueued, with no attempt left: task :head\.$/,
  },
  {
    what: 'a task whose queue is gone',
    statements: ['UPDATE tasks SET queue_id = 77 WHERE id = :free'],
    finding: /^Of a queue that does not exist: task :free\.$/,
  },
  {
    what: 'a task that is live and dead',
    statements: [
      `INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         died_at, error_message)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         NOW(3), 'broken' FROM tasks WHERE id = :free`,
    ],
    finding: /^Both live and dead: task :free\.$/,
  },
  {
    what: 'a task that is live and finished',
    statements: [
      `INSERT INTO finished_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload,
         payload_bytes, state, finished_at)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, 2, NOW(3)
       FROM tasks WHERE id = :free`,
    ],
    finding: /^Both live and finished: task :free\.$/,
  },
  {
    what: 'a task that is dead and finished',
    statements: [
      `INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         died_at, error_message)
       SELECT id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes,
         NOW(3), 'broken' FROM finished_tasks WHERE id = :done`,
    ],
    finding: /^Both dead and finished: task :done\.$/,
  },
  {
    what: 'live tasks that the counters do not know',
    statements: ['DELETE FROM tasks WHERE id = :free'],
    finding: /^Queue orders has 4 tasks live, but its counters say 5\.$/,
  },
  {
    what: 'a group that counts a dead task too many',
    statements: [
      `INSERT INTO error_groups (error_group, queue_id, message, dead, threads, first_seen_at, last_seen_at, sample_task_id)
       VALUES (UNHEX('0123456789abcdef'), 1, 'broken', 1, 1, NOW(3), NOW(3), 1)`,
    ],
    finding: /^Group 0123456789ABCDEF has 0 dead tasks in 0 threads, but counts 1 in 1\.$/,
  },
  {
    what: 'leases that the counters do not know',
    statements: ['UPDATE counters SET in_progress = in_progress + 2 WHERE in_progress > 0'],
    finding: /^Queue orders has 1 tasks in progress, but its counters say 3\.$/,
  },
  {
    what: 'waiting tasks that the counters do not know',
    statements: ['UPDATE counters SET waiting = waiting + 1 WHERE waiting > 0'],
    finding: /^Queue orders has 2 tasks waiting, but its counters say 3\.$/,
  },
  {
    what: 'dead tasks that the counters do not know',
    statements: ['UPDATE counters SET dead = dead + 1 WHERE live > 0'],
    finding: /^Queue orders has 0 tasks dead, but its counters say 1\.$/,
  },
  {
    what: 'completed tasks that the counters do not know',
    statements: ['DELETE FROM finished_tasks'],
    finding: /^Queue orders has 0 tasks completed, but its counters say 1\.$/,
  },
];
