import { useState } from 'react';
import { observable, useObservable } from '../observable.js';

/** A request whose outcome is unknown. The form or button that has sent it stays busy until Spool answers. */
export interface UnansweredRequest {
  /** Its idempotency key. */
  readonly key: string;
  readonly sentAt: string;
  /** Why the last try has not told the outcome. */
  readonly error: Error;
  /** Null while the request is being sent. */
  readonly sendAgain: (() => void) | null;
}

/** The requests of this tab whose outcome is unknown, oldest first. */
export const unansweredRequests = observable<readonly UnansweredRequest[]>([]);

/** The request that keeps a form or a button busy: the first one that has gone unanswered since it became busy. */
export const useUnanswered = (isBusy: boolean): UnansweredRequest | undefined => {
  const requests = useObservable(unansweredRequests);
  const [older, setOlder] = useState(requests);
  if (!isBusy && older !== requests) setOlder(requests);
  return isBusy ? requests.find(({ key }) => older.every((one) => one.key !== key)) : undefined;
};
