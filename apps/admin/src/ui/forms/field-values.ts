import { z } from 'zod';
import { parseDuration, parseWholeNumber } from '../format.js';

const parsedBy = (parse: (text: string) => number | null, message: string) =>
  z.string().transform(parse).pipe(z.number(message));

export const duration = parsedBy(
  parseDuration,
  'Write a number and ms, s, min, h or d: 30 s, 1.5 h or 1,000 ms.',
);

export const wholeNumber = parsedBy(parseWholeNumber, 'Write a whole number, such as 1000 or 1,000.');

export const decimal = parsedBy(
  (text) => (text.trim() === '' ? null : Number(text)),
  'Write a number, such as 0.5.',
);

/** The text of a date field. The browser takes a year of up to six digits. */
export const timeText = z.string().refine((text) => /^(?:\d{4}-|$)/.test(text), 'A year has four digits.');

/** A field that may be empty. */
const optionalText = z.string().transform((text) => (text.trim() === '' ? undefined : text));

export const optionalDuration = optionalText.pipe(duration.optional());

export const optionalNumber = optionalText.pipe(wholeNumber.optional());
