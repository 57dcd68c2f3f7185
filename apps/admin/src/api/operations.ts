import {
  createConfirmed,
  describePending,
  selectionTimeoutMs,
  type Operation,
  type OperationDetail,
  type OperationGroupRequest,
  type OperationPreview,
  type routes,
} from '@spool/contracts';
import { useInfiniteQuery, useQuery, useQueryClient } from '@tanstack/react-query';
import type { z } from 'zod';
import { client, idOf, useChange, type Reasoned } from './client.js';
import { Doubts, nameOfChange, reportRepeat } from './doubts.js';
import { findEarlierDead } from './earlier-dead.js';
import { pageSize, useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';
import { endDoubt, sendOrFind, UnknownOutcome } from './lost-answers.js';
import { placeOfOperation } from './outcome-places.js';
import { isTaskGone } from './stored-changes.js';

/** The request that previews or creates an operation. */
export type NewOperation = Omit<z.input<typeof routes.createOperation.body>, 'dryRun'>;

/** How many tasks of each error a bulk restart tries first, unless the operator chooses another number. */
export const defaultCanary = 5;

/** Operations, newest first. */
export const useOperations = () =>
  useLiveList(['operations', 'list'], (page, options) => client.operations.list(page, options), idOf, {
    changes: ['operations'],
  });

const activePollMs = 1_000;

/** Whether an operation, its undo or its verification is in progress. */
const isActive = ({ state, verified, verifiedAt, undo }: Operation): boolean =>
  undo === 'running' || (verifiedAt === null && (state !== 'paused' || verified.waiting > 0));

const restingPollMs = 5_000;

/** Others can restart or delete the tasks that a restart has left dead, which is no change of the operation. */
const pollMsOf = (operation: Operation): number | false => {
  const { waiting = 0, dead = 0 } = operation.current ?? {};
  if (isActive(operation) || waiting > 0) return activePollMs;
  return dead > 0 && restingPollMs;
};

/** Similar tasks can die after a restart has ended. A read visits each of its tasks, so a large one is read less often. */
const liveScopeOf = (operation: OperationDetail | undefined): LiveScope =>
  operation?.otherDead === undefined || operation.finishedAt === null
    ? { changes: ['operations'] }
    : { changes: ['operations', 'dead-tasks'], minIntervalMs: Math.max(restingPollMs, operation.total) };

/** An operation with its failures; polled while its result can change. */
export const useOperation = (id: string) => {
  const queryKey = ['operations', 'detail', id];
  const known = useQueryClient().getQueryData<OperationDetail>(queryKey);
  return useQuery({
    queryKey,
    queryFn: ({ signal }) => client.operations.get(id, { signal }),
    meta: liveScopeOf(known),
    refetchInterval: ({ state: { data } }) => data !== undefined && pollMsOf(data),
  });
};

/**
 * The preview of an operation, with its threads in pages. It is read at each visit. It is not live, so that no count
 * changes under the operator's pointer.
 */
export const usePreview = (operation: NewOperation) =>
  useInfiniteQuery({
    queryKey: ['operations', 'preview', operation],
    queryFn: ({ pageParam: cursor, signal }) =>
      client.operations.preview(
        operation,
        { limit: pageSize, cursor },
        { signal, timeoutMs: selectionTimeoutMs },
      ),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ threads }: OperationPreview) => threads.nextCursor ?? undefined,
    staleTime: Infinity,
    gcTime: 0,
    refetchOnMount: 'always',
    // The last preview stays while that of another selection loads, so that the form keeps its input.
    placeholderData: (before) => (before?.pages[0]?.action === operation.action ? before : undefined),
    meta: { isLive: false },
  });

