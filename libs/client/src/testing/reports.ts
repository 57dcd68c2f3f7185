import { isLive } from '@spool/contracts';
import { decideReport, type ReportItem } from '@spool/thread-engine';
import { Refusal } from './router.js';
import type { LeaseRecord, Store, TaskRecord } from './store.js';

interface Item {
  readonly id: string;
  readonly leaseToken: string;
}

const kinds = ['complete', 'fail', 'release', 'running'] as const;

/** Moves a lease to a task that it has reserved, once the earlier tasks of the reservation have completed (A3). */
const advance = (store: Store, task: TaskRecord, lease: LeaseRecord): void => {
  const { nowMs } = store;
  const { thread } = task;
  if (thread === null) return;
  if (thread.current !== null) thread.current.eligibleAtMs = null;
  const ids = lease.reservation?.ids ?? [];
  const reservation = lease.reservation && { ...lease.reservation, ids: ids.slice(ids.indexOf(task.id) + 1) };
  task.lease = {
    ...lease,
    reservation,
    realStartMs: performance.now(),
    startedAtMs: nowMs,
    progress: undefined,
  };
  task.state = 'IN_PROGRESS';
  task.attempt += 1;
  task.eligibleAtMs = null;
  thread.current = task;
  thread.isPinned = false;
};

/**
 * Checks that a call reports the reserved tasks of each lease in a valid order (A3). Returns a wrapper for the function
 * that handles one item, such as a completion. The wrapper first refuses the item, or moves the lease to the item's
 * task. The items must therefore be handled in order.
 */
export const decideReports = (
  store: Store,
  call: { readonly [Kind in ReportItem['kind']]?: readonly Item[] },
) => {
  const refusals = new Map<Item, Refusal>();
  const leases = new Map<Item, LeaseRecord>();
  const items = kinds.flatMap((kind) => (call[kind] ?? []).map((item) => ({ kind, id: item.id, item })));
  for (const { current } of store.threads.values()) {
    if (current === null || current.lease === null) continue;
    const { lease } = current;
    const ids = [current.id, ...(lease.reservation?.ids ?? [])];
    const goneIds = new Set(ids.filter((id) => !isLive(store.find(id)?.state ?? 'DEAD')));
    const report = items.filter(({ item }) => item.leaseToken === lease.token);
    const decision = decideReport({ ids, goneIds, movedIds: new Set() }, report);
    const unnamed = new Set(ids);
    for (const { id, item } of report) {
      if (!ids.includes(id) || goneIds.has(id)) continue;
      if (decision.kind === 'accepted') {
        if (unnamed.delete(id)) leases.set(item, lease);
      } else {
        const reason = decision.kind === 'out_of_order' ? 'is out of order' : 'is gone';
        refusals.set(
          item,
          new Refusal('conflict', `Task ${decision.id} ${reason}: the report has changed nothing.`),
        );
      }
    }
  }
  const stopped = new Set<LeaseRecord>();
  return <Given extends Item, Result>(act: (store: Store, item: Given) => Result) =>
    (_store: Store, item: Given): Result => {
      const refusal = refusals.get(item);
      if (refusal !== undefined) throw refusal;
      const lease = leases.get(item);
      if (lease !== undefined && stopped.has(lease))
        throw new Refusal('conflict', 'The follow-ups of an earlier task of the thread were refused.');
      const task = store.task(item.id);
      if (lease !== undefined && task.state === 'ENQUEUED' && task.attempt === 0) advance(store, task, lease);
      try {
        return act(store, item);
      } catch (error) {
        if (lease !== undefined) stopped.add(lease);
        throw error;
      }
    };
};
