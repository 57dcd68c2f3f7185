/** Walks over every thread, lease, task and counter, and finds the rows that contradict each other. */
import type { Sql } from '../../database/pipelined-session.js';
import { findQueuesToCount, hasDrifted, readDrifts } from '../../store/queues/counters.js';
import {
  findInconsistentLeases,
  findInconsistentTasks,
  findInconsistentThreads,
  type InconsistencyPage,
  type InconsistentRow,
} from '../../store/consistency/inconsistencies.js';

/** A thread whose rows contradict each other. A task without a thread is treated as a thread here. */
export interface InconsistentThread {
  readonly kind: 'thread';
  readonly leaseKey: string;
  /** The tasks in which the inconsistency was found. */
  readonly taskIds: readonly string[];
}

/** A queue whose counters differ from its tables. */
interface InconsistentCounters {
  readonly kind: 'counters';
  readonly queueId: number;
}

/** A lane whose row in the `lanes` table is missing or wrong, so that claims cannot find one of its parked tasks. */
interface InconsistentLane {
  readonly kind: 'lane';
  readonly queueId: number;
  readonly limitKey: string;
}

/** An inconsistency that was read without a lock. It may be gone once its rows are locked. */
export type Inconsistency = InconsistentThread | InconsistentCounters | InconsistentLane;

/** A position in the walk over every thread, lease, task and counter. */
export interface WalkPosition {
  readonly walk: 'threads' | 'leases' | 'tasks' | 'counters';
  /** The last key or id that was checked; an empty string at the start. */
  readonly after: string;
}

/** The inconsistencies found on one page. `next` is where the next page starts, or null after the last page. */
export interface WalkedPage {
  readonly inconsistencies: readonly Inconsistency[];
  readonly next: WalkPosition | null;
}

export const walkStart: WalkPosition = { walk: 'threads', after: '' };

const nextWalk = { threads: 'leases', leases: 'tasks', tasks: 'counters', counters: null } as const;
const countedTasksPerPage = 20_000;

/**
 * Checks a page of up to `limit` rows for inconsistencies, without locking. A single statement reads the page from one
 * snapshot, so it never sees a concurrent dequeue half done.
 */
export const findInconsistencies = async (
  sql: Sql,
  position: WalkPosition,
  limit: number,
): Promise<WalkedPage> => {
  if (position.walk === 'counters') return await findWrongCounters(sql, position.after);
  const { found, wrongLanes = [], next } = await readPage(sql, position.walk, position.after, limit);
  const lanes = wrongLanes.map((lane): InconsistentLane => ({ kind: 'lane', ...lane }));
  return {
    inconsistencies: [...inconsistentThreads(found), ...lanes],
    next: positionAfter(position.walk, next),
  };
};

const readPage = (
  sql: Sql,
  walk: Exclude<WalkPosition['walk'], 'counters'>,
  after: string,
  limit: number,
): Promise<InconsistencyPage<string>> => {
  switch (walk) {
    case 'threads':
      return findInconsistentThreads(sql, after, limit);
    case 'leases':
      return findInconsistentLeases(sql, after, limit);
    case 'tasks':
      return findInconsistentTasks(sql, after === '' ? '0' : after, limit);
  }
};

const findWrongCounters = async (sql: Sql, after: string): Promise<WalkedPage> => {
  const { queueIds, next } = await findQueuesToCount(sql, Number(after), countedTasksPerPage);
  const drifted = (await readDrifts(sql, queueIds)).filter(hasDrifted);
  return {
    inconsistencies: drifted.map(({ queueId }) => ({ kind: 'counters', queueId })),
    next: positionAfter('counters', next === null ? null : String(next)),
  };
};

const positionAfter = (walk: WalkPosition['walk'], last: string | null): WalkPosition | null => {
  if (last !== null) return { walk, after: last };
  const next = nextWalk[walk];
  return next === null ? null : { walk: next, after: '' };
};

export const inconsistentThreads = (rows: readonly InconsistentRow[]): InconsistentThread[] =>
  [...Map.groupBy(rows, ({ leaseKey }) => leaseKey)].map(([leaseKey, found]) => ({
    kind: 'thread',
    leaseKey,
    taskIds: found.flatMap(({ taskId }) => taskId ?? []),
  }));
