import type { LimitKeyPage, LimitKeyQuery } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client } from './client.js';
import { pageSize } from './live/live-list.js';
import { useLive } from './live/live-updates.js';

/** Counting is costly, and the counts also change with the time. So they are read by the clock, and not after events. */
const intervalMs = 5_000;

const useCounts = <Data>(
  filter: unknown,
  read: (options: { readonly signal: AbortSignal }) => Promise<Data>,
) =>
  useQuery({
    queryKey: ['limit-keys', filter],
    queryFn: ({ signal }) => read({ signal }),
    refetchInterval: useLive().state === 'live' && intervalMs,
    meta: { changes: [], minIntervalMs: intervalMs },
  });

/** One failing customer matters more than many healthy ones with a backlog. */
const worstFirst = 'trouble';

const trimmed = (text: string | undefined): string | undefined => text?.trim() || undefined;

/** A page of the limit keys. The spaces at the ends of a typed key count only if a key has them. */
export const useLimitKeys = (filter: Omit<LimitKeyQuery, 'limit'>) =>
  useCounts(filter, async (options) => {
    const query = { ...filter, sort: filter.sort ?? worstFirst, limit: pageSize };
    const page = await client.limitKeys.list(query, options);
    const [limitKey, prefix] = [trimmed(filter.limitKey), trimmed(filter.prefix)];
    if (page.total > 0 || (limitKey === filter.limitKey && prefix === filter.prefix)) return page;
    return client.limitKeys.list({ ...query, limitKey, prefix }, options);
  });

const firstKeys = 10;

/** The first rows of the list of a queue's keys. */
export interface FirstKeys extends LimitKeyPage {
  /** How many keys are paused or limited; null if `items` has all keys. */
  readonly overriddenTotal: number | null;
}

/** The worst keys of a queue, and then its first paused or limited keys, which may have no task at all. */
export const useFirstKeys = (queue: string) =>
  useCounts(queue, async (options): Promise<FirstKeys> => {
    const worst = await client.limitKeys.list({ queue, sort: worstFirst, limit: firstKeys }, options);
    if (worst.nextCursor === null) return { ...worst, overriddenTotal: null };
    const overridden = await client.limitKeys.list({ queue, overridden: true, limit: firstKeys }, options);
    const shown = new Set(worst.items.map(({ limitKey }) => limitKey));
    const others = overridden.items.filter(({ limitKey }) => !shown.has(limitKey));
    return { ...worst, items: [...worst.items, ...others], overriddenTotal: overridden.total };
  });
