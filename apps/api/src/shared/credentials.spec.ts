import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { dictionary } from '@zxcvbn-ts/language-common';
import { readSessionToken, sessionCookie, sessionCookieName, weaknessOf } from './credentials.js';

const token = 'a'.repeat(43);

describe('The session cookie', () => {
  it('is found among others', () => {
    expect(readSessionToken(`theme=dark; ${sessionCookieName}=${token}; x=y`)).toBe(token);
    expect(readSessionToken(sessionCookie(token).split(';')[0])).toBe(token);
  });

  it.each([
    undefined,
    '',
    `other-${sessionCookieName}=${token}`,
    `${sessionCookieName}=short`,
    `${sessionCookieName}=${token}; ${sessionCookieName}=${'b'.repeat(43)}`,
  ])('is not in %j', (header) => {
    expect(readSessionToken(header)).toBeNull();
  });
});

const common = expect.stringContaining('most common passwords');
const containsName = expect.stringContaining('user name');
const containsProduct = expect.stringContaining('"spool"');

describe('A password', () => {
  it.each([
    ['password', common],
    ['12345678', common],
    ['QwErTyUiOp', common],
    ['Password1', common],
    ['my-Ann-2026!', containsName],
    ['for ANN alone', containsName],
    ['SpoolSpool99', containsProduct],
    ['the-spool-of-ours', containsProduct],
  ])('such as %j is weak', async (password, weakness) => {
    expect(await weaknessOf(password, 'ann')).toEqual(weakness);
  });

  it('is weak with the name in an email address', async () => {
    expect(await weaknessOf('hello ann.smith', 'Ann.Smith@shop.example')).toEqual(containsName);
  });

  it.each(['correct horse battery', 'a password of mine', 'Pässwort mit Ümläuten', '𝒫𝒶𝓈𝓈 word'])(
    'such as %j is not weak',
    async (password) => {
      expect(await weaknessOf(password, 'ann')).toBeNull();
    },
  );

  it('may contain a name of two characters', async () => {
    expect(await weaknessOf('correct horse battery', 'ea')).toBeNull();
  });

  it('is compared with more than three thousand common passwords of sufficient length', async () => {
    const longEnough = dictionary['passwords-common'].filter(
      ({ length }) => length >= limits.minPasswordCharacters,
    );
    expect(longEnough.length).toBeGreaterThan(3_000);
    for (const password of longEnough) expect(await weaknessOf(password, '')).not.toBeNull();
  });
});
