/** Strings pass through the driver as hex or base64, so that the connection's charset cannot alter or reject them. */

/** Encodes a string as UTF-8, and returns the bytes in lower-case hex. */
export const hexOf = (text: string): string => new TextEncoder().encode(text).toHex();

/** Decodes UTF-8; null if the bytes are invalid. */
export const strictTextOf = (bytes: Uint8Array): string | null => {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
};

/** Decodes UTF-8, with U+FFFD in place of invalid bytes. */
export const textOf = (bytes: Uint8Array): string =>
  new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
