import { useSyncExternalStore } from 'react';
import {
  formatDuration,
  formatRelativeTime,
  formatRoughDuration,
  formatTime,
  fromDateField,
  type TimeZone,
} from '../format.js';
import { storedObservable, useObservable } from '../observable.js';
import { Dash } from '../text/text.js';
import { serverNowMs } from './clock.js';

const tickMs = 1_000;
const listeners = new Set<() => void>();
let nowMs = serverNowMs();
let browserNowMs = Date.now();
let timer: number | undefined;

const readClocks = (): void => {
  nowMs = serverNowMs();
  browserNowMs = Date.now();
};

const tick = (): void => {
  readClocks();
  for (const listener of listeners) listener();
};

const subscribe = (listener: () => void) => {
  listeners.add(listener);
  timer ??= window.setInterval(tick, tickMs);
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    window.clearInterval(timer);
    timer = undefined;
  };
};

/** The last tick is out of date after a correction of the clock, and after a time without listeners. */
const currentMs = (): number => {
  if (Math.abs(serverNowMs() - nowMs) > (timer === undefined ? tickMs : 2 * tickMs)) readClocks();
  return nowMs;
};

/** The server's time in milliseconds, updated once a second by one timer for the whole page. */
export const useNow = (): number => useSyncExternalStore(subscribe, currentMs);

/** The age of a time that the browser's own clock gave, such as the time of a read. It includes a sleep of the machine. */
export const useAgeMs = (browserTimeMs: number): number =>
  Math.max(0, useSyncExternalStore(subscribe, () => browserNowMs) - browserTimeMs);

const localZoneName = Intl.DateTimeFormat().resolvedOptions().timeZone;
const selectedZone = storedObservable<TimeZone>('spool-zone', {
  parse: (text) => (text === 'local' ? 'local' : 'utc'),
  stringify: (zone) => zone,
});

/** Selects the zone of every time on the screen. */
export const setZone = (zone: TimeZone): void => selectedZone.set(zone);

/** The selected zone. */
export const useZone = (): TimeZone => useObservable(selectedZone);

/** The time that the text of a date field means in the selected zone. */
export const timeOfField = (text: string): string => fromDateField(text, selectedZone.get());

/** The IANA name of a zone: `UTC`, `Europe/Berlin`. */
export const zoneName = (zone: TimeZone): string => (zone === 'utc' ? 'UTC' : localZoneName);

interface TimeProps {
  readonly at: string | null | undefined;
}

/** A time relative to now, with the absolute time on hover; a dash for none. */
export const RelativeTime = ({ at, isRough = false }: TimeProps & { readonly isRough?: boolean }) => {
  const now = useNow();
  const zone = zoneName(useZone());
  if (at === null || at === undefined) return <Dash />;
  return (
    <time className="time" dateTime={at} title={formatTime(at, zone)}>
      {formatRelativeTime(at, now, isRough ? formatRoughDuration : formatDuration)}
    </time>
  );
};

/** A time with date and zone; a dash for none. */
export const AbsoluteTime = ({ at }: TimeProps) => {
  const zone = zoneName(useZone());
  if (at === null || at === undefined) return <Dash />;
  return (
    <time className="time" dateTime={at}>
      {formatTime(at, zone)}
    </time>
  );
};

/** A time to the minute in the selected zone, for a column. */
export const MinuteTime = ({ at }: { readonly at: string }) => {
  const text = formatTime(at, zoneName(useZone()));
  return <span title={text}>{text.slice(0, 'YYYY-MM-DD hh:mm'.length)}</span>;
};

/** Whether the text of a date field is a time that has passed. */
export const hasPassed = (text: string | null): boolean =>
  text !== null && text !== '' && Date.parse(timeOfField(text)) <= serverNowMs();
