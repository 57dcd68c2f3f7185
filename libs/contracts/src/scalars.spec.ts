import { describe, expect, it } from '@jest/globals';
import type { z } from 'zod';
import { findJsonIssue, jsonText } from './json.js';
import { limits } from './limits.js';
import {
  apiKeyName,
  dedupKey,
  leaseToken,
  queueName,
  taskId,
  taskType,
  threadId,
  traceparent,
  username,
  wholeNumber,
  workerId,
} from './scalars.js';
import { delayMs, durationText, timestampIn } from './time.js';
import { utf8Bytes } from './utf8.js';

const accepts = (schema: z.ZodType, value: unknown): [unknown, boolean] => [
  value,
  schema.safeParse(value).success,
];

const expectOnly = (schema: z.ZodType, right: readonly unknown[], wrong: readonly unknown[]): void => {
  for (const value of right) expect(accepts(schema, value)).toEqual([value, true]);
  for (const value of wrong) expect(accepts(schema, value)).toEqual([value, false]);
};

describe('Task ids and lease tokens', () => {
  it.each([
    ['taskId', taskId],
    ['leaseToken', leaseToken],
  ])('%s is a decimal string within BIGINT', (_, schema) => {
    const wrong = ['', '0', '01', '-1', '+1', '1.0', '1e3', ' 1', '1\n', '１', 1, 1n, null, undefined, ['1']];
    const tooLarge = ['9223372036854775808', '9999999999999999999', '10000000000000000000'];
    expectOnly(schema, ['1', '4812', '9223372036854775807'], [...wrong, ...tooLarge]);
  });
});

describe('Queue names', () => {
  it('are accepted if a URL carries them unencoded', () => {
    const right = ['a', 'A-Z_0.9', '...', 'x'.repeat(limits.queueNameCharacters)];
    const tooLong = 'x'.repeat(limits.queueNameCharacters + 1);
    expectOnly(queueName, right, ['', '.', '..', 'a b', 'a/b', 'ä', '*', 'a\n', tooLong, 1, null]);
  });
});

describe('Thread ids', () => {
  it('are accepted with 1 to 255 bytes', () => {
    const right = [
      'a',
      ' ',
      '  ',
      '42',
      '*',
      'a/b',
      '%',
      '..',
      'Ä',
      'x'.repeat(255),
      `${'😀'.repeat(63)}abc`,
    ];
    const tooLong = ['x'.repeat(256), '😀'.repeat(64), 'é'.repeat(128), '你'.repeat(86)];
    expectOnly(threadId, right, ['', ...tooLong, 42, null, {}]);
  });

  it('are refused with control characters and lone surrogates', () => {
    expectOnly(threadId, [], ['a\nb', '\u0000', '\u007f', '\u0085', '\ud800', 'a\udc00b']);
  });

  it('do not change', () => {
    for (const id of ['Order-1', 'order-1 ', 'e\u0301', '\u00e9']) expect(threadId.parse(id)).toBe(id);
  });
});

describe('Labels', () => {
  it.each([
    ['type', taskType],
    ['dedupKey', dedupKey],
    ['workerId', workerId],
  ])('%s has 1 to 100 characters', (_, schema) => {
    const right = ['a', ' ', '<script>', '😀'.repeat(limits.labelCharacters)];
    expectOnly(schema, right, ['', 'x'.repeat(limits.labelCharacters + 1), 'a\tb', '\ud800', 1, null]);
  });
});

