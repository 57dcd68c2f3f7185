/** An override pauses one limit key of a queue, or gives that key its own limits (L10, L11). */
import type { Limit } from './limit.js';

/** One part of an override: a pause or custom limits. `untilMs` is Infinity if the part lasts until it is removed. */
export interface OverridePart {
  readonly untilMs: number;
}

export interface Override<
  Pause extends OverridePart = OverridePart,
  Limits extends OverridePart & Limit = OverridePart & Limit,
> {
  readonly pause: Pause | null;
  readonly limits: Limits | null;
}

export const noOverride = { pause: null, limits: null } as const;

/**
 * Which kinds of override a queue has: none, only paused keys, or also keys with their own limits. Keys with their own
 * limits require a claim to lock the queue's limits, and paused keys do not.
 */
export type Overridden = 'none' | 'pauses' | 'limits';

/** An override without the parts that have ended. */
export const overrideAt = <Pause extends OverridePart, Limits extends OverridePart & Limit>(
  { pause, limits }: Override<Pause, Limits>,
  nowMs: number,
): Override<Pause, Limits> => ({
  pause: pause !== null && nowMs < pause.untilMs ? pause : null,
  limits: limits !== null && nowMs < limits.untilMs ? limits : null,
});

/** The limit of a key. The key's own `maxInProgress` and `rate` each replace that part of `perKey`, if they are set. */
export const limitOfKey = (perKey: Limit, own: Limit | null): Limit =>
  own === null
    ? perKey
    : { maxInProgress: own.maxInProgress ?? perKey.maxInProgress, rate: own.rate ?? perKey.rate };

/** The pause that applies after a new one is requested. The one that ends later wins. */
export const longerPause = <Pause extends OverridePart>(present: Pause | null, requested: Pause): Pause =>
  present !== null && present.untilMs > requested.untilMs ? present : requested;

const shortestExtensionMs = 1_000;

/**
 * The pause that applies after a worker has asked for a pause at `nowMs` (L12). A present pause changes only its end.
 * Many tasks meet the same refusal of a partner, and each asks for a slightly later end. An extension of less than a
 * second, or a tenth of the duration, therefore returns `present` itself, and nothing needs to be stored.
 */
export const pauseAfterWorker = <Pause extends OverridePart>(
  present: Pause | null,
  requested: Pause,
  nowMs: number,
): Pause => {
  if (present === null) return requested;
  const { untilMs } = requested;
  const isWorthStoring = untilMs - present.untilMs >= Math.max(shortestExtensionMs, (untilMs - nowMs) / 10);
  return isWorthStoring ? { ...present, untilMs } : present;
};
