import {
  createConfirmed,
  describePending,
  describeRanPast,
  previewPageOf,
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
import { pageSize, useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';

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

/** The first page of a preview. */
const previewOf = (operation: NewOperation, options?: { signal: AbortSignal }): Promise<OperationPreview> =>
  client.operations.preview(operation, previewPageOf(operation.action), options);

/** The first page of a preview, read anew whenever it is shown. */
export const useFreshPreview = (operation: NewOperation) =>
  useQuery({
    queryKey: ['operations', 'fresh-preview', operation],
    queryFn: ({ signal }) => previewOf(operation, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

export type OperationCommand = 'pause' | 'resume' | 'cancel' | 'undo';

export const useOperationCommand = (id: string) =>
  useChange((command: OperationCommand) => client.operations[command](id));

export const useGoOnAnyway = (id: string) => useChange(() => client.operations.resume(id, { anyway: true }));

export const useResumeGroup = (id: string, group: string) =>
  useChange((request: OperationGroupRequest) => client.operations.resumeGroup(id, group, request));

/** Restarts the dead canary tasks of several errors. An error that is refused does not keep the others from going on. */
export const useRetryCanaries = (id: string) =>
  useChange(async (groups: readonly string[]) => {
    const failures: unknown[] = [];
    for (const group of groups)
      await client.operations
        .resumeGroup(id, group, { restart: 'canary', deadFirst: true })
        .catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
  });

const pollIntervalMs = 120;
const timeoutMs = 8_000;

/** Polls an operation while `isPending` holds, for at most 8 s. It never rejects, because the operation exists. */
const pollWhile = async (
  started: Operation,
  isPending: (operation: Operation) => boolean,
): Promise<Operation> => {
  const signal = AbortSignal.timeout(timeoutMs);
  let operation = started;
  while (isPending(operation) && !signal.aborted) {
    await new Promise((resolve) => {
      window.setTimeout(resolve, pollIntervalMs);
    });
    operation = (await client.operations.get(started.id, { signal }).catch(() => null)) ?? operation;
  }
  return operation;
};

const isRunning = ({ state }: Operation): boolean => state === 'running';

/** Creates an operation, which runs on the server. Resolves to the reason if it would select more than its preview. */
export const useCreateOperation = () =>
  useChange((operation: NewOperation) => {
    // The operator has seen the preview of this filter. The client would refuse its unset members in a final action.
    const members = Object.entries(operation.filter).filter(([, value]) => value !== undefined);
    return createConfirmed(client.operations, { ...operation, filter: Object.fromEntries(members) });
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
  const operation = await pollWhile(created, isRunning);
  if (operation.state === 'failed')
    throw new Error(`Operation ${created.id} could not process any task. Its page says why.`);
  if (ids.length > 1 || isRunning(operation)) return { operation, ids, newId: null };
  const page = await client.operations.tasks(created.id, { limit: 1 }).catch(() => null);
  return { operation, ids, newId: page?.items[0]?.newId ?? null };
};

/** The tasks of a restart, and what to do when its preview has warnings: ask, or ignore them. */
export interface RestartRequest extends Reasoned {
  readonly ids: readonly string[];
  readonly warnings: 'ask' | 'ignore';
}

/** Resolves to the preview of a restart if it has a warning, and to null if the restart needs no question. */
const findWarnings = async (ids: readonly string[]): Promise<OperationPreview | null> => {
  const preview = await previewOf({ action: 'restart', filter: { ids: [...ids] } });
  if (preview.eligible === 0) throw notRestarted(ids, preview);
  return (preview.earlierDead ?? preview.sideEffects ?? describeRanPast(preview)) === null ? null : preview;
};

/** Restarts selected dead tasks as new arrivals (R9). When there is something to ask, nothing is restarted. */
export const useRestartTasks = () =>
  useChange(async ({ ids, warnings, ...reason }: RestartRequest) => {
    const preview = warnings === 'ask' ? await findWarnings(ids) : null;
    if (preview !== null) return preview;
    const created = await client.operations.create({
      action: 'restart',
      filter: { ids: [...ids] },
      ...reason,
    });
    return await followRestart(ids, created);
  });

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
    return (await findWarnings(ids)) === null ? await client.operations.create(request) : null;
  });

/** Undoes an operation for the tasks that have not changed since, and resolves to the description of the result. */
export const undoOperation = async (id: string, describe: (undone: Operation) => string): Promise<string> => {
  const operation = await pollWhile(await client.operations.undo(id), ({ undo }) => undo === 'running');
  return operation.undo === 'running' ? `The undo of operation ${id} has begun` : describe(operation);
};

/**
 * Makes failed tasks due at once, and resolves when that is done. If they would pass a dead task, or take other failed
 * tasks of their threads along (R30), it changes nothing and resolves to null.
 */
export const useRetryNow = () =>
  useChange(async (ids: readonly string[]) => {
    const request: NewOperation = { action: 'retry-now', filter: { ids: [...ids] } };
    const { earlierDead, eligible, sample = [] } = await previewOf(request);
    const hasOthers = eligible > ids.length || sample.some(({ id }) => !ids.includes(id ?? ''));
    if (earlierDead !== undefined || hasOthers) return null;
    const created = await createConfirmed(client.operations, { ...request, maxCount: ids.length });
    if (typeof created === 'string') return null;
    if (created.total === 0) throw new Error('The selected tasks are no longer waiting for a retry.');
    return await pollWhile(created, isRunning);
  });

/** Cancels or restores one task (R26). Resolves to true when that is done, and to false if it takes long. */
export const useCancelOrRestore = (id: string) =>
  useChange(async (action: 'cancel' | 'restore') => {
    const operation = await pollWhile(
      await client.operations.create({ action, filter: { ids: [id] } }),
      isRunning,
    );
    if (operation.done > 0 || isRunning(operation)) return operation.done > 0;
    throw new Error('The state of the task has changed in the meantime.');
  });
