import type { BodyOf } from '@spool/client';
import type { routes } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client, errorOf, useChange } from './client.js';

interface OverrideFilter {
  readonly queue: string;
  readonly limitKey?: string | undefined;
  readonly cursor?: string | undefined;
}

const pageSize = 20;
/** An override ends without an event. */
const endCheckMs = 15_000;

/** A page of a queue's overrides. The previous page stays until the next one is there. */
export const useOverrides = (filter: OverrideFilter) =>
  useQuery({
    queryKey: ['overrides', filter.queue, filter.limitKey, filter.cursor],
    queryFn: ({ signal }) => client.overrides.list({ ...filter, limit: pageSize }, { signal }),
    placeholderData: (previous, query) => (query?.queryKey[1] === filter.queue ? previous : undefined),
    refetchInterval: ({ state }) =>
      (state.data?.items ?? []).some(
        ({ pause, limits }) => (pause?.until ?? limits?.until ?? null) !== null,
      ) && endCheckMs,
    meta: { changes: ['queues'], queue: filter.queue },
  });

type Pause = BodyOf<typeof routes.pauseLimitKey>;

/** Pauses a key in each of several queues. Its result is the queues that refused. */
export const usePauseKey = () =>
  useChange(async ({ queues, limitKey, ...terms }: Pause & { readonly queues: readonly string[] }) => {
    const results = await Promise.allSettled(
      queues.map((queue) => client.overrides.pause(queue, limitKey, terms)),
    );
    return queues.flatMap((queue, index) => {
      const result = results[index];
      return result?.status === 'rejected' ? { queue, error: errorOf(result.reason) } : [];
    });
  });

export const useResumeKey = (queue: string, limitKey: string) =>
  useChange(() => client.overrides.resume(queue, limitKey));

export const useSetKeyLimits = (queue: string) =>
  useChange(({ limitKey, ...own }: BodyOf<typeof routes.setKeyLimits>) =>
    client.overrides.setLimits(queue, limitKey, own),
  );

export const useRemoveKeyLimits = (queue: string, limitKey: string) =>
  useChange(() => client.overrides.removeLimits(queue, limitKey));
