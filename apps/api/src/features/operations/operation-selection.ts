/**
 * Resolves which tasks or threads a request selects. Previews and real operations share this code, so their counts are
 * comparable.
 */
import { actionTraits, compileDeadFilter, limits, type OperationRequest, unitOf } from '@spool/contracts';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue, mayRead, requireSharedThreads } from '../../shared/caller.js';
import { queueNotFound, SpoolError, validationFailed } from '../../shared/spool-error.js';
import { deadSelectionOf, flattenSearch, selectedQueueIds } from '../../store/dead-tasks/dead-task-filter.js';
import { findDeadIds, narrowToIds } from '../../store/dead-tasks/dead-task-search.js';
import {
  countByQueue,
  countSelected,
  findFirstIds,
  narrowSelection,
  type OperationSelection,
} from '../../store/operations/operation-subjects.js';
import {
  findQueue,
  listQueues,
  type QueueRecord,
  threadScopeOf,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import { threadKeysOf } from '../../store/threads/thread-scopes.js';
import { readClock } from '../../store/sql/clock.js';
import { findGoneTasks } from '../../store/operations/erased-tasks.js';
import { findLinkedIds } from './erasure.js';

export interface SearchedRequest extends OperationRequest {
  /** The ids of the dead tasks that match the filter's text search. Null if the filter has no text search. */
  readonly searchedIds: readonly string[] | null;
}

/**
 * Runs the filter's text search, and adds the matching ids to the request. The search reads every stack trace, so it
 * runs once, before the transaction, to avoid keeping a snapshot open for long. Throws `validation_failed` for too many
 * matches, and `forbidden` if the caller may not read the searched text.
 */
export const withSearchedIds = async (
  reads: Reads,
  request: OperationRequest,
  caller: Caller,
): Promise<SearchedRequest> => {
  const { texts } = compileDeadFilter(request.filter.q ?? '');
  if (texts.length === 0) return { ...request, searchedIds: null };
  if (!mayRead(caller) && texts.some(({ field }) => ['word', 'error', 'payload'].includes(field)))
    throw new SpoolError(
      'forbidden',
      'A search in errors or payloads needs the permission "read", because its matches reveal their text.',
    );
  const max = limits.pickedTasks;
  const searchedIds = await reads.read(async (sql) =>
    findDeadIds(sql, await deadSelectionOf(sql, request.filter, caller), max),
  );
  if (searchedIds.length <= max) return { ...request, searchedIds };
  const message = `A search by text can select ${max.toLocaleString('en')} dead tasks, and this one matches more. Add a queue or a time, or select by error group or error type instead.`;
  throw validationFailed([{ path: '/filter/q', message }]);
};

/** Resolves the names in a request's filter to queue ids and thread keys. Throws `queue_not_found`. */
export const resolveFilter = async (
  sql: Sql,
  request: SearchedRequest,
  caller: Caller,
): Promise<OperationSelection> => {
  const { action, searchedIds } = request;
  const { queue, queues, threadId, texts: _texts, ...filters } = await flattenSearch(sql, request.filter);
  const selection = {
    ...filters,
    ids: searchedIds ?? filters.ids,
    action,
    isByFilter: request.filter.ids === undefined,
    queueIds: await selectedQueueIds(sql, caller, { queue, queues }),
    coveredQueueIds: await visibleQueueIds(sql, caller, undefined),
    threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
  };
  const narrowed = await narrowToIds(sql, selection);
  if (action !== 'erase' || narrowed.ids === undefined || selection.ids !== undefined) return narrowed;
  // An erasure also selects the tasks of which only events are left, and no index of tags or joins has those.
  const gone = await findGoneTasks(sql, selection, limits.batchItems + 1);
  return gone.length > limits.batchItems ? selection : { ...narrowed, ids: [...narrowed.ids, ...gone] };
};

/**
 * Resolves which tasks or threads a request selects in the caller's queues. Throws `queue_not_found` for an unknown
 * queue, and `validation_failed` if too many match. Throws `forbidden` or `conflict` if the action may not change the
 * affected threads.
 */
export const selectionOf = async (
  sql: Sql,
  request: SearchedRequest,
  caller: Caller,
): Promise<OperationSelection> => {
  const { action, toQueue, until, first, searchedIds } = request;
  if (until !== undefined && until <= (await readClock(sql)))
    throw validationFailed([
      { path: '/until', message: 'This time is in the past. Send a later time, or leave it out.' },
    ]);
  const matching = await narrowSelection(sql, await resolveFilter(sql, request, caller));
  if (first !== undefined) return { ...matching, ids: await findFirstIds(sql, matching, first) };
  const max = limits.operationTasks;
  const count = searchedIds?.length ?? (await countSelected(sql, matching, max + 1));
  const linkedIds =
    action === 'erase' && count <= max ? await findLinkedIds(sql, matching, caller.queuePatterns) : [];
  const selection = { ...matching, linkedIds };
  // A linked task may also match the filter, so `count + linkedIds.length` can count it twice. If that sum exceeds the
  // limit, count exactly before refusing the request.
  if (
    count > max ||
    (count + linkedIds.length > max && (await countSelected(sql, selection, max + 1)) > max)
  ) {
    const message = `The filter matches more than ${max.toLocaleString('en')} ${actionTraits[action].subject}s: narrow it by queue, type or time.`;
    throw validationFailed([{ path: '/filter', message }]);
  }
  if (toQueue !== undefined)
    checkMove(await findTarget(sql, toQueue, caller), await queuesWithThreads(sql, selection));
  if (!caller.sharesThreads && canHoldUpOthers(action)) {
    const queues = await queuesWithThreads(sql, selection);
    if (queues.some((one) => threadScopeOf(one) === 0)) requireSharedThreads(caller);
  }
  return selection;
};

/** Whether an action can affect the tasks of other queues, through threads that span queues. */
export const canHoldUpOthers = (action: OperationRequest['action']): boolean =>
  unitOf(action) === 'thread' || ['reschedule', 'retry-now', 'restore', 'move', 'erase'].includes(action);

/** Returns the queues in which at least one selected task belongs to a thread. */
const queuesWithThreads = async (sql: Sql, selection: OperationSelection): Promise<QueueRecord[]> => {
  const counted = await countByQueue(sql, selection);
  const names = new Set(
    counted.filter(({ count, withoutThread }) => count > withoutThread).map(({ queue }) => queue),
  );
  return (await listQueues(sql)).filter(({ name }) => names.has(name));
};

export const findTarget = async (sql: Sql, name: string, caller: Caller): Promise<QueueRecord> => {
  const target = coversQueue(caller, name) ? await findQueue(sql, name) : null;
  if (target === null) throw queueNotFound(name);
  return target;
};

const checkMove = (target: QueueRecord, origins: readonly QueueRecord[]): void => {
  const origin = origins.find((queue) => threadScopeOf(queue) !== threadScopeOf(target));
  if (origin === undefined) return;
  throw new SpoolError(
    'conflict',
    `"${origin.name}" and "${target.name}" do not share their threads, so members of one thread could run at the same ` +
      'time. Move members of threads only between queues with "threadScope": "installation".',
  );
};
