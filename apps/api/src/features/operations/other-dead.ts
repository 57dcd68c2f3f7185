/**
 * Finds the dead tasks that a restart did not cover, although they are like its own. Its selection is fixed (R25), so
 * all of its tasks can complete while later deaths hold other threads for the same reason.
 */
import { limits, type OperationDetail, type OtherDeadTasks } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { isoTimeOrNull } from '../../shared/time.js';
import { findOperationOfDead, hidePending } from '../../store/operations/pending-operations.js';
import { selectGroupsTouched } from '../../store/operations/previewed-groups.js';
import {
  readGroupsOfTasks,
  readHoldingAgain,
  readHoldingDead,
  readMatchingDead,
  type SimilarTasks,
} from '../../store/operations/similar-dead-tasks.js';
import { readCounters } from '../../store/queues/counters.js';
import { listQueues, type QueueRecord } from '../../store/queues/queues.js';
import { threadKeysOf } from '../../store/threads/thread-scopes.js';

/** The earliest death that can match the filter without being in the operation. Older deaths need not be read. */
const uncoveredFromMs = ({ filter: { from, to }, first, pendingIn, createdAt }: OperationDetail): number => {
  const fromMs = from === undefined ? 0 : Date.parse(from);
  if (first !== undefined || pendingIn !== undefined) return fromMs;
  return Math.max(fromMs, Math.min(Date.parse(to ?? createdAt), Date.parse(createdAt)));
};

const readByFilter = async (
  sql: Sql,
  operation: OperationDetail,
  visible: readonly QueueRecord[],
): Promise<SimilarTasks> => {
  const { queue, queues, threadId, type, tag, limitKey, joinId, errorType, group, groups, holdsThread } =
    operation.filter;
  const named = visible.filter(({ name }) => name === (queue ?? name) && queues?.includes(name) !== false);
  return await readMatchingDead(sql, {
    type,
    tag,
    limitKey,
    joinId,
    errorType,
    group,
    groups,
    holdsThread: operation.action === 'retry' || holdsThread,
    from: uncoveredFromMs(operation),
    queueIds: named.map(({ id }) => id),
    threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
    before: null,
  });
};

const readErrorGroups = async (sql: Sql, { id, filter, groups, total }: OperationDetail) => {
  const known =
    groups?.map(({ group }) => group) ?? (filter.group === undefined ? filter.groups : [filter.group]);
  return {
    groups: known ?? (await readGroupsOfTasks(sql, id)),
    hasEveryGroup: known !== undefined || total <= limits.followedTasks,
  };
};

const countDead = async (sql: Sql, queues: readonly QueueRecord[]): Promise<number> => {
  const counters = await readCounters(
    sql,
    queues.map(({ id }) => id),
  );
  return [...counters.values()].reduce((sum, { dead }) => sum + dead, 0);
};

/** Finds the similar dead tasks in the caller's queues. `ownIds` has the present ids of the restart's own tasks. */
export const findOtherDead = async (
  sql: Sql,
  operation: OperationDetail,
  ownIds: ReadonlySet<string>,
  caller: Caller,
): Promise<OtherDeadTasks> => {
  const visible = (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name));
  const queueIds = visible.filter(({ name }) => operation.queues.includes(name)).map(({ id }) => id);
  const { groups, hasEveryGroup } = await readErrorGroups(sql, operation);
  // Ids match no other task, and a search by text is too costly to repeat.
  const matchedBy = (operation.filter.ids ?? operation.filter.q) === undefined ? 'filter' : 'errors';
  const matching = await (matchedBy === 'filter'
    ? readByFilter(sql, operation, visible)
    : readMatchingDead(sql, { groups, queueIds, threadKeys: null, before: null }));
  const holding = await readHoldingDead(sql, queueIds, groups);
  // The next task of a released thread can die in another queue, which neither the filter nor an error group covers.
  const heldAgain = await readHoldingAgain(
    sql,
    visible.map(({ id }) => id),
    operation.id,
  );
  const hasEveryThread = operation.total <= limits.followedTasks || heldAgain.tasks.length === 0;
  const reads = [matching, holding, heldAgain];
  const others = [
    ...indexBy(
      reads.flatMap(({ tasks }) => tasks),
      ({ id }) => id,
    ).values(),
  ].filter(({ id }) => !ownIds.has(id));
  const free = others.filter(({ isTaken }) => !isTaken).sort((left, right) => left.diedAtMs - right.diedAtMs);
  const taken = others.filter(({ isTaken }) => isTaken);
  const ids = idsOf(free);
  const selection = {
    action: 'restart',
    ids,
    queueIds: null,
    coveredQueueIds: null,
    threadKeys: null,
  } as const;
  return {
    matchedBy,
    count: free.length,
    heldThreads: free.filter(({ holdsThread }) => holdsThread).length,
    inOperations: taken.length,
    heldInOperations: taken.filter(({ holdsThread }) => holdsThread).length,
    pendingIn: taken[0] && (await hidePending(sql, await findOperationOfDead(sql, taken[0].id), caller)),
    isLowerBound: !(hasEveryGroup && hasEveryThread && reads.every(({ isWhole }) => isWhole)),
    ids: ids.slice(0, limits.batchItems),
    oldestDiedAt: isoTimeOrNull(free[0]?.diedAtMs ?? null),
    groups: ids.length === 0 ? [] : await selectGroupsTouched(sql, selection),
    allDead: matchedBy === 'errors' ? await countDead(sql, visible) : undefined,
  };
};
