/** The end of an attempt. */
export interface Ending {
  atMs: number;
  hasFailed: boolean;
}

/**
 * B1: the states that a closed breaker may be in after the last of these endings. Its window reaches back between nine
 * tenths of `windowMs` and all of it.
 */
export function allowedStates(
  { minAttempts, failureRatio, windowMs }: { minAttempts: number; failureRatio: number; windowMs: number },
  endings: readonly Ending[],
): ('open' | 'closed')[] {
  const nowMs = endings.at(-1)?.atMs ?? 0;
  const shortestMs = (windowMs * 9) / 10;
  const longerMs = endings
    .map(({ atMs }) => nowMs - atMs)
    .filter((ageMs) => ageMs > shortestMs && ageMs < windowMs);
  return [shortestMs, ...longerMs].map((reachMs) => {
    const seen = endings.filter(({ atMs }) => nowMs - atMs <= reachMs);
    const failed = seen.filter(({ hasFailed }) => hasFailed);
    return seen.length >= minAttempts && failed.length / seen.length >= failureRatio ? 'open' : 'closed';
  });
}

/** A time in which a breaker was open. */
export interface OpenSpan {
  fromMs: number;
  toMs: number;
}

/** The times of those dequeues that were probes, in order. */
export function probesIn({ fromMs, toMs }: OpenSpan, dequeuedAtMs: readonly number[]): number[] {
  return dequeuedAtMs.filter((atMs) => atMs > fromMs && atMs < toMs).sort((left, right) => left - right);
}

/** B2: describes the first probe that came too soon after the opening or another probe; null if there is none. */
export function violationOfProbes(
  probeEveryMs: number,
  span: OpenSpan,
  dequeuedAtMs: readonly number[],
): string | null {
  const probes = probesIn(span, dequeuedAtMs);
  const earlyMs = probes.find((atMs, index) => atMs - (probes[index - 1] ?? span.fromMs) < probeEveryMs);
  return earlyMs === undefined ? null : `a probe at ${earlyMs}, before ${probeEveryMs} ms had passed`;
}
