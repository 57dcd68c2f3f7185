import { describe, expect, it } from '@jest/globals';
import { isKeyEntry, keyIdOf, Keyring } from './keyring.js';

const bytes = Buffer.alloc(32, 0xfb);
const [first, second] = [bytes.toString('base64'), Buffer.alloc(32, 2).toString('base64')];
const scope = 'push_targets/1/url';
const plain = 'https://shop.example/?token=Grüße';
const stored = new Keyring([first]).seal(scope, plain);

describe('A keyring', () => {
  it('encrypts with its first key, and decrypts with any', () => {
    const keyring = new Keyring([second, first]);
    expect(keyring.open({ scope, stored })).toBe(plain);
    expect(keyIdOf(keyring.convert({ scope, stored }))).toBe(keyring.ids[0]);
  });

  it('stores plain text without a key, and with none as its first', () => {
    expect(new Keyring([]).seal(scope, plain)).toBe(plain);
    expect(new Keyring(['none', first]).convert({ scope, stored })).toBe(plain);
  });

  it.each(['hex', 'base64', 'base64url'] as const)('takes the same key in %s', (encoding) => {
    expect(new Keyring([bytes.toString(encoding)]).open({ scope, stored })).toBe(plain);
  });

  it.each([
    [[], scope, stored, `needs the key with the id ${keyIdOf(stored)}, and SPOOL_ENCRYPTION_KEY is not set`],
    [[second], scope, stored, `SPOOL_ENCRYPTION_KEY has only ${new Keyring([second]).firstId}`],
    [[first], 'push_targets/2/url', stored, 'damaged'],
    [[first], scope, stored.slice(0, -2), 'damaged'],
    [[first], scope, stored.slice(0, 25), 'damaged'],
  ])(
    'says why it cannot decrypt a value, and leaves the value as it is (%#)',
    (keys, place, value, reason) => {
      const secret = { scope: place, stored: value };
      expect(() => new Keyring(keys).open(secret)).toThrow(reason);
      expect(new Keyring(keys).convert(secret)).toBe(value);
    },
  );

  it.each(['hunter2', 'None', first.slice(4), `${first}=`, 'a'.repeat(63), 'z'.repeat(64)])(
    'does not take %s for a key',
    (entry) => expect(isKeyEntry(entry)).toBe(false),
  );
});
