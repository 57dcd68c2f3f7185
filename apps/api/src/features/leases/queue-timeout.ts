import type { IncomingHttpHeaders } from 'node:http';
import { keepaliveTimeoutHeader } from '@spool/contracts';
import { validationFailed } from '../../shared/spool-error.js';

/** Whether a call asks for its queue's keepalive timeout in place of its own. Throws `validation_failed`. */
export const asksForQueueTimeout = ({ [keepaliveTimeoutHeader]: value }: IncomingHttpHeaders): boolean => {
  if (value === undefined || value === 'queue') return value !== undefined;
  const message =
    'This header accepts only "queue". To set a duration, send it as "keepaliveTimeoutMs" in the body.';
  throw validationFailed([{ path: `/headers/${keepaliveTimeoutHeader}`, message }]);
};
