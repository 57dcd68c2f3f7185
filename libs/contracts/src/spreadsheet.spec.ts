import { describe, expect, it } from '@jest/globals';
import { escapeFormulasInJson, markAsText, unmarkText } from './spreadsheet.js';

describe('a cell of a spreadsheet', () => {
  it.each([
    '=1+1',
    '+49 30',
    '-1',
    '@SUM(A1)',
    ' =1',
    '＝1',
    'padded ',
    "'=1",
    "''007",
    '007',
    '123456789012',
    '1e5',
    '1.50',
    '1,5',
    '10%',
    '$5',
    '1-2',
    '2026-01-02',
    '12:30',
    'MARCH1',
    '1-Dec',
    'true',
  ])('marks %j as text, and reads it again', (text) => {
    expect(markAsText(text)).toBe(`'${text}`);
    expect(unmarkText(markAsText(text))).toBe(text);
  });

  it.each([
    ['x;=1+2;y', "x;'=1+2;y"],
    ['x\r\n@SUM(A1)\n-1', "x\r\n'@SUM(A1)\n'-1"],
    ['x; "+1', `x;' "+1`],
    ["x;'=1", "x;''=1"],
    ['\t=1', "'\t'=1"],
    ['\r=1', "'\r'=1"],
    ["x;'y\nz", "x;'y\nz"],
  ])('has no formula within %j, and reads it again', (text, cell) => {
    expect([markAsText(text), unmarkText(cell)]).toEqual([cell, text]);
  });

  it('keeps the value of JSON without an apostrophe', () => {
    const value = { 'a;=1': ['\\;+1', ";'=1", 'x\n=1', 'a;b'] };
    const cell = markAsText(escapeFormulasInJson(JSON.stringify(value)));
    expect([JSON.parse(cell), cell.match(/;./g)]).toEqual([value, [';b']]);
  });

  it.each([
    '',
    'Köln',
    '42',
    '12345678901',
    'customer-42',
    "'tis",
    "'42",
    '{"a":-1}',
    '"=1"',
    '2026-01-02T03:04:05.006Z',
  ])('keeps %j as it is', (text) => {
    expect([markAsText(text), unmarkText(text)]).toEqual([text, text]);
  });
});
