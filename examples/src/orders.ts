/** The jobs that the producers and the workers of a shop share. */
import { defineJobs } from '@spool/client';
import { z } from 'zod';

export const order = z.object({
  id: z.string().min(1).max(50),
  customer: z.string().min(1).max(50),
  cents: z.int().positive(),
});
export type Order = z.infer<typeof order>;

export const jobs = defineJobs({
  'order.charge': { payload: order, result: z.object({ receipt: z.string() }) },
  'order.remind': { payload: order.pick({ id: true }) },
});

/** The orders of one customer are charged one at a time, and a repeated request charges nothing. */
export const chargeOptions = ({ id, customer }: Order) => ({
  threadId: `customer-${customer}`,
  dedupKey: `charge-${id}`,
});

export const connection = {
  url: process.env['SPOOL_URL'] ?? 'http://127.0.0.1:3000',
  apiKey: process.env['SPOOL_API_KEY'],
};
