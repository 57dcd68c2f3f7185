import { z } from 'zod';
import { counted } from './counts.js';

/** Whose tasks an error concerns. */
export const errorKeys = z.object({
  count: z.int().describe('How many limit keys have the error.'),
  isAtLeast: z
    .boolean()
    .describe('True if Spool counted only a part, so that there can be more keys, or a larger one.'),
  hasKeyless: z.boolean().describe('Whether tasks without a key have the error too.'),
  largest: z
    .string()
    .optional()
    .describe('The key that has the error most often. Absent if the task that names it is no longer stored.'),
});
export type ErrorKeys = z.infer<typeof errorKeys>;

/** Describes the keys of an error, such as "key acme" or "25 keys, most often acme". */
export const describeErrorKeys = ({ count, isAtLeast, hasKeyless, largest }: ErrorKeys): string => {
  const keyless = hasKeyless ? ', and tasks without a key' : '';
  if (count === 1 && !isAtLeast && largest !== undefined) return `key ${largest}${keyless}`;
  const keys = `${isAtLeast ? 'at least ' : ''}${counted(count, 'key')}`;
  return `${keys}${largest === undefined ? '' : `, most often ${largest}`}${keyless}`;
};
