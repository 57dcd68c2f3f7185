import { describe, expect, it } from '@jest/globals';
import { findJsonIssue, PreparedJson } from '@spool/contracts';
import * as fc from 'fast-check';
import { parseCompact } from './compact-json.js';

const plain = { isBatch: false, keepsNumbers: false };
const storedOf = (payload: string, options = plain) =>
  parseCompact(`{"threadId":"a","payload":${payload}}`, options)?.payload.text ?? null;
const nested = (levels: number) => '['.repeat(levels) + ']'.repeat(levels);

describe('The compact text of a payload', () => {
  it.each([
    '{"a":[1,-2,0,2.5,true,false,null,"x"],"b":{},"":[],"__proto__":{"a":1}}',
    ' { "a" : [ 1 ,\n\t2 ] ,\r"b" : { } } ',
    String.raw`["\u00e9\/\n\"\\\u0001\ud83d\ude00\ud800","é😀"]`,
    '[19.90,10,10.05,0.5,-0.5,1.0,1E3,1e21,0.0000001,123456789012345,9007199254740991]',
    '{"a":{"a":1},"b":{"a":2}}',
    nested(99),
  ])('is what the parser would store: %s', (payload) => {
    expect(storedOf(payload)).toBe(JSON.stringify(JSON.parse(payload)));
  });

  it.each([
    '{"a":1,"a":2}',
    String.raw`{"a":1,"\u0061":2}`,
    '{"b":1,"2":2}',
    nested(101),
    '[-0]',
    '[1e999]',
    '[1e-999]',
    '[0.12345678901234567891]',
    `[1.${'0'.repeat(2_000)}]`,
    '[9007199254740993]',
    '[01]',
    '[01.5]',
    '[1.2.3]',
    '[1.]',
    '[.5]',
    '[+1]',
    '[-]',
    '[1e]',
    '[1,]',
    '[,1]',
    '[1 2]',
    '{"a"}',
    '{"a":1,}',
    '{a:1}',
    '[tru]',
    '[nulll]',
    '["\n"]',
    String.raw`["\x"]`,
    '["a]',
    '[1}',
    '[]}{',
    '[\u00A0]',
  ])('is left to the parser: %s', (payload) => {
    expect(storedOf(payload)).toBeNull();
  });

  it('is left to the parser where a number has to keep its spelling', () => {
    const exact = { ...plain, keepsNumbers: true };
    expect([storedOf('[19.90]', exact), storedOf('[19.9, 7]', exact)]).toEqual([null, '[19.9,7]']);
  });

  it('is taken from the items of a batch, and from no member that only has the name', () => {
    const body = {
      tasks: [
        { payload: { payload: [7] }, tags: ['a'] },
        { payload: 'text' },
        [{ payload: [8] }],
        { result: [] },
      ],
      push: { headers: { result: [9] } },
    };
    expect(parseCompact(JSON.stringify(body), { ...plain, isBatch: true })).toEqual({
      ...body,
      tasks: body.tasks
        .with(0, { payload: new PreparedJson({ payload: [7] }), tags: ['a'] })
        .with(3, { result: new PreparedJson([]) }),
    });
    expect(parseCompact(JSON.stringify(body), plain)).toEqual(body);
  });

  it('agrees with the parser on random texts and on their mutations', async () => {
    const pieces = [
      '',
      ' ',
      '"',
      '\\',
      ',',
      ':',
      '0',
      '-',
      '.',
      'e',
      '[',
      ']',
      '{',
      '}',
      '\n',
      'null',
      '"a":1,',
    ];
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(1), fc.constantFrom(...pieces)), { maxLength: 2 });
    let accepted = 0;
    await fc.assert(
      fc.property(
        fc.array(fc.jsonValue({ stringUnit: 'binary' })),
        fc.nat(2),
        edits,
        (value, indent, changes) => {
          let text = JSON.stringify({ payload: value }, null, indent);
          for (const [place, removed, added] of changes) {
            const at = place % text.length;
            text = (text.slice(0, at) + added + text.slice(at + removed)).toWellFormed();
          }
          const body = parseCompact(text, plain);
          if (body === null) return;
          accepted += 1;
          const parsed = JSON.parse(text);
          expect(findJsonIssue(parsed)).toBeNull();
          const isTaken = typeof parsed.payload === 'object' && parsed.payload !== null;
          expect(body).toEqual(isTaken ? { ...parsed, payload: new PreparedJson(parsed.payload) } : parsed);
        },
      ),
      { seed: 1, numRuns: 3_000 },
    );
    expect(accepted).toBeGreaterThan(500);
  });
});
