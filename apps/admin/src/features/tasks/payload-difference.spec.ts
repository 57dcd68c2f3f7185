import { describe, expect, it } from '@jest/globals';
import { JsonText } from '@spool/client';
import { differenceOf, maxChangedLines } from './payload-difference.js';

const signs = { same: ' ', gap: ' ', removed: '-', added: '+' };
const compare = (before, after) =>
  differenceOf(new JsonText(before), new JsonText(after))?.map(({ kind, text }) => signs[kind] + text);
const changed = (before, after) => compare(before, after).filter((line) => !line.startsWith(' '));

describe('the difference of two payloads', () => {
  it('is empty if only their layout differs', () => {
    expect(compare('{"a":[1,2]}', '{\n "a": [ 1, 2 ]\n}')).toEqual([]);
  });

  it('tells numbers apart that a double would not', () => {
    expect(changed('{"id":9007199254740993,"sum":19.90}', '{"id":9007199254740992,"sum":19.9}')).toEqual([
      '-  "id": 9007199254740993',
      '-  "sum": 19.90',
      '+  "id": 9007199254740992',
      '+  "sum": 19.9',
    ]);
  });

  it('has only the added member, and not the comma before it', () => {
    expect(changed('{"a":"x,"}', '{"a":"x,","b":2}')).toEqual(['+  "b": 2']);
  });

  it('names the objects around a change, and leaves out distant lines', () => {
    const payload = (iban) => JSON.stringify({ a: 1, payee: { b: 1, c: 1, d: 1, iban }, e: 1, f: 1, g: 1 });
    expect(compare(payload('DE01'), payload('DE02'))).toEqual([
      ' {',
      ' …',
      '   "payee": {',
      ' …',
      '     "c": 1',
      '     "d": 1',
      '-    "iban": "DE01"',
      '+    "iban": "DE02"',
      '   }',
      '   "e": 1',
      ' …',
    ]);
  });

  it('compares payloads that are no objects', () => {
    expect(compare('null', '"text"')).toEqual(['-null', '+"text"']);
  });

  it('gives up beyond its limit', () => {
    const list = (length) => JSON.stringify([-1, ...Array.from({ length }, (_, index) => index)]);
    expect(changed(list(0), list(maxChangedLines))).toHaveLength(maxChangedLines);
    expect(compare(list(0), list(maxChangedLines + 1))).toBeUndefined();
  });
});
