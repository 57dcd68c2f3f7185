import type { IncomingHttpHeaders } from 'node:http';
import { keepaliveTimeoutHeader } from '@spool/contracts';
import type { ClaimedTask, ClaimShares } from '../../core/claim/claim.js';
import { validationFailed } from '../../shared/spool-error.js';
import type { QueueRecord } from '../../store/queues.js';

/** The first task of a response has the keepalive timeout that its queue had at the claim. */
export interface DequeuedTask extends ClaimedTask {
  readonly queueTimeoutMs?: number;
}

/** Whether a call asks for its queue's keepalive timeout in place of its own. Throws `validation_failed`. */
export const asksForQueueTimeout = ({ [keepaliveTimeoutHeader]: value }: IncomingHttpHeaders): boolean => {
  if (value === undefined || value === 'queue') return value !== undefined;
  const message = 'The only value is "queue". Send a number as "keepaliveTimeoutMs" in the body.';
  throw validationFailed([{ path: `/headers/${keepaliveTimeoutHeader}`, message }]);
};

/** Notes the timeout on the shares of a claim. `queue` is the record that their leases were made with. */
export const withQueueTimeout = (
  shares: ClaimShares,
  queue: QueueRecord | null,
): (readonly DequeuedTask[])[] =>
  shares.map((share) => {
    const [first] = share;
    if (first === undefined || queue === null) return share;
    return [{ queueTimeoutMs: queue.configuration.keepaliveTimeoutMs, ...first }, ...share.slice(1)];
  });
