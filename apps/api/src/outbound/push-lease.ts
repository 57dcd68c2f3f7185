import type { QueuePush } from '@spool/contracts';

/** The time for the report after the grace, within the lease. */
const reportMs = 5_000;

/** The lease that covers a delivery without a keepalive. */
export const leaseMsOf = ({ timeoutMs, graceMs }: QueuePush): number => timeoutMs + graceMs + reportMs;
