import { runInNewContext } from 'node:vm';
import { describe, expect, it } from '@jest/globals';
import { errorHeadline, limits, parseTrace, rootCauseOf, utf8Bytes } from '@spool/contracts';
import { failureOf } from './errors.js';

class Instance {
  declare readonly id?: number;

  constructor(fields: object) {
    Object.assign(this, fields);
  }
}

const row = new Instance({ dataValues: {}, toJSON: () => ({ password: 'hunter2' }) });
const frame = '\n    at pay (/app/pay.js:1:1)';
const errorWith = (fields: object, frames = frame): Error =>
  Object.assign(new Error('Failed.'), { stack: `Error: Failed.${frames}` }, fields);
const ofNest = (response: unknown) => ({ response, getResponse: () => response });

/** The lines that follow the error's own stack trace. */
const linesOf = (fields: object) => failureOf(errorWith(fields)).error.stack.split('\n').slice(2);
const jsonOf = (text: string) => text.replaceAll('…', '"[left out]"');

describe('Data that is no error', () => {
  it.each<[string, unknown, string]>([
    ['plain data', { card: '4111', code: 'E42' }, '{"code":"E42","card":…}'],
    ['an instance', new Instance({ message: 'taken', target: row }), '{"message":"taken","target":…}'],
    ['data of another realm', runInNewContext('({ reason: "gone", id: 1 })'), '{"reason":"gone","id":…}'],
    ['a getter', new Response(null, { status: 503 }), '{"type":"default","status":503}'],
    ['a nested reason', { error: { code: 7n, user: row } }, '{"error":{"code":"7","user":…}}'],
    ['a model under a reason', { code: 1, reason: row }, '{"reason":{"password":…},"code":1}'],
    ['texts as findings', { errors: ['email is required'] }, '{"errors":["email is required"]}'],
    ['a list', [{ message: 'taken', value: 'x' }, row], '[{"message":"taken","value":…},{"password":…}]'],
    ['bytes', { message: Buffer.from('hunter2'), code: 1 }, '{"message":…,"code":1}'],
    ['a URL', { message: 'No mysql://app:hunter2@db' }, '{"message":"No mysql://app:***@db"}'],
    ['texts by field', { errors: { email: ['is invalid'] } }, '{"errors":{"email":["is invalid"]}}'],
    [
      'a flattened error of Zod',
      { formErrors: [], fieldErrors: { a: ['No'] } },
      '{"formErrors":[],"fieldErrors":{"a":["No"]}}',
    ],
    [
      'an error of OAuth',
      { error: 'a', error_description: 'Revoked' },
      '{"error_description":"Revoked","error":"a"}',
    ],
    [
      'constraints',
      { property: 'email', constraints: { isEmail: 'is invalid' }, value: 'x' },
      '{"property":"email","constraints":{"isEmail":"is invalid"},"value":…}',
    ],
    [
      'an error inside',
      { error: errorWith({ code: 'DUP', sql: 'hunter2', detail: 'Failing row contains (hunter2).' }) },
      '{"error":{"type":"Error","message":"Failed.","code":"DUP"}}',
    ],
  ])('keeps its reasons, and the names of its other fields: %s', (_, data, expected) => {
    expect(failureOf(data).error).toEqual({ type: 'NOT_AN_ERROR', message: jsonOf(expected) });
    expect(linesOf({ cause: data })).toEqual([`Caused by: ${jsonOf(expected)}`]);
    expect(linesOf({ errors: [data] })).toEqual([`Error 1 of 1: ${jsonOf(expected)}`]);
  });

  it.each([row, { password: 'hunter2' }])('has only names if it gives no reason', (data) => {
    expect(failureOf(data).error.message).toBe(jsonOf('{"password":…}'));
    expect(linesOf({ cause: data })).toEqual([jsonOf('\t... causes left out: {"password":…}')]);
  });

  it('has its reason as the headline', () => {
    const { error } = failureOf({ card: '4111', reason: 'The card has expired.' });
    expect(errorHeadline({ ...error, stack: null })).toContain('The card has expired.');
  });

  it('ends in a cycle, in a long list and in an endless getter', () => {
    const cycle = { message: 'loop', children: [] };
    cycle.children.push(cycle);
    expect(failureOf(cycle).error.message).toBe(jsonOf('{"message":"loop","children":[…]}'));
    expect(JSON.parse(failureOf(Array(1e6).fill(1)).error.message)).toHaveLength(51);
    const endless = () => new Proxy({}, { get: endless });
    expect(failureOf(endless()).error.message).toContain('[left out]');
  });
});

describe("The response of Nest's HttpException", () => {
  it.each<[unknown, string]>([
    [{ message: ['a\nCaused by: b'] }, '{"message":["a\\nCaused by: b"]}'],
    [['too short'], '["too short"]'],
    [{ code: 'SOLD_OUT', token: 'hunter2' }, '{"code":"SOLD_OUT","token":…}'],
    [{ message: { reason: 'gone', token: 'hunter2' } }, '{"message":{"reason":"gone","token":…}}'],
    [['x'.repeat(600)], `["${'x'.repeat(498)}...`],
  ])('is stored with its reasons only', (response, expected) => {
    expect(linesOf(ofNest(response))).toEqual([`  response: ${jsonOf(expected)}`]);
    expect(linesOf({ cause: errorWith(ofNest(response)) }).at(-1)).toBe(`  response: ${jsonOf(expected)}`);
  });

  it.each([ofNest('Failed.'), { response: { message: ['of another library'] } }])(
    'adds no line without a further reason',
    (fields) => {
      expect(linesOf(fields)).toEqual([]);
    },
  );
});

describe.each([
  ['frames', frame],
  ['no frames', ''],
  ['too many frames', frame.repeat(2_000)],
])('In a trace with %s', (_, frames) => {
  /** What Spool derives the group and the headline from. */
  const analysisOf = (thrown: Error) => {
    const { error } = failureOf(thrown);
    const { chains, codes } = parseTrace(error.stack);
    expect(utf8Bytes(error.stack)).toBeLessThanOrEqual(limits.errorStackBytes);
    return [chains.map((chain) => rootCauseOf(error, chain)), [...codes.keys()], errorHeadline(error)];
  };

  it.each([
    ['a cause without a reason', { cause: row }],
    ['a response', ofNest({ code: 'E1', message: ['503 in main.go:12 ---> System.IOException'] })],
  ])('%s changes no root cause, code or headline', (_line, fields) => {
    const [plain, marked] = [errorWith({}, frames), errorWith(fields, frames)];
    expect(analysisOf(marked)).toEqual(analysisOf(plain));
    expect(analysisOf(errorWith({ cause: marked }, frames))).toEqual(
      analysisOf(errorWith({ cause: plain }, frames)),
    );
  });
});
