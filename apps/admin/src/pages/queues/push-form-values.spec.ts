import { describe, expect, it } from '@jest/globals';
import { issueMessage, queuePush } from '@spool/contracts';
import {
  atPushField,
  newPushForm,
  newSigningSecret,
  pushForm,
  pushValuesOf,
  type PushValues,
} from './push-form-values.js';

const url = 'https://shop.example/tasks';
const parse = (change: Partial<PushValues>) =>
  pushForm.safeParse({ ...pushValuesOf(null), url, ...change }, { error: issueMessage });

describe('the form of push', () => {
  it('has the defaults of the contract', () => {
    expect(parse({}).data).toEqual(queuePush.parse({ url, headers: {} }));
  });

  it('returns hidden values as they came', () => {
    const push = queuePush.parse({
      url: 'https://(hidden)@shop.example/tasks?(hidden)',
      timeoutMs: 1_500,
      graceMs: 0,
      headers: { Authorization: '(hidden)', 'X-Shop': '(hidden)' },
    });
    expect(pushForm.parse(pushValuesOf(push))).toEqual(push);
  });

  it('needs a secret for a new push, and makes one that the contract takes', () => {
    const [values, secret] = [{ ...pushValuesOf(null), url }, newSigningSecret()];
    expect(newPushForm.safeParse(values).error?.issues).toMatchObject([{ path: ['secret'] }]);
    expect(newPushForm.parse({ ...values, secret: ` ${secret}\n` }).secret).toBe(secret);
    expect(newSigningSecret()).not.toBe(secret);
  });

  it('keeps the colons and commas of a value', () => {
    expect(parse({ headers: '\n A : b:c, d \n\nEmpty:' }).data?.headers).toEqual({ A: 'b:c, d', Empty: '' });
  });

  it.each([
    ['A: 1\nBearer secret', 'Line 2: Write a name, a colon and the value.'],
    ['A: 1\nA: 2', 'A: This header is given twice.'],
    ['Host: shop', 'Host: Spool sets the header "Host" itself.'],
  ])('reports the headers %j at their field', (headers, message) => {
    expect(parse({ headers }).error?.issues).toMatchObject([{ path: ['headers'], message }]);
  });

  it.each([
    ['/push/url', { path: '/url', message: 'No.' }],
    ['/push/headers/X-Key', { path: '/headers', message: 'X-Key: No.' }],
    ['/maxRunMs', { path: '/timeoutMs', message: 'No.' }],
    ['/lookahead', { path: '/lookahead', message: 'No.' }],
  ])('places an issue of the service at %s', (path, expected) => {
    expect(atPushField({ path, message: 'No.' })).toEqual(expected);
  });
});
