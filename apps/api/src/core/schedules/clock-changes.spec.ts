// @nightly It compares each minute around many changes of the clocks.
import { expect, it } from '@jest/globals';
import { cronTimesOf } from '@spool/contracts/cron';
import * as fc from 'fast-check';
import { timesBetween } from './schedule-times.js';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const weekMs = 168 * hourMs;
/** 2011 has the day that Samoa skipped. */
const years = (process.env['SPOOL_TEST_CRON_YEARS'] ?? '2011,2026,2027').split(',').map(Number);
const { seed } = fc.readConfigureGlobal();

/** Reads a zone's clock in another way than the service does. */
const clockIn = (timeZone: string) => {
  const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  return (timeMs: number): number => Date.parse(`${format.format(timeMs).replace(' ', 'T')}Z`) - timeMs;
};

interface Change {
  readonly atMs: number;
  readonly beforeMs: number;
  readonly afterMs: number;
}

const changesOf = (timeZone: string): Change[] => {
  const offsetAt = clockIn(timeZone);
  return years.flatMap((year) => {
    const changes: Change[] = [];
    let beforeMs = offsetAt(Date.UTC(year, 0));
    for (let weekAtMs = Date.UTC(year, 0); weekAtMs < Date.UTC(year + 1, 0); weekAtMs += weekMs) {
      const afterMs = offsetAt(weekAtMs + weekMs);
      if (afterMs === beforeMs) continue;
      let atMs = weekAtMs;
      for (const stepMs of [12 * hourMs, hourMs, 10 * minuteMs, minuteMs])
        while (offsetAt(atMs + stepMs) === beforeMs) atMs += stepMs;
      changes.push({ atMs: atMs + minuteMs, beforeMs, afterMs });
      beforeMs = afterMs;
    }
    return changes;
  });
};

const range = (first: number, last: number, step = 1): number[] =>
  Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => first + index * step);

/** A field as somebody spells it, and its values. */
const field = (last: number, minStep: number) => {
  const value = fc.oneof(fc.integer({ min: 0, max: last }), fc.constantFrom(0, 1, 2, 3, last));
  const step = fc.integer({ min: minStep, max: last });
  return fc.oneof(
    step.map((by) => ({ text: `*/${by}`, values: range(0, last, by) })),
    fc
      .tuple(value, step)
      .map(([from, by]) => ({ text: `${from}-${last}/${by}`, values: range(from, last, by) })),
    fc
      .uniqueArray(value, { minLength: 1, maxLength: 4 })
      .map((values) => ({ text: values.join(), values: values.toSorted((left, right) => left - right) })),
  );
};
const every = (last: number) =>
  fc.constantFrom('*', `0-${last}`).map((text) => ({ text, values: range(0, last) }));
const expression = fc.record({
  minute: field(59, 10),
  hour: fc.oneof({ weight: 5, arbitrary: field(23, 1) }, { weight: 1, arbitrary: every(23) }),
  weekday: fc.oneof({ weight: 3, arbitrary: every(6) }, { weight: 1, arbitrary: field(6, 1) }),
});
type Fields = typeof expression extends fc.Arbitrary<infer Value> ? Value : never;

/** The rules of the guarantees, for a clock that is read once a minute. */
const walk = ({ minute, hour, weekday }: Fields, change: Change, fromMs: number, toMs: number): number[] => {
  const matches = (localMs: number): boolean =>
    minute.values.includes((localMs / minuteMs) % 60) &&
    hour.values.includes(new Date(localMs).getUTCHours()) &&
    weekday.values.includes(new Date(localMs).getUTCDay());
  const isPaced =
    hour.values.length === 24 ||
    minute.values.every((value) =>
      range(1, 20).some((later) => minute.values.includes((value + later) % 60)),
    );
  const times: number[] = [];
  let seenMs = fromMs + change.beforeMs - minuteMs;
  for (let timeMs = fromMs; timeMs < toMs; timeMs += minuteMs) {
    const localMs = timeMs + (timeMs < change.atMs ? change.beforeMs : change.afterMs);
    let isRun = isPaced && matches(localMs);
    for (; seenMs < localMs; seenMs += minuteMs) isRun ||= !isPaced && matches(seenMs + minuteMs);
    if (isRun) times.push(timeMs);
  }
  return times;
};

