/** Finds the ready tasks that start before a ready task, or take turns with it (R20). Takes no lock. */
import type { TasksAhead } from '@spool/contracts';
import { comparePositions, rankOf } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { fromLane } from '../claim/lanes.js';
import {
  everyPriority,
  fromMainLane,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
} from '../claim/ready-index.js';
import { readLaneFronts } from '../monitoring/parked-tasks.js';
import { readRestrictedKeys } from '../monitoring/overrides/restricted-keys.js';
import type { QueueRecord } from '../queues/queues.js';
import { textOrNull } from '../sql/column-values.js';
import type { TaskRecord } from './task-views.js';

const mostCounted = 1_000;

const firstAsUrgent = `${isDue} AND ready_priority <= ? ORDER BY ${positionColumns} LIMIT ${mostCounted}`;
const selectOfMainLane = `SELECT ${positionColumns}, limit_key ${fromMainLane} AND ${firstAsUrgent}`;
const selectOfLane = `SELECT ${positionColumns}, limit_key ${fromLane} AND ${everyPriority} AND ${firstAsUrgent}`;

type EntryRow = PositionRow & { readonly limit_key: Buffer | null };

const readPausedKeys = async (sql: Sql, queue: QueueRecord): Promise<Set<string>> => {
  if (queue.overridden === 'none') return new Set();
  const { keys } = await readRestrictedKeys(sql, queue);
  return new Set([...keys].flatMap(([key, { isPause }]) => (isPause ? key : [])));
};

/** Returns undefined if the task is the only one that a worker could get first. Tasks of paused keys do not count. */
export const readTasksAhead = async (
  sql: Sql,
  queue: QueueRecord,
  { id, limitKey, readyPriority, eligibleAtMs, scheduledAtMs }: TaskRecord,
): Promise<TasksAhead | undefined> => {
  const paused = await readPausedKeys(sql, queue);
  const [main, own, fronts] = await Promise.all([
    sql.rows<EntryRow>(selectOfMainLane, [queue.id, readyPriority]),
    limitKey === null
      ? []
      : sql.rows<EntryRow>(selectOfLane, [queue.id, Buffer.from(limitKey, 'utf8'), readyPriority]),
    readLaneFronts(sql, [queue.id], paused),
  ]);
  const position = { id, rank: rankOf(readyPriority, eligibleAtMs ?? scheduledAtMs) };
  const isBefore = (row: EntryRow | undefined): boolean =>
    row !== undefined && comparePositions(positionOf(row), position) < 0;
  const tasks = [...main, ...own].filter(
    (row) => textOrNull(row.limit_key) === limitKey && isBefore(row),
  ).length;
  const others = [
    ...main.map((row) => ({ limitKey: textOrNull(row.limit_key), priority: row.ready_priority })),
    ...fronts,
  ].filter((task) => task.limitKey !== limitKey && !paused.has(task.limitKey ?? ''));
  const moreUrgent = others.some(({ priority }) => priority < readyPriority);
  const takesTurns = others.some(({ priority }) => priority === readyPriority);
  if (tasks === 0 && !moreUrgent && !takesTurns) return undefined;
  const isAtLeast = [main, own].some((rows) => isBefore(rows[mostCounted - 1]));
  return { tasks, isAtLeast, limitKey: limitKey ?? undefined, moreUrgent, takesTurns };
};
