export const secondMs = 1_000;
export const minuteMs = 60 * secondMs;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** After a costly read in the background, the next waits for this multiple of the time that the read took. */
export const pauseFactor = 20;

const mostTexts = 256;

/** Caches formatted times. Formatting takes over a microsecond, and tasks in a batch mostly share their timestamps. */
const cached = (write: (ms: number) => string): ((ms: number) => string) => {
  const texts = new Map<number, string>();
  return (ms) => {
    const known = texts.get(ms);
    if (known !== undefined) return known;
    if (texts.size === mostTexts) texts.clear();
    const text = write(ms);
    texts.set(ms, text);
    return text;
  };
};

/** A time as the API writes it: ISO 8601 in UTC with milliseconds. */
export const isoTime = cached((ms) => new Date(ms).toISOString());

/** Like {@link isoTime}, but passes null through. */
export const isoTimeOrNull = (ms: number | null): string | null => (ms === null ? null : isoTime(ms));

/** A time as the text of a DATETIME(3) in UTC. */
export const sqlTime = cached((ms) => new Date(ms).toISOString().replace('T', ' ').slice(0, 23));

/** Like {@link sqlTime}, but passes null through. */
export const sqlTimeOrNull = (ms: number | null): string | null => (ms === null ? null : sqlTime(ms));

/** Awaits `work`, but rejects after `timeoutMs`. The work itself is not cancelled. */
export const withDeadline = async <Result>(work: Promise<Result>, timeoutMs: number): Promise<Result> => {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no result within ${timeoutMs} ms`)), timeoutMs);
  });
  try {
    return await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
  }
};
