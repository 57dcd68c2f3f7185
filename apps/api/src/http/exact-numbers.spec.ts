import { describe, expect, it } from '@jest/globals';
import { findNumberTextIssue, limits, newTask, newTaskBatch, withComparableNumbers } from '@spool/contracts';
import * as fc from 'fast-check';
import { SpoolError } from '../shared/spool-error.js';
import { parseBody } from './json-parse.js';
import { JsonScan, type KeptNumbers } from './json-scan.js';
import { Redaction } from './redaction.js';
import { validate } from './serves.js';

const parse = (text: string, scan: JsonScan, chunkBytes: number): Promise<unknown> => {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += chunkBytes) scan.write(bytes.subarray(at, at + chunkBytes));
  return parseBody(scan.end(), scan);
};

/** The stored payload of a task, or its refusal. */
const outcomeOf = async (task: string, numbers: KeptNumbers, chunkBytes = 65_536): Promise<string> => {
  try {
    return validate(newTask, await parse(task, new JsonScan('one', numbers), chunkBytes)).payload;
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    const [issue] = error.extras.errors ?? [];
    return `${error.code} ${issue?.path} ${issue?.message}`;
  }
};

const spelling = fc.oneof(
  fc.stringMatching(/^-?(0|[1-9]\d{0,24})(\.\d{1,24})?([eE][+-]?\d{1,4})?$/, { size: 'max' }),
  fc.stringMatching(/^-?[01](\.[01]{1,8})?([eE][+-]?[012]{1,2})?$/),
  fc.bigInt({ min: -(2n ** 64n), max: 2n ** 64n }).map(String),
  fc.double({ noNaN: true, noDefaultInfinity: true }).map(String),
);
const text = fc
  .string({ unit: fc.constantFrom('"', '\\', '1.0', '$1', 'é', ',', '\ud800') })
  .map((value) => JSON.stringify(value));
const runs = { numRuns: 1_000 };

describe('With exact numbers', () => {
  it('every spelling survives any chunks, redaction and an edit', async () => {
    const redaction = new Redaction(['/hidden']);
    const property = fc.property(
      spelling,
      spelling,
      text,
      fc.integer({ min: 1, max: 60 }),
      async (a, b, string, chunkBytes) => {
        const payloadWith = (hidden: string) =>
          `{${string}:[${a},${string},true,{"result":${b}}],"hidden":${hidden}}`;
        const [payload, shown] = [payloadWith(b), payloadWith('"[redacted]"')];
        expect(await outcomeOf(`{"payload":${payload}}`, 'members', chunkBytes)).toBe(payload);
        expect(await outcomeOf(`{"payload": ${a} }`, 'members', chunkBytes)).toBe(a);
        expect(redaction.redact(payload)).toBe(shown);
        expect(await redaction.restore(shown, () => Promise.resolve(payload))).toBe(payload);
      },
    );
    await fc.assert(property, runs);
  });

  it('white space, escapes, keys and the other members are read as always', async () => {
    const task = String.raw`{"priority":1.0,"p\u0061yload":{ "b":1.0, "1":1e400, "__proto__":-0, "s":"\u00e9" }}`;
    expect(await outcomeOf(task, 'members')).toBe('{"1":1e400,"b":1.0,"__proto__":-0,"s":"é"}');
  });

  it.each([
    '01.0',
    '1.',
    '.50',
    '-',
    '1e',
    '+1.0',
    '1.0.0',
    'NaN',
    '{1.0:1}',
    '[1.0 2.0]',
    '{"a":1.0,"a":1.0}',
    '1.0,"priority":-0',
    '1.0,"delayMs":1.00000000000000000001',
    '1.0,"threadId":1.0',
    `${'['.repeat(101)}1.0${']'.repeat(101)}`,
    '1'.repeat(limits.numberCharacters + 1),
  ])('other refusals stay, and do not name the header (%#)', async (payload) => {
    const refusal = await outcomeOf(`{"payload":${payload}}`, 'members');
    expect(refusal).toMatch(/^validation_failed (?!.*Spool-Numbers)/);
    expect(refusal).toBe(await outcomeOf(`{"payload":${payload}}`, 'none'));
  });

  it('a repeated key is found behind a long number', async () => {
    expect(await outcomeOf('{"payload":{"a":1e400,"a":1}}', 'members')).toContain('"a" appears twice');
  });

  it('the limits count the characters that were sent', async () => {
    const longest = '1.'.padEnd(limits.numberCharacters, '0');
    const ofBytes = (bytes: number) => `${`[${longest},"`.padEnd(bytes - 2, 'x')}"]`;
    expect(await outcomeOf(`{"payload":${ofBytes(limits.payloadBytes)}}`, 'members')).toBe(
      ofBytes(limits.payloadBytes),
    );
    expect(await outcomeOf(`{"payload":${ofBytes(limits.payloadBytes + 1)}}`, 'members')).toMatch(
      /^payload_too_large/,
    );
  });

  it('a batch that is parsed item by item keeps the numbers of its tasks and its join', async () => {
    const payloads = ['1.0', '2', '1e400'].map((number) => `[${number},"${'x'.repeat(100_000)}"]`);
    const body = `{"tasks":[${payloads.map((payload) => `{"payload":${payload}}`).join()}],"join":{"task":{"payload":[-0.0]}}}`;
    const { tasks, join } = validate(
      newTaskBatch,
      await parse(body, new JsonScan('batch', 'members'), 65_536),
    );
    expect([tasks.map(({ payload }) => payload), join?.task.payload]).toEqual([payloads, '[-0.0]']);
  });
});

describe('Without exact numbers', () => {
  const refused = expect.stringMatching(/^validation_failed \/payload .*"Spool-Numbers: exact"/);

  it.each([
    ['19.90', '19.9'],
    ['1.0', '1'],
    ['1E2', '100'],
    ['0.0', '0'],
    ['0.0000001', '1e-7'],
    ['1e21', '1e+21'],
    ['0.10000000000000001', '0.1'],
    ['9007199254740991', '9007199254740991'],
    ['1e19', '10000000000000000000'],
  ])('%s is stored as %s', async (sent, stored) => {
    expect(await outcomeOf(`{"payload":${sent}}`, 'none')).toBe(stored);
  });

  it.each([
    '1541815603606036481',
    '1541815603606036500',
    '9007199254740992',
    '-0',
    '-0.0',
    '1e400',
    '1e-400',
    '0.1000000000000000055',
  ])('%s is refused with the name of the header', async (sent) => {
    expect(await outcomeOf(`{"payload":${sent}}`, 'none')).toEqual(refused);
  });

  it('a number is stored as digests spell it, or else refused and digested as it was sent', async () => {
    const property = fc.property(spelling, async (sent) => {
      const parsed = JSON.stringify(JSON.parse(sent));
      expect([await outcomeOf(`{"payload":${sent}}`, 'none'), withComparableNumbers(sent)]).toEqual(
        findNumberTextIssue(sent) === null ? [parsed, parsed] : [refused, sent],
      );
    });
    await fc.assert(property, runs);
  });
});
