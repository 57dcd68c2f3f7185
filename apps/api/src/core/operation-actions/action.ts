import type { OperationFailureCode, OperationOutcome } from '@spool/contracts';
import type { CoveredTask, SubjectOutcome } from '../../store/operation-tasks.js';
import type { OperationRecord } from '../../store/operations.js';
import type { TaskTransaction } from '../task-transactions.js';

/** A step of a locked operation. */
export interface Step {
  readonly transaction: TaskTransaction;
  readonly operation: OperationRecord;
  readonly nowMs: number;
}

/** The result of a step. A subject without an outcome stays pending. */
export interface WorkDone {
  readonly outcomes: readonly SubjectOutcome[];
  /** The latest time that a restart was given. */
  readonly lastRestartAtMs?: number;
}

/** Carries out one action of operations. Each method locks its subjects and checks them again. */
export interface Action {
  apply(step: Step, pending: readonly CoveredTask[]): Promise<WorkDone>;
  /** Reverts the subjects that are still as the action left them, and marks them as undone; returns how many. */
  undo?(step: Step, processed: readonly CoveredTask[]): Promise<number>;
}

/** The outcome of a subject. */
export const outcomeOf = (
  { operationId, place }: CoveredTask,
  outcome: OperationOutcome,
): SubjectOutcome => ({
  operationId,
  place,
  outcome,
  code: null,
  newId: null,
  newGroup: null,
});

/** The outcome of a subject that cannot be processed. */
export const failureOf = (covered: CoveredTask, code: OperationFailureCode): SubjectOutcome => ({
  ...outcomeOf(covered, 'failed'),
  code,
});

/** The ids of covered tasks, in order. */
export const taskIdsOf = (covered: readonly CoveredTask[]): string[] => covered.map(({ taskId }) => taskId);
