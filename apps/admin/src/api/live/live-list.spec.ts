import { describe, expect, it } from '@jest/globals';
import { mergeRows, type FreshPart } from './live-list.js';

interface Row {
  readonly key: string;
  readonly value?: number;
}

const rowsOf = (keys: string): Row[] => [...keys].map((key) => ({ key }));

const merge = (shown: string, head: string, { isComplete = false, isLast = false } = {}) => {
  const rows = rowsOf(shown);
  const part: FreshPart<Row> = { items: rowsOf(head), isLast, from: 0, to: rows.length };
  const merged = mergeRows({ rows, isComplete }, [part], ({ key }) => key);
  return {
    ...merged,
    keys: merged.rows.map(({ key }) => key).join(''),
    removedKeys: [...merged.removed].join(''),
  };
};

describe('the shown rows of a list', () => {
  it('take new values in place', () => {
    const shown = { rows: [{ key: 'a', value: 1 }, { key: 'b' }], isComplete: true };
    const part = { items: [{ key: 'a', value: 2 }, { key: 'b' }], isLast: true, from: 0, to: 2 };

    expect(mergeRows(shown, [part], ({ key }) => key).rows).toEqual([{ key: 'a', value: 2 }, { key: 'b' }]);
  });

  it('do not move when rows are added: the new rows are counted', () => {
    expect(merge('cba', 'edc')).toMatchObject({ keys: 'cba', newCount: 2, removedKeys: '' });
  });

  it('count a whole page of new rows when none is known', () => {
    expect(merge('cba', 'gfe')).toMatchObject({ keys: 'cba', newCount: 3, removedKeys: '' });
  });

  it('report which of them were removed', () => {
    expect(merge('dcba', 'da', { isLast: true, isComplete: true })).toMatchObject({
      keys: 'dcba',
      removedKeys: 'cb',
    });
  });

  it('do not count a row that moved up from the next page as new', () => {
    expect(merge('dcb', 'dba')).toMatchObject({ newCount: 0, removedKeys: 'c' });
  });

  it('count a row that is appended to a complete list as new', () => {
    expect(merge('ab', 'abc', { isComplete: true, isLast: true })).toMatchObject({ newCount: 1 });
  });

  it('do not report a row that moved to a later page as removed', () => {
    expect(merge('cba', 'edc')).toMatchObject({ removedKeys: '' });
  });

  it('report a changed order', () => {
    expect(merge('abc', 'bac')).toMatchObject({ keys: 'abc', isReordered: true, newCount: 0 });
    expect(merge('abc', 'abc')).toMatchObject({ isReordered: false });
  });

  it('are compared with each fetched part when a later page is shown', () => {
    const rows = rowsOf('fedcba');
    const parts = [
      { items: rowsOf('gfe'), isLast: false, from: 0, to: 3 },
      { items: rowsOf('ca'), isLast: true, from: 3, to: 6 },
    ];

    const { removed, newCount } = mergeRows({ rows, isComplete: true }, parts, ({ key }) => key);

    expect([...removed]).toEqual(['b']);
    expect(newCount).toBe(1);
  });
});
