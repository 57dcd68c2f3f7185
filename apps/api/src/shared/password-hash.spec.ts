import { describe, expect, it } from '@jest/globals';
import { hashPassword, passwordMatches } from './password-hash.js';
import { startProcessorClock } from '../../test/support/timing.js';

const repetitions = 5;

/** The least processor time of several calls: other processes on the machine do not count. */
const leastWorkMs = async (work: () => Promise<unknown>): Promise<number> => {
  const times: number[] = [];
  for (let count = 0; count < repetitions; count += 1) {
    const usedMs = startProcessorClock();
    await work();
    times.push(usedMs());
  }
  return Math.min(...times);
};

describe('A password', () => {
  it('matches only its own hash, and never a user without one', async () => {
    const password = 'correct horse';
    const hash = await hashPassword(password);
    expect(hash).toMatch(/^\$argon2id\$v=19\$m=19456,t=2,p=1\$[\w+/]{22}\$[\w+/]{43}$/);
    expect(await passwordMatches(password, hash)).toBe(true);
    expect(await passwordMatches(`${password}x`, hash)).toBe(false);
    expect(await passwordMatches(password, null)).toBe(false);
  });

  it.each([
    ['correct horse', 'yTnv7H4G2mKFg3sSXMi+7g$82QVK95dhYRFb8b+OBu8R/Wcg2ixoFgV5tZ1GyzPXKg'],
    ['pässwörd 🔑', 'WYMTZvRIvJYbvNlGPJEs9A$7A5asFGSmgC+z0BVcpeOpxsYnQJe1n938i5LJL79yLo'],
    ['lone \ud83d half', 'fxYCOjBlV4H0TEHMr1CGAg$Fdm8nrMPGPAqeyhpmzfTRBcg5VGo51oNSBKPF6RaYh0'],
    ['nul\0inside', 'Di6aB23yj7zGiWtqvN8/NQ$BUNqHUSQiT9yaHF3XZPulblSCIxsMZ2HN1FEC0TABZE'],
  ])('%j matches the hash that 0.13.0 stored', async (password, saltAndTag) => {
    expect(await passwordMatches(password, `$argon2id$v=19$m=19456,t=2,p=1$${saltAndTag}`)).toBe(true);
  });

  it('takes the same processor time to compare for an unknown user', async () => {
    const hash = await hashPassword('correct horse');
    await passwordMatches('wrong', null);
    const ofWrong = await leastWorkMs(() => passwordMatches('wrong', hash));
    const ofUnknown = await leastWorkMs(() => passwordMatches('wrong', null));
    expect(ofUnknown).toBeGreaterThan(ofWrong / 2);
    expect(ofUnknown).toBeLessThan(ofWrong * 2);
  });
});
