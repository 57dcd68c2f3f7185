import { randomBytes } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { Cursors, type CursorValue, hexValue, idValue, numberValue, textValue, timeValue } from './cursor.js';
import { SpoolError } from './spool-error.js';

const key = randomBytes(32);
const cursors = new Cursors(key);
const query = { queue: 'orders', limit: 50 };
const pageOf = (
  given: { limit: number; cursor?: string | undefined; queue?: string; state?: string },
  list = 'tasks',
) => cursors.page(list, given, [timeValue, idValue]);

const cursor = pageOf(query).cursorAt([1_764_460_800_123, '4812']);

const refusalOf = (given: string): unknown => {
  try {
    return pageOf({ ...query, cursor: given }).after;
  } catch (error) {
    return error instanceof SpoolError ? [error.code, error.extras.errors?.map(({ path }) => path)] : error;
  }
};

const refused = ['validation_failed', ['/cursor']];

/** The scope of a list without filters, as it is sealed. */
const scope = JSON.stringify([['list', 'rows']]);
const rowsAfter = (given: string): unknown => {
  const { after } = cursors.page('rows', { limit: 2, cursor: given }, [timeValue, idValue]);
  return after;
};

describe('A cursor', () => {
  it('is parsed to the position that was written', () => {
    expect(pageOf({ ...query, cursor }).after).toEqual([1_764_460_800_123, '4812']);
  });

  it('is absent for the first page', () => {
    expect(pageOf(query).after).toBeNull();
  });

  it('is accepted with another page size and with the same filters in another order', () => {
    expect(pageOf({ cursor, limit: 7, queue: 'orders' }).after).not.toBeNull();
  });

  it.each([
    ['another list', pageOf(query, 'dead-tasks')],
    ['another filter', pageOf({ ...query, queue: 'mail' })],
    ['an additional filter', pageOf({ ...query, state: 'DEAD' })],
    ['a missing filter', pageOf({ limit: 50 })],
  ])('of %s is refused', (_, other) => {
    expect(refusalOf(other.cursorAt([1, '1']))).toEqual(refused);
  });

  it.each<[string, string[]]>([
    ['a missing value', ['1764460800123']],
    ['an additional value', ['1764460800123', '4812', '1']],
    ['a malformed value', ['x', '4812']],
    ['no position', []],
  ])('with %s is refused', (_, texts) => {
    expect(rowsAfter(cursors.seal(scope, ['1764460800123', '4812']))).toEqual([1_764_460_800_123, '4812']);
    expect(() => rowsAfter(cursors.seal(scope, texts))).toThrow(/This cursor is not from this list/);
  });

  it.each(['', '%', 'null', 'AAAA', 'x'.repeat(2_000), Buffer.from('[["1"]]').toString('base64url')])(
    'such as %p is refused',
    (given) => {
      expect(refusalOf(given)).toEqual(refused);
    },
  );

  it('reveals neither its position nor its length, and the same position has the same one', () => {
    const short = pageOf(query).cursorAt([1, '1']);
    expect(short).toBe(pageOf(query).cursorAt([1, '1']));
    expect(short).toHaveLength(pageOf(query).cursorAt([253_402_300_799_999, '9223372036854775807']).length);
    const bytes = Buffer.from(cursor, 'base64url').toString('latin1');
    for (const part of ['1764460800123', '4812', 'orders', 'tasks']) expect(bytes).not.toContain(part);
  });

  it('is refused with any of its bytes changed, and under the key of another installation', () => {
    const bytes = Buffer.from(cursor, 'base64url');
    for (const index of bytes.keys()) {
      const changed = Buffer.from(bytes);
      changed[index] = (changed[index] ?? 0) ^ 1;
      expect(refusalOf(changed.toString('base64url'))).toEqual(refused);
    }
    const elsewhere = new Cursors(randomBytes(32));
    expect(() => elsewhere.page('tasks', { ...query, cursor }, [timeValue, idValue])).toThrow(
      /This cursor is not from this list/,
    );
  });
});

describe('A value in a cursor', () => {
  it.each<[string, CursorValue<string | number>, string[], string[]]>([
    [
      'an id is a BIGINT',
      idValue,
      ['0', '1', '9223372036854775807'],
      ['', '-1', '01', '1.5', '9223372036854775808', '9999999999999999999', '1 OR 1=1', '1\n'],
    ],
    ['a number is as large as an id', numberValue, ['0', '65535'], ['', '-1', '1e3', '9223372036854775808']],
    [
      'a time is a DATETIME',
      timeValue,
      ['0', '1764460800123', '253402300799999'],
      ['', '-1', '253402300800000', '999999999999999', '1e3', 'x'],
    ],
    ['a key is hexadecimal', hexValue, ['0', 'ff', '0'.repeat(64)], ['', 'FF', 'g', '0'.repeat(65)]],
    ['a text has its form', textValue(/^[ab]$/), ['a'], ['', 'c', 'ab']],
  ])('%s', (_, parse, right, wrong) => {
    for (const text of right) expect([text, String(parse(text))]).toEqual([text, text]);
    for (const text of wrong) expect([text, parse(text)]).toEqual([text, null]);
  });
});

describe('A page of rows', () => {
  const page = cursors.page('rows', { limit: 2 }, [numberValue]);
  const of = (rows: number[]) =>
    page.of(
      rows,
      (row) => `row ${row}`,
      (row) => [row],
    );

  it('has the cursor of its last item when there is a row beyond it', () => {
    expect(of([1, 2, 3])).toEqual({ items: ['row 1', 'row 2'], nextCursor: page.cursorAt([2]) });
  });

  it('has no cursor when there is no row beyond it', () => {
    expect(of([1, 2])).toEqual({ items: ['row 1', 'row 2'], nextCursor: null });
    expect(of([])).toEqual({ items: [], nextCursor: null });
  });
});
