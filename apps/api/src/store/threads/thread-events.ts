/** Reads the events of threads: those of their tasks, and those of their holds (R35). */
import { limits, type ThreadEventKind } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { finishedOfThreads } from '../search/finished-by-thread.js';
import { msOrNull, textOrNull } from '../sql/column-values.js';
import { selectEach } from '../sql/statements.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { eventKinds, eventSteps } from './task-events.js';
import { newestFirst, type RunPosition, type RunSelection } from './thread-runs.js';
import type { ThreadPart } from './thread-scopes.js';

/** An event, with its position among the runs of its thread. `taskId` is '0' for a hold that no death caused. */
export interface ThreadEventRecord extends RunPosition {
  readonly kind: ThreadEventKind;
  readonly threadKey: string;
  readonly queueId: number;
  readonly type: string | null;
  readonly leftThread: boolean;
  readonly by: string | null;
  readonly reason: string | null;
  readonly successorId: string | null;
  readonly untilMs: number | null;
}

interface EventRow {
  readonly id: string;
  readonly step: number;
  readonly kind?: number;
  readonly thread_key: Buffer;
  readonly queue_id: number;
  readonly type?: Buffer | null;
  readonly at: Date;
  readonly actor: Buffer | null;
  readonly reason: string | null;
  readonly successor_id?: string | null;
  readonly expires_at?: Date | null;
}

/** In a position, an event has this number plus its step as its attempt. It thus follows the last attempt of its task. */
const afterAttempts = 65_536;
const kindByNumber = new Map<number | undefined, ThreadEventKind>(
  (Object.keys(eventKinds) as (keyof typeof eventKinds)[]).map((kind) => [eventKinds[kind], kind]),
);

const recordOf = (row: EventRow): ThreadEventRecord => ({
  endedAtMs: row.at.getTime(),
  taskId: row.id,
  attempt: afterAttempts + row.step,
  kind: kindByNumber.get(row.kind) ?? (row.step === eventSteps.held ? 'held' : 'released'),
  threadKey: row.thread_key.toString('hex'),
  queueId: row.queue_id,
  type: textOrNull(row.type ?? null),
  leftThread: row.step === eventSteps.left,
  by: textOrNull(row.actor),
  reason: row.reason,
  successorId: row.successor_id ?? null,
  untilMs: msOrNull(row.expires_at ?? null),
});

const taskColumns =
  'e.id, e.step, e.kind, e.thread_key, e.queue_id, e.type, e.at, e.actor, e.reason, e.successor_id';
const byThread = 'task_events e FORCE INDEX (task_events_by_thread)';
const pageOf = (id: string): string => `
  WHERE e.thread_key = ? AND e.at >= ? AND e.at <= ? AND (e.at < ? OR e.${id} < ? OR (e.${id} = ? AND e.step < ?))
    AND e.queue_id IN (?)
  ORDER BY e.at DESC, e.${id} DESC, e.step DESC LIMIT ?`;
const pageSelects = [
  `SELECT ${taskColumns} FROM ${byThread} ${pageOf('id')}`,
  `SELECT e.dead_task_id AS id, e.step, e.thread_key, e.queue_id, e.at, e.actor, e.reason, e.expires_at
   FROM hold_events e FORCE INDEX (PRIMARY) ${pageOf('dead_task_id')}`,
];

/** Lists a page of a thread's events, newest first. A part with the queue id 0 includes the holds without a queue. */
export const selectThreadEvents = async (
  sql: Sql,
  { parts, before, fromMs, rows }: RunSelection,
): Promise<ThreadEventRecord[]> => {
  const [at, id] = [new Date(before.endedAtMs), BigInt(before.taskId)];
  const position = [new Date(fromMs), at, at, id, id, before.attempt - afterAttempts];
  const reads = parts
    .filter(({ queueIds }) => queueIds.length > 0)
    .flatMap(({ threadKey, queueIds }) =>
      pageSelects.map((select) =>
        sql.rows<EventRow>(select, [Buffer.from(threadKey, 'hex'), ...position, queueIds, rows]),
      ),
    );
  return (await Promise.all(reads)).flat().map(recordOf).sort(newestFirst).slice(0, rows);
};

