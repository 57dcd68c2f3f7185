/** Enqueues follow-ups in the same transaction that completes their parent tasks (F1 to F3). */
import { deduplicate } from '@spool/thread-engine';
import { coversQueue } from '../../shared/caller.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { SpoolError } from '../../shared/spool-error.js';
import { markAwaited } from '../../store/tasks/awaited-outcomes.js';
import { openDedupWindows } from '../../store/tasks/dedup-keys.js';
import { storeFollowUpIds } from '../../store/tasks/follow-up-ids.js';
import type { LockedTask, LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { queueOf } from './changes.js';
import { requireNoConflict } from './dedup-conflicts.js';
import { windowsOf } from './deduplication.js';
import type { FollowUpTargets, TargetedTask } from './follow-up-targets.js';
import { type Arrival, arrivalOf, insertPlaced, type Placement, placeTasks } from './insert.js';
import type { SettleItem, SettleResult } from './settle.js';

interface Origin {
  readonly place: number;
  readonly task: LockedTask;
  readonly followUps: readonly TargetedTask[];
}

const arrivalAfter = (
  origin: LockedTask,
  { task, queue }: TargetedTask,
): Arrival & { readonly payload: string } => {
  const arrival = arrivalOf(queue, task);
  const traceparent = arrival.attributes.traceparent ?? origin.traceparent;
  // Another queue has its own keys, which need not name the same customers (F2).
  const limitKey = task.limitKey ?? (queue.id === origin.queueId ? origin.limitKey : null);
  return {
    ...arrival,
    attributes: {
      ...arrival.attributes,
      traceparent,
      limitKey,
      followsFrom: origin.id,
      joinId: origin.joinId,
    },
  };
};

/**
 * Enqueues the follow-ups of the accepted items. Returns the results of all items, with the ids of their follow-ups.
 */
export const enqueueFollowUps = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  targets: FollowUpTargets,
  settled: readonly { readonly item: SettleItem; readonly result: SettleResult }[],
): Promise<SettleResult[]> => {
  const origins = settled.flatMap(({ item, result }, place): Origin | [] => {
    const [task, followUps] = [locked.tasks.get(item.id), targets.byItem.get(item)];
    if (result.refusal !== null || task === undefined || followUps === undefined) return [];
    if (followUps instanceof SpoolError) throw followUps;
    return { place, task, followUps };
  });
  const results = settled.map(({ result }) => result);
  if (origins.length === 0) return results;
  const { ids, promotedIds } = await insertFollowUps(transaction, targets, origins);
  const idsOfOrigins = origins.map(({ task, place, followUps }) => ({
    task,
    place,
    ids: ids.splice(0, followUps.length),
  }));
  await storeFollowUpIds(
    transaction.sql,
    idsOfOrigins
      .filter(({ task }) => queueOf(locked, task).configuration.retention.completedMs > 0)
      .map(({ task, ids: followUpIds }) => ({ id: task.id, followUpIds })),
  );
  const byPlace = indexBy(idsOfOrigins, ({ place }) => place);
  return settled.map(({ item, result }, place) => {
    if (result.refusal !== null) return result;
    const head = promotedIds.get(locked.tasks.get(item.id)?.threadKey ?? '');
    const shown =
      head !== undefined && coversQueue(item.audit.caller, head.queue) ? { promoted: head.id } : {};
    return {
      ...result,
      promoted: head === undefined ? result.promoted : shown,
      followUpIds: byPlace.get(place)?.ids,
    };
  });
};

interface NewHead {
  readonly id: string;
  readonly queue: string;
}

/** Inserts the follow-ups. Returns their ids in order, and a map from thread key to the follow-up that became head. */
const insertFollowUps = async (
  transaction: TaskTransaction,
  { known }: FollowUpTargets,
  origins: readonly Origin[],
): Promise<{ ids: string[]; promotedIds: Map<string, NewHead> }> => {
  const all = origins.flatMap(({ task, followUps }) =>
    followUps.map((followUp) => ({ origin: task, ...followUp })),
  );
  const sources = deduplicate(
    all.map(({ dedup }) => dedup),
    known,
  ).map(requireNoConflict);
  const fresh = all.filter((_, index) => sources[index]?.kind === 'new');
  const placement = await placeTasks(
    transaction,
    fresh.map((followUp) => arrivalAfter(followUp.origin, followUp)),
  );
  const newIds = await (await insertPlaced(transaction, placement, { needsIds: true })).all();
  const stored = fresh.flatMap((followUp, index) => {
    const [id, placed] = [newIds[index], placement.tasks[index]];
    return id === undefined || placed === undefined ? [] : { ...placed.row, ...followUp, id };
  });
  openDedupWindows(transaction.sql, windowsOf(stored.filter(({ dedup }) => dedup !== null)));
  markAwaited(transaction.sql, idsOf(stored.filter(({ task }) => task.awaited === true)));
  transaction.followUps += fresh.length;
  return {
    ids: sources.map((source) => (source.kind === 'known' ? source.taskId : (newIds[source.index] ?? ''))),
    promotedIds: newHeadsOf(placement, newIds),
  };
};

const newHeadsOf = ({ tasks }: Placement<Arrival>, ids: readonly string[]): Map<string, NewHead> =>
  new Map(
    tasks.flatMap(({ arrival, row: { threadKey, eligibleAtMs } }, index) =>
      threadKey === null || eligibleAtMs === null
        ? []
        : [[threadKey, { id: ids[index] ?? '', queue: arrival.queue.name }]],
    ),
  );
