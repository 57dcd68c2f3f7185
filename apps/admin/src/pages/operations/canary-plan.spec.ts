import { expect, it } from '@jest/globals';
import { describeCanary, hasCanaryPerError } from './canary-plan.js';

/** Each group has 10 tasks. */
const previewOf = (queues: number, groups: number) => ({
  eligible: groups * 10,
  queues: Array.from({ length: queues }, () => ({})),
  groups: Array.from({ length: Math.min(groups, 100) }, () => ({ count: 10 })),
  groupCount: groups >= 100 ? groups : undefined,
});

it.each([
  [previewOf(1, 3), 'Spool first tries 5 tasks of each error.'],
  [previewOf(1, 300), 'Spool first tries 5 tasks of each error, up to 1,500 in all.'],
  [previewOf(450, 450), 'Spool first tries 5 tasks of each error in each queue, up to 2,250 in all.'],
  [
    previewOf(450, 1_050),
    'Spool first tries 5 tasks in all, because over 1,000 errors are too many for a canary each.',
  ],
])('says how many tasks the canaries of a restart try: %#', (preview, text) => {
  expect(describeCanary('5', preview)).toBe(text);
});

it('has a canary for each of up to 1,000 errors', () => {
  expect(hasCanaryPerError(previewOf(1, 1_000))).toBe(true);
  expect(hasCanaryPerError(previewOf(1, 1_001))).toBe(false);
});
