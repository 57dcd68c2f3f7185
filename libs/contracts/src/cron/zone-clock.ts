/** How far the clock of a time zone is ahead of UTC at a time, in milliseconds. */
export type ZoneClock = (timeMs: number) => number;

const offsetForm = /GMT([+\-−])(\d\d):(\d\d)(?::(\d\d))?$/;

const parseOffset = (text: string): number => {
  const [, sign, hours = '0', minutes = '0', seconds = '0'] = offsetForm.exec(text) ?? [];
  const offsetMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
  return sign === undefined || sign === '+' ? offsetMs : -offsetMs;
};

/** By names in lower case, of which there are about 600. */
const clocks = new Map<string, ZoneClock>([['utc', () => 0]]);

/** Throws a `RangeError` for an unknown zone. Temporal would refuse the zones of some stored schedules, such as `BST`. */
export const clockOf = (timeZone: string): ZoneClock => {
  const key = timeZone.toLowerCase();
  const known = clocks.get(key);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  const clock: ZoneClock = (timeMs) => parseOffset(format.format(timeMs));
  clocks.set(key, clock);
  return clock;
};

/** The first millisecond with a new offset, after `fromMs` and up to `toMs`. No zone has two changes within a day. */
export const findClockChange = (clock: ZoneClock, fromMs: number, toMs: number): number | null => {
  const offsetMs = clock(fromMs);
  if (clock(toMs) === offsetMs) return null;
  let [beforeMs, afterMs] = [fromMs, toMs];
  while (afterMs - beforeMs > 1) {
    const middleMs = Math.floor((beforeMs + afterMs) / 2);
    if (clock(middleMs) === offsetMs) beforeMs = middleMs;
    else afterMs = middleMs;
  }
  return afterMs;
};
