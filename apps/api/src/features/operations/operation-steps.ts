import { isKnownAction, type OperationAction, traitsOf } from '@spool/contracts';
import {
  awaitsCanary,
  consumeRate,
  countEnded,
  countRunningAgain,
  decideOperation,
  newRateLimit,
  type OperationSnapshot,
  type RateLimit,
} from '@spool/thread-engine';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import {
  readOperationGroups,
  storeCanaries,
  storeEndsSeen,
} from '../../store/operations/operation-groups.js';
import {
  type CoveredTask,
  noTaskId,
  readAtPlaces,
  readOperationCounts,
  readProcessedBelow,
  storeOutcomes,
  type SubjectOutcome,
  type SummedCounts,
} from '../../store/operations/operation-tasks.js';
import {
  lockOperationUnlessBusy,
  markOperationChanged,
  type OperationRecord,
  storeOperation,
  storeParameters,
} from '../../store/operations/operations.js';
import { readClock } from '../../store/sql/clock.js';
import { erase } from './erasure.js';
import { findNextRestarts, readNextTasks } from './group-canaries.js';
import {
  type Action,
  deadTaskActions,
  failureOf,
  liveTaskActions,
  type Step,
  threadActions,
  type WorkDone,
} from './operation-actions.js';
import { withinStepBytes } from './step-size.js';

const actions: Readonly<Record<OperationAction, Action>> = {
  ...deadTaskActions,
  ...liveTaskActions,
  ...threadActions,
  erase,
};

/** Whether an operation must wait for its restarted tasks to end before it counts as verified. */
export const awaitsEnds = ({ action }: Pick<OperationRecord, 'action'>): boolean =>
  traitsOf(action).awaitsEnds === true;

/** Converts an operation and its counts into the input for the engine's decisions. */
export const snapshotOf = (operation: OperationRecord, counts: SummedCounts): OperationSnapshot => ({
  ...operation,
  awaitsEnds: awaitsEnds(operation),
  isFinal: traitsOf(operation.action).isFinal === true,
  isVerified: operation.verifiedAtMs !== null,
  ended: {
    passed: counts.passed,
    failedAgain: counts.failedAgainAlike + counts.failedAgainAnew,
    deleted: counts.removed,
  },
  endsSeen: operation.parameters.canaryPerGroup === undefined ? undefined : counts.endsSeen,
  rateLimit: rateLimitOf(operation),
});

/**
 * Returns the engine's input, like `snapshotOf`. If the operation is waiting for its canary tasks, this adds
 * `runningAgain`: the number of canaries that died and have been restarted once more. The operation's own counts do not
 * include those second restarts.
 */
const readSnapshot = async (
  sql: Sql,
  operation: OperationRecord,
  counts: SummedCounts,
): Promise<OperationSnapshot> => {
  const snapshot = snapshotOf(operation, counts);
  const { state, endsSeen } = snapshot;
  if (state !== 'canary' || endsSeen === undefined || endsSeen === countEnded(snapshot)) return snapshot;
  return { ...snapshot, runningAgain: countRunningAgain(await readOperationGroups(sql, operation.id)) };
};

const rateLimitOf = ({ ratePerSecond, pacedUntilUs }: OperationRecord): RateLimit | null =>
  ratePerSecond === null ? null : { perSecond: ratePerSecond, usedUntilUs: pacedUntilUs };

/**
 * Returns the initial state of an operation's rate limit, which is the time up to which its allowance is used up.
 * Returns 0 if there is no rate limit.
 */
export const usedUntilUsFrom = (ratePerSecond: number | null, nowMs: number): number =>
  ratePerSecond === null ? 0 : newRateLimit(ratePerSecond, nowMs * 1_000).usedUntilUs;

