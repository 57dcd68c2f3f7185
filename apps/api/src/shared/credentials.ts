import { hash as digest, randomBytes, timingSafeEqual } from 'node:crypto';
import { limits } from '@spool/contracts';

/** The parts of an API key, `spool_<id>_<secret>`. */
export interface ParsedApiKey {
  readonly id: string;
  readonly secret: string;
}

const apiKeyForm = /^spool_([a-z0-9]{1,32})_([A-Za-z0-9_-]{32,128})$/;
const bearerForm = /^Bearer +([^ ]+) *$/i;
const idBytes = 6;
const secretBytes = 32;

/** Parses an API key; null for any other text. */
export const parseApiKey = (text: string): ParsedApiKey | null => {
  const [, id, secret] = apiKeyForm.exec(text) ?? [];
  return id === undefined || secret === undefined ? null : { id, secret };
};

/** The bearer token of an Authorization header; null for other credentials. */
export const bearerToken = (authorization: string): string | null =>
  bearerForm.exec(authorization)?.[1] ?? null;

/** Formats the full API key that is given to its owner. */
export const writeApiKey = ({ id, secret }: ParsedApiKey): string => `spool_${id}_${secret}`;

/** A new key with a secret of 256 random bits. */
export const generateApiKey = (): ParsedApiKey => ({
  id: randomBytes(idBytes).toString('hex'),
  secret: randomBytes(secretBytes).toString('hex'),
});

/** Hashes an API key's secret or a session token for storage. A fast hash is enough, because they are random. */
export const hashSecret = (secret: string): Buffer => Buffer.from(digest('sha256', secret, 'hex'), 'hex');

/** Compares a secret with a stored hash in constant time. */
export const secretMatches = (secret: string, storedHash: Buffer): boolean =>
  timingSafeEqual(hashSecret(secret), storedHash);

/** The session cookie's name. With the `__Host-` prefix, browsers send it only to this host, over HTTPS or loopback. */
export const sessionCookieName = '__Host-spool-session';

/** The cookie that binds a sign-in at the identity provider to a browser. */
export const signInCookieName = '__Host-spool-sign-in';

const tokenForm = /^[A-Za-z0-9_-]{43}$/;
const cookieAttributes = 'Path=/; Secure; HttpOnly; SameSite=Strict';

/** Reads a token from a Cookie header. Returns null if the cookie appears twice, because that is ambiguous. */
const readToken = (name: string, header: string | undefined): string | null => {
  const tokens = (header ?? '')
    .split(';')
    .map((pair) => pair.trim())
    .filter((pair) => pair.startsWith(`${name}=`))
    .map((pair) => pair.slice(name.length + 1));
  const [token] = tokens;
  return tokens.length === 1 && token !== undefined && tokenForm.test(token) ? token : null;
};

/** The session token in a Cookie header; null when there is none, or more than one. */
export const readSessionToken = (header: string | undefined): string | null =>
  readToken(sessionCookieName, header);

/** The Set-Cookie header that begins a session. The cookie lasts until the browser is closed. */
export const sessionCookie = (token: string): string => `${sessionCookieName}=${token}; ${cookieAttributes}`;

/** The Set-Cookie header that ends a session. */
export const endedSessionCookie = (): string => `${sessionCookieName}=; Max-Age=0; ${cookieAttributes}`;

/** Reads the identity provider sign-in token from a Cookie header. Null unless there is exactly one. */
export const readSignInToken = (header: string | undefined): string | null =>
  readToken(signInCookieName, header);

/** The Set-Cookie header that binds a sign-in at the identity provider to this browser. */
export const signInCookie = (token: string, maxAgeSeconds: number): string =>
  `${signInCookieName}=${token}; Max-Age=${maxAgeSeconds}; ${cookieAttributes}`;

/** The Set-Cookie header that clears the sign-in cookie. */
export const endedSignInCookie = (): string => `${signInCookieName}=; Max-Age=0; ${cookieAttributes}`;

const passwordBytes = 18;

/** A random password of 24 characters. */
export const generatePassword = (): string => randomBytes(passwordBytes).toString('base64url');

const productName = 'spool';
/** A password may contain a username that is shorter than this, because such short names occur in many words. */
const leastNameCharacters = 3;

const readCommonPasswords = async (): Promise<ReadonlySet<string>> => {
  const { dictionary } = await import('@zxcvbn-ts/language-common');
  const passwords = dictionary['passwords-common'];
  return new Set(passwords.filter(({ length }) => length >= limits.minPasswordCharacters));
};

let commonPasswords: Promise<ReadonlySet<string>> | undefined;

/** The names that a password must not contain: the username and, if it is an email address, the part before the @. */
const namesIn = (username: string): string[] =>
  [username, username.split('@')[0] ?? ''].filter(({ length }) => length >= leastNameCharacters);

/** Returns why a password is easy to guess, or null. The checks ignore case. */
export const weaknessOf = async (password: string, username: string): Promise<string | null> => {
  const folded = password.toLowerCase();
  if (namesIn(username.toLowerCase()).some((name) => folded.includes(name)))
    return 'A password must not contain the user name: choose another one.';
  if (folded.includes(productName))
    return `A password must not contain the word "${productName}": choose another one.`;
  commonPasswords ??= readCommonPasswords();
  if ((await commonPasswords).has(folded))
    return 'This is one of the most common passwords, which are guessed first: choose another one.';
  return null;
};
