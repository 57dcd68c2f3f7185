import {
  compareQueue,
  errorHeadline,
  type HeldThread,
  type HoldRequest,
  type HoldResult,
  isLive,
  issuesOfRetentionChange,
  mergeQueuePatch,
  type QueueConfiguration,
  queueConfiguration,
  type QueuePatch,
  type ResolveRequest,
  type SeenPause,
  type ThreadHold,
  unseenChangeOfPause,
} from '@spool/contracts';
import { compareMembers } from '@spool/thread-engine';
import { lastErrorOf, toQueue, toSummary } from './responses.js';
import {
  checkPrecondition,
  pageOf,
  Refusal,
  Unsupported,
  validate,
  type RouteHandlers,
  refuseUnseen,
} from './router.js';
import { isoTime, type QueueRecord, type Store, type ThreadRecord } from './store.js';
import { restart } from './tasks.js';

const checkConfiguration = (
  store: Store,
  name: string,
  configuration: QueueConfiguration,
  patch?: QueuePatch,
): void => {
  for (
    let target = configuration.deadLetter.queue;
    target !== undefined;
    target = store.queue(target).configuration.deadLetter.queue
  ) {
    if (target === name || !store.queues.has(target))
      throw new Refusal(
        'validation_failed',
        `Dead tasks cannot go to "${target}": create it first, and avoid a cycle.`,
        { errors: [{ path: '/deadLetter/queue', message: 'This queue is missing, or closes a cycle.' }] },
      );
  }
  const queue = store.queues.get(name);
  const errors = issuesOfRetentionChange(queue?.configuration.retention, configuration.retention, patch);
  if (errors[0] !== undefined) throw new Refusal('validation_failed', errors[0].message, { errors });
  if (
    queue !== undefined &&
    configuration.threadScope !== queue.configuration.threadScope &&
    store.list(queue).some(({ state }) => isLive(state))
  )
    throw new Refusal('conflict', '"threadScope" can change only while the queue has no live tasks.');
};

const issuesOf = (store: Store, name: string, configuration: QueueConfiguration) => {
  try {
    checkConfiguration(store, name, configuration);
    return [];
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return [
      { code: error.code, path: error.facts.errors?.[0]?.path ?? '/threadScope', message: error.message },
    ];
  }
};

/** Creates a queue, or replaces its configuration. */
export const putQueue = (
  store: Store,
  name: string,
  configuration: QueueConfiguration,
  patch?: QueuePatch,
): QueueRecord => {
  checkConfiguration(store, name, configuration, patch);
  const { nowMs } = store;
  const queue: QueueRecord = store.queues.get(name) ?? {
    id: store.queues.size,
    name,
    configuration,
    version: 0,
    createdAtMs: nowMs,
    updatedAtMs: nowMs,
    pause: null,
    dedupKeys: new Map(),
    outboxKeys: new Map(),
    buckets: new Map(),
    overrides: new Map(),
    ring: { places: new Map(), lastPlace: 0, cursors: new Map() },
    cancelledDequeues: new Set(),
  };
  store.queues.set(
    name,
    Object.assign(queue, { configuration, version: queue.version + 1, updatedAtMs: nowMs }),
  );
  return queue;
};

export const queueHandlers = (store: Store): RouteHandlers => {
  const setPause = (name: string, pause: QueueRecord['pause'], seen: SeenPause) => {
    const { paused, pauseReason: reason, version, updatedAt } = toQueue(store, store.queue(name));
    refuseUnseen(
      unseenChangeOfPause('queue', { paused, reason, version, updatedAt: Date.parse(updatedAt) }, seen),
    );
    return toQueue(store, Object.assign(store.queue(name), { pause }));
  };
  return {
    putQueue: ({ params, body, isOnlyCreate }) => {
      checkPrecondition('queue', isOnlyCreate && store.queues.has(params.queue));
      return toQueue(store, putQueue(store, params.queue, body));
    },
    patchQueue: ({ params, body }) => {
      const merged = mergeQueuePatch(store.queue(params.queue).configuration, body);
      return toQueue(store, putQueue(store, params.queue, validate(queueConfiguration, merged), body));
    },
    declareQueue: ({ params: { queue }, query, body }) => {
      const stored = store.queues.get(queue)?.configuration;
      const patch = query.replace === true ? undefined : body;
      const declared = validate(queueConfiguration, patch ? mergeQueuePatch(stored ?? {}, patch) : body);
      const result = compareQueue(stored, declared);
      if (result.outcome !== 'unchanged' && query.dryRun !== true) putQueue(store, queue, declared, patch);
      return result;
    },
    checkQueue: ({ params, body: { configuration, assumedQueues } }) => {
      if (configuration === null || assumedQueues.length > 0)
        throw new Unsupported('the check of a deletion, or with "assumedQueues"');
      return { issues: issuesOf(store, params.queue, configuration), warnings: [], unchangedSecrets: [] };
    },
    getQueue: ({ params }) => ({ ...toQueue(store, store.queue(params.queue)), unhandledTypes: [] }),
    listQueues: ({ query }) =>
      pageOf(
        [...store.queues.keys()].sort().map((name) => toQueue(store, store.queue(name))),
        query,
        [],
      ),
    pauseQueue: ({ params, body }) =>
      setPause(params.queue, { atMs: store.nowMs, reason: body.reason ?? null }, body.seen),
    resumeQueue: ({ params, body }) => setPause(params.queue, null, body.seen),
  };
};

