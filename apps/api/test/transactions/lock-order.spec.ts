import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  dequeueRequest,
  exchangeRequest,
  newTask,
  newTaskBatch,
  type NewTaskInput,
  operationRequest,
  queueConfiguration,
  restartRequest,
  scheduleConfiguration,
} from '@spool/contracts';
import { pino } from 'pino';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { changeTasks } from '../../src/core/change/change-tasks.js';
import { deleteDeadTasks } from '../../src/core/change/delete.js';
import { failedOutcome } from '../../src/core/change/failure.js';
import { repair } from '../../src/core/change/repair.js';
import { WorkerCalls } from '../../src/core/claim/worker-calls.js';
import { RefusedLeases } from '../../src/core/claim/refused-leases.js';
import { LongPollQueues } from '../../src/core/long-poll/long-poll-queues.js';
import { ErrorGroupFolding } from '../../src/core/error-groups.js';
import { loadLockedTasks } from '../../src/core/change/locked-tasks.js';
import { Notifier } from '../../src/core/transaction/notifier.js';
import { QueueStatsRecorder } from '../../src/core/statistics/stats-recorder.js';
import { TaskTransactions } from '../../src/core/transaction/task-transactions.js';
import { DeadTasksService } from '../../src/features/dead-tasks/dead-tasks.service.js';
import { ErrorGroupsService } from '../../src/features/dead-tasks/error-groups.service.js';
import { DequeueService } from '../../src/features/leases/dequeue.service.js';
import { ExchangeService } from '../../src/features/leases/exchange.service.js';
import { KeepaliveService } from '../../src/features/leases/keepalive.service.js';
import { SettleService } from '../../src/features/leases/settle.service.js';
import { stepOperation } from '../../src/features/operations/operation-steps.js';
import { OperationsService } from '../../src/features/operations/operations.service.js';
import { QueueCountsService } from '../../src/features/queues/queue-counts.service.js';
import { QueuesService } from '../../src/features/queues/queues.service.js';
import { PruneFinished } from '../../src/features/retention/prune.job.js';
import { RunSchedules } from '../../src/features/schedules/run-schedules.job.js';
import { ScheduleRunsService } from '../../src/features/schedules/schedule-runs.service.js';
import { SchedulesService } from '../../src/features/schedules/schedules.service.js';
import { EnqueueService } from '../../src/features/tasks/enqueue.service.js';
import { TaskLogsService } from '../../src/features/tasks/task-logs.service.js';
import { TasksService } from '../../src/features/tasks/tasks.service.js';
import { ThreadHoldsService } from '../../src/features/threads/thread-holds.service.js';
import { Redaction } from '../../src/http/redaction.js';
import { Cursors } from '../../src/shared/cursor.js';
import { Shutdown } from '../../src/shared/shutdown.js';
import { lockDead } from '../../src/store/dead-tasks/dead-tasks.js';
import { storeLapses } from '../../src/store/claim/suspects.js';
import { threadKeyOf } from '../../src/store/threads/threads.js';
import { WorkersSeen } from '../../src/store/leases/workers.js';
import { Metrics } from '../../src/telemetry/metrics.js';
import { transactionKinds, type TransactionPurpose } from '../../src/telemetry/transaction-kinds.js';
import { testAuditContext } from '../support/test-caller.js';
import { CloseJoins } from '../../src/features/joins/close-joins.job.js';
import { ExpireTasks } from '../../src/features/tasks/expire-tasks.job.js';
import {
  type LockedTable,
  RecordingDatabase,
  statementOf,
  tablesLockedBy,
  violationsOf,
} from '../support/recorded-locks.js';

const store = setUpStore();

const connect = (database: RecordingDatabase) => {
  const notifier = new Notifier();
  const logger = pino({ level: 'silent' });
  const metrics = new Metrics();
  const transactions = new TaskTransactions(database, notifier, new QueueStatsRecorder(database));
  const workers = new WorkersSeen(database);
  const cursors = new Cursors(Buffer.alloc(32));
  const refusedLeases = new RefusedLeases(transactions, logger, metrics);
  const calls = new WorkerCalls(transactions, workers, refusedLeases);
  const longPolls = new LongPollQueues(database, transactions, notifier, calls, metrics);
  const dequeues = new DequeueService(transactions, longPolls, new Shutdown());
  return {
    database,
    transactions,
    dequeues,
    enqueues: new EnqueueService(transactions, new QueueStatsRecorder(database), longPolls),
    settling: new SettleService(calls),
    keepalives: new KeepaliveService(database),
    exchanges: new ExchangeService(transactions, dequeues, calls),
    tasks: new TasksService(database, transactions, workers, cursors),
    holds: new ThreadHoldsService(database, transactions, cursors),
    deadTasks: new DeadTasksService(transactions, new Redaction([]), cursors),
    operations: new OperationsService(database, notifier, cursors, new Redaction([])),
    schedules: new SchedulesService(database, cursors, new Redaction([])),
    scheduleRuns: new ScheduleRunsService(database, transactions, cursors),
    runSchedules: new RunSchedules(database, transactions, logger),
    closeJoins: new CloseJoins(database, transactions, logger, metrics),
    expireTasks: new ExpireTasks(database, transactions, logger, metrics),
    prune: new PruneFinished(database, transactions, notifier),
    queues: new QueuesService(database, new QueueCountsService(database), notifier, cursors),
    logs: new TaskLogsService(database, transactions),
    groups: new ErrorGroupsService(database, new ErrorGroupFolding(database), cursors),
  };
};

