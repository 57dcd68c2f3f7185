import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';

const nonceBytes = 12;
const tagBytes = 16;

const seal = (key: Buffer, scope: string, plain: string, nonce: Buffer): Buffer => {
  const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(Buffer.from(scope));
  const sealed = Buffer.concat([cipher.update(plain, 'utf8'), cipher.final()]);
  return Buffer.concat([nonce, sealed, cipher.getAuthTag()]);
};

/**
 * Encrypts a text with a 32-byte key, and binds it to a scope. The output is deterministic, because the nonce is
 * derived from the scope and the text.
 */
export const encrypt = (key: Buffer, scope: string, plain: string): Buffer => {
  const nonce = createHmac('sha256', key)
    .update(JSON.stringify([scope, plain]))
    .digest()
    .subarray(0, nonceBytes);
  return seal(key, scope, plain, nonce);
};

/** Like {@link encrypt}, but with a random nonce, which is faster. */
export const encryptRandomly = (key: Buffer, scope: string, plain: string): Buffer =>
  seal(key, scope, plain, randomBytes(nonceBytes));

/** Decrypts bytes. Returns null if the key or scope is wrong, or if the bytes were modified. */
export const decrypt = (key: Buffer, scope: string, bytes: Buffer): string | null => {
  if (bytes.length <= nonceBytes + tagBytes) return null;
  const nonce = bytes.subarray(0, nonceBytes);
  const decipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: tagBytes })
    .setAAD(Buffer.from(scope))
    .setAuthTag(bytes.subarray(-tagBytes));
  try {
    return Buffer.concat([decipher.update(bytes.subarray(nonceBytes, -tagBytes)), decipher.final()]).toString(
      'utf8',
    );
  } catch {
    return null;
  }
};
