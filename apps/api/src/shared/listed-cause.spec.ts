import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { fingerprintOf } from './error-fingerprint.js';
import { listedCauseOf } from './listed-cause.js';

const errorOf = (message: string, stack: string | null = null) => ({
  queue: 'q',
  type: 'Failure',
  message,
  stack,
});
const sharedTextOf = (error) => listedCauseOf({ stack: null, ...error }, { standsForGroup: true }).sharedText;

describe('The text that the tasks of an error group share', () => {
  it.each([
    ['child_process', 'Command failed: sendmail -t', '\nsendmail: REASON\n'],
    ['execa', 'Command failed with exit code 1: sendmail -t', '\n\nsendmail: REASON'],
    [
      'Google',
      '403 Forbidden',
      '\nPOST https://a.example/send\n{\n  "code" : 403,\n  "message" : "REASON"\n}',
    ],
    [
      'Twilio',
      '[HTTP 400] 21211 : Unable to create record',
      '\nREASON\nhttps://www.twilio.com/docs/errors/21211\n\n',
    ],
    [
      'Kubernetes',
      '(403)',
      '\nReason: Forbidden\nHTTP response body: {"kind":"Status","message":"REASON","code":403}',
    ],
    [
      'Guzzle',
      'Client error: `POST https://a.example/send` resulted in a `403 Forbidden`',
      '\n{"message":"REASON"}',
    ],
    [
      'GitPython',
      "Cmd('git') failed due to: exit code(128)",
      "\n  cmdline: git push\n  stderr: 'fatal: REASON'",
    ],
    ['a short message', 'Sending failed', '\nREASON'],
  ])('is the first line of %s', (_, first, rest) => {
    const errors = ['Daily quota is exceeded', 'Recipient does not exist'].map((reason) =>
      errorOf(first + rest.replace('REASON', reason)),
    );
    expect(new Set(errors.map(fingerprintOf)).size).toBe(1);
    expect(errors.map(sharedTextOf)).toEqual([first, first]);
  });

  it('leaves out a reason in quotes', () => {
    const errors = ['Daily quota is exceeded', 'Recipient does not exist'].map((reason) =>
      errorOf(`Mail API answered 403: "${reason}"`),
    );
    expect(new Set(errors.map(fingerprintOf)).size).toBe(1);
    expect(new Set(errors.map(sharedTextOf))).toEqual(new Set(['Mail API answered 403: …']));
  });

  it('is the root cause, if a wrapper gives the reason', () => {
    const stack =
      'Error: No label\n    at ship (/app/a.js:1:1)\nCaused by: HttpError: 401\n    at call (/app/b.js:2:1)';
    expect(sharedTextOf(errorOf('No label', stack))).toBe('401');
  });

  it.each([
    '',
    'Order 17 is not found',
    'The account is closed\nRequest 17 of Ann, sent from the shop in Berlin on Monday',
    'Validation failed:\nThe name is missing from the address of the recipient of this parcel',
    '503 Service Unavailable: {"message":"Clearing is closed"}',
  ])('is absent for %j, whose reason forms the group', (message) => {
    expect(sharedTextOf(errorOf(message))).toBeUndefined();
  });

  it('is absent for the errors that were captured from running libraries', () => {
    const file = path.join(import.meta.dirname, '../../../../libs/test-bed/support/captured-errors.json');
    const captured = JSON.parse(readFileSync(file, 'utf8'));
    expect(captured.filter(({ error }) => sharedTextOf(error) !== undefined).map(({ name }) => name)).toEqual(
      [],
    );
  });
});
