/** The right answers, newest first. They come from the day's shape and the primary keys, and from no other index. */
import type { Connection } from 'mysql2/promise';
import { readColumn } from './connection.js';
import {
  dayMs,
  type DayShape,
  periodLength,
  perPeriod,
  queueIdOf,
  rareEvery,
  rareTasks,
  tasksPerCustomer,
} from './shape.js';

/** The default length of a page. */
export const pageLength = 50;

const idAt = ({ burst }: DayShape, period: number, place: number): number =>
  1 + period * periodLength + place + (period < burst.period ? 0 : burst.tasks);

export const idsOfCustomer = (shape: DayShape, customer: number): number[] =>
  Array.from({ length: tasksPerCustomer }, (_, run) => {
    const number = run * shape.customers + customer;
    return idAt(
      shape,
      Math.floor(number / perPeriod.customer),
      perPeriod.restarted + (number % perPeriod.customer),
    );
  }).toReversed();

export const rareIds = (shape: DayShape, position: number): number[] =>
  Array.from({ length: rareTasks }, (_, index) =>
    idAt(shape, index * rareEvery(shape), perPeriod.restarted + position),
  ).toReversed();

export const newestHotIds = (shape: DayShape): number[] => {
  const { restarted, customer, hot } = perPeriod;
  return Array.from({ length: pageLength }, (_, index) =>
    idAt(shape, shape.periods - 1 - Math.floor(index / hot), restarted + customer + hot - 1 - (index % hot)),
  );
};

export const newestNightlyIds = (shape: DayShape): number[] =>
  Array.from(
    { length: Math.min(pageLength, shape.burst.tasks) },
    (_, index) => idAt(shape, shape.burst.period, 0) - 1 - index,
  );

/** A small queue needs two periods to fill a page. */
const periodsPerPage = 3;

/** The tasks of a queue that were enqueued between two times, and at least a page of earlier ones. */
export const readIdsUntil = async (
  connection: Connection,
  shape: DayShape,
  queue: string,
  [fromMs, untilMs]: readonly [number, number],
): Promise<number[]> => {
  const periodAt = (atMs: number): number => Math.floor(((atMs - shape.startMs) * shape.periods) / dayMs);
  const ids = [idAt(shape, periodAt(fromMs) - periodsPerPage, 0), idAt(shape, periodAt(untilMs) + 1, 0)];
  const selects = ['tasks', 'dead_tasks', 'finished_tasks'].map((table) =>
    connection.format(
      `SELECT id FROM ${table} FORCE INDEX (PRIMARY) WHERE id BETWEEN ? AND ? AND queue_id = ? AND enqueued_at <= ?`,
      [...ids, queueIdOf(queue), new Date(untilMs)],
    ),
  );
  return (await readColumn(connection, `${selects.join(' UNION ALL ')} ORDER BY id DESC`)).map(Number);
};