describe('Names that people read', () => {
  const turning = ['\u202a', '\u202e', '\u2066', '\u2069'];
  const harmful = ['\u0000', '\n', '\u001b[2J', '\u007f', '\u009b', ...turning, '\ud800', '\udfff'];

  it.each([
    ['username', username],
    ['name', apiKeyName],
    ['workerId', workerId],
  ])('%s refuses characters that make it look like another name', (field, schema) => {
    for (const mark of harmful) {
      const message = schema.safeParse(`ann${mark}bob`).error?.issues[0]?.message;
      expect([mark, message]).toEqual([mark, expect.stringMatching(`^"${field}" must be well-formed text`)]);
    }
    expectOnly(schema, ['ann-bob', 'Ånn 山田', 'عمر', '\u200fعمر', '👩‍🔧'], ['', 'x'.repeat(101), 1, null]);
  });

  it.each([
    ['type', taskType],
    ['dedupKey', dedupKey],
    ['threadId', threadId],
  ])('%s may hold characters that turn the direction of writing', (_, schema) => {
    expectOnly(schema, turning, []);
  });
});

describe('Times', () => {
  it.each([
    ['2026-11-30T01:02:03.004Z', '2026-11-30T01:02:03.004Z'],
    ['2026-11-30T01:02:03Z', '2026-11-30T01:02:03.000Z'],
    ['2026-11-30T01:02:03.004+05:30', '2026-11-29T19:32:03.004Z'],
    ['2026-11-30T01:02:03.004-11:00', '2026-11-30T12:02:03.004Z'],
    ['2027-03-04 10:00:00Z', '2027-03-04T10:00:00.000Z'],
    ['2027-01-01T10:00Z', '2027-01-01T10:00:00.000Z'],
    ['2027-01-01T10:00:00+0100', '2027-01-01T09:00:00.000Z'],
    ['2027-01-01 10:00:00.123456+01', '2027-01-01T09:00:00.123Z'],
    ['2027-01-01 10:00:00 -0330', '2027-01-01T13:30:00.000Z'],
    ['2027-01-01 10:00:00 UTC', '2027-01-01T10:00:00.000Z'],
    ['2027-01-01t10:00:00,5z', '2027-01-01T10:00:00.500Z'],
    ['2027-01-01T10:00+01:00[Europe/Berlin]', '2027-01-01T09:00:00.000Z'],
    ['2028-02-29T00:00:00Z', '2028-02-29T00:00:00.000Z'],
    ['1970-01-01T00:00:00Z', '1970-01-01T00:00:00.000Z'],
    ['9999-12-31T23:59:59.999Z', '9999-12-31T23:59:59.999Z'],
  ])('%s is parsed as %s', (text, same) => {
    expect(timestampIn.parse(text)).toBe(Date.parse(same));
  });

  it('are refused if they do not exist, have no offset, or are out of range', () => {
    const nowhere = [
      '2026-02-30T00:00:00Z',
      '2027-02-29T00:00:00Z',
      '2026-13-01T00:00:00Z',
      '2026-11-30T25:00:00Z',
    ];
    const unclear = [
      '2026-11-30T01:02:03',
      '2026-11-30 01:02',
      '2026-11-30T01:02:03 01:00',
      '2026-11-30 01:02 CST',
      '2026-11-30',
      'tomorrow',
      '',
      1_764_460_800_000,
      null,
    ];
    const outside = ['0000-01-01T00:00:00Z', '1969-12-31T23:59:59.999Z', '1970-01-01T00:00:00+14:00'];
    const beyond = ['9999-12-31T23:59:59.999-01:00', '+010000-01-01T00:00:00Z'];
    expectOnly(timestampIn, [], [...nowhere, ...unclear, ...outside, ...beyond]);
  });
});

describe('Numbers', () => {
  it('are whole and within their bounds', () => {
    const wrong = [0, 11, 1.5, '1', null, Number.NaN, Number.POSITIVE_INFINITY, true];
    expectOnly(wholeNumber(1, 10), [1, 10], wrong);
    expectOnly(delayMs, [0, limits.delayMs], [-1, limits.delayMs + 1]);
  });
});

describe('Trace contexts', () => {
  it('have the form of the W3C trace context', () => {
    const right = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';
    expectOnly(traceparent, [right], [right.toUpperCase(), `${right}-x`, right.slice(1), '', 1]);
  });
});

