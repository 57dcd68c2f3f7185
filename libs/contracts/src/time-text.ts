/** Words times and durations for the sentences that the console and the command line share. */
const secondMs = 1_000;
const minuteMs = 60 * secondMs;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

const andRest = (count: number, unit: string): string => (count === 0 ? '' : ` ${count} ${unit}`);

/** Formats a duration in its two largest units, such as `3 min 20 s`. A second one of 0 is left out. */
export const formatDuration = (durationMs: number): string => {
  const ms = Math.abs(durationMs);
  const seconds = Math.floor(ms / secondMs);
  const minutes = Math.floor(ms / minuteMs);
  const hours = Math.floor(ms / hourMs);
  if (ms < minuteMs) return `${seconds} s`;
  if (ms < 10 * minuteMs) return `${minutes} min${andRest(seconds % 60, 's')}`;
  if (ms < hourMs) return `${minutes} min`;
  if (ms < dayMs) return `${hours} h${andRest(minutes % 60, 'min')}`;
  return `${Math.floor(ms / dayMs)} d${andRest(hours % 24, 'h')}`;
};

/** Formats a time relative to now: `5 s ago`, `in 3 min 20 s`, `now`. */
export const formatRelativeTime = (at: string, nowMs: number, format = formatDuration): string => {
  const differenceMs = Date.parse(at) - nowMs;
  if (Math.abs(differenceMs) < secondMs) return 'now';
  return differenceMs < 0 ? `${format(differenceMs)} ago` : `in ${format(differenceMs)}`;
};

const formatters = new Map<string, Intl.DateTimeFormat>();

/** The Swedish locale writes dates and times as ISO 8601 does. */
const formatterOf = (timeZone: string): Intl.DateTimeFormat => {
  const known = formatters.get(timeZone);
  if (known !== undefined) return known;
  const date = { year: 'numeric', month: '2-digit', day: '2-digit' } as const;
  const time = { hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 3 } as const;
  const created = new Intl.DateTimeFormat('sv-SE', { timeZone, ...date, ...time });
  formatters.set(timeZone, created);
  return created;
};

/** Formats a time with its zone: `2026-11-30 01:02:03.004 UTC`. */
export const formatTime = (at: string, zoneName: string): string =>
  `${formatterOf(zoneName).format(new Date(at)).replace(',', '.')} ${zoneName}`;

/** Formats the time of day: `01:02:03.004`. */
export const formatTimeOfDay = (at: string, zoneName: string): string =>
  formatTime(at, zoneName).slice(11, 23);

const dateOf = (at: string, zone: string): string => formatTime(at, zone).slice(0, 10);

/** The current time, and the name of the zone of times in sentences. */
export interface TimeContext {
  readonly nowMs: number;
  readonly zone: string;
}

/** Formats a time without seconds when it is not close, and with a date when it is another day. */
export const formatBriefTime = (at: string, { nowMs, zone }: TimeContext): string => {
  const isClose = Math.abs(Date.parse(at) - nowMs) < minuteMs;
  const time = formatTimeOfDay(at, zone).slice(0, isClose ? 8 : 5);
  const date = dateOf(at, zone);
  return date === dateOf(new Date(nowMs).toISOString(), zone) ? time : `${date} ${time}`;
};