/** The first page of a preview, read anew whenever it is shown. */
export const useFreshPreview = (operation: NewOperation) =>
  useQuery({
    queryKey: ['operations', 'fresh-preview', operation],
    queryFn: ({ signal }) => client.operations.preview(operation, { limit: 1 }, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

export type OperationCommand = 'pause' | 'resume' | 'cancel' | 'undo';

/** Sends a command whose repeat would go one step further. Any progress since the first try counts as its effect. */
const advanceOnce = (
  id: string,
  name: readonly unknown[],
  progressIn: (operation: OperationDetail) => string,
  send: () => Promise<Operation>,
): Promise<Operation> =>
  sendOrFind({
    name,
    send,
    readMark: async () => progressIn(await client.operations.get(id)),
    find: async (_, before) => {
      const operation = await client.operations.get(id);
      return progressIn(operation) === before ? undefined : operation;
    },
  });

export const useOperationCommand = (id: string) =>
  useChange(async (command: OperationCommand) => {
    const resume = ['resume operation', id];
    // A second resume could skip the canary.
    if (command === 'resume')
      return await advanceOnce(
        id,
        resume,
        ({ state, done }) => `${state} ${done}`,
        () => client.operations.resume(id),
      );
    const operation = await client.operations[command](id);
    endDoubt(resume);
    return operation;
  });

const progressOf = ({ groups }: OperationDetail, group: string): string => {
  const { state, canaries = [] } = groups?.find((one) => one.group === group) ?? {};
  return JSON.stringify([state, canaries.map(({ id, newId }) => [id, newId])]);
};

/** A second resume of an error would try further tasks. */
const resumeGroupOnce = (id: string, group: string, request: OperationGroupRequest): Promise<Operation> =>
  advanceOnce(
    id,
    ['resume error', id, group, request],
    (operation) => progressOf(operation, group),
    () => client.operations.resumeGroup(id, group, request),
  );

export const useResumeGroup = (id: string, group: string) =>
  useChange((request: OperationGroupRequest) => resumeGroupOnce(id, group, request));

/** Restarts the dead canary tasks of several errors. An error that is refused does not keep the others from going on. */
export const useRetryCanaries = (id: string) =>
  useChange(async (groups: readonly string[]) => {
    const failures: unknown[] = [];
    for (const group of groups)
      await resumeGroupOnce(id, group, { restart: 'canary', deadFirst: true }).catch((error: unknown) =>
        failures.push(error),
      );
    if (failures.length > 0) throw failures.find((error) => error instanceof UnknownOutcome) ?? failures[0];
  });

const pollIntervalMs = 120;
const timeoutMs = 8_000;
const maxFailedReads = 3;

const unfollowed = (id: string): UnknownOutcome =>
  new UnknownOutcome(
    'Spool has accepted the change, but its result could not be read.',
    placeOfOperation(id),
  );

/** Polls an operation while `isPending` holds, for at most 8 s. */
const pollWhile = async (
  started: Operation,
  isPending: (operation: Operation) => boolean,
): Promise<Operation> => {
  const deadlineMs = performance.now() + timeoutMs;
  let operation = started;
  let failedReads = 0;
  while (isPending(operation) && performance.now() < deadlineMs) {
    await new Promise((resolve) => {
      window.setTimeout(resolve, pollIntervalMs);
    });
    try {
      operation = await client.operations.get(started.id);
    } catch {
      failedReads += 1;
      if (failedReads === maxFailedReads || performance.now() >= deadlineMs) throw unfollowed(started.id);
    }
  }
  return operation;
};

/** The operations whose outcome is unknown, by their request. Null if not even the creation was confirmed. */
const unfinished = new Doubts<Operation | null>();

/** Whether an operation has been undone since, or the task that it cancelled or restored has changed back. */
const isReverted = async ({ action, filter: { ids = [] } }: NewOperation, id: string): Promise<boolean> => {
  const { undo, state } = await client.operations.get(id);
  if (undo !== null) return true;
  const [taskId] = ids;
  const isToggle = action === 'cancel' || action === 'restore';
  if (!isToggle || state !== 'completed' || taskId === undefined || ids.length > 1) return false;
  if (await isTaskGone(taskId)) return false;
  return ((await client.tasks.get(taskId)).state === 'CANCELLED') !== (action === 'cancel');
};

interface OperationSteps<Result> {
  /** Resolves to a result if the operation must not be created. A repeat skips it: it would find the first try's effects. */
  readonly check?: () => Promise<Result | undefined>;
  readonly create?: () => Promise<Operation>;
  readonly follow: (created: Operation) => Promise<Result>;
}

/**
 * Creates an operation and follows it. After an unknown outcome, the same request follows the same operation, unless
 * that has been reverted since.
 */
const runOperation = async <Result>(
  request: NewOperation,
  steps: OperationSteps<Result>,
): Promise<Result> => {
  const { check, create = () => client.operations.create(request), follow } = steps;
  const name = nameOfChange(request);
  const earlier = unfinished.get(name);
  const objection = earlier === undefined ? await check?.() : undefined;
  if (objection !== undefined) return objection;
  let created = earlier ?? null;
  unfinished.delete(name);
  try {
    created ??= await create();
    const { id } = created;
    const result = await follow(created);
    if (earlier === undefined) return result;
    const isOutdated = await isReverted(request, id).catch(() => {
      throw unfollowed(id);
    });
    if (!isOutdated) {
      reportRepeat();
      return result;
    }
  } catch (error) {
    if (error instanceof UnknownOutcome) unfinished.set(name, created);
    throw error;
  }
  return await runOperation(request, steps);
};

/** Creates an operation, which runs on the server. Resolves to null if it would select more than its `maxCount`. */
export const useCreateOperation = () =>
  useChange((operation: NewOperation) => {
    // The operator has seen the preview of this filter. The client would refuse its unset members in a final action.
    const members = Object.entries(operation.filter).filter(([, value]) => value !== undefined);
    const request = { ...operation, filter: Object.fromEntries(members) };
    const tooMany = new Error('The operation would select more than its preview showed.');
    return runOperation(request, {
      create: async () => (await createConfirmed(client.operations, request)) ?? Promise.reject(tooMany),
      follow: (created) => Promise.resolve(created),
    }).catch((error: unknown) => {
      if (error === tooMany) return null;
      throw error;
    });
  });

/** The restart of selected tasks. It is an operation, so that it is audited and can be undone. */
export interface RestartResult {
  readonly operation: Operation & Pick<OperationDetail, 'otherDead'>;
  readonly ids: readonly string[];
  readonly newId: string | null;
}

const notRestarted = (ids: readonly string[], { pendingIn }: Pick<OperationPreview, 'pendingIn'>): Error => {
  const isOne = ids.length === 1;
  if (pendingIn === undefined)
    return new Error(isOne ? 'The task is no longer dead.' : 'These tasks are no longer dead.');
  const others = pendingIn.map(describePending).join(' and in ');
  return new Error(
    `${isOne ? 'The task waits for its' : 'Those that are still dead wait for their'} turn in ${others}.`,
  );
};

const followRestart = async (ids: readonly string[], created: Operation): Promise<RestartResult> => {
  if (created.total === 0) throw notRestarted(ids, created);
  const operation = await pollWhile(created, ({ state }) => state === 'running');
  if (operation.state === 'failed')
    throw new Error(`Operation ${created.id} could not process any task. Its page says why.`);
  if (ids.length > 1) return { operation, ids, newId: null };
  const { items } = await client.operations.tasks(created.id, { limit: 1 }).catch(() => {
    throw unfollowed(created.id);
  });
  return { operation, ids, newId: items[0]?.newId ?? null };
};

/** The tasks of a restart, and what to do when earlier tasks of their threads are dead: ask, or ignore them. */
export interface RestartRequest extends Reasoned {
  readonly ids: readonly string[];
  readonly earlier: 'ask' | 'ignore';
}

/** Resolves to the preview of a restart if it has a warning, and to null if the restart needs no question. */
const findWarnings = async (ids: readonly string[]): Promise<OperationPreview | null> => {
  const preview = await client.operations.preview(
    { action: 'restart', filter: { ids: [...ids] } },
    { limit: 1 },
  );
  if (preview.eligible === 0) throw notRestarted(ids, preview);
  return (preview.earlierDead ?? preview.sideEffects) === undefined ? null : preview;
};

/** Restarts selected dead tasks as new arrivals (R9). When there is something to ask, nothing is restarted. */
export const useRestartTasks = () =>
  useChange(({ ids, earlier, ...reason }: RestartRequest) =>
    runOperation<RestartResult | OperationPreview>(
      { action: 'restart', filter: { ids: [...ids] }, ...reason },
      {
        check: async () => (earlier === 'ask' ? ((await findWarnings(ids)) ?? undefined) : undefined),
        follow: (created) => followRestart(ids, created),
      },
    ),
  );

/**
 * Restarts the tasks that an operation has left dead, with that operation's rate and canary. If the preview has a
 * warning, it changes nothing and resolves to null.
 */
export const useRestartRest = ({ id, ratePerSecond, canary, canaryPerGroup }: Operation) =>
  useChange(async (ids: readonly string[]) => {
    const size = canaryPerGroup ?? canary ?? defaultCanary;
    const request: NewOperation = {
      action: 'restart',
      filter: { ids: [...ids] },
      ratePerSecond: ratePerSecond ?? undefined,
      canaryPerGroup: ids.length > size ? size : undefined,
      reason: `Follows operation ${id}`,
    };
    return await runOperation<Operation | null>(request, {
      check: async () => ((await findWarnings(ids)) === null ? undefined : null),
      follow: (created) => Promise.resolve(created),
    });
  });

/** Undoes an operation for the tasks that have not changed since; resolves when that is done. */
export const undoOperation = async (id: string): Promise<Operation> =>
  pollWhile(await client.operations.undo(id), ({ undo }) => undo === 'running');

/**
 * Makes failed tasks due at once, with the other failed tasks of their threads; resolves when that is done. Where they
 * would pass a dead task, it changes nothing and resolves to null.
 */
export const useRetryNow = () =>
  useChange(async (ids: readonly string[]) => {
    const request: NewOperation = { action: 'retry-now', filter: { ids: [...ids] } };
    return await runOperation<Operation | null>(request, {
      check: async () => ((await findEarlierDead(ids, 'retry-now')) === null ? undefined : null),
      follow: (created) => {
        if (created.total === 0) throw new Error('The selected tasks are no longer waiting for a retry.');
        return pollWhile(created, ({ state }) => state === 'running');
      },
    });
  });

/** Cancels or restores one task (R26); resolves when that is done. */
export const useCancelOrRestore = (id: string) =>
  useChange((action: 'cancel' | 'restore') =>
    runOperation(
      { action, filter: { ids: [id] } },
      {
        follow: async (created) => {
          const { state, done } = await pollWhile(created, (operation) => operation.state === 'running');
          if (done > 0) return;
          throw state === 'running'
            ? new UnknownOutcome('The operation is still running.', placeOfOperation(created.id))
            : new Error('The state of the task has changed in the meantime.');
        },
      },
    ),
  );
