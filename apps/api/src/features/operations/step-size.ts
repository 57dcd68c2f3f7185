/**
 * The size of an operation's steps. A large step costs less for each task, but a call that needs one of its threads
 * waits until it commits. So a step is bounded in time, in tasks and in bytes.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { countWithin } from '../../shared/collections.js';
import { type CoveredTask, readLargePayloadSizes } from '../../store/operations/operation-tasks.js';

/** A step starts with `fewest` tasks, and grows up to `most` for as long as it takes less than `ms`. */
export const stepLimits = { fewest: 100, most: 1_000, ms: 25, payloadBytes: 8 * 1024 * 1024 } as const;

/** Returns the size of the next step, after a step of `size` tasks that took `tookMs`. */
export const nextStepSize = (size: number, tookMs: number): number => {
  const fitting = Math.floor(size * Math.min(2, stepLimits.ms / tookMs));
  return Math.max(stepLimits.fewest, Math.min(stepLimits.most, fitting));
};

/** Smaller payloads count as this large. That spares reading their sizes, and `most` of them still fit into a step. */
const smallPayloadBytes = Math.floor(stepLimits.payloadBytes / stepLimits.most);

/** Returns the first of these tasks whose payloads fit into one step, and at least one. */
export const withinStepBytes = async (sql: Sql, tasks: readonly CoveredTask[]): Promise<CoveredTask[]> => {
  const ids = tasks.map(({ taskId }) => taskId);
  const sizes = await readLargePayloadSizes(sql, ids, smallPayloadBytes);
  return tasks.slice(
    0,
    countWithin(ids, stepLimits.payloadBytes, (id) => sizes.get(id) ?? smallPayloadBytes),
  );
};
