/** Removes a request's secrets from its response, because redirects, error pages and debug output often echo them. */
import { unescape } from 'node:querystring';
import { tokensOfPath } from '@spool/contracts';
import { hideInJson, hideInText, isJson } from './hide-secrets.js';

/**
 * The minimum length of a secret to hide, in an error response and in a task's result. Shorter secrets would match by
 * accident and garble the text. The minimum is higher for results, where a false match would corrupt data.
 */
const minLength = { error: 4, result: 8 } as const;
type Use = keyof typeof minLength;
/** A long secret is matched in parts, which keeps each pattern small. */
const partLength = 200;

/** The user and password of a `Basic …` header. An endpoint decodes the header, so it can repeat them in clear text. */
const basicCredentialsOf = (value: string): string[] => {
  const [, encoded = ''] = /^basic +(\S+)$/i.exec(value) ?? [];
  const text = Buffer.from(encoded, 'base64').toString();
  const colon = text.indexOf(':');
  return colon < 0 ? [] : [text, text.slice(0, colon), text.slice(colon + 1)];
};

/** Collects the strings to hide in a response: the credentials and query of the URL, and header values. */
export const secretsOf = (url: URL, headers: Readonly<Record<string, string>>): string[] => {
  const [user, password] = [unescape(url.username), unescape(url.password)];
  const credentials = user + password === '' ? [] : [`${user}:${password}`, user, password];
  const query = url.search.slice(1);
  const pairs = query.split('&');
  const values = Object.values(headers);
  return [
    ...credentials,
    ...credentials.slice(0, 1).map((text) => Buffer.from(text).toString('base64')),
    ...[query, ...pairs, ...pairs.map((pair) => pair.replace(/^.*?=/, ''))].map((text) => unescape(text)),
    ...values,
    ...values.flatMap(basicCredentialsOf),
    // The token of `Bearer token`, and the values of cookies.
    ...values.flatMap((value) =>
      value.split(/\s*;\s*/).map((part) => part.replace(/^[\w-]+(?: +|=(?!=|$))/, '')),
    ),
  ];
};

/** The strings to hide only in an error. Such a token may be the id of a record, which a result must keep. */
export const pathSecretsOf = (url: URL): string[] =>
  tokensOfPath(url.pathname).map((token) => unescape(token));

/**
 * Builds a regular expression that matches a character, either plain or escaped as in URLs, HTML and JSON. The text to
 * search must be UTF-8 bytes decoded as Latin-1.
 */
const patternOf = (character: string): string => {
  if (/[a-z0-9]/i.test(character)) return character;
  const bytes = Buffer.from(character).toString('hex').match(/../g) ?? [];
  const code = character.codePointAt(0) ?? 0;
  const raw = bytes.map((byte) => `\\x${byte}`).join('');
  const units = Buffer.from(character, 'utf16le').swap16().toString('hex');
  const forms = [
    bytes.map((byte) => `%(?:25)?${byte}`).join(''),
    `&#(?:0*${code}|x0*${code.toString(16)});`,
    units.replaceAll(/.{4}/g, String.raw`\\u$&`),
    ...('&<>"\''.includes(character) ? ['&(?:amp|lt|gt|quot|apos);'] : []),
    ...('/"\\'.includes(character) ? [`\\\\${raw}`] : []),
    ...(' +'.includes(character) ? ['[ +]', '%20'] : [raw]),
  ];
  return `(?:${forms.join('|')})`;
};

const partsOf = (secret: string): string[] => {
  const characters = Array.from(secret);
  const count = Math.ceil(characters.length / partLength);
  const length = Math.ceil(characters.length / count);
  return Array.from({ length: count }, (_, part) =>
    characters.slice(part * length, (part + 1) * length).join(''),
  );
};

/** Returns the longest secret first, because one secret can contain another. */
const patternsOf = (secrets: readonly string[], use: Use): RegExp[] =>
  [...new Set(secrets.flatMap(partsOf))]
    .filter(({ length }) => length >= minLength[use])
    .sort((left, right) => right.length - left.length)
    .map((part) => new RegExp(Array.from(part, patternOf).join(''), 'gi'));

export class EchoedSecrets {
  private readonly patterns: Readonly<Record<Use, readonly RegExp[]>>;

  constructor(secrets: readonly string[], onlyInErrors: readonly string[] = []) {
    this.patterns = {
      error: patternsOf([...secrets, ...onlyInErrors], 'error'),
      result: patternsOf(secrets, 'result'),
    };
  }

  removeFrom(body: Buffer, use: Use): Buffer {
    const patterns = this.patterns[use];
    if (patterns.length === 0 || body.length === 0) return body;
    const text = body.toString('latin1');
    const hide = use === 'result' && isJson(text) ? hideInJson : hideInText;
    return Buffer.from(hide(text, patterns), 'latin1');
  }
}