const audit = testAuditContext();
const claimantOf = (disconnected = new AbortController().signal) => ({
  audit,
  disconnected,
  isStillKnown: () => Promise.resolve(true),
});

let recording: RecordingDatabase;
let service: ReturnType<typeof connect>;

beforeAll(async () => {
  recording = new RecordingDatabase(store.database.dataSource);
  await store.addQueue('copies');
  await store.addQueue('guarded', { breaker: {} });
  await store.addQueue('ledger', { onDeath: 'hold' });
  await store.addQueue('limited', { inheritPriority: true, limits: { perKey: { maxInProgress: 1 } } });
  await store.addQueue('forwarding', { deadLetter: { mode: 'forward', queue: 'copies' } });
  await store.addQueue('brief', { retention: { completedMs: 1, deadMs: 1 } });
});

beforeEach(async () => {
  await store.empty();
  recording.recorded.length = 0;
  service = connect(recording);
});

const enqueue = async (tasks: readonly Partial<NewTaskInput>[], queue = 'orders'): Promise<string[]> => {
  const given = tasks.map((task) => newTask.parse({ payload: null, ...task }));
  return (await service.enqueues.enqueue(queue, given, audit)).map(({ id }) => id);
};

const dequeue = (max: number, queue = 'orders') =>
  service.dequeues.dequeue(queue, dequeueRequest.parse({ workerId: 'worker', max }), claimantOf());

const failForGood = async (max: number, queue = 'orders') => {
  const held = await dequeue(max, queue);
  const items = held.map(({ id, leaseToken }) => {
    return { id, leaseToken, error: { message: 'broken' }, retryable: false };
  });
  await service.settling.fail(items, audit);
};

const dieInThread = async (count: number): Promise<string[]> => {
  const ids: string[] = [];
  for (let index = 0; index < count; index += 1) {
    ids.push(...(await enqueue([{ threadId: 'dead' }])));
    await failForGood(1);
  }
  return ids;
};

const beginOperation = (action: 'restart' | 'delete', ids: readonly string[]) =>
  service.operations.create(
    operationRequest.parse({ action, filter: { ids: [...ids] } }),
    audit,
    service.database,
  );

const step = (operationId: string) =>
  service.transactions.run({ kind: 'operation' }, (transaction) =>
    stepOperation(transaction, operationId, 100),
  );

const doAndUndo = async (request: object): Promise<void> => {
  const { id, total } = await service.operations.create(
    operationRequest.parse(request),
    audit,
    service.database,
  );
  expect(await step(id)).toEqual({ done: total, failed: 0 });
  await service.operations.command({ id, command: 'undo' }, audit);
  expect(await step(id)).toEqual({ undone: total });
};

const restart = (ids: readonly string[]) =>
  service.deadTasks.restart(restartRequest.parse({ ids: [...ids] }), audit);

