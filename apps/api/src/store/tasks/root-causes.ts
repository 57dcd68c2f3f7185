import type { RootCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type ListedError, listedMessage } from '../../shared/attempt-summary.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { readDeathCauses } from '../dead-tasks/death-errors.js';
import { readLatestTraces } from './failed-attempts.js';

/** Returns a map from task id to the root cause of the task's error, taken from the stored stack trace. */
export const readRootCauses = async (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly error?: ListedError | null | undefined }[],
): Promise<Map<string, RootCause | undefined>> => {
  const failed = tasks.flatMap(({ id, error }) => (error ? { id, type: error.type } : []));
  const traces = await readLatestTraces(
    sql,
    failed.map(({ id }) => id),
  );
  return new Map(
    failed.map(({ id, type }) => {
      const trace = traces.get(id);
      // Use the trace only if it belongs to this error. An expired task's error is not that of its last attempt.
      return [id, trace?.type === type ? listedCauseOf(trace) : undefined];
    }),
  );
};

/** Returns a map from task id to the root cause of each death that holds a thread. An error without a trace is its own. */
export const readCausesOfHolds = async (
  sql: Sql,
  holds: readonly { readonly deadTaskId?: string | null | undefined }[],
): Promise<Map<string, RootCause>> => {
  const errors = await readDeathCauses(
    sql,
    holds.flatMap(({ deadTaskId }) => deadTaskId ?? []),
  );
  return new Map(
    [...errors].map(([id, { type, message, rootCause }]) => [
      id,
      rootCause ?? { type, message: listedMessage(message) },
    ]),
  );
};
