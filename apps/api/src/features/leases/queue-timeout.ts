import type { IncomingHttpHeaders } from 'node:http';
import { keepaliveTimeoutHeader } from '@spool/contracts';
import { validationFailed } from '../../shared/spool-error.js';

/**
 * Whether the request's header asks to use the queue's keepalive timeout instead of the timeout in the body. Throws
 * `validation_failed` for any header value other than `queue`.
 */
export const asksForQueueTimeout = ({ [keepaliveTimeoutHeader]: value }: IncomingHttpHeaders): boolean => {
  if (value === undefined || value === 'queue') return value !== undefined;
  const message =
    'This header accepts only "queue". To set a duration, send it as "keepaliveTimeoutMs" in the body.';
  throw validationFailed([{ path: `/headers/${keepaliveTimeoutHeader}`, message }]);
};
