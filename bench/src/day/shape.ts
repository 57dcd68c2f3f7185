/** What a day's database contains. The day repeats one period, in which a task's place decides what became of it. */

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