/** Returns the operations that are ready for their next step. Takes no locks. */
export const withStepsToTake = async (
  sql: Sql,
  operations: readonly OperationRecord[],
): Promise<OperationRecord[]> => {
  if (operations.length === 0) return [];
  const [counts, nowMs] = await Promise.all([readOperationCounts(sql, idsOf(operations)), readClock(sql)]);
  const due: OperationRecord[] = [];
  for (const operation of operations) {
    const counted = counts.get(operation.id);
    // Skip unknown actions. They come from a newer release, and the newer replicas carry them out.
    if (counted === undefined || !isKnownAction(operation.action)) continue;
    const snapshot = await readSnapshot(sql, operation, counted);
    if (decideOperation(snapshot, { nowUs: nowMs * 1_000, limit: 1 }).kind !== 'wait') due.push(operation);
  }
  return due;
};

/** How many tasks or threads a step processed, by result. */
export interface StepCounts {
  readonly done?: number;
  readonly failed?: number;
  readonly undone?: number;
}

/** The counts of the step that was taken, or `idle` if no step was possible. */
export type StepResult = StepCounts | 'idle';

/**
 * Takes the next step of an operation, for up to `limit` tasks. Does nothing if another transaction has locked the
 * operation.
 */
export const stepOperation = async (
  transaction: TaskTransaction,
  operationId: string,
  limit: number,
): Promise<StepResult> => {
  const { sql } = transaction;
  const operation = await lockOperationUnlessBusy(sql, operationId);
  if (operation === null) return 'idle';
  const [sums, nowMs] = await Promise.all([readOperationCounts(sql, [operationId]), readClock(sql)]);
  const counts = sums.get(operationId);
  if (counts === undefined) return 'idle';
  const result = await takeStep({ transaction, operation, nowMs }, counts, limit);
  // Tell the event streams explicitly that tasks have changed. The streams detect changes by watching counters, and a
  // step that sets a scheduled time, a priority or a hold may change no counter.
  if (result !== 'idle') await markOperationChanged(sql, operationId, ['operations', 'tasks']);
  return result;
};

const takeStep = async (step: Step, counts: SummedCounts, limit: number): Promise<StepResult> => {
  const { operation, nowMs } = step;
  const snapshot = await readSnapshot(step.transaction.sql, operation, counts);
  const size = operation.parameters.canaryPerGroup;
  const decision = decideOperation(snapshot, { nowUs: nowMs * 1_000, limit });
  switch (decision.kind) {
    case 'wait':
      return 'idle';
    case 'work':
      return size === undefined
        ? await work(step, decision.limit)
        : await workByGroup(step, { size, limit: decision.limit }, countEnded(snapshot));
    case 'undo':
      return await undo(step, decision.limit);
    case 'await-canary':
      return saveOperation(step, { state: 'canary' });
    case 'continue-canary':
      return saveOperation(step, { state: 'running' });
    case 'pass-canary':
      return saveOperation(step, { state: 'running', isPastCanary: true });
    case 'fail-canary':
      return saveOperation(step, { state: 'paused', isPastCanary: true });
    case 'finish': {
      const verifiedAtMs = awaitsEnds(operation) ? null : nowMs;
      return saveOperation(step, { state: decision.state, finishedAtMs: nowMs, verifiedAtMs });
    }
    case 'verify':
      return saveOperation(step, { verifiedAtMs: nowMs });
  }
};

const saveOperation = (
  { transaction, operation }: Pick<Step, 'transaction' | 'operation'>,
  change: Partial<OperationRecord>,
  counts: StepCounts = {},
): StepResult => {
  const { done = 0, failed = 0, undone = 0 } = counts;
  storeOperation(transaction.sql, {
    ...operation,
    ...change,
    done: operation.done + done - undone,
    failed: operation.failed + failed,
    undone: operation.undone + undone,
  });
  return counts;
};

/** Stores outcomes, and counts the failures by their code. */
const recordOutcomes = (
  { sql, operationCounts }: TaskTransaction,
  outcomes: readonly SubjectOutcome[],
): StepCounts => {
  storeOutcomes(sql, outcomes);
  let failed = 0;
  for (const { operationId, code } of outcomes) {
    if (code === null) continue;
    operationCounts.add({ operationId, kind: code, group: null, sampleId: noTaskId });
    failed += 1;
  }
  return { done: outcomes.length - failed, failed };
};

const work = async (step: Step, limit: number): Promise<StepResult> => {
  const { operation } = step;
  const { sql } = step.transaction;
  const pending = await withinStepBytes(sql, await readNextTasks(sql, operation, limit));
  return saveWork(step, await actions[operation.action].apply(step, pending));
};

