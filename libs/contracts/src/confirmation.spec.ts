import { describe, expect, it } from '@jest/globals';
import { createConfirmed, isTypedCount, needsTypedCount } from './confirmation.js';
import { withFixedAges } from './dead-search.js';

it.each([
  ['erase', {}, 1, true],
  ['delete', { q: 'state:dead queue:*', queue: undefined }, 1, true],
  ['delete', { q: 'error:x' }, 100, false],
  ['purge', { queue: 'a' }, 101, true],
  ['cancel', {}, 5_000, false],
])('Whether %s of %j needs its count %d typed is %s', (action, filter, count, expected) => {
  expect(needsTypedCount({ action, filter }, count)).toBe(expected);
});

it('A count can be typed with separators, and in no other way', () => {
  const typed = ['2500', ' 2,500 ', '2.500', '2 500', '25.00', '250', 'y', ''];
  expect(typed.filter((text) => isTypedCount(text, 2_500))).toEqual(typed.slice(0, 4));
});

it('Ages become times that stay within those of the search', () => {
  const text = 'age:>1h error:"a b" age:<9d from:2026-01-09T00:00Z';
  expect(withFixedAges(text, Date.parse('2026-01-10T12:00Z'))).toBe(
    'error:"a b" from:2026-01-09T00:00:00.000Z until:2026-01-10T11:00:00.000Z',
  );
});

describe('A confirmed operation', () => {
  const refusing = (code, path) => ({
    create: () =>
      Promise.reject(Object.assign(new Error('refused'), { code, errors: [{ path, message: 'Too many' }] })),
  });
  const request = { action: 'restart', filter: {}, maxCount: 3 };

  it.each(['/maxCount', '/previewedAt'])('resolves to the reason of a conflict with %s', async (path) => {
    expect(await createConfirmed(refusing('conflict', path), request)).toBe('Too many');
  });

  it.each([
    ['conflict', '/first'],
    ['validation_failed', '/maxCount'],
  ])('throws %s of %s', async (code, path) => {
    await expect(createConfirmed(refusing(code, path), request)).rejects.toThrow('refused');
  });
});
