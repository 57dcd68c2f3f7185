/**
 * The extra steps of a restart with `canaryPerGroup` (R29). Such a restart first tries a few tasks of each error group,
 * called its canary tasks. This file also picks the tasks of a plain `canary`.
 */
import { limits, type OperationGroup, type OperationGroupRequest, operationOutcome } from '@spool/contracts';
import {
  awaitsCanary,
  deathsOf,
  findBlocked,
  findTriable,
  groupStateOf,
  hasDeaths,
  latestCanaries,
  mayFindBetter,
  pickCanaries,
  type PickedRestart,
  pickRestarts,
  resumeGroup,
  retryGroup,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { listedMessage } from '../../shared/attempt-summary.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { readDeathErrors } from '../../store/dead-tasks/death-errors.js';
import { CanaryCandidates, readTriedKeys } from '../../store/operations/canary-candidates.js';
import {
  countGroupOutcomes,
  insertOperationGroups,
  type PendingPlace,
  readOperationGroups,
  readPendingPlaces,
  type StoredGroup,
  storeOperationGroup,
} from '../../store/operations/operation-groups.js';
import { type CoveredTask, readAtPlaces, readPending } from '../../store/operations/operation-tasks.js';
import type { OperationRecord } from '../../store/operations/operations.js';
import { findPassable, maxCheckedTasks, readPassing } from './passing-tasks.js';

/** Stores the operation's error groups. Throws `validation_failed` if there are too many. */
export const createGroups = async (sql: Sql, operationId: string): Promise<void> => {
  if ((await insertOperationGroups(sql, operationId)) <= limits.operationGroups) return;
  const message = `A restart with "canaryPerGroup" can have ${limits.operationGroups.toLocaleString('en')} error groups, and the filter matches more. Narrow it by queue, group or time.`;
  throw validationFailed([{ path: '/canaryPerGroup', message }]);
};

const firstPageSize = 500;

/** Yields ever longer lists of an operation's first pending tasks, doubling the length until the list has them all. */
async function* readGrowing(sql: Sql, operationId: string, candidates?: CanaryCandidates) {
  let pending: PendingPlace[] = [];
  for (let isWhole = false; !isWhole;) {
    const pageSize = Math.max(firstPageSize, pending.length);
    const page = await readPendingPlaces(sql, operationId, pending.at(-1)?.place ?? 0, pageSize);
    pending = pending.concat((await candidates?.describe(page)) ?? page);
    isWhole = page.length < pageSize;
    yield { pending, isWhole };
  }
}

interface StepSize {
  readonly size: number;
  readonly limit: number;
}

/** Reads on until it finds a task to restart, and until later tasks would make no better canary. */
const pickAmong = async (
  lists: ReturnType<typeof readGrowing>,
  groups: readonly StoredGroup[],
  options: StepSize,
  isEnough: (picked: readonly PickedRestart<PendingPlace>[], compared: number) => boolean,
): Promise<PickedRestart<PendingPlace>[]> => {
  for await (const { pending, isWhole } of lists) {
    const picked = pickRestarts(pending, groups, { ...options, isWhole, triesHeld: false });
    if (picked.length > 0 && (isWhole || isEnough(picked, pending.length))) return picked;
    if (isWhole && !awaitsCanary(groups))
      return pickRestarts(pending, groups, { ...options, triesHeld: true });
  }
  return [];
};

/** Picks the next tasks of a restart with `canaryPerGroup`. */
export const findNextRestarts = async (
  sql: Sql,
  operationId: string,
  options: StepSize,
): Promise<{ readonly groups: StoredGroup[]; readonly picked: PickedRestart<PendingPlace>[] }> => {
  const groups = await readOperationGroups(sql, operationId);
  // Keys and delays cost further reads, and matter only in the few steps that have canary tasks.
  const first = await pickAmong(readGrowing(sql, operationId), groups, options, () => true);
  if (!first.some(({ isCanary }) => isCanary)) return { groups, picked: first };
  const described = readGrowing(sql, operationId, new CanaryCandidates(sql, operationId));
  const picked = await pickAmong(described, groups, options, (some, count) => !mayFindBetter(some, count));
  return { groups, picked };
};

/** Reads the next tasks of an operation without `canaryPerGroup`. Until its `canary` has passed, those are canary tasks. */
export const readNextTasks = async (
  sql: Sql,
  { id, canary, isPastCanary }: OperationRecord,
  limit: number,
): Promise<CoveredTask[]> => {
  if (canary === null || isPastCanary) return await readPending(sql, id, limit);
  const tried = await readTriedKeys(sql, id);
  let places: number[] = [];
  for await (const { pending } of readGrowing(sql, id, new CanaryCandidates(sql, id))) {
    const picked = pickCanaries(pending, tried, limit);
    places = picked.map(({ task }) => task.place);
    if (!mayFindBetter(picked, pending.length)) break;
  }
  return await readAtPlaces(sql, id, places);
};

/**
 * Stops waiting for the canary tasks that have not ended, in every error group that no death has stopped. The operation
 * must be locked. Returns whether there was such a group.
 */
export const forceWaitingGroups = async (sql: Sql, { id, parameters }: OperationRecord): Promise<boolean> => {
  const size = parameters.canaryPerGroup;
  if (size === undefined) return false;
  const groups = await readOperationGroups(sql, id);
  const waiting = groups.filter((group) => groupStateOf(group, size, true) === 'canary');
  for (const group of waiting) storeOperationGroup(sql, id, { ...group, isForced: true });
  return waiting.length > 0;
};

/**
 * Returns the state in which a resumed operation would come to rest without restarting a task. Returns null if it has
 * work to do, or has no `canaryPerGroup`.
 */
export const findRestingState = async (
  sql: Sql,
  { id, parameters, total, done, failed, undone }: OperationRecord,
): Promise<'canary' | 'paused' | null> => {
  const size = parameters.canaryPerGroup;
  if (size === undefined || done + failed + undone >= total) return null;
  const { groups, picked } = await findNextRestarts(sql, id, { size, limit: 1 });
  if (picked.length > 0) return null;
  return awaitsCanary(groups) ? 'canary' : 'paused';
};

/**
 * Resumes one error group as the operator has requested. The operation must be locked. Returns the ids of dead tasks
 * that the caller must restart in the same transaction. Throws `conflict` if the group cannot be resumed that way.
 */
export const resumeGroupIn = async (
  sql: Sql,
  { id, parameters }: OperationRecord,
  { group, restart, deadFirst }: OperationGroupRequest & { readonly group: string },
): Promise<{ readonly deadIds: readonly string[]; readonly isChanged: boolean }> => {
  const size = parameters.canaryPerGroup;
  if (size === undefined)
    throw new SpoolError('conflict', `Operation ${id} has no "canaryPerGroup". Resume the whole operation.`);
  const before = (await readOperationGroups(sql, id)).find((one) => one.group === group);
  if (before === undefined) throw new SpoolError('conflict', `Operation ${id} has no error group ${group}.`);
  if (deadFirst === true) {
    const retried = retryGroup(before, size);
    storeOperationGroup(sql, id, retried);
    const deadIds = before.canaries.flatMap(({ deadId }) => deadId ?? []);
    return { deadIds, isChanged: retried !== before || deadIds.length > 0 };
  }
  const after = resumeGroup(before, size, restart);
  if (after === null)
    throw new SpoolError(
      'conflict',
      `The error group ${group} is past its canary, so there is nothing to try.`,
    );
  if (restart === 'canary' && (await countGroupOutcomes(sql, id))(group, 'pending') === 0)
    throw new SpoolError('conflict', `The error group ${group} has no task left to try.`);
  storeOperationGroup(sql, id, after);
  return { deadIds: [], isChanged: after !== before && !before.isForced };
};

type GroupError = Pick<OperationGroup, 'errorType' | 'message' | 'rootCause' | 'headline' | 'sharedText'>;

/**
 * Reads each error group's error from the group's sample task. A group keeps no copy of the error text, so that
 * deleting the task also removes the text.
 */
const readErrors = async (sql: Sql, groups: readonly StoredGroup[]): Promise<Map<string, GroupError>> => {
  const errors = new Map<string, GroupError>();
  const sampleIds = groups.map(({ sampleTaskId }) => sampleTaskId);
  for await (const error of readDeathErrors(sql, sampleIds)) {
    const message = error.queue === '' ? null : listedMessage(error.message);
    errors.set(error.id, {
      errorType: error.type,
      message,
      ...listedCauseOf(error, { standsForGroup: true }),
    });
  }
  return errors;
};

/** The present ids of a group's unfinished canary tasks that keep back the later tasks of their threads. */
const awaitedInThreads = (group: StoredGroup): string[] =>
  group.isForced
    ? []
    : latestCanaries(group).flatMap(({ outcome, threadKey, newId }) =>
        outcome === 'restarted' && threadKey !== null ? (newId ?? []) : [],
      );

/** Describes an operation's error groups for the API, largest first. */
export const describeGroups = async (sql: Sql, id: string, size: number): Promise<OperationGroup[]> => {
  const groups = await readOperationGroups(sql, id);
  const countOf = await countGroupOutcomes(sql, id);
  const errors = await readErrors(sql, groups);
  const passable = await findPassable(sql, groups.flatMap(awaitedInThreads).slice(0, limits.followedTasks));
  const pending =
    hasDeaths(groups) || passable.size > 0 ? await readPendingPlaces(sql, id, 0, maxCheckedTasks) : [];
  const blocked = findBlocked(pending, groups, size);
  const triable = findTriable(pending, groups, size);
  const countPassing = await readPassing(sql, groups.flatMap(deathsOf), pending);
  const described = groups.map((stored): OperationGroup => {
    const { group, queue, sampleTaskId } = stored;
    return {
      group,
      queue,
      state: groupStateOf(stored, size, countOf(group, 'pending') > 0),
      ...(errors.get(sampleTaskId) ?? { errorType: null, message: null }),
      canaries: latestCanaries(stored).map((task) => ({
        id: task.id,
        newId: task.newId,
        outcome: task.outcome,
      })),
      total: operationOutcome.options.reduce((sum, outcome) => sum + countOf(group, outcome), 0),
      pending: countOf(group, 'pending'),
      failed: countOf(group, 'failed'),
      undone: countOf(group, 'undone'),
      verified: {
        passed: countOf(group, 'passed'),
        failedAgain: countOf(group, 'failed_again'),
        deleted: countOf(group, 'removed'),
        waiting: countOf(group, 'restarted'),
      },
      blocked: blocked.filter((task) => task.group === group).length,
      behind: blocked.filter((task) => task.behind === group).length,
      deadCanaries: deathsOf(stored).flatMap(({ deadId }) => deadId ?? []),
      triable: triable.filter((task) => task.group === group).length,
      ...countPassing(
        deathsOf(stored),
        awaitedInThreads(stored).flatMap((taskId) => passable.get(taskId) ?? []),
      ),
    };
  });
  return described.toSorted((left, right) => right.total - left.total);
};