/** Work that runs each transition, by the kind of its transaction, with the tables that it must at least lock. */
const transitions: Record<TransactionPurpose['kind'], readonly [() => Promise<unknown>, ...LockedTable[]]> = {
  enqueue: [
    async () => {
      await enqueue([{ threadId: 'a', dedupKey: 'once' }, { threadId: 'a' }, {}]);
      await enqueue([{ threadId: 'a', scheduledAt: '2001-01-01T00:00:00Z' }]);
      await enqueue([{ threadId: 'b', limitKey: 'a' }], 'limited');
      const tasks = [newTask.parse({ payload: null, threadId: 'a' })];
      await Promise.all(
        ['d', 'c', 'b', 'a', 'b'].map((digit) =>
          service.enqueues.enqueue('orders', tasks, {
            ...audit,
            idempotency: { digest: digit.repeat(32), secret: Buffer.alloc(32) },
          }),
        ),
      );
    },
    'idempotency_keys',
    'queues',
    'dedup_keys',
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  dequeue: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'b' }, {}, { type: 'mail' }]);
      const byType = dequeueRequest.parse({ workerId: 'worker', types: ['mail'] });
      await service.dequeues.dequeue('orders', byType, claimantOf());
      await dequeue(10);
      for (const queue of ['limited', 'guarded']) {
        await enqueue([{ limitKey: 'a' }, { limitKey: 'a' }, { threadId: queue }], queue);
        await dequeue(10, queue);
      }
      for (const queue of ['orders', 'limited']) {
        const suspects = await enqueue([{ limitKey: 'b' }, { limitKey: 'b' }, { limitKey: 'c' }], queue);
        await service.database.write((sql) =>
          Promise.resolve(
            storeLapses(
              sql,
              suspects.map((id) => ({ id, lapses: 4 })),
            ),
          ),
        );
        await service.settling.complete([...(await dequeue(10, queue))], audit);
      }
    },
    'breakers',
    'rate_buckets',
    'suspect_holders',
    'tasks',
    'leases',
    'counters',
  ],
  undo_dequeue: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }]);
      const request = dequeueRequest.parse({ workerId: 'worker', max: 1 });
      const caller = new AbortController();
      const dequeuing = service.dequeues.dequeue('orders', request, claimantOf(caller.signal));
      caller.abort();
      await dequeuing;
    },
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  settle: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }, { threadId: 'b' }, {}]);
      const [first, ...others] = await dequeue(10);
      await service.settling.complete(first === undefined ? [] : [first], audit);
      await service.settling.release(others, audit);
      await failForGood(10);
      await enqueue([{ threadId: 'a' }, {}], 'forwarding');
      await failForGood(10, 'forwarding');
      const dead = await dieInThread(1);
      await step((await beginOperation('restart', dead)).id);
      await failForGood(10);
    },
    'queues',
    'threads',
    'tasks',
    'leases',
    'operation_tasks',
    'counters',
    'operation_counts',
  ],
  exchange: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }, {}], 'forwarding');
      const complete = (await dequeue(1, 'forwarding')).map(({ id, leaseToken }) => ({ id, leaseToken }));
      const request = exchangeRequest.parse({ complete, dequeue: { workerId: 'worker', max: 10 } });
      await service.exchanges.exchange('forwarding', request, claimantOf());
      await enqueue([{ threadId: 'b' }]);
      await enqueue([{ limitKey: 'a' }], 'limited');
      await service.exchanges.exchange(
        'limited',
        { ...request, complete: [...(await dequeue(1))] },
        claimantOf(),
      );
      const exchangeGuarded = (held: typeof complete) =>
        service.exchanges.exchange('guarded', { ...request, complete: held }, claimantOf());
      await enqueue([{ threadId: 'c' }]);
      await enqueue([{ threadId: 'd' }, { threadId: 'd' }], 'guarded');
      const { tasks } = await exchangeGuarded([...(await dequeue(1))]);
      await exchangeGuarded([...tasks]);
    },
    'breakers',
    'queues',
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  keepalive: [
    async () => {
      await enqueue([{ threadId: 'a' }, {}]);
      await service.keepalives.keepalive(await dequeue(10), audit);
    },
    'leases',
  ],
  reschedule: [
    async () => {
      const [, second = ''] = await enqueue([{ threadId: 'a' }, { threadId: 'a' }]);
      await service.tasks.reschedule(second, { scheduledAt: 0, priority: 1 }, audit);
    },
    'threads',
    'tasks',
    'leases',
    'change_marks',
  ],
  delete: [
    async () => {
      const dead = await dieInThread(1);
      const completed = await enqueue([{}]);
      await service.settling.complete(await dequeue(1), audit);
      const live = await enqueue([{ threadId: 'a' }, { threadId: 'a' }], 'forwarding');
      await service.tasks.deleteMany({ ids: [...live.slice(0, 1), ...completed, ...dead] }, audit);
    },
    'dead_tasks',
    'threads',
    'tasks',
    'leases',
    'finished_tasks',
    'counters',
  ],
  restart: [
    async () => {
      const dead = await dieInThread(2);
      await enqueue([{ threadId: 'dead', scheduledAt: '2999-01-01T00:00:00Z' }]);
      await restart(dead);
    },
    'queues',
    'dead_tasks',
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  delete_dead: [
    async () => {
      await service.deadTasks.delete({ ids: await dieInThread(2) }, audit);
    },
    'dead_tasks',
    'counters',
  ],
  hold: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }], 'ledger');
      await service.holds.hold({ threadId: 'a', reason: 'audit' }, audit);
      await service.holds.release({ threadId: 'a' }, audit);
      for (const action of ['retry', 'drop'] as const) {
        await failForGood(1, 'ledger');
        await service.holds.resolve({ threadId: 'a', action }, audit);
      }
    },
    'queues',
    'dead_tasks',
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  expire: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }, {}]);
      const ids = (await dequeue(10)).map(({ id }) => id);
      await service.transactions.run({ kind: 'expire' }, async (transaction) => {
        const locked = await loadLockedTasks(transaction, ids, { areLeased: true });
        const failure = { type: null, message: 'lapsed', stack: null, lapsed: true };
        const failed = { failure, retryable: true, retryAfterMs: null };
        const outcomes = [...locked.tasks.values()].map((task) => failedOutcome(locked, task, failed));
        await changeTasks(transaction, locked, outcomes);
      });
      await enqueue([{ threadId: 'b', expiresAt: '2001-01-01T00:00:00Z' }, { threadId: 'b' }], 'forwarding');
      await service.expireTasks.run();
    },
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  repair: [
    async () => {
      await enqueue([{ threadId: 'a' }, { threadId: 'a' }]);
      await store.byHand('DELETE FROM threads');
      const thread = { kind: 'thread', leaseKey: threadKeyOf(0, 'a'), taskIds: [] } as const;
      await service.transactions.run({ kind: 'repair' }, (transaction) => repair(transaction, thread));
    },
    'threads',
    'tasks',
    'leases',
    'counters',
  ],
  operation: [
    async () => {
      const dead = await dieInThread(4);
      const restarting = await beginOperation('restart', dead);
      await service.transactions.run({ kind: 'delete_dead' }, async (transaction) => {
        const deleted = await lockDead(transaction.sql, dead.slice(0, 1));
        await deleteDeadTasks(transaction, [...deleted.values()], {
          kind: 'deleted',
          by: 'system',
          reason: null,
        });
      });
      await step(restarting.id);
      await service.operations.command({ id: restarting.id, command: 'undo' }, audit);
      await step(restarting.id);
      await step((await beginOperation('delete', dead.slice(1))).id);
      const filter = { ids: await enqueue([{ threadId: 'a', limitKey: 'a' }, { threadId: 'a' }], 'limited') };
      for (const change of [
        { action: 'cancel' },
        { action: 'reschedule', scheduledAt: '2001-01-01T00:00:00Z' },
        { action: 'prioritize', priority: 1 },
        { action: 'move', toQueue: 'orders' },
        { action: 'hold', reason: 'a repair' },
      ])
        await doAndUndo({ ...change, filter });
      await store.addQueue('stopping', { onDeath: 'hold' });
      await enqueue([{ threadId: 'stopped' }, { threadId: 'stopped' }], 'stopping');
      await failForGood(1, 'stopping');
      for (const action of ['retry', 'skip']) await doAndUndo({ action, filter: { queue: 'stopping' } });
      await step(
        (
          await service.operations.create(
            operationRequest.parse({ action: 'drop', filter: {}, maxCount: 100 }),
            audit,
            service.database,
          )
        ).id,
      );
      await enqueue([{ threadId: 'stopped' }], 'stopping');
      await failForGood(1, 'stopping');
      const batch = newTaskBatch.parse({ tasks: [{ payload: 1 }], join: { task: { payload: 1 } } });
      await service.enqueues.enqueueBatch('orders', { ...batch, audit });
      const erasure = operationRequest.parse({ action: 'erase', filter: {}, maxCount: 1_000 });
      await step((await service.operations.create(erasure, audit, service.database)).id);
    },
    'operations',
    'queues',
    'dead_tasks',
    'threads',
    'tasks',
    'leases',
    'finished_tasks',
    'operation_tasks',
    'change_marks',
    'counters',
    'operation_counts',
  ],
  schedule: [
    async () => {
      const precondition = { kind: 'none' } as const;
      for (const [name, overlap] of Object.entries({ a: 'queue', b: 'allow' })) {
        const task = { payload: null };
        const specs = [{ everyMs: 1_000 }];
        const configuration = scheduleConfiguration.parse({ queue: 'orders', task, specs, overlap });
        await service.schedules.put(name, configuration, precondition, audit);
        await service.scheduleRuns.trigger(name, audit);
      }
      await until('the times of schedules', async () => (await service.runSchedules.run()) > 1);
      await service.schedules.delete('a', audit);
    },
    'schedules',
    'queues',
    'threads',
    'counters',
  ],
  join: [
    async () => {
      const { tasks, join } = newTaskBatch.parse({
        tasks: [
          { payload: 1, threadId: 'a', dedupKey: 'first', ttlMs: 60_000 },
          { payload: 1 },
          { payload: 1 },
        ],
        join: { task: { payload: 1, threadId: 'b', queue: 'copies' }, waitForDead: true },
      });
      const batch = await service.enqueues.enqueueBatch('orders', { tasks, join, audit });
      const [, dead = '', cancelled = ''] = batch.tasks.map(({ id }) => id);
      await doAndUndo({ action: 'cancel', filter: { ids: [cancelled] } });
      const followUps = [
        { payload: 1, threadId: 'c', dedupKey: 'next' },
        { payload: 1, threadId: 'a' },
      ];
      const complete = (await dequeue(1)).map(({ id, leaseToken }) => ({ id, leaseToken, followUps }));
      await service.exchanges.exchange('orders', exchangeRequest.parse({ complete }), claimantOf());
      await failForGood(1);
      await restart([dead]);
      await service.settling.complete(await dequeue(10), audit);
      await service.closeJoins.run();
    },
    'queues',
    'joins',
    'threads',
    'counters',
    'join_counts',
  ],
  prune: [
    async () => {
      await enqueue([{}, {}], 'brief');
      await service.settling.complete(await dequeue(1, 'brief'), audit);
      await failForGood(1, 'brief');
      await until('tasks past their retention', async () => (await service.prune.run()) !== 0);
    },
    'finished_tasks',
    'counters',
  ],
  other: [
    async () => {
      await enqueue([{ threadId: 'a' }]);
      for (const { id, leaseToken } of await dequeue(1))
        await service.logs.append(id, { leaseToken, lines: [{ level: 'info', message: 'working' }] }, audit);
      await dieInThread(1);
      for (const { group } of (await service.groups.list({ limit: 10 }, audit.caller, service.database))
        .items)
        await service.groups.update(group, { status: 'resolved' }, audit);
      const configuration = queueConfiguration.parse({ threadScope: 'queue', breaker: {} });
      await service.queues.put('passing', configuration, { kind: 'none' }, audit);
      await service.holds.hold({ queue: 'passing', threadId: 'a', reason: 'audit' }, audit);
      await service.queues.pause('passing', null, audit);
      await service.queues.setBreaker('passing', { state: 'open' }, audit);
      await service.queues.delete('passing', audit);
    },
    'queues',
    'threads',
    'tasks',
    'leases',
    'breakers',
    'error_group_folds',
    'error_groups',
    'change_marks',
    'counters',
  ],
};

