import { readFileSync } from 'node:fs';
import { BlockList, isIP } from 'node:net';
import { z } from 'zod';
import { isKeyEntry } from '../shared/keyring.js';
import { parseAllowed } from './allowed-hosts.js';

declare module 'zod' {
  interface GlobalMeta {
    /** The values that a setting may have, for the documentation. */
    range?: string;
  }
}

export const wholeNumber = (minimum: number, maximum: number, unit = '') => {
  const error = `must be a whole number from ${minimum} to ${maximum}`;
  return z
    .string()
    .regex(/^[0-9]+$/, error)
    .transform(Number)
    .pipe(z.int(error).min(minimum, error).max(maximum, error))
    .meta({ range: `${minimum} to ${maximum} ${unit}`.trim() });
};

export const oneOf = <const Choice extends string>(...choices: readonly Choice[]) =>
  z.enum(choices, `must be one of ${choices.join(', ')}`).meta({ range: choices.join(', ') });

/** A text setting. Its error describes the allowed values (`range`) and never quotes the value, which may be secret. */
export const text = (range: string, isValid: (value: string) => boolean = () => true) =>
  z.string().refine(isValid, `must be ${range}`).meta({ range });

export const optional = <Schema extends z.ZodType>(schema: Schema) => schema.nullable().default(null);

/** A comma-separated list. */
export const list = (range: string, isValid: (entry: string) => boolean) =>
  z
    .string()
    .transform((value) => value.split(',').map((entry) => entry.trim()))
    .transform((entries) => entries.filter((entry) => entry !== ''))
    .refine((entries) => entries.every(isValid), `must be ${range}`)
    .meta({ range });

export const hostList = list(
  'a comma-separated list of hosts and networks, such as *.shop.example,10.0.0.0/8',
  (entry) => parseAllowed(entry) !== null,
).meta({ range: 'hosts and networks, such as `*.shop.example,10.0.0.0/8`' });

/**
 * A setting that names a file, which is read once at the start. The value is the file's content. `parse` must throw if
 * the content is invalid.
 */
export const pemFile = (kind: string, parse: (content: string) => unknown) =>
  z
    .string()
    .transform((file, context) => {
      try {
        return readFileSync(file, 'utf8');
      } catch (error) {
        const code: unknown = Error.isError(error) ? Reflect.get(error, 'code') : error;
        context.addIssue(`must be a file that can be read (${String(code)})`);
        // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
        return z.NEVER;
      }
    })
    .refine((content) => doesNotThrow(() => parse(content)), `must be ${kind}`)
    .meta({ range: 'the path of a PEM file' });

const doesNotThrow = (work: () => unknown): boolean => {
  try {
    work();
    return true;
  } catch {
    return false;
  }
};

export const parseUrl = (value: string): URL | null => (URL.canParse(value) ? new URL(value) : null);

export const isHttpUrl = (value: string): boolean => /^https?:$/.test(parseUrl(value)?.protocol ?? '');

export const isPlainUrl = ({ search, hash, username }: URL): boolean => `${search}${hash}${username}` === '';

export const isOrigin = (value: string): boolean => {
  const url = parseUrl(value);
  return url !== null && isHttpUrl(value) && isPlainUrl(url) && url.pathname === '/';
};

const loopbackHost = /^(localhost|127(\.[0-9]{1,3}){3}|\[::1\])$/;

/** Whether nobody on the network can read a request to this address: it uses HTTPS or stays on this machine. */
export const isSecureOrigin = (value: string): boolean => {
  const url = parseUrl(value);
  return url?.protocol === 'https:' || (url?.protocol === 'http:' && loopbackHost.test(url.hostname));
};

export const isIssuer = (value: string): boolean => {
  const url = parseUrl(value);
  return url !== null && isPlainUrl(url) && isSecureOrigin(value);
};

/** Whether a text is an IP address or a network in CIDR notation. */
export const isAddressRange = (value: string): boolean => {
  const [address = '', prefix = '0', ...rest] = value.split('/');
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  return (
    isIP(address) !== 0 &&
    rest.length === 0 &&
    /^[0-9]{1,3}$/.test(prefix) &&
    doesNotThrow(() => new BlockList().addSubnet(address, Number(prefix), family))
  );
};

/** A list of encryption keys, separated by commas or whitespace, so that a file can have one key per line. */
export const encryptionKeys = z
  .string()
  .transform((value) => value.split(/[\s,]+/).filter((entry) => entry !== ''))
  .refine(
    (entries) => entries.length > 0 && entries.every(isKeyEntry),
    'must be keys of 32 bytes in base64 or hex, separated by commas; `openssl rand -base64 32` generates a key',
  )
  .meta({
    range: 'a comma-separated list; each entry is a key of 32 bytes in base64 or hex, or the word `none`',
  });