const laterKind = (step: number): string =>
  `(SELECT l.kind FROM task_events l FORCE INDEX (PRIMARY) WHERE l.id = e.id AND l.step = ${step})`;
const selectDepartures = `(
  SELECT ${taskColumns}, COALESCE(${laterKind(eventSteps.restarted)}, ${laterKind(eventSteps.deleted)}) AS afterwards
  FROM ${byThread} WHERE e.thread_key = ? AND e.at >= ? AND e.step = ${eventSteps.left} AND (? OR e.queue_id IN (?))
  ORDER BY e.at DESC, e.id DESC, e.step DESC LIMIT ?)`;

export interface DepartureRecord extends ThreadEventRecord {
  /** The restart of the task, or else its deletion. */
  readonly afterwards: ThreadEventKind | undefined;
}

/** Reads the last `count` events with which tasks have left each thread since `fromMs`, in some queues or in all. */
export const readLastDepartures = async (
  sql: Sql,
  keys: readonly string[],
  { fromMs, queueIds }: { readonly fromMs: number; readonly queueIds: readonly number[] | null },
  count: number,
): Promise<DepartureRecord[]> => {
  const rows = await selectEach<EventRow & { readonly afterwards: number | string | null }>(
    sql,
    selectDepartures,
    keys.map((key) => [
      Buffer.from(key, 'hex'),
      new Date(fromMs),
      queueIds === null,
      [0, ...(queueIds ?? [])],
      count,
    ]),
  );
  return rows.map((row) => ({
    ...recordOf(row),
    afterwards: kindByNumber.get(Number(row.afterwards ?? NaN)),
  }));
};

const countEvents = `
  SELECT /* scan: the index entries of a thread, up to a limit */ queue_id, COUNT(*) AS entries,
    SUM(kind = ${eventKinds.completed}) AS completed, SUM(step = ${eventSteps.restarted}) AS restarted,
    SUM(step = ${eventSteps.left} AND kind <> ${eventKinds.completed}) AS others
  FROM (SELECT e.queue_id, e.kind, e.step FROM ${byThread} WHERE e.thread_key = ? AND e.queue_id IN (?) LIMIT ?) found
  GROUP BY queue_id`;

/** How the tasks of a thread have ended. */
export interface EndingCounts {
  readonly completed: number;
  readonly notCompleted: number;
  readonly restarted: number;
  readonly isAtLeast: boolean;
  /** The queues of the counted tasks. */
  readonly queueIds: readonly number[];
}

type Count = 'entries' | 'completed' | 'restarted' | 'others';
type CountRow = { readonly queue_id: number } & Partial<Readonly<Record<Count, number | string>>>;

const sumOf = (rows: readonly CountRow[], name: Count): number =>
  rows.reduce((sum, row) => sum + Number(row[name] ?? 0), 0);

export const countEndings = async (
  sql: Sql,
  parts: readonly ThreadPart[],
  most: number = limits.historyCounted,
): Promise<EndingCounts> => {
  const reads = parts
    .filter(({ queueIds }) => queueIds.length > 0)
    .flatMap(({ threadKey, queueIds }) => {
      const [finished, keys] = finishedOfThreads([threadKey]);
      const countCompleted = `
        SELECT /* scan: the index entries of a thread, up to a limit */ queue_id, COUNT(*) AS entries, COUNT(*) AS completed
        FROM (SELECT t.queue_id FROM ${finished} WHERE t.state = ${finishedState.COMPLETED} AND t.queue_id IN (?) LIMIT ?) found
        GROUP BY queue_id`;
      return [
        sql.rows<CountRow>(countCompleted, [...keys, queueIds, most + 1]),
        sql.rows<CountRow>(countEvents, [Buffer.from(threadKey, 'hex'), queueIds, most + 1]),
      ];
    });
  const found = await Promise.all(reads);
  const rows = found.flat();
  return {
    completed: sumOf(rows, 'completed'),
    notCompleted: Math.max(0, sumOf(rows, 'others') - sumOf(rows, 'restarted')),
    restarted: sumOf(rows, 'restarted'),
    isAtLeast: found.some((some) => sumOf(some, 'entries') > most),
    queueIds: rows.map((row) => row.queue_id),
  };
};
