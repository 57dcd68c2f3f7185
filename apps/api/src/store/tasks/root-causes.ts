import type { Sql } from '../../database/pipelined-session.js';
import { type ListedCause, type ListedError, listedMessage } from '../../shared/attempt-summary.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { readDeathCauses } from '../dead-tasks/death-errors.js';
import { readLatestTraces } from './failed-attempts.js';

/** Returns a map from task id to the root cause and the headline of the task's error, from the stored stack trace. */
export const readRootCauses = async (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly error?: ListedError | null | undefined }[],
  options?: { readonly standsForGroup: boolean },
): Promise<Map<string, ListedCause>> => {
  const failed = tasks.flatMap(({ id, error }) => (error ? { id, error } : []));
  const traces = await readLatestTraces(
    sql,
    failed.map(({ id }) => id),
  );
  return new Map(
    failed.map(({ id, error: { type, message } }) => {
      const trace = traces.get(id);
      // Use the trace only if it belongs to this error. An expired task's error is not that of its last attempt.
      return [id, listedCauseOf(trace?.type === type ? trace : { type, message, stack: null }, options)];
    }),
  );
};

/** Returns a map from task id to the root cause of each death that holds a thread. An error without a trace is its own. */
export const readCausesOfHolds = async (
  sql: Sql,
  holds: readonly { readonly deadTaskId?: string | null | undefined }[],
): Promise<Map<string, ListedCause>> => {
  const errors = await readDeathCauses(
    sql,
    holds.flatMap(({ deadTaskId }) => deadTaskId ?? []),
  );
  return new Map(
    [...errors].map(([id, { type, message, rootCause, headline }]) => [
      id,
      { rootCause: rootCause ?? { type, message: listedMessage(message) }, headline },
    ]),
  );
};
