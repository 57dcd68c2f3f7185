/** The statements that insert a day's tasks. They select from the table `places`, which `fill.ts` makes. */
import {
  dayMs,
  type DayShape,
  hotThread,
  largeQueue,
  nightlyQueue,
  periodLength,
  perPeriod,
  queueIdOf,
  rareEvery,
  rarePositions,
  rareTag,
  rareType,
  rareWord,
  scopedQueue,
  smallQueues,
} from './shape.js';

/** The expression of each column. */
type Columns = Readonly<Record<string, string | number>>;

export const scopeOfQueue = `IF(queue_id = ${queueIdOf(scopedQueue)}, queue_id, 0)`;
export const membersPerWaitingThread = 4;
const waitingThreads = perPeriod.waiting / membersPerWaitingThread;
/** The customer's task at this position of a period is the restart of the period's first task. */
const restartPosition = 500;

const after = (ms: number | string, time = 'enqueued_at'): string =>
  `${time} + INTERVAL (${ms}) * 1000 MICROSECOND`;

const timeOf = ({ startMs, periods }: DayShape, place: string): string =>
  after(
    `${startMs} + (${place}) * ${dayMs} DIV ${periods * periodLength}`,
    "TIMESTAMP '1970-01-01 00:00:00'",
  );

/** The tasks of some kinds, from one period on. A task's owner decides its thread and its queue. */
const arrivals = (shape: DayShape, firstPeriod: number, kinds: string): string => `
  SELECT kind, position, period, owner,
    1 + period * ${periodLength} + place + IF(period < ${shape.burst.period}, 0, ${shape.burst.tasks}) AS id,
    ${timeOf(shape, `period * ${periodLength} + place`)} AS enqueued_at,
    IF(owner % 2 = 0, ${queueIdOf(largeQueue)}, ${queueIdOf(scopedQueue)} + owner DIV 2 % ${smallQueues.length}) AS queue_id,
    CASE kind WHEN 'hot' THEN '${hotThread}' WHEN 'dead' THEN CONCAT('invoice-', owner)
      WHEN 'waiting' THEN CONCAT('subscription-', owner) WHEN 'cancelled' THEN CONCAT('reminder-', owner)
      ELSE CONCAT('customer-', owner) END AS thread_id
  FROM (
    SELECT p.*, CASE kind
      WHEN 'customer' THEN (period * ${perPeriod.customer} + position) % ${shape.customers}
      WHEN 'restarted' THEN (period * ${perPeriod.customer} + ${restartPosition}) % ${shape.customers}
      WHEN 'dead' THEN period * ${perPeriod.dead} + position
      WHEN 'waiting' THEN period * ${waitingThreads} + position % ${waitingThreads}
      WHEN 'cancelled' THEN period ELSE 0 END AS owner
    FROM (SELECT period + ${firstPeriod} AS period, place, kind, position FROM places WHERE kind IN (${kinds})) p
    WHERE period < ${shape.periods}) owned`;

const burstArrivals = (shape: DayShape): string => `
  WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${shape.burst.tasks})
  SELECT 'nightly' AS kind, 0 AS position, 0 AS period, n AS owner, ${shape.burst.period * periodLength} + n AS id,
    ${timeOf(shape, String(shape.burst.period * periodLength))} AS enqueued_at, ${queueIdOf(nightlyQueue)} AS queue_id,
    CONCAT('report-', n) AS thread_id
  FROM numbers`;

const commonColumns = (shape: DayShape): Columns => {
  const isRare = (position: number): string =>
    `position = ${position} AND kind = 'customer' AND period % ${rareEvery(shape)} = 0`;
  const payload = `CONCAT('{"order":', id, ',"item":"', IF(${isRare(rarePositions.word)}, '${rareWord}', 'umbrella'),
    '","note":"Please leave the parcel with a neighbour if nobody is at home."}')`;
  return {
    id: 'id',
    queue_id: 'queue_id',
    thread_key: `UNHEX(LEFT(SHA2(CONCAT(${scopeOfQueue}, CHAR(0), thread_id), 256), 32)) | X'${'80'.padEnd(32, '0')}'`,
    thread_id: 'thread_id',
    type: `IF(${isRare(rarePositions.type)}, '${rareType}', ELT(1 + position % 3, 'charge', 'ship', 'notify'))`,
    attempt: 1,
    max_attempts: 2,
    scheduled_at: 'enqueued_at',
    enqueued_at: 'enqueued_at',
    payload,
    payload_bytes: `LENGTH(${payload})`,
    tags: `CASE WHEN ${isRare(rarePositions.tag)} THEN '["${rareTag}"]' WHEN position = 40 THEN CONCAT('["campaign:', period % 5, '"]') END`,
  };
};