const toHold = (store: Store, hold: ThreadHold): ThreadHold =>
  hold.deadTaskId === undefined || store.find(hold.deadTaskId)?.state === 'DEAD'
    ? hold
    : { ...hold, deadTaskGone: true };

const causeOf = (
  store: Store,
  { deadTaskId = '' }: ThreadHold,
): Pick<HeldThread, 'rootCause' | 'headline'> => {
  const task = store.find(deadTaskId);
  if (task?.state !== 'DEAD') return {};
  const rootCause = lastErrorOf(task);
  const headline = errorHeadline(rootCause);
  return ['', rootCause.message].includes(headline) ? { rootCause } : { rootCause, headline };
};

const toHoldResult = (store: Store, { threadId, queue, hold }: ThreadRecord): HoldResult => ({
  threadId,
  queue,
  hold: hold && toHold(store, hold),
});

const holdThread = (
  store: Store,
  thread: ThreadRecord,
  { reason, until = null }: HoldRequest,
): HoldResult => {
  if (until !== null && until <= store.nowMs)
    throw new Refusal('validation_failed', '"until" is in the past: send a later time, or leave it out.');
  // As in the service, a new hold has a later time than the hold that it replaces.
  const earliestMs = thread.hold === null ? store.nowMs : Date.parse(thread.hold.heldAt) + 1;
  const heldAt = isoTime(Math.max(store.nowMs, earliestMs));
  if (thread.hold?.deadTaskId === undefined)
    store.setHold(thread, {
      reason,
      until: until === null ? null : isoTime(until),
      heldAt,
      heldBy: 'key:memory',
    });
  return toHoldResult(store, thread);
};

const endHold = (store: Store, thread: ThreadRecord): HoldResult => {
  store.setHold(thread, null);
  return toHoldResult(store, thread);
};

const releaseThread = (store: Store, thread: ThreadRecord): HoldResult => {
  const id = thread.hold?.deadTaskId;
  if (id === undefined) return endHold(store, thread);
  throw new Refusal(
    'conflict',
    `Thread "${thread.threadId}" is held because task ${id} died. Use "resolve" with "retry", "skip" or "drop".`,
  );
};

const resolveThread = (
  store: Store,
  thread: ThreadRecord,
  { action, deadTaskId }: ResolveRequest,
): HoldResult => {
  const id = thread.hold?.deadTaskId;
  if (id === undefined || id !== (deadTaskId ?? id))
    throw new Refusal('conflict', `Thread "${thread.threadId}" is not held by such a dead task.`);
  const isDead = store.find(id)?.state === 'DEAD';
  if (action === 'drop' && isDead) store.delete(store.task(id));
  if (action !== 'retry') return endHold(store, thread);
  if (!isDead) throw new Refusal('conflict', `Task ${id} is not in the DLQ. Send "skip" to move on.`);
  return { newId: restart(store, id), ...toHoldResult(store, thread) };
};

/** The routes of threads and their holds (R22, R23). */
export const threadHandlers = (store: Store): RouteHandlers => {
  const named = ({ threadId }: { threadId: string }, queue: string | undefined) =>
    store.thread(threadId, queue === undefined ? undefined : store.queue(queue));
  return {
    holdThread: ({ params, query, body }) => holdThread(store, named(params, query.queue), body),
    releaseThread: ({ params, query }) => releaseThread(store, named(params, query.queue)),
    resolveThread: ({ params, query, body }) => resolveThread(store, named(params, query.queue), body),
    listThreadHolds: ({ query }) => {
      const holds = [...store.threads.values()].flatMap(({ threadId, queue, members, hold }) =>
        hold === null || threadId !== (query.threadId ?? threadId)
          ? []
          : { threadId, queue, size: members.size, ...toHold(store, hold), ...causeOf(store, hold) },
      );
      return { ...pageOf(holds, query, ['threadId']), total: holds.length };
    },
    listMembers: ({ params, query: { queue, ...query } }) => {
      const { current, members, isPinned } = named(params, queue);
      if (current === null)
        throw new Refusal('thread_not_found', `No thread "${params.threadId}" has members.`);
      const inOrder = new Set([...(isPinned ? [current] : []), ...[...members].sort(compareMembers)]);
      return pageOf(
        [...inOrder].map((task) => toSummary(store, task)),
        query,
        [],
      );
    },
  };
};
