import type { QueuePush } from '@spool/contracts';

/** The time that the lease leaves for storing the outcome, after the push's timeout and grace period. */
const reportMs = 5_000;

/** The duration of a lease that is long enough for a whole push without a keepalive. */
export const leaseMsOf = ({ timeoutMs, graceMs }: QueuePush): number => timeoutMs + graceMs + reportMs;
