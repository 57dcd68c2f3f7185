import { decideRelease } from '@spool/thread-engine';
import type { AuditContext } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import { changeTasks } from '../change/change-tasks.js';
import { loadLockedTasks, type Outcome } from '../change/locked-tasks.js';
import type { TaskTransactions } from '../transaction/task-transactions.js';

/**
 * Hands back claimed tasks that never reached their worker. Their leases end, and their attempts do not count (R11).
 * Returns the ids of the tasks whose tokens were still current.
 */
export const undoClaim = (
  transactions: TaskTransactions,
  claimed: readonly { readonly id: string; readonly leaseToken: string }[],
  audit?: AuditContext,
): Promise<string[]> =>
  transactions.run({ kind: 'undo_dequeue' }, async (transaction) => {
    const tokens = new Map(claimed.map(({ id, leaseToken }) => [id, leaseToken]));
    const locked = await loadLockedTasks(transaction, [...tokens.keys()], { areLeased: true });
    const { nowMs } = locked;
    const held = [...locked.tasks.values()].filter(({ id, lease }) => lease?.token === tokens.get(id));
    const outcomes = held.map(({ id, attempt, scheduledAtMs }): Outcome => {
      const released = decideRelease({ attempt, scheduledAtMs, delayMs: null, nowMs });
      return { kind: 'returned', id, ...released };
    });
    await changeTasks(transaction, locked, outcomes);
    const ids = idsOf(held);
    if (audit?.isAudited === true) {
      const queues = held.map(({ queueId }) => locked.queues.get(queueId)?.name ?? '');
      recordAuditOfTasks(transaction.sql, audit, {
        ids,
        queues,
        after: { outcomes: { returned: ids.length } },
      });
    }
    return ids;
  });
