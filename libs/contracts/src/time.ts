import { z } from 'zod';
import { limits } from './limits.js';
import { wholeNumber } from './scalars.js';

const earliestMs = 0;
const latestMs = Date.parse('9999-12-31T23:59:59.999Z');

const timeForm =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d+))?)? ?(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)(?:\[[\w/+-]+\])?$/i;

/** Rewrites the forms that psql, Java and `date` print as RFC 3339. Each has an offset, so none is ambiguous. */
const asRfc3339 = (text: string): string => {
  const [, day, minute, second = '00', fraction = '0', hours, minutes = '00'] = timeForm.exec(text) ?? [];
  if (day === undefined) return text;
  return `${day}T${minute}:${second}.${fraction}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`;
};

const timeRule = 'A time is ISO 8601 with an offset, such as "2026-11-30T01:02:03.004Z".';

/** A time in a request: ISO 8601 with any offset, parsed to milliseconds since 1970. */
export const timestampIn = z
  .string(timeRule)
  .overwrite(asRfc3339)
  .check(z.iso.datetime({ offset: true, error: timeRule }))
  .transform((text) => Date.parse(text))
  .refine((ms) => ms >= earliestMs && ms <= latestMs, 'A time must be between the years 1970 and 9999.')
  .describe('A time in ISO 8601 with an offset, in 1970 or later.');

/** A time in a response: ISO 8601 in UTC with milliseconds. */
export const timestampOut = z.string().meta({ format: 'date-time', examples: ['2026-11-30T01:02:03.004Z'] });

/** The two optional bounds of a time range: `from` is included, `to` is not. */
export const timeRange = { from: timestampIn.optional(), to: timestampIn.optional() };

/** A delay from now, in milliseconds. */
export const delayMs = wholeNumber(0, limits.delayMs);
/** How long a lease lasts without a keepalive, in milliseconds. */
export const keepaliveTimeoutMs = wholeNumber(limits.minKeepaliveTimeoutMs, limits.keepaliveTimeoutMs);

const unitMs = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const durationForm = /^(0|[1-9][0-9]{0,12})(ms|s|m|h|d)?$/;

const durationOf = (text: string): number => {
  const [, digits, unit = 'ms'] = durationForm.exec(text) ?? [];
  return Number(digits) * unitMs[unit as keyof typeof unitMs];
};

export const durationRule =
  'Write a duration as one whole number with one unit, such as 500ms, 10s, 90m, 1h or 7d, or as a number of milliseconds.';

/** A duration such as `5m`, parsed to milliseconds. */
export const durationText = z.string().regex(durationForm, durationRule).transform(durationOf);

/** How long a task may wait for a start, from the time at which it is first due. */
export const ttlMs = wholeNumber(1, limits.delayMs);
