import type { BodyOf } from '@spool/client';
import {
  keyIdOf,
  type KeyOverride,
  limitKey as limitKeySchema,
  limits,
  type OverrideTerms,
  type routes,
} from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { serverNowMs } from '../ui/time/clock.js';
import { client, errorOf, useChange, useRead } from './client.js';

/** An override ends without an event. */
const endCheckMs = 15_000;

const endCheckOf = (overrides: readonly KeyOverride[] = []): number | false =>
  overrides.some((one) => (one.pause?.until ?? one.limits?.until ?? null) !== null) && endCheckMs;

/** Whether a queue has a paused or limited key. */
export const useHasOverrides = (queue: string) =>
  useRead(
    ['overrides', queue],
    async (options) => (await client.overrides.list({ queue, limit: 1 }, options)).items.length > 0,
    { changes: ['queues'], queue },
  );

/** How many overrides the console reads across all queues. */
export const maxReadOverrides = 1_000;
/** Workers can pause keys many times a second. */
const minIntervalMs = 5_000;

/** The overrides in all queues, of one key or of all keys. A text that is no key is not looked up. */
export const useAllOverrides = (limitKey?: string) =>
  useQuery({
    queryKey: ['overrides', null, limitKey],
    queryFn: async ({ signal }) => {
      const items: KeyOverride[] = [];
      for await (const override of client.overrides.list({ limitKey, limit: limits.listItems }, { signal })) {
        if (items.length === maxReadOverrides) return { items, isWhole: false };
        items.push(override);
      }
      return { items, isWhole: true };
    },
    enabled: limitKeySchema.optional().safeParse(limitKey).success,
    gcTime: 0,
    refetchInterval: ({ state }) => endCheckOf(state.data?.items),
    meta: { changes: ['queues'], minIntervalMs },
  });

/** The pause of a key in one queue, as the page shows it. */
export type ShownPause = Pick<KeyOverride, 'queue' | 'pause'>;

/** Workers move the end of their pause all the time, which must not keep an operator from changing it. */
const seenOf = (pause: OverrideTerms | null) =>
  pause && {
    ...pause,
    until: keyIdOf(pause.setBy) === undefined || pause.until === null ? pause.until : undefined,
  };

/** Changes a key in each of several queues, of which some may refuse. In turn, so that only one answer can be missing. */
const changeInEach = async (
  shown: readonly ShownPause[],
  change: (queue: string, seen: ReturnType<typeof seenOf>) => Promise<KeyOverride>,
) => {
  const accepted: KeyOverride[] = [];
  const refused: { readonly queue: string; readonly error: Error }[] = [];
  for (const { queue, pause } of shown)
    await change(queue, seenOf(pause)).then(
      (override) => accepted.push(override),
      (error: unknown) => refused.push({ queue, error: errorOf(error) }),
    );
  return { accepted, refused };
};

interface InQueues {
  readonly limitKey: string;
  readonly shown: readonly ShownPause[];
}

/** The console knows the time of the database only roughly. */
const clockToleranceMs = 10_000;

/** Pauses a key in several queues. `kept` has the queues in which a longer pause stays, so that nothing has changed. */
export const usePauseKey = () =>
  useChange(async ({ shown, limitKey, ...terms }: BodyOf<typeof routes.pauseLimitKey> & InQueues) => {
    const { accepted, refused } = await changeInEach(shown, (queue, seen) =>
      client.overrides.pause(queue, limitKey, { ...terms, seen }),
    );
    const latestEndMs = serverNowMs() + (terms.forMs ?? Infinity) + clockToleranceMs;
    const isKept = ({ pause }: KeyOverride): boolean =>
      terms.shorten !== true &&
      pause !== null &&
      (pause.until === null ? Infinity : Date.parse(pause.until)) > latestEndMs;
    return { paused: accepted.filter((one) => !isKept(one)), kept: accepted.filter(isKept), refused };
  });

export const useResumeKey = () =>
  useChange(({ shown, limitKey }: InQueues) =>
    changeInEach(shown, (queue, seen) => client.overrides.resume(queue, limitKey, { seen })),
  );

export const useSetKeyLimits = (queue: string) =>
  useChange(({ limitKey, ...own }: BodyOf<typeof routes.setKeyLimits>) =>
    client.overrides.setLimits(queue, limitKey, own),
  );

/** Removes the limits that the page shows, and resolves to the limits of the queue that then apply to the key. */
export const useRemoveKeyLimits = (queue: string, limitKey: string) =>
  useChange(async (seen: KeyOverride['limits']) => {
    const { perKey } = (await client.queues.get(queue)).limits;
    await client.overrides.removeLimits(queue, limitKey, { seen });
    return perKey;
  });
