/** Breaks the failures of one error down by minute and by limit key, in little space. */
import { createHash } from 'node:crypto';
import { minuteMs } from './time.js';

type MinuteCount = readonly [minute: number, count: number];

/** A key is stored as a digest and a task that has it, so that its name goes when the task is erased. */
export type KeyCount = readonly [digest: string, count: number, taskId: string];

/** The lists are newest first. They are cut, so they can add up to less than the failures of the error. */
export interface ErrorCounts {
  readonly minutes?: readonly MinuteCount[] | undefined;
  readonly keys?: readonly KeyCount[] | undefined;
  /** How many of the failures were deaths that the DLQ does not keep. */
  readonly unkeptDeaths?: number | undefined;
}

interface CountedError extends ErrorCounts {
  readonly count: number;
  readonly firstAtMs: number;
  readonly atMs: number;
}

/** Problems look at ten minutes. */
const keptMinutes = 11;
/** The latest keys are kept beside the largest, because a new key could otherwise never grow. */
const keptKeys = { largest: 40, latest: 10 } as const;

/** The digest of the tasks without a key. */
export const keyless = '';

const digestOf = (limitKey: string | null): string =>
  limitKey === null ? keyless : createHash('sha256').update(limitKey).digest('base64url').slice(0, 6);

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export const countsOfFailure = (
  { taskId, atMs, limitKey = null }: { taskId: string; atMs: number; limitKey?: string | null | undefined },
  isUnkeptDeath: boolean,
): ErrorCounts => ({
  minutes: [[Math.floor(atMs / minuteMs), 1]],
  keys: [[digestOf(limitKey), 1, taskId]],
  unkeptDeaths: Number(isUnkeptDeath),
});

const mergeKeys = (all: readonly KeyCount[]): KeyCount[] => {
  const merged = new Map<string, KeyCount>();
  for (const [digest, count, taskId] of all) {
    const [, before = 0, latestId = taskId] = merged.get(digest) ?? [];
    merged.set(digest, [digest, before + count, latestId]);
  }
  const keys = [...merged.values()];
  const older = keys.slice(keptKeys.latest).sort((left, right) => right[1] - left[1]);
  return [...keys.slice(0, keptKeys.latest), ...older.slice(0, keptKeys.largest)];
};

/** Adds up counts that are given newest first. */
export const mergeCounts = (all: readonly ErrorCounts[]): ErrorCounts => {
  const byMinute = Map.groupBy(
    all.flatMap(({ minutes = [] }) => minutes),
    ([minute]) => minute,
  );
  return {
    minutes: [...byMinute]
      .map(([minute, alike]): MinuteCount => [minute, sum(alike.map(([, count]) => count))])
      .sort(([left], [right]) => right - left)
      .slice(0, keptMinutes),
    keys: mergeKeys(all.flatMap(({ keys = [] }) => keys)),
    unkeptDeaths: sum(all.map(({ unkeptDeaths = 0 }) => unkeptDeaths)),
  };
};

/** Estimates the failures since a time. They count as evenly spread within a minute, and before the kept minutes. */
export const failuresSince = (
  { count, firstAtMs, atMs, minutes = [] }: CountedError,
  sinceMs: number,
): number => {
  const partOf = (fromMs: number, untilMs: number): number => {
    const [startMs, endMs] = [Math.max(fromMs, firstAtMs), Math.min(untilMs, atMs)];
    if (sinceMs <= startMs) return 1;
    return sinceMs > endMs ? 0 : (endMs - sinceMs + 1) / (endMs - startMs + 1);
  };
  const earlier = count - sum(minutes.map(([, failures]) => failures));
  const [oldestMinute = Infinity] = minutes.at(-1) ?? [];
  return sum([
    Math.max(0, earlier) * partOf(firstAtMs, oldestMinute * minuteMs),
    ...minutes.map(([minute, failures]) => failures * partOf(minute * minuteMs, (minute + 1) * minuteMs)),
  ]);
};

/** The errors that have occurred since a time, the most frequent first. */
export const mostFrequentSince = <Counted extends CountedError>(
  errors: readonly Counted[],
  sinceMs: number,
): Counted[] =>
  errors
    .filter(({ atMs }) => atMs >= sinceMs)
    .sort((left, right) => failuresSince(right, sinceMs) - failuresSince(left, sinceMs));
