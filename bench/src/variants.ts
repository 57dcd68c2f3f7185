/** What the command line chooses within a workload. */
export interface Choice {
  /** The words of `--variant`. */
  readonly variants: readonly string[];
  /** Replaces the duration of each part that lasts a set time. */
  readonly seconds: number | null;
}

export const wholeWorkload: Choice = { variants: [], seconds: null };

/** The named variants among those that differ in one respect, or all of them if none is named. */
export const chosenOf = <Variant extends string | number>(
  all: readonly Variant[],
  { variants }: Choice,
): readonly Variant[] => {
  const named = all.filter((variant) => variants.includes(String(variant)));
  return named.length === 0 ? all : named;
};

const leastDurationMs = 1_000;

export const durationMsOf = (fullMs: number, size: number, { seconds }: Choice): number =>
  seconds === null ? Math.max(leastDurationMs, fullMs * size) : seconds * 1_000;
