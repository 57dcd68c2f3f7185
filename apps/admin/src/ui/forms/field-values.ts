import { z } from 'zod';
import { parseDuration } from '../format.js';

export const duration = z.string().transform((text, context) => {
  const durationMs = parseDuration(text);
  if (durationMs !== null) return durationMs;
  context.issues.push({
    code: 'custom',
    input: text,
    message: 'Write a number and ms, s, min, h or d: 30 s.',
  });
  // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
  return z.NEVER;
});

export const number = z.string().transform((text, context) => {
  const value = Number(text);
  if (text.trim() !== '' && Number.isFinite(value)) return value;
  context.issues.push({ code: 'custom', input: text, message: 'This must be a number.' });
  // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
  return z.NEVER;
});

/** The text of a date field. The browser takes a year of up to six digits. */
export const timeText = z.string().refine((text) => /^(?:\d{4}-|$)/.test(text), 'A year has four digits.');

/** A field that may be empty. */
const optionalText = z.string().transform((text) => (text.trim() === '' ? undefined : text));

export const optionalDuration = optionalText.pipe(duration.optional());

export const optionalNumber = optionalText.pipe(number.optional());
