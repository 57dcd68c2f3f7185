// @slow Only damaged rows need these repairs.
import { afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { pino } from 'pino';
import { z } from 'zod';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { idsOf } from '@spool/test-bed/support/task-calls.js';
import { repair, repairReady } from '../../../src/core/change/repair.js';
import { errorKindOf } from '../../../src/database/database-error.js';
import { ReconcileThreads } from '../../../src/features/threads/reconcile-threads.job.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { Metrics } from '../../../src/telemetry/metrics.js';

const store = setUpStore();

beforeAll(async () => {
  await store.addQueue('fair', { ordering: 'fair' });
  await store.addQueue('scoped', { threadScope: 'queue' });
});

beforeEach(() => store.empty());

afterEach(() => expectConsistent(store));

const entry = z.object({ level: z.number(), kind: z.string().optional(), msg: z.string() });
/** The walk goes over threads, leases, tasks and counters. */
const ticksAPass = 4;

/** A reconciliation from the beginning of its walk, with the repairs that it counted and logged, and its errors. */
const startReconciliation = () => {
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
  const job = new ReconcileThreads(store.database, store.transactions, logger, metrics);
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
  const reconciliation = startReconciliation();
  const repairs = await reconciliation.pass();
  expect(await reconciliation.countedKinds()).toEqual(kinds);
  expect(repairs).toBe(Object.values(kinds).reduce((sum, count) => sum + count, 0));
  expect(reconciliation.warnings).toEqual(kinds);
  await expectConsistent(store);
  expect(await reconciliation.pass()).toBe(0);
};

describe('the reconciliation', () => {
  it('changes nothing in a consistent installation', async () => {
    await enqueueThree();
    await store.enqueue([{}, {}, { thread: 'b' }]);
    await store.take(2);
    await expectRepairs({});
  });

  it('returns a task whose lease was deleted to its thread', async () => {
    const [first, second, third] = await enqueueThree();
    await store.take(1);
    await store.byHand('DELETE FROM leases');
    await expectRepairs({ stalled_thread: 1 });
    expect(await drain()).toEqual([first, second, third]);
  });

  it('promotes an earlier arrival before a task whose lease was deleted', async () => {
    const [first, second, third] = await enqueueThree();
    await store.take(1);
    await store.byHand('DELETE FROM leases');
    await store.byHand('UPDATE tasks SET scheduled_at = ? WHERE id = ?', [new Date(0), third]);
    await expectRepairs({ stalled_thread: 1, wrong_front: 1 });
    expect(await drain()).toEqual([third, first, second]);
  });

  it('returns a task without a thread whose lease was deleted', async () => {
    const [id] = await store.enqueue([{}]);
    await store.take(1);
    await store.byHand('DELETE FROM leases');
    await expectRepairs({ stalled_task: 1 });
    expect(await drain()).toEqual([id]);
  });

  it('does not count the last attempt of a deleted lease', async () => {
    await store.enqueue([{ thread: 'a', maxAttempts: 1 }, { maxAttempts: 1 }]);
    await store.take(2);
    await store.byHand('DELETE FROM leases');
    await expectRepairs({ stalled_thread: 1, stalled_task: 1 });
    expect((await store.take(2)).map(({ attempt }) => attempt)).toEqual([1, 1]);
  });

  it('deletes a lease whose task was deleted, and the thread advances', async () => {
    const [first, second, third] = await enqueueThree();
    await store.take(1);
    await store.byHand('DELETE FROM tasks WHERE id = ?', [first]);
    await expectRepairs({ stray_lease: 1, stalled_thread: 1, wrong_front: 1, wrong_size: 1 });
    expect(await drain()).toEqual([second, third]);
  });

  it('deletes a lease whose task was deleted and had no thread', async () => {
    await store.enqueue([{}]);
    await store.take(1);
    await store.byHand('DELETE FROM tasks');
    await expectRepairs({ stray_lease: 1 });
  });

  it('deletes a lease of another thread’s task under this thread’s key', async () => {
    const [first, second, third] = await enqueueThree();
    const [other] = await store.enqueue([{ thread: 'b', scheduledAtMs: 9 }]);
    await store.take(1);
    await store.byHand('UPDATE leases SET task_id = ?', [other]);
    await expectRepairs({ stray_lease: 1, stalled_thread: 1 });
    expect(await drain()).toEqual([first, second, third, other]);
  });

  it('deletes a lease under an unknown key', async () => {
    const [id] = await store.enqueue([{}]);
    await store.take(1);
    await store.byHand(`UPDATE leases SET slot = UNHEX('7fffffffffffffffffffffffffffffff')`);
    await expectRepairs({ stray_lease: 1, stalled_task: 1 });
    expect(await drain()).toEqual([id]);
  });

  it('corrects the current task', async () => {
    const [first, second, third] = await enqueueThree();
    await store.byHand('UPDATE threads SET front_task_id = ?', [second]);
    await expectRepairs({ wrong_front: 1 });
    expect(await drain()).toEqual([first, second, third]);
  });

  it('corrects the current task to the leased one', async () => {
    const [first, second, third] = await enqueueThree();
    await store.take(1);
    await store.byHand('UPDATE threads SET front_task_id = ?', [third]);
    await expectRepairs({ wrong_front: 1 });
    expect(await store.complete([first])).toEqual([second]);
  });

  it('makes a second eligible member ineligible', async () => {
    const [first, second, third] = await enqueueThree();
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at WHERE id IN (?)', [[second, third]]);
    await expectRepairs({ second_candidate: 1 });
    expect(await drain()).toEqual([first, second, third]);
  });

  it('makes an eligible member of a leased thread ineligible', async () => {
    const [first, second, third] = await enqueueThree();
    await store.take(1);
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at WHERE id IN (?)', [[first, third]]);
    await expectRepairs({ leased_candidate: 1 });
    expect(await store.complete([first])).toEqual([second]);
    expect(await drain()).toEqual([second, third]);
  });

  it('makes a leased task without a thread ineligible', async () => {
    const [id = ''] = await store.enqueue([{}]);
    await store.take(1);
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at');
    await expectRepairs({ leased_candidate: 1 });
    await store.complete([id]);
  });

  it('makes the head eligible instead of another member', async () => {
    const [first, second, third] = await enqueueThree();
    await store.byHand('UPDATE tasks SET ready_at = NULL WHERE id = ?', [first]);
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at WHERE id = ?', [second]);
    await store.byHand('UPDATE threads SET front_task_id = ?', [second]);
    await expectRepairs({ wrong_head: 1, wrong_front: 1 });
    expect(await drain()).toEqual([first, second, third]);
  });

  it('deletes a thread without members', async () => {
    await enqueueThree();
    await store.byHand('DELETE FROM tasks');
    await expectRepairs({ empty_thread: 1, wrong_counters: 1 });
    const [next] = await store.enqueue([{ thread: 'a' }]);
    expect(await drain()).toEqual([next]);
  });

  it.each([
    ['too small', 1],
    ['too large', 7],
    ['far too large', 70_000],
  ])('corrects a size that is %s', async (_, size) => {
    const [first, second, third] = await enqueueThree();
    await store.byHand('UPDATE threads SET size = ?', [size]);
    await expectRepairs({ wrong_size: 1 });
    expect(await drain()).toEqual([first, second, third]);
  });

  it('inserts a missing thread, in the scope of its queue', async () => {
    const [first, second, third] = await enqueueThree();
    const [scoped] = await store.enqueue([{ thread: 'a' }], 'scoped');
    await store.take(1);
    await store.byHand('DELETE FROM threads');
    await expectRepairs({ missing_thread: 2 });
    expect(await store.complete([first])).toEqual([second]);
    expect(await drain()).toEqual([second, third]);
    expect(await drain('scoped')).toEqual([scoped]);
  });

  it('corrects counters', async () => {
    await enqueueThree();
    const [done = ''] = await store.enqueue([{ scheduledAtMs: 0 }]);
    await store.take(1);
    await store.complete([done]);
    await store.byHand(
      'UPDATE counters SET live = 90, in_progress = -2, waiting = 7, dead = 8, completed = 9',
    );
    await expectRepairs({ wrong_counters: 1 });
  });

  it('puts a head of a fair queue at the end of the queue', async () => {
    const [first] = await store.enqueue([{ thread: 'a', scheduledAtMs: 1 }], 'fair');
    await store.take(1, 'fair');
    const [later] = await store.enqueue([{ scheduledAtMs: 2 }], 'fair');
    await store.byHand('DELETE FROM leases');
    await expectRepairs({ stalled_thread: 1 });
    expect(await drain('fair')).toEqual([later, first]);
  });
});

const rounds = 10;

describe('the walk of the reconciliation', () => {
  it('finds inconsistencies on every page of every walk', async () => {
    const members = Array.from({ length: 1_100 }, (_, index) => ({ thread: `thread ${index}` }));
    const ids = [...(await store.enqueue(members)), ...(await store.enqueue(members.map(() => ({}))))];
    const corrupted = ids.filter((_, index) => index % 500 === 499);
    await store.byHand('UPDATE tasks SET ready_at = NULL WHERE id IN (?)', [corrupted]);
    const reconciliation = startReconciliation();
    let ticks = 0;
    for (let repaired = 0; repaired < corrupted.length; ticks += 1) repaired += await reconciliation.tick();
    expect(ticks).toBeGreaterThan(2);
    expect(await reconciliation.countedKinds()).toEqual({ stalled_thread: 2, stalled_task: 2 });
  });

  it('continues after an inconsistency that cannot be repaired', async () => {
    const [first, second, third] = await enqueueThree();
    const [lost] = await store.enqueue([{ thread: 'b', scheduledAtMs: 8 }]);
    await store.byHand('DELETE FROM threads');
    await store.byHand(`UPDATE tasks SET thread_id = 'not a' WHERE id IN (?)`, [[first, second, third]]);
    const reconciliation = startReconciliation();
    expect(await reconciliation.pass()).toBe(1);
    expect(await reconciliation.countedKinds()).toEqual({ missing_thread: 1 });
    expect(reconciliation.failures).toHaveLength(1);
    expect(await readRows(store, 'SELECT front_task_id FROM threads')).toEqual([{ front_task_id: lost }]);
    await store.empty();
  });

  it('finds nothing under load', async () => {
    const threads = Array.from({ length: 20 }, (_, index) => ({ thread: `busy ${index % 5}` }));
    const ended = new AbortController();
    const work = async (): Promise<void> => {
      for (let round = 0; round < rounds; round += 1) {
        await store.enqueue(threads);
        const taken = await store.take(5);
        await store.complete(idsOf(taken));
      }
    };
    const reconciliation = startReconciliation();
    const watch = async (): Promise<number> => {
      let repairs = 0;
      while (!ended.signal.aborted) repairs += await reconciliation.tick();
      return repairs;
    };
    const watching = watch();
    const working = Promise.all([work(), work(), work()]).finally(() => ended.abort());
    const [repairs] = await Promise.all([watching, working]);
    expect(repairs).toBe(0);
  });
});

describe('A dequeue that the database rejects', () => {
  const errorKindOfTaking = (): Promise<string> => store.take(10).then(() => 'none', errorKindOf);
  const repairQueue = (name: string) =>
    store.transactions.run({ kind: 'other' }, (transaction) => repairReady(transaction, name));

  it('finds tasks after the repair of an eligible member behind a lease', async () => {
    const [first, second] = await enqueueThree();
    await store.take(1);
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at WHERE id = ?', [second]);
    const [free] = await store.enqueue([{}]);
    expect(await errorKindOfTaking()).toBe('duplicate-key');
    expect(await repairQueue('orders')).toHaveLength(1);
    expect((await store.take(10)).map(({ id }) => id)).toEqual([free]);
    expect(await store.complete([first])).toEqual([second]);
  });

  it('finds tasks after the repair of a second eligible member', async () => {
    const [first, second] = await enqueueThree();
    await store.byHand('UPDATE tasks SET ready_at = scheduled_at WHERE id = ?', [second]);
    expect(await errorKindOfTaking()).toBe('duplicate-key');
    expect(await repairQueue('orders')).toHaveLength(1);
    expect((await store.take(10)).map(({ id }) => id)).toEqual([first]);
  });

  it('repairs nothing in a consistent or unknown queue', async () => {
    await enqueueThree();
    expect(await repairQueue('orders')).toHaveLength(0);
    expect(await repairQueue('nowhere')).toHaveLength(0);
  });
});

describe('The repair of one thread', () => {
  const repairThread = (threadId: string) =>
    store.transactions.run({ kind: 'other' }, (transaction) =>
      repair(transaction, { kind: 'thread', leaseKey: threadKeyOf(0, threadId), taskIds: [] }),
    );

  it('returns the kinds of its repairs, and none the second time', async () => {
    await enqueueThree();
    await store.take(1);
    await store.byHand('DELETE FROM leases');
    await store.byHand('UPDATE threads SET size = 8');
    expect(await repairThread('a')).toHaveLength(2);
    await expectConsistent(store);
    expect(await repairThread('a')).toHaveLength(0);
  });

  it('inserts no row for a thread that does not exist', async () => {
    expect(await repairThread('nobody')).toHaveLength(0);
  });
});