/**
 * Takes one step of a restart with `canaryPerGroup`. `ends` is the number of restarted tasks that have ended. If
 * nothing can be restarted, the operation waits for that number to change. The caller counts `ends` before the canary
 * tasks are read here, so a task that ends in between still triggers another step.
 */
const workByGroup = async (
  step: Step,
  options: { readonly size: number; readonly limit: number },
  ends: number,
): Promise<StepResult> => {
  const { sql } = step.transaction;
  const { id } = step.operation;
  const { groups, picked } = await findNextRestarts(sql, id, options);
  if (picked.length === 0) {
    storeEndsSeen(sql, id, ends - countRunningAgain(groups));
    return saveOperation(step, { state: awaitsCanary(groups) ? 'canary' : 'paused' });
  }
  const places = picked.map(({ task }) => task.place);
  const pending = await withinStepBytes(sql, await readAtPlaces(sql, id, places));
  const done = await actions.restart.apply(step, pending);
  const restarted = new Set(
    done.outcomes.filter(({ outcome }) => outcome === 'restarted').map(({ place }) => place),
  );
  const canaries = picked.flatMap(({ task, isCanary }) =>
    isCanary && restarted.has(task.place) ? task : [],
  );
  storeCanaries(sql, id, groups, canaries);
  return saveWork(step, done);
};

const saveWork = (step: Step, { outcomes, ...change }: WorkDone): StepResult => {
  const { transaction, operation, nowMs } = step;
  const rateLimit = rateLimitOf(operation);
  const pacedUntilUs =
    rateLimit === null ? 0 : consumeRate(rateLimit, nowMs * 1_000, outcomes.length).usedUntilUs;
  return saveOperation(step, { ...change, pacedUntilUs }, recordOutcomes(transaction, outcomes));
};

const largestPlace = 4_294_967_295;

const readNextToUndo = (sql: Sql, operation: OperationRecord, limit: number): Promise<CoveredTask[]> =>
  readProcessedBelow(sql, operation.id, {
    outcome: awaitsEnds(operation) ? 'restarted' : 'done',
    below: operation.undoPlace ?? largestPlace,
    limit,
  });

const undo = async (step: Step, limit: number): Promise<StepResult> => {
  const { operation } = step;
  const { sql } = step.transaction;
  const processed = await withinStepBytes(sql, await readNextToUndo(sql, operation, limit));
  const last = processed.at(-1);
  if (last === undefined) {
    storeParameters(sql, operation.id, { ...operation.parameters, undoneAtMs: step.nowMs });
    return saveOperation(step, { undo: 'completed' });
  }
  const undone = (await actions[operation.action].undo?.(step, processed)) ?? 0;
  return saveOperation(step, { undoPlace: last.place }, { undone });
};

const readNextToDo = async (sql: Sql, operation: OperationRecord): Promise<CoveredTask[]> => {
  const { id, parameters } = operation;
  const size = parameters.canaryPerGroup;
  if (size === undefined) return await readNextTasks(sql, operation, 1);
  const { picked } = await findNextRestarts(sql, id, { size, limit: 1 });
  return await readAtPlaces(
    sql,
    id,
    picked.map(({ task }) => task.place),
  );
};

/** Skips the next task of an operation after every attempt to process it has failed. */
export const skipTask = async (transaction: TaskTransaction, operationId: string): Promise<StepResult> => {
  const { sql } = transaction;
  const operation = await lockOperationUnlessBusy(sql, operationId);
  if (operation === null) return 'idle';
  if (operation.undo === 'running') {
    const [next] = await readNextToUndo(sql, operation, 1);
    return next === undefined ? 'idle' : saveOperation({ transaction, operation }, { undoPlace: next.place });
  }
  const [next] = operation.state === 'running' ? await readNextToDo(sql, operation) : [];
  if (next === undefined) return 'idle';
  const counts = recordOutcomes(transaction, [failureOf(next, 'internal_error')]);
  return saveOperation({ transaction, operation }, {}, counts);
};