const inUtc = (timeMs: number | null): string => new Date(timeMs ?? 0).toISOString();

const expectModel = (timeZone: string, change: Change, fields: Fields): void => {
  const { minute, hour, weekday } = fields;
  const [fromMs, toMs] = [change.atMs - 5 * hourMs, change.atMs + 26 * hourMs];
  const expected = walk(fields, change, fromMs, toMs);
  const spelled = `${minute.text} ${hour.text} * * ${weekday.text}`;
  const listed = `${minute.values.join()} ${hour.values.join()} * * ${weekday.values.join()}`;
  const place = `${spelled} in ${timeZone} at ${inUtc(change.atMs)}`;
  const next = cronTimesOf({ cron: spelled, timeZone });
  const found = timesBetween(next, { fromMs, toMs }, 1_000);
  expect([place, found.map(inUtc)]).toEqual([place, expected.map(inUtc)]);
  // The same times under another spelling, looked for from between two of them.
  const nextListed = cronTimesOf({ cron: listed, timeZone });
  for (const afterMs of [-hourMs, -1, 0, 1, 25 * minuteMs].map((ms) => change.atMs + ms)) {
    const first = expected.find((timeMs) => timeMs > afterMs);
    if (first !== undefined) expect([place, inUtc(nextListed(afterMs))]).toEqual([place, inUtc(first)]);
  }
};

/** Expressions within the hours that the change skips or repeats: a daily time, a weekly time and a weekly hour. */
const expressionsWithin = ({ atMs, beforeMs, afterMs }: Change): Fields[] => {
  const local = new Date(atMs + (beforeMs + afterMs) / 2);
  const only = (value: number) => ({ text: String(value), values: [value] });
  const weekly = {
    minute: only(local.getUTCMinutes()),
    hour: only(local.getUTCHours()),
    weekday: only(local.getUTCDay()),
  };
  return [
    { ...weekly, weekday: { text: '*', values: range(0, 6) } },
    weekly,
    { ...weekly, minute: { text: '*/20', values: range(0, 59, 20) } },
  ];
};

it('has the times of a model that walks the minutes, in every zone and at every change of its clock (R16)', async () => {
  let changes = 0;
  for (const [index, timeZone] of Intl.supportedValuesOf('timeZone').entries()) {
    const ofZone = changesOf(timeZone);
    changes += ofZone.length;
    const atMs = Date.UTC(2026, 0, 15);
    const steadyMs = clockIn(timeZone)(atMs);
    const cases = ofZone.length > 0 ? ofZone : [{ atMs, beforeMs: steadyMs, afterMs: steadyMs }];
    const samples = await fc.sample(expression, { seed: seed + index, numRuns: 2 * cases.length });
    for (const [number, change] of cases.entries())
      for (const fields of [...expressionsWithin(change), ...samples.slice(2 * number, 2 * number + 2)])
        expectModel(timeZone, change, fields);
  }
  expect(changes).toBeGreaterThan(200 * years.length);
}, 120_000);

it('finds a yearly time in a gap or a repeated hour from months before', () => {
  const next = (cron: string) =>
    inUtc(cronTimesOf({ cron, timeZone: 'Europe/Berlin' })(Date.parse('2025-11-01T00:00:00Z')));
  expect(next('30 2 29 3 *')).toBe('2026-03-29T01:00:00.000Z');
  expect(next('30 2 25 10 *')).toBe('2026-10-25T00:30:00.000Z');
  expect(next('*/10 2 29 3 *')).toBe('2027-03-29T00:00:00.000Z');
});
