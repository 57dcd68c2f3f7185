import { isObject } from './json.js';
import type { QueueConfiguration, QueuePatch } from './queue.js';

/** The configuration that a patch asks for. It is not validated yet. For a new queue, pass `{}`. */
export const mergeQueuePatch = (current: Partial<QueueConfiguration>, patch: QueuePatch): unknown => {
  const { backoff, deadLetter, retention, limits: limitsPatch = {}, push, ...others } = patch;
  const merged = Object.entries(others).map(([name, value]): [string, unknown] => [
    name,
    mergeMembers(Reflect.get(current, name), value),
  ]);
  return {
    ...current,
    ...Object.fromEntries(merged),
    backoff: { ...current.backoff, ...backoff },
    deadLetter: mergeDeadLetter(current.deadLetter, deadLetter),
    // As in a new queue, a `deadMs` also applies to dead tasks, unless `keepDead` comes with it.
    retention: {
      ...current.retention,
      ...(retention?.['deadMs'] !== undefined && { keepDead: false }),
      ...retention,
    },
    limits: mergeMembers(current.limits, limitsPatch) ?? {},
    push: push === undefined ? current.push : mergePush(current.push, push),
  };
};

/** The deepest setting has `limits`, `perKey` and `rate`. */
const maxLevels = 3;

/** Merges a setting member by member; null removes one (RFC 7396). */
const mergeMembers = (current: unknown, patch: unknown, levels = maxLevels): unknown => {
  if (!isObject(patch) || levels === 0) return patch;
  const merged = new Map(Object.entries(isObject(current) ? current : {}));
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) merged.delete(name);
    else merged.set(name, mergeMembers(merged.get(name), value, levels - 1));
  }
  return Object.fromEntries(merged);
};

/** Absent headers would keep the stored ones, so `"headers": null` leaves an empty map. */
const mergePush = (current: unknown, patch: Record<string, unknown> | null): unknown => {
  const merged = mergeMembers(current, patch);
  return isObject(merged) ? { headers: {}, ...merged } : merged;
};

/** A mode without a target drops the current target, unless the patch names one. */
const mergeDeadLetter = (current: object | undefined, patch: QueuePatch['deadLetter']) => {
  if (patch === undefined || patch['mode'] === undefined || patch['mode'] === 'forward')
    return { ...current, ...patch };
  return patch;
};