describe('The order of locks', () => {
  it.each(transactionKinds)('is kept by every %s', async (kind) => {
    const [run, ...locked] = transitions[kind];
    await run();
    const { recorded } = service.database;
    expect(recorded.flatMap(({ statements }) => violationsOf(statements))).toEqual([]);
    const ofKind = recorded.filter((transaction) => transaction.kind === kind);
    const touched = new Set(ofKind.flatMap(({ statements }) => statements.flatMap(tablesLockedBy)));
    expect([...touched]).toEqual(expect.arrayContaining(locked));
    await expectConsistent(store);
  });

  it.each([
    ['a lease before its task', ['SELECT 1 FROM leases l FOR UPDATE', 'UPDATE tasks SET attempt = 1']],
    [
      'a task before its thread',
      [
        'UPDATE (SELECT 1) j STRAIGHT_JOIN tasks t ON 1 SET t.attempt = 1',
        'SELECT 1 FROM threads h FOR UPDATE',
      ],
    ],
    [
      'a queue after a dead task',
      ['DELETE d FROM dead_tasks d', 'SELECT 1 FROM queues WHERE name = ? LOCK IN SHARE MODE'],
    ],
    [
      'an upserted thread after its task',
      ['UPDATE tasks SET attempt = 1', 'INSERT INTO threads VALUES (1) ON DUPLICATE KEY UPDATE size = size'],
    ],
    ['a task after the lease that is inserted', ['INSERT INTO leases VALUES ?', 'DELETE FROM tasks']],
    [
      'a further task after the leases',
      ['SELECT 1 FROM tasks FOR UPDATE', 'SELECT 1 FROM leases FOR UPDATE', 'SELECT 1 FROM tasks FOR UPDATE'],
    ],
    ['a table that it does not name', ['SELECT 1 FROM invoices FOR UPDATE']],
  ])('is broken by %s', (_, texts) => {
    expect(violationsOf(texts.map((text, key) => statementOf(text, [key])))).toHaveLength(1);
  });
});
