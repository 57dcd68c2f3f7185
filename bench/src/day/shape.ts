/**
 * What a day's database contains. The day repeats one period, in which a task's place decides what became of it.
 *
 * At full size, the database has these tasks:
 * - 8,520,000 completed tasks, 12 per customer's thread, spread over 24 hours. Of 19 queues, one has half of them, and
 *   one has `threadScope: "queue"`.
 * - 100,000 completed tasks in one hot thread.
 * - 20,000 completed tasks in the twentieth queue, which all arrived at once.
 * - 10,000 restarted and 10,000 cancelled tasks, spread over the day.
 * - 500,000 dead tasks with two failed attempts each, in three error groups per queue.
 * - 2,000,000 waiting tasks, four per thread. A fifth of them is scheduled for later, and the others are due.
 *
 * For the searches, one task type, one word and one tag each occur in only three tasks. Task ids rise with the time of
 * the enqueue. The retention is 400 days, so Spool deletes no tasks from a database that `--keep` keeps. The database
 * has no statistics, idempotency keys or dedup keys. It is filled with `INSERT … SELECT`, and measurements begin when
 * the service has filled `id_spans`.
 */

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

export const largeQueue = 'orders';
/** Has `threadScope: "queue"`. */
export const scopedQueue = 'accounts';
export const nightlyQueue = 'nightly';
export const smallQueues = [scopedQueue, ...Array.from({ length: 17 }, (_, index) => `service-${index + 1}`)];
/** In the order of their ids, from 1. */
export const dayQueues = [largeQueue, ...smallQueues, nightlyQueue];
export const queueIdOf = (queue: string): number => dayQueues.indexOf(queue) + 1;
/** The longest retention that Spool allows, so that a kept day stays whole. */
export const keptForMs = 400 * dayMs;

export const hotThread = 'stock';
export const rareType = 'refund';
export const rareWord = 'zeppelin';
export const rareTag = 'case:escalated';
/** How many tasks have each rarity at any size, and their positions among the customers' tasks of a period. */
export const rareTasks = 3;
export const rarePositions = { type: 10, word: 20, tag: 30 };
export const tasksPerCustomer = 12;

/** The tasks of a period, in the order of their places. */
export const perPeriod = { restarted: 1, customer: 852, hot: 10, cancelled: 1, dead: 50, waiting: 200 };
export const periodLength = Object.values(perPeriod).reduce((sum, count) => sum + count);
const nightlyPerPeriod = 2;

export interface DayShape {
  readonly startMs: number;
  readonly periods: number;
  readonly customers: number;
  readonly completed: number;
  /** The tasks of the nightly queue, which all arrive at the start of one period. */
  readonly burst: { readonly period: number; readonly tasks: number };
}

export const periodsOf = (size: number): number => Math.max(24, Math.round(10_000 * size));

export const shapeOf = (periods: number, endMs: number): DayShape => ({
  startMs: endMs - dayMs,
  periods,
  customers: (periods * perPeriod.customer) / tasksPerCustomer,
  completed: periods * (perPeriod.customer + perPeriod.hot + nightlyPerPeriod),
  burst: { period: Math.round(periods / 8), tasks: periods * nightlyPerPeriod },
});

export const lastIdOf = ({ periods, burst }: DayShape): number => periods * periodLength + burst.tasks;

/** The periods from one rare task to the next. The first is at the start of the day. */
export const rareEvery = ({ periods }: DayShape): number => Math.ceil(periods / rareTasks);

/**
 * Customers whose tasks all completed at the first attempt. Even customers are in the large queue, and the odd ones
 * take the small queues in turn.
 */
export const askedCustomers = { shared: 1_000, scoped: 1_009 };
