/** Starts the keys that the libraries generate. Such a key is never used again, so its window does not matter. */
export const generatedKeyPrefix = 'outbox-';

/**
 * A dedup key with a UUID of version 7. It begins with the time, so Spool writes new keys to a few pages of its index.
 * The 74 random bits keep it unique, whatever the clock does.
 */
export const generateKey = (nowMs: number): string => {
  const time = Math.floor(nowMs).toString(16).padStart(12, '0');
  const afterVersion = globalThis.crypto.randomUUID().slice(15);
  return `${generatedKeyPrefix}${time.slice(0, 8)}-${time.slice(8)}-7${afterVersion}`;
};
