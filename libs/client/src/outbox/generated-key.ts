/**
 * Generates the identity of a row, with a UUID of version 7. The UUID begins with the time, so new keys touch only a few pages of
 * Spool's index. Its 74 random bits keep it unique, whatever the clock does.
 */
export const generateKey = (nowMs: number): string => {
  const time = Math.floor(nowMs).toString(16).padStart(12, '0');
  const afterVersion = globalThis.crypto.randomUUID().slice(15);
  return `outbox-${time.slice(0, 8)}-${time.slice(8)}-7${afterVersion}`;
};
