/** Decides which limits of a key need the permission `admin` (L11). The console offers only what the service allows. */
import type { QueueLimits } from './queue.js';

type Limit = Pick<QueueLimits, 'maxInProgress' | 'rate'>;
type Rate = NonNullable<Limit['rate']>;

/** Whether the first rate allows more tasks than the second, either on average or within the second rate's window. */
const isFaster = (rate: Rate, { tasks, perMs, burst }: Rate): boolean => {
  const inPeriod = (rate.tasks * perMs) / rate.perMs;
  return inPeriod > tasks || inPeriod + rate.burst > tasks + burst;
};

/** Whether a key's own limits allow more than `perKey` does. */
export const exceedsPerKey = (own: Limit, perKey: Limit): boolean =>
  (own.maxInProgress ?? 0) > (perKey.maxInProgress ?? Infinity) ||
  (own.rate !== undefined && perKey.rate !== undefined && isFaster(own.rate, perKey.rate));
