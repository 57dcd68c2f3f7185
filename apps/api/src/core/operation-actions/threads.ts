import { isSelectedHold, undoHold, undoRelease } from '@spool/thread-engine';
import { lockDead } from '../../store/dead-tasks.js';
import { readFinished } from '../../store/finished-tasks.js';
import { type CoveredTask, noTaskId, storeUndone, type SubjectOutcome } from '../../store/operation-tasks.js';
import type { HoldRecord } from '../../store/thread-holds.js';
import { type ThreadIdentity, threadKeyOf } from '../../store/threads.js';
import { deleteDeadTasks } from '../delete.js';
import { lockForRestart } from '../restart.js';
import { changeHolds, type HoldDecision } from '../thread-holds.js';
import { type Action, failureOf, outcomeOf, type Step, taskIdsOf } from './action.js';
import { deadTaskActions } from './dead-tasks.js';

const threadOf = ({ operationId, place, threadKey: key, threadId, queueId }: CoveredTask): ThreadIdentity => {
  if (key === null || threadId === null)
    throw new Error(`Place ${place} of operation ${operationId} has no thread.`);
  return { key, threadId, scopeQueueId: key === threadKeyOf(0, threadId) ? 0 : queueId };
};

/** The hold of a covered thread before and after a decision. */
interface Decided {
  readonly covered: CoveredTask;
  readonly before: HoldRecord | null;
  readonly after: HoldRecord | null;
}

const decideHolds = async (
  { transaction }: Step,
  all: readonly CoveredTask[],
  decide: HoldDecision<CoveredTask>,
): Promise<Decided[]> => {
  const threads = all.map((covered) => ({ ...threadOf(covered), covered }));
  const changes = await changeHolds(transaction, threads, (present, { covered }, nowMs) =>
    decide(present, covered, nowMs),
  );
  return all.map((covered, index) => ({ covered, before: null, after: null, ...changes[index] }));
};

const changedOf = (decided: readonly Decided[]): CoveredTask[] =>
  decided.filter(({ before, after }) => before !== after).map(({ covered }) => covered);

const outcomesOf = (decided: readonly Decided[], outcome: 'done' | 'deleted'): SubjectOutcome[] =>
  decided.map(({ covered, before, after }) => {
    const hold = before ?? after;
    return before === after || hold === null
      ? failureOf(covered, 'hold_changed')
      : { ...outcomeOf(covered, outcome), previous: { hold } };
  });

const isSelected = (hold: HoldRecord | null, { sinceMs, taskId }: CoveredTask): boolean =>
  isSelectedHold(hold, { heldAtMs: sinceMs, deadTaskId: taskId === noTaskId ? null : taskId });

const endSelected: HoldDecision<CoveredTask> = (present, covered) =>
  isSelected(present, covered) ? null : present;

const holding: Action = {
  async apply(step, pending) {
    const { reason, createdBy, parameters } = step.operation;
    const shared = {
      reason: reason ?? '',
      heldBy: createdBy,
      untilMs: parameters?.until ?? null,
      deadTaskId: null,
      group: null,
    };
    const decided = await decideHolds(
      step,
      pending,
      (present, covered, heldAtMs) =>
        present ?? { ...threadOf(covered), ...shared, queueId: covered.queueId, heldAtMs },
    );
    return { outcomes: outcomesOf(decided, 'done') };
  },
  async undo(step, done) {
    const decided = await decideHolds(step, done, (present, { previous }) =>
      undoHold(present, previous?.hold),
    );
    return storeUndone(step.transaction.sql, changedOf(decided));
  },
};

const release: Action = {
  apply: async (step, pending) => ({
    outcomes: outcomesOf(await decideHolds(step, pending, endSelected), 'done'),
  }),
  async undo(step, done) {
    const { sql } = step.transaction;
    const finished = await readFinished(sql, taskIdsOf(done));
    const decided = await decideHolds(step, done, (present, { previous, taskId }, nowMs) =>
      undoRelease(present, previous?.hold, {
        nowMs,
        wasRestarted: finished.get(taskId)?.state === 'RESTARTED',
      }),
    );
    return storeUndone(sql, changedOf(decided));
  },
};

/** The restart of the dead task ends the hold, and its undo holds the thread again (R23). */
const retry: Action = {
  ...deadTaskActions.restart,
  async apply(step, pending) {
    // Queues and dead tasks come before threads in the lock order.
    await lockForRestart(step.transaction.sql, taskIdsOf(pending));
    const decided = await decideHolds(step, pending, (present) => present);
    const held = decided.filter(({ before, covered }) => isSelected(before, covered));
    const failures = decided
      .filter((one) => !held.includes(one))
      .map(({ covered }) => failureOf(covered, 'hold_changed'));
    // The time of the last restart is not kept, so each task returns to its own time.
    const { outcomes } = await deadTaskActions.restart.apply(
      step,
      held.map(({ covered }) => covered),
    );
    return { outcomes: [...failures, ...outcomes] };
  },
};

const drop: Action = {
  async apply(step, pending) {
    const dead = await lockDead(step.transaction.sql, taskIdsOf(pending));
    const decided = await decideHolds(step, pending, endSelected);
    await deleteDeadTasks(
      step.transaction,
      changedOf(decided).flatMap(({ taskId }) => dead.get(taskId) ?? []),
    );
    return { outcomes: outcomesOf(decided, 'deleted') };
  },
};

/** The actions on threads (R28). A skip is the release of the hold of a death. */
export const threadActions = { hold: holding, release, retry, skip: release, drop };
