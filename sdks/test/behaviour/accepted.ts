import type { Entry } from './differences.js';

/** The intended differences from the last release, by subject. The next release empties the list. */
export const accepted: Record<string, readonly Entry[]> = {
  'values in node': [
    {
      changelog: 'awaits the Prisma queries of a returned list',
      outcomes: { 'prisma-queries-in-list': 'COMPLETED [7], work 1' },
    },
    {
      changelog: 'A returned 303 or 304 completes its task',
      outcomes: { 'response-not-modified': 'COMPLETED null, work 1' },
    },
  ],
  'payloads in java': [
    {
      changelog: 'A task dies if its JSON lacks a primitive component of a record',
      outcomes: { 'missing-field': 'stores {}, DEAD INVALID_PAYLOAD, warns' },
    },
  ],
};
