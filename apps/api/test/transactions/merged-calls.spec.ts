import { afterEach, describe, expect, it } from '@jest/globals';
import { type CompleteItem, newTask, type NewTaskInput } from '@spool/contracts';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { applyReports } from '../../src/core/change/report.js';
import type { SettleItem } from '../../src/core/change/settle.js';
import { completeItems, completeResultOf } from '../../src/features/leases/settle.service.js';
import { enqueueServiceOver } from '../support/enqueue-service.js';
import { testAuditContext, testCaller } from '../support/test-caller.js';

const store = setUpStore();

afterEach(() => expectConsistent(store));

const anybody = testAuditContext();
const stranger = testAuditContext(testCaller(['work'], ['another-queue']));

const takeOne = async (): Promise<CompleteItem> => {
  const [taken] = await store.take(1);
  if (taken === undefined) throw new Error('Nothing could be taken.');
  return { id: taken.id, leaseToken: taken.leaseToken };
};

const settleAll = async (items: readonly SettleItem[]) => {
  const { settled } = await store.transactions.run({ kind: 'other' }, (transaction) =>
    applyReports(transaction, { items, running: [] }),
  );
  return settled.map(completeResultOf);
};

describe('Merged settling calls', () => {
  it('R12: return task_not_found to a caller of other queues, after another caller has settled the task', async () => {
    await store.enqueue([{ thread: freshName('thread') }]);
    const held = await takeOne();
    const results = await settleAll([...completeItems([held], anybody), ...completeItems([held], stranger)]);
    expect(results).toMatchObject([{ status: 'ok' }, { status: 'error', code: 'task_not_found' }]);
  });
});

describe('Merged enqueues', () => {
  const enqueueTogether = async (queue: string, given: Partial<NewTaskInput>, count: number) => {
    const service = enqueueServiceOver(store.transactions);
    const tasks = [newTask.parse({ payload: null, ...given })];
    return (
      await Promise.all(
        Array.from({ length: count }, () => service.enqueue(queue, tasks, testAuditContext())),
      )
    ).flat();
  };

  it('create one task for one dedupKey, and report it to each later caller', async () => {
    const answers = await enqueueTogether('orders', { dedupKey: 'a' }, 10);
    expect(new Set(answers.map(({ id }) => id)).size).toBe(1);
    expect(answers.filter(({ deduplicated }) => deduplicated === true)).toHaveLength(9);
    await store.complete([(await takeOne()).id]);
  });

  it('create a task a request where the queue has no window', async () => {
    const queue = freshName('queue');
    await store.addQueue(queue, { dedupWindowMs: 0 });
    const answers = await enqueueTogether(queue, { dedupKey: 'a' }, 10);
    expect(new Set(answers.map(({ id }) => id)).size).toBe(10);
  });
});
