import {
  type KeyOverride,
  type KeyPauseRequest,
  limits,
  type OverrideTerms,
  type SeenOverride,
  unseenChangeOfKey,
} from '@spool/contracts';
import { longerPause, overrideAt, pauseAfterWorker } from '@spool/thread-engine';
import { heldOrReserved } from './leases.js';
import { pageOf, Refusal, refuseUnseen, type RouteHandlers } from './router.js';
import { isoTime, type OverrideRecord, type QueueRecord, type Store, type TermsRecord } from './store.js';

const isEmpty = (override: OverrideRecord): boolean => override.pause === null && override.limits === null;

const keysWithOverride = (store: Store, queue: QueueRecord): string[] =>
  [...queue.overrides.keys()].filter((limitKey) => !isEmpty(store.overrideOf(queue, limitKey)));

const termsOf = (
  { nowMs }: Store,
  { reason, until = null, forMs }: Omit<KeyPauseRequest, 'seen'>,
): TermsRecord => {
  if (until !== null && until <= nowMs) {
    const message = `This time is in the past: it is now ${isoTime(nowMs)}. Send a later time, or leave it out.`;
    throw new Refusal('validation_failed', `/until: ${message}`, { errors: [{ path: '/until', message }] });
  }
  return { sinceMs: nowMs, untilMs: until ?? nowMs + (forMs ?? Infinity), reason: reason ?? null };
};

const toTerms = ({ reason, sinceMs, untilMs }: TermsRecord): OverrideTerms => ({
  reason,
  setBy: 'key:memory',
  since: isoTime(sinceMs),
  until: untilMs === Infinity ? null : isoTime(untilMs),
});

const toOverride = (store: Store, queue: QueueRecord, limitKey: string): KeyOverride => {
  const { pause, limits: own } = store.overrideOf(queue, limitKey);
  return {
    queue: queue.name,
    limitKey,
    pause: pause && toTerms(pause),
    limits: own && { maxInProgress: own.maxInProgress, rate: own.rate, ...toTerms(own) },
  };
};

/** The routes that pause and limit single keys (L10 to L12). */
export const overrideHandlers = (store: Store): RouteHandlers => {
  const change = (
    name: string,
    { limitKey, seen = {} }: { readonly limitKey: string; readonly seen?: SeenOverride },
    decide: (present: OverrideRecord) => Partial<OverrideRecord>,
    maxOverrides: number = limits.overrides,
  ): KeyOverride => {
    const queue = store.queue(name);
    refuseUnseen(unseenChangeOfKey(toOverride(store, queue, limitKey), seen));
    const before = store.overrideOf(queue, limitKey);
    const after = overrideAt({ ...before, ...decide(before) }, store.nowMs);
    if (isEmpty(before) && !isEmpty(after) && keysWithOverride(store, queue).length >= maxOverrides)
      throw new Refusal(
        'conflict',
        `A queue can have ${limits.overrides} keys that are paused or have their own limits, and workers can add keys only up to ${limits.overridesOfWorkers}.`,
      );
    queue.overrides.set(limitKey, after);
    return toOverride(store, queue, limitKey);
  };
  return {
    pauseLimitKey: ({ params, body }) =>
      change(params.queue, { ...body, seen: { pause: body.seen } }, (present) => {
        const pause = { ...termsOf(store, body), sinceMs: present.pause?.sinceMs ?? store.nowMs };
        return { pause: body.shorten === true ? pause : longerPause(present.pause, pause) };
      }),
    pauseLimitKeyOfTask: ({ params: { id }, body }) => {
      const { queue, fields } = heldOrReserved(store, id, body.leaseToken);
      const { limitKey = null } = fields;
      if (limitKey === null)
        throw new Refusal('conflict', `Task ${id} has no "limitKey", so there is nothing to pause.`);
      const present = store.overrideOf(queue, limitKey).pause;
      const pause = pauseAfterWorker(present, termsOf(store, { limitKey, ...body }), store.nowMs);
      change(queue.name, { limitKey }, () => ({ pause }), limits.overridesOfWorkers);
      return { id, status: 'ok', limitKey, until: toTerms(pause).until, changed: pause !== present };
    },
    resumeLimitKey: ({ params, body }) =>
      change(params.queue, { ...body, seen: { pause: body.seen } }, () => ({ pause: null })),
    setKeyLimits: ({ params, body }) =>
      change(params.queue, { ...body, seen: { limits: body.seen } }, () => ({
        limits: { maxInProgress: body.maxInProgress, rate: body.rate, ...termsOf(store, body) },
      })),
    removeKeyLimits: ({ params, body }) =>
      change(params.queue, { ...body, seen: { limits: body.seen } }, () => ({ limits: null })),
    listOverrides: ({ query: { queue: name, ...query } }) => {
      const queues = name === undefined ? [...store.queues.values()] : [store.queue(name)];
      // Cursor positions also count the keys whose overrides have ended. A cursor therefore stays valid if a program
      // resumes keys while paging through them.
      const all = queues.flatMap((queue) =>
        [...queue.overrides.keys()].sort().map((limitKey) => toOverride(store, queue, limitKey)),
      );
      const positions = new Map(all.map((override, index) => [override, index]));
      const current = all.filter((override) => override.pause !== null || override.limits !== null);
      return pageOf(current, query, ['limitKey'], (override) => positions.get(override) ?? 0);
    },
  };
};