describe('A duration', () => {
  it.each([
    ['0', 0],
    ['250', 250],
    ['250ms', 250],
    ['10s', 10_000],
    ['5m', 300_000],
    ['1h', 3_600_000],
    ['7d', 604_800_000],
  ])('parses %s', (text, ms) => {
    expect(durationText.parse(text)).toBe(ms);
  });

  it.each(['', '1.5h', '-1s', '1 h', '01s', '10w', 's'])('refuses %j', (text) => {
    expect(durationText.safeParse(text).success).toBe(false);
  });
});

const payload = jsonText(100, 'payload');
const textOf = (value: unknown): string => payload.parse(value);
const issuesOf = (value: unknown) =>
  payload.safeParse(value).error?.issues.map(({ path, message }) => [path.join('/'), message]);

const nested = (levels: number): unknown => {
  let value: unknown = 1;
  for (let level = 0; level < levels; level += 1) value = [value];
  return value;
};

describe('A JSON value', () => {
  it.each<[unknown, string]>([
    [null, 'null'],
    ['', '""'],
    [0.1, '0.1'],
    [Number.MAX_SAFE_INTEGER, '9007199254740991'],
    [Number.MIN_SAFE_INTEGER, '-9007199254740991'],
    [{ b: 1, a: [true, null] }, '{"b":1,"a":[true,null]}'],
    ['\ud800', String.raw`"\ud800"`],
  ])('becomes compact text: %j', (value, text) => {
    expect(textOf(value)).toBe(text);
  });

  it('keeps keys such as __proto__ as data', () => {
    const text = '{"__proto__":{"a":1},"constructor":2}';
    expect(textOf(JSON.parse(text))).toBe(text);
    expect(Reflect.get({}, 'a')).toBeUndefined();
  });

  it('is required; null is a value', () => {
    expect(issuesOf(undefined)).toEqual([['', '"payload" is required. Send null if you have no data.']]);
  });

  it('is limited in bytes of its text', () => {
    expect(textOf('é'.repeat(49))).toHaveLength(51);
    expect(issuesOf('é'.repeat(50))).toEqual([['', expect.stringContaining('100 bytes')]]);
    expect(textOf('x'.repeat(98))).toHaveLength(100);
    expect(issuesOf('x'.repeat(99))).toHaveLength(1);
  });

  it.each<[unknown, string]>([
    [2 ** 53, ''],
    [JSON.parse('{"order":{"id":12345678901234567890}}'), 'order/id'],
    [[0, [-(2 ** 53)]], '1/0'],
    [{ n: Number.POSITIVE_INFINITY }, 'n'],
    [JSON.parse('{"__proto__":[1e400]}'), '__proto__/0'],
    [{ n: [-0] }, 'n/0'],
  ])('is refused for a number that would change: %j', (value, path) => {
    expect(issuesOf(value)).toEqual([[path, expect.stringMatching(/send .*a string/)]]);
  });

  it('may be 100 levels deep', () => {
    expect(findJsonIssue(nested(limits.payloadLevels))).toBeNull();
    expect(findJsonIssue(nested(limits.payloadLevels + 1))?.path).toHaveLength(limits.payloadLevels);
  });

  it('is searched no deeper than that', () => {
    expect(findJsonIssue(nested(200_000))?.message).toContain('100 levels');
  });
});

describe('utf8Bytes', () => {
  it.each<[string, number]>([
    ['', 0],
    ['abc', 3],
    ['é', 2],
    ['你', 3],
    ['😀', 4],
    ['\ud800', 3],
    ['\udc00x', 4],
    ['a😀é你', 10],
  ])('counts the encoded bytes of %j: %i', (text, bytes) => {
    expect(utf8Bytes(text)).toBe(bytes);
  });

  it('does not count a text that cannot be too long', () => {
    expect(utf8Bytes('é'.repeat(10), 30)).toBeLessThanOrEqual(30);
    expect(utf8Bytes('é'.repeat(10), 29)).toBe(20);
  });
});
