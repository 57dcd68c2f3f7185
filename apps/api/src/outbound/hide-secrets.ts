/**
 * Redacts secrets without breaking JSON syntax. The inputs are UTF-8 bytes decoded as Latin-1, as the patterns expect.
 */
import { hiddenValue } from '@spool/contracts';

/** Matches a string, a number or a word such as `true` in valid JSON. The match of a key includes its colon. */
const tokens = /("[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+)(\s*:)?/g;

const textOf = (token: string): string =>
  token.startsWith('"') ? String(JSON.parse(Buffer.from(token, 'latin1').toString())) : token;

const tokenOf = (text: string): string => Buffer.from(JSON.stringify(text)).toString('latin1');

export const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

/**
 * Replaces each JSON token with the string that `replace` returns, or keeps the token if that is null. If a replaced
 * key would equal another key, a number is appended, because Spool refuses a task result with duplicate keys.
 */
const replaceTokens = (json: string, replace: (token: string, at: number) => string | null): string => {
  const keys = new Set<string>();
  for (const [, token = '', colon] of json.matchAll(tokens)) if (colon !== undefined) keys.add(textOf(token));
  const renamed = new Map<string, string>();
  let number = 1;
  const rename = (token: string, text: string): string => {
    let key = text;
    while (keys.has(key)) key = `${text} ${(number += 1)}`;
    keys.add(key);
    renamed.set(token, key);
    return key;
  };
  return json.replaceAll(tokens, (whole, token: string, colon: string | undefined, at: number) => {
    const text = replace(token, at);
    if (text === null) return whole;
    return colon === undefined ? tokenOf(text) : tokenOf(renamed.get(token) ?? rename(token, text)) + colon;
  });
};

/** Replaces what the patterns match in any text. */
export const hideInText = (text: string, patterns: readonly RegExp[]): string => {
  // U+FFFF is a placeholder that Latin-1 text cannot contain, so later patterns cannot match inside a replacement.
  const marked = patterns.reduce((rest, pattern) => rest.replace(pattern, '\uFFFF'), text);
  return marked.replaceAll(/\uFFFF+/g, hiddenValue);
};

/**
 * Hides each JSON token that overlaps a secret. This catches secrets that span several tokens, or that begin or end
 * inside an escape sequence.
 */
const hideAcrossTokens = (json: string, patterns: readonly RegExp[]): string => {
  const isSecret = new Uint8Array(json.length);
  for (const pattern of patterns)
    for (const { index, 0: match } of json.matchAll(pattern)) isSecret.fill(1, index, index + match.length);
  if (!isSecret.includes(1)) return json;
  return replaceTokens(json, ({ length }, at) =>
    isSecret.subarray(at, at + length).includes(1) ? hiddenValue : null,
  );
};

/** Hides secrets in JSON. A number that contains a secret becomes a string. Values without a secret stay as written. */
export const hideInJson = (json: string, patterns: readonly RegExp[]): string => {
  const hasPlainSecret = patterns.some((pattern) => json.search(pattern) >= 0);
  if (!hasPlainSecret && !json.includes('\\')) return json;
  const hidden = replaceTokens(json, (token) => {
    if (!hasPlainSecret && !token.includes('\\')) return null;
    const text = Buffer.from(textOf(token)).toString('latin1');
    const shown = hideInText(text, patterns);
    return shown === text ? null : Buffer.from(shown, 'latin1').toString();
  });
  return hideAcrossTokens(hidden, patterns);
};
