import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { maxAddressCharacters } from './provider-sign-out.js';

const algorithm = 'aes-256-gcm';
const nonceBytes = 12;
const tagBytes = 16;

/**
 * Derives the encryption key from the session token. The database has only the token's hash, so a dump does not reveal
 * the key.
 */
const keyOf = (sessionToken: string): Buffer =>
  createHmac('sha256', sessionToken).update('id token').digest();

/** Encrypts an ID token for the row of its session. Returns null if the token is too long for a sign-out URL. */
export const sealIdToken = (idToken: string, sessionToken: string): Buffer | null => {
  if (idToken.length > maxAddressCharacters) return null;
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv(algorithm, keyOf(sessionToken), nonce);
  return Buffer.concat([nonce, cipher.update(idToken, 'utf8'), cipher.final(), cipher.getAuthTag()]);
};

/** Decrypts an ID token. Returns null if the token was tampered with or belongs to another session. */
export const openIdToken = (sealed: Buffer, sessionToken: string): string | null => {
  try {
    const decipher = createDecipheriv(algorithm, keyOf(sessionToken), sealed.subarray(0, nonceBytes), {
      authTagLength: tagBytes,
    }).setAuthTag(sealed.subarray(-tagBytes));
    return Buffer.concat([
      decipher.update(sealed.subarray(nonceBytes, -tagBytes)),
      decipher.final(),
    ]).toString();
  } catch {
    return null;
  }
};
