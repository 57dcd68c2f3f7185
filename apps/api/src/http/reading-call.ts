import { isObject, parseFilter } from '@spool/contracts';
import type { ReadingCall } from '../database/long-reads.js';

interface CallParts {
  readonly params?: unknown;
  readonly query?: unknown;
  readonly body?: unknown;
}

const membersOf = (part: unknown): Readonly<Record<string, unknown>> => (isObject(part) ? part : {});

/**
 * Chooses the waiting line for a request that may run a long database read, such as a search. Requests for the same
 * queue share a line. Requests that name no queue share a line if they have the same `source` (such as caller and
 * route) and the same parameter names.
 */
export const readingCallOf = (
  source: string,
  { params, query, body }: CallParts,
  left: AbortSignal,
): ReadingCall => {
  const filter = { ...membersOf(params), ...membersOf(query), ...membersOf(membersOf(body)['filter']) };
  const { queue: named, q } = filter;
  const searched = parseFilter(typeof q === 'string' ? q : '').find(({ key }) => key === 'queue')?.value;
  const queue = typeof named === 'string' ? named : (searched ?? null);
  return { queue, line: queue ?? [source, ...Object.keys(filter).sort()].join(' '), left };
};
