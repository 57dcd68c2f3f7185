// @nightly It waits for real timeouts.
import { describe, expect, it, jest } from '@jest/globals';
import { limits, type Problem } from '@spool/contracts';
import { makeOperator, operatorPassword } from '@spool/test-bed/support/callers.js';
import { adminPassword, setUpSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { Database, UrgentDatabase } from '../../src/database/database.js';
import { generateApiKey, writeApiKey } from '../../src/shared/credentials.js';
import { hashPassword } from '../../src/shared/password-hash.js';
import { findOperator, noteSignedIn, storePassword } from '../../src/store/access/operators.js';

const spool = setUpSpool({ environment: { SPOOL_TRUSTED_PROXIES: '127.0.0.0/8' } });

const forwarded = (protocol: string, client = '203.0.113.7') => ({
  'x-forwarded-proto': protocol,
  'x-forwarded-host': 'spool.example',
  'x-forwarded-for': client,
});

const signIn = (replica: TestSpool, password: string, headers: Record<string, string>) =>
  replica.callAnonymously<Problem>('POST', '/v1/session', { username: 'admin', password }, headers);

describe('Behind a trusted proxy', () => {
  it('passwords are accepted over HTTPS, from the page of the proxy', async () => {
    const headers = { ...forwarded('https'), origin: 'https://spool.example' };
    expect((await signIn(spool, adminPassword, headers)).status).toBe(200);
  });

  it('passwords are rejected over plain HTTP', async () => {
    const { status, body } = await signIn(spool, adminPassword, forwarded('http'));
    expect([status, body.code]).toEqual([403, 'forbidden']);
    expect(body.detail).toContain('SPOOL_TRUSTED_PROXIES');
  });

  it('failures are counted by the client’s address, not the proxy’s', async () => {
    for (let attempt = 0; attempt < 5; attempt += 1)
      await signIn(spool, 'wrong password', forwarded('https', '203.0.113.8'));
    const guesser = await signIn(spool, adminPassword, forwarded('https', '203.0.113.8'));
    const other = await signIn(spool, adminPassword, forwarded('https', '203.0.113.9'));
    expect([guesser.status, other.status]).toEqual([429, 200]);
  });

  it('strangers at many addresses lock an operator out of no address from which it has signed in', async () => {
    const { username } = await makeOperator(spool);
    const signInFrom = (address: string, password: string) =>
      spool.callAnonymously(
        'POST',
        '/v1/session',
        { username, password },
        forwarded('https', `198.51.100.${address}`),
      );
    expect((await signInFrom('200', operatorPassword)).status).toBe(200);
    for (let round = 0; round < 5; round += 1) {
      const guesses = Array.from({ length: 20 }, (_, index) => signInFrom(String(index), 'wrong password'));
      expect((await Promise.all(guesses)).map(({ status }) => status)).toEqual(guesses.map(() => 401));
    }
    expect((await signInFrom('201', operatorPassword)).status).toBe(429);
    expect((await signInFrom('200', operatorPassword)).status).toBe(200);
  });
});

describe('An address that a trusted proxy forwards', () => {
  const guess = (headers: Record<string, string>, username = 'nobody') =>
    spool.callAnonymously<Problem>(
      'POST',
      '/v1/session',
      { username, password: 'wrong password' },
      { 'x-forwarded-proto': 'https', 'x-forwarded-host': 'spool.example', ...headers },
    );
  const addressesOf = async (username: string): Promise<Set<string>> => {
    const { body } = await spool.call<{ items: { address: string }[] }>(
      'GET',
      `/v1/audit?actor=${encodeURIComponent(`operator:${username}`)}`,
    );
    return new Set(body.items.map(({ address }) => address));
  };

  it.each([
    [
      'v4',
      '198.51.100.7',
      [
        '198.51.100.7:40001',
        '198.51.100.7:40002',
        '::ffff:198.51.100.7',
        '[::ffff:198.51.100.7]:9',
        'junk, 198.51.100.7',
      ],
    ],
    [
      'v6',
      '2001:db8::7',
      ['[2001:db8::7]:40001', '[2001:db8::7]', '2001:DB8:0:0:0:0:0:7', '2001:db8::7', 'x, [2001:0db8::7]'],
    ],
  ])('is one address with one limit in all its forms: %s', async (username, address, forms) => {
    const statuses: number[] = [];
    for (const form of forms) statuses.push((await guess({ 'x-forwarded-for': form }, username)).status);
    expect(statuses).toEqual(forms.map(() => 401));
    expect((await guess({ forwarded: `for="${forms[0]}";proto=https` }, username)).status).toBe(429);
    expect(await addressesOf(username)).toEqual(new Set([address]));
  });

  it.each(['x'.repeat(3_000), '1.2.3.4, '.repeat(300) + 'rubbish', 'unknown', '[', ',,,', '_hidden:80'])(
    'is the proxy’s own where it is no address: %j',
    async (rubbish) => {
      const username = `rubbish-${rubbish.length}`;
      expect((await guess({ 'x-forwarded-for': rubbish }, username)).status).toBe(401);
      expect(await addressesOf(username)).toEqual(new Set(['127.0.0.1']));
    },
  );
});

describe('A right password', () => {
  it('is taken while another address sends very many wrong ones', async () => {
    const guesses = Array.from({ length: 130 }, (_, index) =>
      spool.callAnonymously<Problem>(
        'POST',
        '/v1/session',
        { username: `nobody-${index}`, password: 'wrong password' },
        forwarded('https', '203.0.113.66'),
      ),
    );
    const rights = Array.from({ length: 5 }, (_, index) =>
      signIn(spool, adminPassword, forwarded('https', `203.0.113.${100 + index}`)),
    );
    expect((await Promise.all(rights)).map(({ status }) => status)).toEqual([200, 200, 200, 200, 200]);
    const answers = await Promise.all(guesses);
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([401, 429]));
    expect(
      answers.some(({ body }) => body.detail.includes('sign-ins from this address are already waiting')),
    ).toBe(true);
  });
});

