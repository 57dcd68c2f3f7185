/** Adds the present outcome, the type, the limit key and the original error to the listed tasks of a restart. */
import type { CurrentOutcome, Operation, OperationTask } from '@spool/contracts';
import { hasEnded } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { listedMessage } from '../../shared/attempt-summary.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { readDeathErrors } from '../../store/dead-tasks/death-errors.js';
import {
  findDiscarded,
  type LatestRestart,
  readLatestRestarts,
} from '../../store/operations/latest-restarts.js';
import { readOriginalTasks } from '../../store/operations/original-tasks.js';
import { lastIdOf } from './restart-results.js';

type IdentifiedTask = OperationTask & { readonly id: string };

/** Who reads the tasks of an operation, and whether that caller needs their errors. */
export interface TaskReader {
  readonly caller: Caller;
  readonly wantsErrors: boolean;
}

/** Each further restart of a task costs its page one statement, so a page follows only this many. */
const maxLaterRestarts = 25;

const outcomeOfState = {
  live: 'waiting',
  restarting: 'waiting',
  dead: 'dead',
  completed: 'completed',
  removed: 'unrecorded',
} as const satisfies Readonly<Record<LatestRestart['state'], CurrentOutcome>>;

/**
 * Returns the outcome of a restarted task if it cannot change any more, because the task has completed or was deleted.
 * Returns null for a task that died again or was cancelled: somebody may have restarted or restored it since.
 */
const finalOutcomeOf = ({ outcome, code }: OperationTask): CurrentOutcome | null => {
  if (outcome === 'passed') return 'completed';
  return outcome === 'removed' && code === null ? 'deleted' : null;
};

/** Returns a function that gives the present outcome of each of these tasks. */
const readCurrent = async (sql: Sql, operation: Operation, tasks: readonly IdentifiedTask[]) => {
  const openIds = tasks.filter((task) => finalOutcomeOf(task) === null).map(lastIdOf);
  const latestOf = await readLatestRestarts(sql, openIds, Infinity, maxLaterRestarts + 1);
  const gone = [...latestOf.values()].filter(({ state, end }) => state === 'removed' && end === undefined);
  const discarded = await findDiscarded(sql, idsOf(gone));
  return (task: IdentifiedTask): OperationTask['current'] => {
    const final = finalOutcomeOf(task);
    if (final !== null) return { outcome: final, id: lastIdOf(task) };
    const latest = latestOf.get(lastIdOf(task));
    if (latest === undefined) return { outcome: 'unchecked', id: null };
    const { id, state, end } = latest;
    const isStillDead = id === task.id && (state === 'dead' || state === 'restarting');
    if (isStillDead && task.outcome === 'pending' && !hasEnded(operation)) return { outcome: 'pending', id };
    return { outcome: end ?? (discarded.has(id) ? 'deleted' : outcomeOfState[state]), id };
  };
};

const readErrors = async (sql: Sql, ids: readonly string[]): Promise<Map<string, OperationTask['error']>> => {
  const errors = new Map<string, OperationTask['error']>();
  for await (const error of readDeathErrors(sql, ids)) {
    const { rootCause, headline } = listedCauseOf(error);
    const { type, message } = rootCause ?? error;
    errors.set(error.id, { type, headline: headline ?? listedMessage(message) });
  }
  return errors;
};

/** Completes a page of a restart's tasks. Call it within one snapshot, so that no task is missed while it moves. */
export const withRestartDetails = async (
  sql: Sql,
  operation: Operation,
  tasks: readonly OperationTask[],
  { caller, wantsErrors }: TaskReader,
): Promise<OperationTask[]> => {
  const hasId = (task: OperationTask): task is IdentifiedTask => task.id !== null;
  const identified = tasks.filter(hasId);
  const [currentOf, kept] = await Promise.all([
    readCurrent(sql, operation, identified),
    readOriginalTasks(sql, idsOf(identified)),
  ]);
  // A hold is listed under one queue, which need not be that of its dead task.
  const visible = kept.filter(({ queue }) => coversQueue(caller, queue));
  const originals = indexBy(visible, ({ id }) => id);
  const errors = await readErrors(sql, wantsErrors ? idsOf(visible) : []);
  return tasks.map((task) =>
    hasId(task)
      ? {
          ...task,
          current: currentOf(task),
          type: originals.get(task.id)?.type ?? undefined,
          limitKey: originals.get(task.id)?.limitKey ?? undefined,
          error: errors.get(task.id),
        }
      : task,
  );
};
