/**
 * A queue's stored push URL lacks only the clear tokens of its path. A caller without `admin` does not get to see
 * anything else that may be a token either.
 */
import { hiddenValue, isObject, maskPath, type QueuePush } from '@spool/contracts';
import type { Caller } from './caller.js';

const maskedPathOf = ({ pathname }: URL): string => maskPath(pathname, hiddenValue);

/** A stored push URL as the caller may see it. */
export const pushUrlFor = (caller: Caller, stored: string): string => {
  const url = caller.permissions.has('admin') ? null : URL.parse(stored);
  return url === null ? stored : Object.assign(url, { pathname: maskedPathOf(url) }).href;
};

/** A queue's configuration, or a state in the audit log, with its push URL as the caller may see it. */
export const withPushFor = <State extends { readonly push?: unknown }>(
  caller: Caller,
  state: State,
): State => {
  const { push } = state;
  if (!isObject(push) || typeof push['url'] !== 'string') return state;
  return { ...state, push: { ...push, url: pushUrlFor(caller, push['url']) } };
};

/**
 * Undoes the mask of {@link pushUrlFor} in a URL that is sent back, as in a file that one key has exported and another
 * applies. A token is never restored for another origin.
 */
export const withStoredPath = (given: string, present: QueuePush | null): string => {
  const url = URL.parse(given);
  const stored = URL.parse(present?.url ?? '');
  if (url === null || stored?.origin !== url.origin) return given;
  const isMasked = url.pathname !== stored.pathname && url.pathname === maskedPathOf(stored);
  return isMasked ? Object.assign(url, { pathname: stored.pathname }).href : given;
};
