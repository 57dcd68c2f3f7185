import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { type ErrorTraits, fingerprintOf, normalisedMessage } from './error-fingerprint.js';
import { startProcessorClock } from '../../test/support/timing.js';

const groupOf = (traits: Partial<ErrorTraits>): string =>
  fingerprintOf({ queue: 'orders', type: 'Error', message: 'broken', stack: null, ...traits });

describe('A normalised message', () => {
  it.each([
    ['Order 17 has 3 items', 'Order # has # items'],
    ['took 1,234.5 ms at 10:02:11', 'took # at #'],
    ['No user 0b9c1b4e-7a51-4f0e-9f5e-0123456789AB', 'No user #'],
    ['Fault at 0x7ffe12 near 0xab', 'Fault at # near #'],
    ['Object 507f1f77bcf86cd799439011 is gone', 'Object # is gone'],
    ['No customer cus_9s6XKzkNRiz8i3', 'No customer cus_#'],
    ['No column "name" in `users`', 'No column # in #'],
    ["Can't open file '/tmp/a b' for 'x'", "Can't open file # for #"],
    ['HTTP503 from shard7', 'HTTP# from shard#'],
    ['the facade was defaced', 'the facade was defaced'],
    ['broken\nat noon', 'broken'],
    ['', ''],
  ])('of %j is %j', (message, normalised) => {
    expect(normalisedMessage(message)).toBe(normalised);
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
    ['no field "a b"', 'no field “c”', 'no field «d»', 'no field `e`', "no field 'f'"],
  ])('is the same for %j and its like', (first, ...others) => {
    expect(others.map(normalisedMessage)).toEqual(others.map(() => normalisedMessage(first)));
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
  ])('distinguishes %j from %j', (left, right) => {
    expect(normalisedMessage(left)).not.toBe(normalisedMessage(right));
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
