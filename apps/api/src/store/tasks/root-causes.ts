import type { RootCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { ListedError } from '../../shared/attempt-summary.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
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
