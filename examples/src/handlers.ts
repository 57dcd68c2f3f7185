/** The handlers of the shop, apart from the worker so that tests can run them. */
import { NonRetryableError } from '@spool/client';
import { jobs } from './orders.js';

export const handlers = jobs.handlers({
  'order.charge': (task) => {
    const { payload } = task;
    task.log(`Charging ${payload.cents} cents.`);
    if (payload.cents > 100_000) throw new NonRetryableError('The card is declined.');
    return { receipt: `receipt-${payload.id}` };
  },
  'order.remind': {
    handle: ({ payload, logger }) => logger.info({ order: payload.id }, 'A review is requested.'),
    concurrency: 2,
  },
});
