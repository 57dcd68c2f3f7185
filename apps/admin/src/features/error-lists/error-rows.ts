import type { DeadTaskGroup, Page, Queue, RecentError } from '@spool/contracts';
import { type ListedError, sharedErrorOf } from '../errors/error-text.js';

/** One error of one queue, with its failed attempts and its dead tasks. */
export interface ErrorRow extends ListedError {
  readonly key: string;
  readonly queue: string;
  readonly group: DeadTaskGroup | undefined;
  /** Null if none is recorded for the last day. */
  readonly attempts: number | null;
  /** Null if its dead tasks may be in a group that was not read. */
  readonly dead: number | null;
  readonly taskId: string;
  readonly firstAt: string;
  readonly lastAt: string;
}

const rowOfGroup = (group: DeadTaskGroup): ErrorRow => ({
  key: `${group.queue} ${group.group}`,
  queue: group.queue,
  ...sharedErrorOf(group),
  group,
  attempts: null,
  dead: group.count,
  taskId: group.sampleTaskId,
  firstAt: group.firstSeenAt,
  lastAt: group.lastSeenAt,
});

const withAttempts = (
  row: ErrorRow,
  { count, taskId, firstAt, lastAt, limitKeys }: RecentError,
): ErrorRow => ({
  ...row,
  // The tasks of some keys may be dead while those of others still retry.
  limitKeys: (limitKeys?.count ?? 0) > (row.limitKeys?.count ?? 0) ? limitKeys : row.limitKeys,
  attempts: (row.attempts ?? 0) + count,
  firstAt: firstAt < row.firstAt ? firstAt : row.firstAt,
  ...(lastAt > row.lastAt ? { taskId, lastAt } : {}),
});

/** A stored error may name no group. Its text then has to find one. */
const keyOf = ({ queue, group, error, taskId }: RecentError, groups: readonly DeadTaskGroup[]): string => {
  const isAlike = (one: DeadTaskGroup) =>
    one.queue === queue &&
    one.errorType === error.type &&
    (one.sampleTaskId === taskId || one.message === error.message);
  return `${queue} ${group ?? groups.find(isAlike)?.group ?? JSON.stringify(error)}`;
};

export type CountedQueue = Pick<Queue, 'name' | 'paused' | 'counts'>;

/**
 * Joins failed attempts and error groups. The largest groups come first, then the other errors, newest first. `queues`
 * has every queue with dead tasks, unless they are unknown.
 */
export const errorRowsOf = (
  recent: readonly RecentError[],
  groups: Page<DeadTaskGroup> | undefined,
  queues: readonly CountedQueue[] | undefined,
): ErrorRow[] => {
  const listed = groups?.items ?? [];
  const hasAllDeadOf = (queue: string): boolean =>
    groups?.nextCursor === null ||
    (queues !== undefined &&
      (queues.find(({ name }) => name === queue)?.counts.dead ?? 0) ===
        listed.reduce((sum, one) => sum + (one.queue === queue ? one.count : 0), 0));
  const rows = new Map(listed.map(rowOfGroup).map((row) => [row.key, row]));
  for (const one of recent) {
    const key = keyOf(one, listed);
    const dead = hasAllDeadOf(one.queue) ? 0 : null;
    const first = { ...one, key, group: undefined, attempts: null, dead };
    rows.set(key, withAttempts(rows.get(key) ?? first, one));
  }
  return [...rows.values()];
};

/** Backoffs run out during a pause, and a retry then still puts the failed tasks of a thread back in order. */
export const mayAwaitRetry = ({ counts, paused }: CountedQueue): boolean =>
  counts.backoff > 0 || (paused && counts.waiting > 0);
