import { describe, expect, it } from '@jest/globals';
import { keepUnshown } from './unshown-settings.js';

describe('A saved form', () => {
  const stored = { shown: 1, unshown: 2, group: { shown: 3, unshown: 4 } };
  const fields = { shown: '1', group: { shown: '3' } };

  it('keeps the settings without a field, at any depth', () => {
    const edited = { shown: 5, unshown: 0, group: { shown: 6 } };
    expect(keepUnshown(edited, stored, fields)).toEqual({
      shown: 5,
      unshown: 2,
      group: { shown: 6, unshown: 4 },
    });
  });

  it('brings back nothing that was emptied or turned off', () => {
    expect(keepUnshown({ group: null }, stored, fields)).toEqual({ unshown: 2, group: null });
  });
});
