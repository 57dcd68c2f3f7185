import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { limits, shortenStack, textWithoutSecrets } from '@spool/contracts';
import { type ErrorTraits, fingerprintOf } from './error-fingerprint.js';
import { startProcessorClock } from '../../test/support/timing.js';

const groupOf = (traits: Partial<ErrorTraits>): string =>
  fingerprintOf({ queue: 'orders', type: 'Error', message: 'broken', stack: null, ...traits });

const groupOfMessage = (message: string): string => groupOf({ message });

describe('The group of a message', () => {
  it.each([
    'POST https://shop.example/hooks/TOKEN.json failed with 500',
    'Max retries exceeded with url: /services/TOKEN (Caused by NewConnectionError)',
    'GET /files/TOKEN/download failed',
    'PUT /blobs/TOKEN.tar.gz: quota exceeded',
    'GET /files/TOKEN.json returned 404',
  ])('stays the same if a hash is masked in %j', (text) => {
    const message = text.replace('TOKEN', '9f86d081884c7d659a2feaa0c55ad015');
    expect(textWithoutSecrets(message)).not.toContain('9f86');
    expect(groupOfMessage(textWithoutSecrets(message))).toBe(groupOfMessage(message));
  });

  it.each([
    ['(request req_f67073490922, after 22099 ms)', '(request req_a92fa808fb17, after 9072 ms)'],
    ['No order ord_12345678', 'No order ord_87654321'],
    ['No key sk_live_4eC39HqLyjWDarjtT1', 'No key sk_live_51H8abCdEfGhIjKlMn'],
    ['No customer cus_NffrFeUfNV2Hib', 'No customer cus_NffrFeUfNVxHib', 'No customer cus_9s6XKzkNRiz8i3'],
    ['No blob dQw4w9_WgXcQabc', 'No blob a81kd0_QmZpLwyt'],
    ['No session K7vXq2mPzRtYwBnC', 'No session QmZpLwXt4KbVcDfG'],
    ['No event 01ARZ3NDEKTSV4RRFFQ69G5FAV', 'No event 01BX5ZZKBKACTAV9WEVGEMMVRZ'],
    ['No link V1StGXR8_Z5jdHi6B-myT', 'No link 4f90d13a42B-xyAbcDefg'],
    ['No run k3jx9q0z', 'No run 9zq1a7bb'],
    ['No commit 3f2a1b9', 'No commit 65b35dd'],
    ['No user 0b9c1b4e-7a51-4f0e-9f5e-0123456789ab', 'No user FFFFFFFF-7A51-4F0E-9F5E-0123456789AB'],
    ['At 0xdeadbeef', 'At 0x1'],
    ['late by 1.5s', 'late by 350ms', 'late by 1m30.5s', 'late by 2h', 'late by 12 s', 'late by 40 µs'],
    ['it has 12.5MB', 'it has 900KB', 'it has 3 GiB', 'it has 7 bytes', 'it has 81,920 B'],
    ['the 1st try', 'the 22nd try', 'the 3rd try', 'the 14th try'],
    ['refused by 10.0.0.1:8080', 'refused by 192.168.17.4:80'],
    ['refused by 2001:db8::1', 'refused by fe80::1ff:fe23:4567:890a', 'refused by ::ffff:10.0.0.1'],
    ['no device 00:1b:44:11:3a:b7', 'no device a0:ff:44:01:00:1c'],
    ['since 2026-11-30T01:02:03.004Z', 'since 2025-01-01 10:02:03+02:00', 'since 2024-02-29'],
    ['since 10:02:11', 'since 23:59:59.123', 'since 07:05'],
    ['until Mon, 30 Nov 2026 01:02:03 GMT', 'until Fri, 01 May 2026 23:02:03 GMT'],
    ['until 30/Nov/2026:01:02:03 +0000', 'until 01/May/2026:23:02:03 +0000'],
    ['until Mon Nov 30 2026 01:02:03 GMT', 'until Fri May 01 2026 23:02:03 GMT'],
    ['GET /v1/users/17/keys/a81kd0x failed', 'GET /v1/users/4/keys/9f3e12c failed'],
    ['no file /tmp/upload-a8Kd92/in.txt', 'no file /tmp/upload-0Zk1q7/in.txt'],
    ['no mail to alice@example.com', 'no mail to b.o-b+7@mail.example.co.uk'],
    ['no entry "a b"', 'no entry “c”', 'no entry «d»', 'no entry `e`', "no entry 'f'"],
    ['Order 17 has 3 items', 'Order 404 has 1 item'],
    ['Order 404 not found', 'Order 500 not found'],
    ['Bad postal code 10115', 'Bad postal code 429'],
    ['took 1,234.5 ms at 10:02:11', 'took 500 ms at 11:00:00'],
    ["Can't open file '/tmp/a b' for 'x'", "Can't open file 'c' for 'O'Brien'"],
    ['HTTP503 from shard7', 'HTTP503 from shard12'],
    ['broken\nat noon', 'broken'],
    ['Unknown tenant: acme', 'Unknown tenant: blue-sky', 'Unknown tenant: Acme Payment Services'],
    ['Globex has no address', 'Ana de la Cruz has no address', '田中 has no address'],
    ['getaddrinfo ENOTFOUND acme.example.com', 'getaddrinfo ENOTFOUND globex'],
    ['{"error":"locked","owner":"ana"}', '{"error":"locked","owner":"bo"}'],
    ['订单17不存在', '订单18不存在'],
  ])('is the same for %j and its like', (first, ...others) => {
    expect(others.map(groupOfMessage)).toEqual(others.map(() => groupOfMessage(first)));
  });

  it.each([
    ['order_not_found', 'user_not_found'],
    ['fk_orderItems failed', 'fk_userRoles failed'],
    ['No customer cus_9s6XKzkNRiz8i3', 'No price price_9s6XKzkNRiz8i3'],
    ['std::bad_alloc', 'std::bad_cast'],
    ['handleRequestNow failed', 'handleOAuth2Callback failed'],
    ['lodash@4.17.21 is gone', 'express@4.17.21 is gone'],
    ['may not read', 'may not write'],
    ['12 items', '12 rows'],
    ['The request failed with 404.', 'The request failed with 429.'],
    ['HTTP503 from shard7', 'HTTP500 from shard7'],
    ['SQLSTATE[40001]', 'SQLSTATE[23000]'],
    ['connect ECONNREFUSED 10.0.0.1:80', 'connect ETIMEDOUT 10.0.0.1:80'],
    ['No column "name" in `users`', 'No column "age" in `users`'],
    ['{"error":"card_declined"}', '{"error":"expired_card"}'],
    ['Delivery bounced (550)', 'Delivery bounced (421)'],
    ['The bank said "card expired"', 'The bank said "no funds"'],
    ['Invoice not found', 'Warehouse not found'],
    ['Die Rechnung fehlt', 'Die Anschrift fehlt'],
    ['库存不足', '余额不足'],
  ])('distinguishes %j from %j', (left, right) => {
    expect(groupOfMessage(left)).not.toBe(groupOfMessage(right));
  });

  const longest = limits.errorMessageBytes;
  it.each([
    ['digits', '1'.repeat(longest)],
    ['digits and points', '1.'.repeat(longest / 2)],
    ['hexadecimal digits', 'a1'.repeat(longest / 2)],
    ['hyphens between hexadecimal digits', 'deadbeef-'.repeat(longest / 9)],
    ['opening quotes', `"'\``.repeat(longest / 3)],
    ['apostrophes within words', `a'`.repeat(longest / 2)],
    ['quotes that nobody closes', `'${' '.repeat(longest - 1)}`],
    ['blanks', ' '.repeat(longest)],
    ['underscores', '_'.repeat(longest)],
    ['durations', '1s'.repeat(longest / 2)],
    ['durations and points', '1s.'.repeat(longest / 3)],
    ['colons', ':'.repeat(longest)],
    ['hexadecimal digits and colons', 'a1:'.repeat(longest / 3)],
    ['parts of an e-mail address', 'a.'.repeat(longest / 2)],
    ['points behind an at sign', `a@${'a.'.repeat(longest / 2 - 1)}`],
    ['hyphens', '-'.repeat(longest)],
    ['prefixes', 'a_'.repeat(longest / 2)],
    ['beginnings of dates', 'Mon, 1 '.repeat(longest / 7)],
    ['letters of another script', '你'.repeat(longest / 3)],
    ['causes', 'Caused by: a\n'.repeat(longest / 13)],
    ['inner errors', ' ---> AException'.repeat(longest / 16)],
    ['the start of a frame', ` at ${'lambda$.<'.repeat(longest / 9)}()`],
    ['margins of Python', `Traceback\n${'  +-+-\n    | A\n'.repeat(longest / 15)}`],
    ['files of Go', '\ta.go:1\n'.repeat(longest / 8)],
    ['halves of characters', '\ud800'.repeat(longest / 3)],
  ])('of nothing but %s is found at once', (_, message) => {
    const usedMs = startProcessorClock();
    for (let turn = 0; turn < 20; turn += 1) groupOf({ message, type: message, stack: message });
    expect(usedMs()).toBeLessThan(1_000);
  });
});

