import { runInNewContext } from 'node:vm';
import { describe, expect, it } from '@jest/globals';
import { failureOf } from './errors.js';

class Instance {
  readonly owner = undefined;

  constructor(fields: object) {
    Object.assign(this, fields);
  }
}

class Model extends Instance {
  toJSON() {
    return { password: 'hunter2' };
  }
}

const row = new Model({});
const finding = (fields: object) => new Instance({ ...fields, target: row, value: 'hunter2' });

/** The lines that follow the error's own stack trace. */
const causesOf = (fields: object): string[] =>
  failureOf(Object.assign(new Error('Failed.'), { stack: 'Error: Failed.' }, fields))
    .error.stack.split('\n')
    .slice(1);

describe('An instance of a class that is no error', () => {
  it.each<[string, unknown, string]>([
    ['a message', finding({ message: 'taken', path: 'email' }), '{"message":"taken"}'],
    [
      'a reason, a code and a status',
      finding({ status: 502, reason: 'gone', code: 'E1' }),
      '{"reason":"gone","code":"E1","status":502}',
    ],
    [
      'constraints',
      [finding({ constraints: { isEmail: 'no address', context: {} } })],
      '[{"constraints":{"isEmail":"no address"}}]',
    ],
    [
      'nested findings',
      finding({ children: [finding({ message: 'short' }), row] }),
      '{"children":[{"message":"short"}]}',
    ],
    ['a getter', new Response(null, { status: 503 }), '{"status":503}'],
    ['a list with other items', [row, 7, { id: 1 }], '[7,{"id":1}]'],
    [
      'plain data around it',
      { user: row, step: 'import', all: [row] },
      '{"user":{},"step":"import","all":[]}',
    ],
    ['a failed result', finding({ error: 'Card declined' }), '{"error":"Card declined"}'],
    [
      'a tagged failure',
      finding({ _tag: 'Fail', reasons: [finding({ error: { code: 7, user: row } })] }),
      '{"_tag":"Fail","reasons":[{"error":{"code":7}}]}',
    ],
    ['texts as findings', finding({ errors: ['email is required'] }), '{"errors":["email is required"]}'],
    [
      'a field with its own message',
      finding({ property: 'email', constraints: { isEmail: 'is invalid' } }),
      '{"property":"email","constraints":{"isEmail":"is invalid"}}',
    ],
    [
      "PostgreSQL's detail",
      [Object.assign(new Error(), { code: '23502', detail: 'Failing row contains (x).' })],
      '[{"code":"23502"}]',
    ],
    [
      'an error in a list',
      [Object.assign(new Error(), { code: 'DUP', sql: "VALUES ('x')", parameters: ['x'], value: 3 })],
      '[{"code":"DUP","value":3}]',
    ],
  ])('is stored without its row: %s', (_, cause, expected) => {
    expect(causesOf({ cause })).toEqual([`Caused by: ${expected}`]);
    expect(causesOf({ errors: [cause] })).toEqual([`Error 1 of 1: ${expected}`]);
  });

  it.each([row, [row, row], finding({ reason: row, message: '' })])(
    'is left out if it says nothing',
    (cause) => {
      expect(causesOf({ cause, errors: [cause] })).toEqual([]);
    },
  );

  it.each<[unknown, string]>([
    [finding({ message: 'taken' }), '{"message":"taken"}'],
    [[finding({ message: 'taken' }), row], '[{"message":"taken"}]'],
    [
      new Instance({ status: 404, detail: 'No such user', user: row }),
      '{"status":404,"detail":"No such user","user":{}}',
    ],
  ])('keeps its reason when it is thrown by itself', (thrown, message) => {
    expect(failureOf(thrown).error).toEqual({ type: 'NOT_AN_ERROR', message });
  });

  it('ends in a cycle of findings', () => {
    const cause = finding({ message: 'loop', children: [] });
    cause['children'].push(cause);
    expect(causesOf({ cause })[0].match(/loop/g)).toHaveLength(6);
  });
});

it.each<[string, unknown]>([
  ['plain data', { sql: 'SELECT 1', value: { a: [1, null] }, password: 'kept' }],
  ['data without a prototype', Object.assign(Object.create(null), { a: 1 })],
  ['an empty list', []],
  ['bytes, a map and headers', { body: Buffer.from('a'), seen: new Map(), headers: new Headers() }],
  [
    'a date and a URL',
    { at: new Date(0), never: new Date(Number.NaN), url: new URL('https://shop.example/a') },
  ],
  ['a date', new Date(0)],
  ['an id', new Instance({ toJSON: () => '507f1f77' })],
  ['data of another realm', runInNewContext('({ at: new Date(0), items: [{ id: 1 }] })')],
])('%s is stored as its JSON', (_, cause) => {
  expect(causesOf({ cause })).toEqual([`Caused by: ${JSON.stringify(cause)}`]);
});