describe('Without a trusted proxy', () => {
  const careful = setUpSpool();

  it('headers do not change the address', async () => {
    for (let attempt = 0; attempt < 5; attempt += 1)
      await signIn(careful, 'wrong password', forwarded('https', `203.0.113.${attempt}`));
    expect((await signIn(careful, 'wrong password', forwarded('https', '203.0.113.99'))).status).toBe(429);
  });

  it('headers do not change the origin', async () => {
    const headers = { ...forwarded('https'), origin: 'https://spool.example' };
    expect((await signIn(careful, adminPassword, headers)).status).toBe(403);
  });
});

/** Signs in as an unknown operator from an address. */
const guessFrom = (address: string) =>
  spool.callAnonymously<Problem>(
    'POST',
    '/v1/session',
    { username: 'stranger', password: 'a guess' },
    { 'x-forwarded-for': address },
  );

describe('An anonymous caller', () => {
  it.each(['/v1/session', '/v1/session/provider', '/v1/session/provider/answer'])(
    'can send a small body only to %s',
    async (path) => {
      const text = JSON.stringify({ username: 'x'.repeat(limits.smallBodyBytes) });
      const { status, body } = await spool.callAnonymously<Problem>('POST', path, text);
      expect([status, body.code, body.detail]).toEqual([
        413,
        'payload_too_large',
        'The body of this request may have at most 64 KiB.',
      ]);
    },
  );

  it('among many concurrent sign-ins gets 503 with Retry-After above the limit', async () => {
    const guesses = Array.from({ length: 160 }, (_, index) => guessFrom(`192.0.2.${index}`));
    const answers = await Promise.all(guesses);
    const count = (status: number) => answers.filter((answer) => answer.status === status).length;
    // Two run and a hundred wait; a user has a hundred attempts from all addresses.
    expect(count(503)).toBeGreaterThan(0);
    expect(count(401)).toBe(100);
    expect(count(401) + count(429) + count(503)).toBe(answers.length);
    const refused = answers.find(({ status }) => status === 503);
    expect(refused?.headers.get('retry-after')).toBe('1');
  });

  it('with hundreds of unknown keys uses one connection', async () => {
    const underWay = { now: 0, most: 0 };
    const reads = jest.spyOn(UrgentDatabase.prototype, 'read').mockImplementation(async function (
      this: UrgentDatabase,
      work,
    ) {
      underWay.now += 1;
      underWay.most = Math.max(underWay.most, underWay.now);
      try {
        return await Database.prototype.read.call(this, work);
      } finally {
        underWay.now -= 1;
      }
    });
    const calls = Array.from({ length: 200 }, () =>
      spool.callWith(writeApiKey(generateApiKey()))('GET', '/v1/queues'),
    );
    const statuses = new Set((await Promise.all(calls)).map(({ status }) => status));
    reads.mockRestore();
    expect(statuses).toEqual(new Set([401]));
    expect(underWay.most).toBe(1);
  });
});

describe('A verified password', () => {
  it('begins no session after it was replaced or its operator was disabled', async () => {
    const { id, username } = await makeOperator(spool);
    const read = async () => {
      const operator = await spool.database.read((sql) => findOperator(sql, username));
      if (operator === null) throw new Error('There is no operator.');
      return operator;
    };
    const isStillSo = (operator: Awaited<ReturnType<typeof read>>) =>
      spool.database.write((sql) => noteSignedIn(sql, operator));
    const before = await read();
    expect(await isStillSo(before)).toBe(true);
    const replaced = await hashPassword('another password');
    await spool.database.write((sql) => storePassword(sql, id, replaced));
    expect(await isStillSo(before)).toBe(false);
    const after = await read();
    expect(await isStillSo(after)).toBe(true);
    await spool.call('PATCH', `/v1/operators/${id}`, { enabled: false });
    expect(await isStillSo(after)).toBe(false);
  });
});