describe('The group of errors alike', () => {
  it('is 16 hexadecimal digits', () => {
    expect(groupOf({})).toMatch(/^[0-9a-f]{16}$/);
  });

  it('differs by queue, type, message and top frame', () => {
    const frame = (name: string) => `Error\n    at ${name} (a.js:1:2)\n    at main (b.js:3:4)`;
    const groups = [
      groupOf({}),
      groupOf({ queue: 'invoices' }),
      groupOf({ type: null }),
      groupOf({ message: 'late' }),
      groupOf({ stack: frame('send') }),
      groupOf({ stack: frame('parse') }),
    ];
    expect(new Set(groups).size).toBe(groups.length);
  });

  it('does not differ by line or lower frame', () => {
    const stack = (line: number, caller: string) =>
      `Error\n    at send (a.js:${line}:2)\n    at ${caller} (b.js:3:4)`;
    expect(groupOf({ stack: stack(1, 'main') })).toBe(groupOf({ stack: stack(99, 'test') }));
  });

  it('uses the last frame of Python, which is the innermost', () => {
    const stack = (inner: string) =>
      `Traceback:\n  File "main.py", line 3, in main\n  File "${inner}", line 9, in f`;
    expect(groupOf({ stack: stack('a.py') })).not.toBe(groupOf({ stack: stack('b.py') }));
  });
});

