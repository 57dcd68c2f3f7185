import { describe, expect, it } from '@jest/globals';
import { stackWithoutSecrets, textWithoutSecrets } from './error-secrets.js';

const token = 'madeUp7Kq2Lm9Xw4Rt6Yb1Zc';

describe('The text of an error', () => {
  it.each([
    ['401 for url: https://h/x?key=S3&ids%5B%5D=1', '401 for url: https://h/x?key=***&ids%5B%5D=***'],
    [
      "error for url 'https://h/x?key=S'3&b=(1),2;c=3'\nFor more",
      "error for url 'https://h/x?key=***&b=***'\nFor more",
    ],
    ['exceeded with url: /x?key=S3 (Caused by X)', 'exceeded with url: /x?key=*** (Caused by X)'],
    ['Get "https://h?key=S3": EOF', 'Get "https://h?key=***": EOF'],
    [
      'to [GET] [https://h?key=S3]: no (https://h?a=(b)).',
      'to [GET] [https://h?key=***]: no (https://h?a=***).',
    ],
    ['at index 9: https://h?q=a b&key=S3', 'at index 9: https://h?q=*** b&key=***'],
    [
      String.raw`{"u":"https:\/\/h?a=x\/y\u0026key=S3\n"}`,
      String.raw`{"u":"https:\/\/h?a=***\u0026key=***\n"}`,
    ],
    ['<a>/x?a=1&amp;key=S3</a>', '<a>/x?a=***&amp;key=***</a>'],
    ['https://h/#access_token=S3&a=1', 'https://h/#access_token=***&a=***'],
    ['jdbc:sqlserver://db;user=app;password=S3', 'jdbc:sqlserver://db;user=app;password=***'],
    [
      "Failed query: x\n  params: [ 'a' ],\n  cause: error: duplicate",
      'Failed query: x\n  params: ***\n  cause: error: duplicate',
    ],
    ['jdbc:mysql://app:pw@db/x?password=S3', 'jdbc:mysql://app:***@db/x?password=***'],
    ['请求https://h?key=S3，失败', '请求https://h?key=***，失败'],
    ['    at run (file:///a.mjs?t=17:10:5)', '    at run (file:///a.mjs?t=***:10:5)'],
    ["[SQL: x]\n[parameters: [(1, 'a]\\nb')]]\n(Background", '[SQL: x]\n[parameters: ***]\n(Background'],
    ['Failed query: insert\nparams: 1,Ann\nMain St', 'Failed query: insert\nparams: ***'],
    [
      'Failed query: x\nparams: a\nb\n    at run (a.js:1:2)',
      'Failed query: x\nparams: ***\n    at run (a.js:1:2)',
    ],
    ['Failing row contains (1, Lee (Jr)., null).\nHINT: x', 'Failing row contains (***).\nHINT: x'],
    ['Failing row contains (1, Main St\nParis, null).\nHINT: x', 'Failing row contains (***).\nHINT: x'],
    ['Failing row contains (1, cut off', 'Failing row contains (***).'],
  ])('loses the values of %j', (text, masked) => {
    expect(textWithoutSecrets(text)).toBe(masked);
    expect(textWithoutSecrets(masked)).toBe(masked);
  });

  it.each([
    '404 for url: https://hooks.chat.example/services/T01/B04/***',
    'Post "https://app:***@h:8443/api/webhooks/1120/***?wait=***": EOF',
    "HTTPSConnectionPool(host='h', port=443): Max retries exceeded with url: /bot1234:***/send (Caused by X)",
    "url='/hooks/***/***.json'",
    'Cannot POST /hooks/***',
    'wss://h/v3/***.',
    String.raw`{"u":"failed:\nHTTP:\/\/h\/a\/***\n"}`,
  ])('loses the tokens of a path, and becomes %j', (masked) => {
    for (const secret of [token, 'made-Up_7Kq2-Lm9X_w4Rt', 'madeUp7Kq2%2BLm9Xw4+Rt6'])
      expect(textWithoutSecrets(masked.replaceAll('***', secret))).toBe(masked);
  });

  it.each(['9f86d081884c7d659a2feaa0', 'k3jx9q0z7bm2w8vt5nc1'])(
    'loses %s in the tokens of a path',
    (secret) =>
      expect(textWithoutSecrets(`https://h/${secret}.json, GET /a/${secret}/b`)).toBe(
        'https://h/***.json, GET /a/***/b',
      ),
  );

  it.each([
    'https://h/orders/550e8400-e29b-41d4-a716-446655440000/123456789012345678901234',
    `https://h/v2/DescribeReservedInstances/${token.slice(0, 19)}`,
    `https://h/x failed in request ${token}`,
    `    at run (file:///app/${token}/a.mjs:10:5)`,
    `ENOENT: open '/tmp/${token}'`,
    `Could not delete /tmp/${token}`,
    'https://h/files/Our%20QuarterlyReportForTheBoard.pdf',
    'To send without TLS, add ?tls=off to the address.',
    'Is x = 1? Then a & b = 2.',
    'UPDATE t SET a=?, b=? WHERE id=?',
    'Invalid call\nparams: must be an object',
    'Key (email)=(ann@example.com) already exists.',
  ])('stays as it is in %j', (text) => expect(textWithoutSecrets(text)).toBe(text));
});

it('A stack trace loses values of several lines, and keeps its source code', () => {
  const traceOf = (key: string, row: string) =>
    [
      'Traceback (most recent call last):',
      '  File "/app/sync.py", line 3, in run',
      '    get(f"https://h?key={key}")',
      `ValueError: https://h?key=${key} Failing row contains (${row}).`,
    ].join('\n');
  expect(stackWithoutSecrets(traceOf('S3', '1, a\nb'))).toBe(traceOf('***', '***'));
});
