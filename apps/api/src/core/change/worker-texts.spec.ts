import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { failureOf } from './worker-texts.js';

const bytesOf = (text: string | null): number => Buffer.byteLength(text ?? '', 'utf8');

describe('An error that a worker reports', () => {
  it('is kept unchanged', () => {
    const error = {
      message: 'No answer\n\twithin 10 s',
      type: 'TimeoutError',
      stack: 'TimeoutError\n    at send (a.js:1:2)',
    };
    expect(failureOf(error)).toMatchObject({ ...error, lapsed: false });
  });

  it('needs neither a type nor a stack, and may be empty', () => {
    expect(failureOf({ message: '' })).toMatchObject({ message: '', type: null, stack: null });
    expect(failureOf({ message: 'x', type: '', stack: null })).toMatchObject({ type: null, stack: null });
  });

  it('loses control characters except line breaks and tabs', () => {
    expect(failureOf({ message: 'a\u0000b\u001b[31mc\u0085d\r\n\te' }).message).toBe('ab[31mcd\r\n\te');
  });

  it('has unpaired surrogates replaced', () => {
    expect(failureOf({ message: 'a\ud800b', type: '\udc00' })).toMatchObject({
      message: 'a\ufffdb',
      type: '\ufffd',
    });
  });

  it.each(['x', 'é', '你', '😀'])('is truncated to the limit between characters such as %s', (character) => {
    const long = character.repeat(limits.errorStackBytes);
    const { message, stack } = failureOf({ message: long, stack: `${long}\0end` });
    expect(message).toBe(character.repeat(limits.errorMessageBytes / bytesOf(character)));
    expect(bytesOf(stack)).toBeLessThanOrEqual(limits.errorStackBytes);
    expect(bytesOf(stack)).toBeGreaterThan(limits.errorStackBytes - 8);
    expect(stack).toMatch(new RegExp(`^${character}+\\n.*left out.*\\n[.]{3}${character}+end$`, 'u'));
  });

  it.each([
    ['mysql://app:s3cret@db:3306/shop', 'mysql://app:***@db:3306/shop'],
    ['mysql://app:12;s3cret@db', 'mysql://app:***@db'],
    ['mysql://app:42|s3c]ret@db', 'mysql://app:***@db'],
    ['redis://:2024]abc@db', 'redis://:***@db'],
    ['postgres://app:123密码@db', 'postgres://app:***@db'],
    ['redis://:s3cret@cache', 'redis://:***@cache'],
    ['amqp://app:s3@c:r#e?t@broker', 'amqp://app:***@broker'],
    ['smtp://ann@example.com:1234@mail', 'smtp://ann@example.com:***@mail'],
    ['redis://a:1,redis://:s3cret@b,redis://:s3cret@c', 'redis://a:1,redis://:***@b,redis://:***@c'],
    ['{"url":"ftp://app:s3cret@host","to":"a@b.c"}', '{"url":"ftp://app:***@host","to":"a@b.c"}'],
    ['https://app:s3cret@host?to=a@b.c', 'https://app:***@host?to=***'],
    ['https://host:8443?to=a@b.c', 'https://host:8443?to=***'],
    ['http://[::1]:80?to=a@b.c', 'http://[::1]:80?to=***'],
    [String.raw`https:\/\/app:s3cret@host\/`, String.raw`https:\/\/app:***@host\/`],
    ['https://app:s3\0cret@host', 'https://app:***@host'],
  ])('loses the password of %j', (text, stored) => {
    expect(failureOf({ type: text, message: text, stack: `Error: ${text}` })).toMatchObject({
      type: stored,
      message: stored,
      stack: `Error: ${stored}`,
    });
  });

  it.each([
    'https://host:8443/users/a@b.c',
    'https://host:8443 refused a@b.c',
    'ssh://git@host:22',
    'jdbc:sqlserver://db:1433;databaseName=shop;user=app@server',
    'Request(url=http://host:8080,user=a@b.c)',
    'HttpDestination[http://host:8080]@6d06d69c,queue=1024',
    'http://host:8080|a@b.c',
    '<http://host:8080>,<a@b.c>',
    '请求http://host:8080失败，请联系a@b.c',
    'docker://nginx:1.25@sha256:ab12',
    String.raw`file://C:\app\node_modules\@shop\mail.js`,
    String.raw`"GET http://host:8080\nfrom:a@b.c"`,
    '{"url":"https://host","to":"a@b.c"}',
    '{"url":"https://host:8443","to":"a@b.c"}',
  ])('keeps %s, which has no password', (message) => {
    expect(failureOf({ message }).message).toBe(message);
  });

  it('loses a password that the limit would cut', () => {
    const start = 'x'.repeat(limits.errorMessageBytes - 20);
    expect(failureOf({ message: `${start} ftp://app:${'s3cret'.repeat(9)}@host` }).message).toBe(
      `${start} ftp://app:***@host`,
    );
  });

  it.each(['a', ':', '@', '://', '://a:', '?a'])('may repeat %s a million times', (part) => {
    const text = `ftp://app:${part.repeat(1_000_000)}`;
    expect(failureOf({ message: text, stack: text }).message).toMatch(/^ftp:\/\/app:/);
  });

  it('keeps the source lines of a trace', () => {
    const trace = (password: string) =>
      [
        'Traceback (most recent call last):',
        '  File "/app/sync.py", line 3, in sync',
        '    get(f"https://{user}:{password}@host").raise_for_status()',
        `HTTPError: 401 for url: https://app:${password}@host/`,
      ].join('\n');
    expect(failureOf({ message: '', stack: trace('s3cret') }).stack).toBe(trace('***'));
  });

  it('has a type of at most 200 characters', () => {
    expect([...(failureOf({ message: '', type: '😀'.repeat(500) }).type ?? '')]).toHaveLength(200);
  });
});
