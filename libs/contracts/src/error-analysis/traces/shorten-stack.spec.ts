import { describe, expect, it } from '@jest/globals';
import { limits } from '../../limits.js';
import { parseTrace } from './parse-trace.js';
import { shortenStack } from './shorten-stack.js';
import { utf8Bytes } from '../../utf8.js';

const mark = '[... part of the stack trace is left out ...]';
const limit = limits.errorStackBytes;

/** The line with the innermost frame of the outermost error; empty if it has no frame. */
const topFrameOf = (stack: string): string => {
  const { lines, outermost } = parseTrace(stack);
  return lines[outermost.frames[0]?.lines[0] ?? -1]?.trimStart() ?? '';
};
const lines = (lineOf: (index: number) => string) =>
  Array.from({ length: 2_000 }, (_, index) => lineOf(index)).join('\n');
const java = (message: string) =>
  `ShopException: ${message}\n${lines((index) => `\tat shop.Orders.step${index}(Orders.java:7)`)}\nCaused by: SQLException: closed`;
const python = (message: string) =>
  `KeyError: 'first'\n${lines((index) => `  File "shop.py", line 7, in step${index}`)}\nValueError: ${message}`;

describe('A stack trace', () => {
  it('is unchanged up to the limit in bytes', () => {
    const full = 'é'.repeat(limit / 2);
    expect(shortenStack(full)).toBe(full);
    expect(shortenStack(`${full}x`)).toContain(mark);
  });

  it.each([java, python])('keeps whole lines at both ends, around one mark (%#)', (traceOf) => {
    const all = traceOf('no').split('\n');
    const kept = shortenStack(traceOf('no')).split('\n');
    const place = kept.indexOf(mark);
    expect(kept).toEqual([...all.slice(0, place), mark, ...all.slice(place + 1 - kept.length)]);
    expect(Math.min(place, kept.length - place)).toBeGreaterThan(300);
  });

  it.each(['x', 'é', '你', '😀'])(
    'keeps its ends and its top frame beside a long message of %s',
    (character) => {
      for (const bytes of [16_300, 16_330, 16_345, 20_000, 100_001])
        for (const traceOf of [java, python]) {
          const whole = traceOf(character.repeat(bytes / utf8Bytes(character)));
          const short = shortenStack(whole);
          expect(topFrameOf(short)).toMatch(/step0\(Orders.java:7\)$|step1999$/);
          expect([short.slice(0, 40), short.slice(-40)]).toEqual([whole.slice(0, 40), whole.slice(-40)]);
          expect(utf8Bytes(short)).toBeLessThanOrEqual(limit);
          expect(short).not.toMatch(/\p{Surrogate}/u);
        }
    },
  );

  it("keeps a root cause and the application's frame that are far from both ends", () => {
    const library = lines((index) => `\tat org.h2.Engine.step${index}(Engine.java:7)`);
    const own = '\tat shop.Ledger.book(Ledger.java:9)';
    const short = shortenStack([java('no'), library, own, library].join('\n'));
    expect(parseTrace(short).chains[0].map(({ type }) => type)).toEqual(['SQLException', 'ShopException']);
    expect(short).toContain(`${mark}\n${own}\n${mark}`);
    expect(utf8Bytes(short)).toBeLessThanOrEqual(limit);
  });

  it('keeps the root of more causes than fit', () => {
    const short = shortenStack(
      `Error\n${'Caused by: Error: again\n'.repeat(10_000)}${java('no')}\n${lines(() => '\tat a.B.c(B.java:1)')}`,
    );
    expect(parseTrace(short).chains[0][0].type).toBe('SQLException');
    expect(utf8Bytes(short)).toBeLessThanOrEqual(limit);
  });

  it('gets no frame from a cut within a line', () => {
    for (const end of ['', '.', '..', '...'])
      expect(topFrameOf(shortenStack('cat '.repeat(limit) + end))).toBe('');
  });
});