describe('The group of a trace', () => {
  const node = (heading: string, ...calls: string[]) =>
    [heading, ...calls.map((call) => `    at ${call}`)].join('\n');
  const groupsOf = (stacks: string[], traits = {}) =>
    new Set(stacks.map((stack) => groupOf({ stack, ...traits }))).size;

  it('does not differ by the names and hashes of a minified build', () => {
    const calls = ['t (/releases/7/main-4f9a01bc.js:1:20)', 'Xe (/releases/8/main-BqkZw_aa.js:1:99)'];
    expect(groupsOf(calls.map((call) => node('Error', call)))).toBe(1);
  });

  it('does not differ by the order of aggregated errors', () => {
    const all = (first: string, second: string) =>
      `AggregateError\nError 1 of 2: ${first}\nError 2 of 2: ${second}`;
    expect(groupsOf([all('TypeError', 'RangeError'), all('RangeError', 'TypeError')])).toBe(1);
  });

  it('does not differ by the point at which a recursion overflows', () => {
    const cycle = Array.from({ length: 9 }, (_, index) => `${index % 2 ? 'visit' : 'walk'} (tree.js:1:2)`);
    const stacks = [cycle, cycle.slice(1), ['label (tree.js:9:2)', ...cycle]].map((calls) =>
      node('RangeError', ...calls),
    );
    expect(groupsOf(stacks, { type: 'RangeError', message: 'Maximum call stack size exceeded' })).toBe(1);
  });

  it("differs by the application's function behind an unknown library", () => {
    const library = ['read', 'send', 'retry', 'call'].map((name) => `net.rare.Client.${name}(Client.java:1)`);
    expect(
      groupsOf(
        ['pay', 'ship'].map((name) => node('Timeout', ...library, `com.acme.Shop.${name}(Shop.java:1)`)),
      ),
    ).toBe(2);
  });
});

/** Each file has errors that programs threw with common libraries, with fewer library frames. Those of one cause differ in data and in build. */
describe.each(['java', 'python', 'node', 'dotnet', 'go'])('The recorded errors of %s', (language) => {
  const errors: (ErrorTraits & { cause: string })[] = readFileSync(
    new URL(`../../test/support/errors/${language}.jsonl`, import.meta.url),
    'utf8',
  )
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

  it('have exactly one group for each cause', () => {
    const causeByGroup = new Map(errors.map((error) => [groupOf(error), error.cause]));
    expect([...causeByGroup.values()]).toEqual([...new Set(errors.map(({ cause }) => cause))]);
    expect(errors.filter((error) => causeByGroup.get(groupOf(error)) !== error.cause)).toEqual([]);
  });

  it('keep their groups when long traces are cut', () => {
    const libraryFrame =
      /^(?:\s+at (?:java|org|System|.*node[:_]).*|.*File ".*\/lib\/.*\n.*|runtime.*\n.*)\n/gm;
    for (const { cause, stack: recorded, ...error } of errors) {
      const stack =
        recorded?.replaceAll(libraryFrame, (frame) => frame.repeat(Math.ceil(250_000 / recorded.length))) ??
        '';
      expect([cause, groupOf({ ...error, stack: shortenStack(stack) })]).toEqual([
        cause,
        groupOf({ ...error, stack }),
      ]);
    }
  });
});