const errorType = "ELT(1 + period % 3, 'TimeoutError', 'PaymentError', 'AddressError')";
const errorMessage =
  "ELT(1 + period % 3, 'The gateway did not answer', 'The card was declined', 'No such address')";

const finishedColumns = (hasHour: boolean): Columns => {
  const ifCompleted = (value: string): string => `IF(kind IN ('restarted', 'cancelled'), NULL, ${value})`;
  const ifRestarted = (value: string): string => `IF(kind = 'restarted', ${value}, NULL)`;
  // Shorter than the gap between two tasks of the hot thread, whose runs must not overlap.
  const finishedAt = after(
    "CASE kind WHEN 'nightly' THEN 6 + owner * 10 WHEN 'restarted' THEN 3000 ELSE 6 END",
  );
  return {
    attempt: "CASE kind WHEN 'cancelled' THEN 0 WHEN 'restarted' THEN 2 ELSE 1 END",
    state: "CASE kind WHEN 'restarted' THEN 2 WHEN 'cancelled' THEN 4 ELSE 1 END",
    finished_at: finishedAt,
    started_at: ifCompleted(after(-5, finishedAt)),
    worker_id: ifCompleted("CONCAT('worker-', position % 8)"),
    settled_token: "IF(kind = 'cancelled', NULL, 2 * id)",
    restarted_from: `IF(position = ${restartPosition}, id - ${restartPosition + 1}, NULL)`,
    successor_id: ifRestarted(`id + ${restartPosition + 1}`),
    error_type: ifRestarted(errorType),
    error_message: ifRestarted(errorMessage),
    ...(hasHour
      ? { finished_hour: `TIMESTAMPDIFF(HOUR, TIMESTAMP '1970-01-01 00:00:00', ${finishedAt})` }
      : {}),
  };
};

const deadColumns: Columns = {
  attempt: 2,
  died_at: after(2_000),
  error_type: errorType,
  error_message: errorMessage,
  error_group: `UNHEX(LEFT(SHA2(CONCAT(queue_id, ${errorType}), 256), 16))`,
  settled_token: '2 * id',
};

/** A fifth of the threads is scheduled for next month, and the others are a backlog. */
const dueAt = 'enqueued_at + INTERVAL IF(owner % 5 = 0, 30, 0) DAY';
const waitingColumns: Columns = {
  attempt: 0,
  scheduled_at: dueAt,
  ready_at: `IF(position < ${waitingThreads}, ${dueAt}, NULL)`,
};

/** The LIMIT makes the server compute each arrival once, and not again for each column that uses it. */
const insert = (table: string, columns: Columns, source: string): string => `
  INSERT INTO ${table} (${Object.keys(columns).join(', ')})
  SELECT ${Object.values(columns).join(', ')} FROM (${source} LIMIT ${Number.MAX_SAFE_INTEGER}) arrivals`;

/** Inserts as many periods as `places` has. `hasHour`: whether the schema has the column `finished_hour`. */
export const insertPeriods = (shape: DayShape, firstPeriod: number, hasHour: boolean): string[] => {
  const into = (table: string, columns: Columns, kinds: string): string =>
    insert(table, { ...commonColumns(shape), ...columns }, arrivals(shape, firstPeriod, kinds));
  return [
    into('finished_tasks', finishedColumns(hasHour), "'restarted', 'customer', 'hot', 'cancelled'"),
    into('dead_tasks', deadColumns, "'dead'"),
    into('tasks', waitingColumns, "'waiting'"),
  ];
};

export const insertBurst = (shape: DayShape, hasHour: boolean): string =>
  insert('finished_tasks', { ...commonColumns(shape), ...finishedColumns(hasHour) }, burstArrivals(shape));
