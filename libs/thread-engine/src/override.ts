/** An override pauses one limit key of a queue, or gives that key its own limits (L10, L11). */
import type { Limit, Rate } from './limit.js';

/** A pause, or the key's own limits. Each has its own end, which is Infinity if it lasts until somebody removes it. */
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

/** Which kinds of override a queue has. Only with `limits` must a claim lock the queue's limits. */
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

/**
 * The pause that applies after a new one is requested. The later end wins, so that a handler which pauses its customer
 * for a few seconds does not end the pause of an operator.
 */
export const longerPause = <Pause extends OverridePart>(present: Pause | null, requested: Pause): Pause =>
  present !== null && present.untilMs > requested.untilMs ? present : requested;

/** Whether a rate lets more tasks start than another rate, in the long run or within one period of the other rate. */
const isFaster = (rate: Rate, { tasks, perMs, burst }: Rate): boolean => {
  const inPeriod = (rate.tasks * perMs) / rate.perMs;
  return inPeriod > tasks || inPeriod + rate.burst > tasks + burst;
};

/** Whether a key's own limits allow more than `perKey` does. */
export const exceedsPerKey = (own: Limit, perKey: Limit): boolean =>
  (own.maxInProgress ?? 0) > (perKey.maxInProgress ?? Infinity) ||
  (own.rate !== undefined && perKey.rate !== undefined && isFaster(own.rate, perKey.rate));
