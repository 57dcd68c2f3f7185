import { argon2, randomBytes, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';

/** What OWASP recommends for argon2id: 19 MiB, 2 passes, 1 lane. Every stored hash has these parameters. */
const parameters = { memory: 19_456, passes: 2, parallelism: 1, tagLength: 32 };
/** A stored hash is in the PHC string format: this prefix, the salt, `$` and the tag. */
const prefix = `$argon2id$v=19$m=${parameters.memory},t=${parameters.passes},p=${parameters.parallelism}$`;
const saltBytes = 16;

const tagOf = (password: string, salt: Uint8Array): Promise<Buffer> =>
  promisify(argon2)('argon2id', { ...parameters, message: password, nonce: salt });

const format = (salt: Uint8Array, tag: Uint8Array): string =>
  prefix + [salt, tag].map((bytes) => bytes.toBase64({ omitPadding: true })).join('$');

/** The stored hash of a password. */
export const hashPassword = async (password: string): Promise<string> => {
  const salt = randomBytes(saltBytes);
  return format(salt, await tagOf(password, salt));
};

const unknownUserHash = format(new Uint8Array(saltBytes), new Uint8Array(parameters.tagLength));

/**
 * Checks a password against a stored hash. For an unknown user (`storedHash` is null), it checks a dummy hash and
 * returns false, so that timing does not reveal which users exist.
 */
export const passwordMatches = async (password: string, storedHash: string | null): Promise<boolean> => {
  const [salt = '', tag = ''] = (storedHash ?? unknownUserHash).slice(prefix.length).split('$');
  const matches = timingSafeEqual(
    await tagOf(password, Uint8Array.fromBase64(salt)),
    Uint8Array.fromBase64(tag),
  );
  return storedHash !== null && matches;
};
