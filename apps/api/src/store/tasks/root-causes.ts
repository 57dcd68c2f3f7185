import type { RootCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { ListedError } from '../../shared/attempt-summary.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { readLatestTraces } from './failed-attempts.js';

/** The root causes of the errors of tasks, by id. They are read from the stored traces. */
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
      // A task that expired did not die of the error of its last attempt.
      return [id, trace?.type === type ? listedCauseOf(trace) : undefined];
    }),
  );
};
