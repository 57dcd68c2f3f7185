import ipaddr from 'ipaddr.js';
import { isIP } from 'node:net';

/** An entry of `SPOOL_PUSH_ALLOW`: a network, or a host name that may begin with `*`. */
export type AllowedEntry =
  | { readonly kind: 'network'; readonly range: readonly [ipaddr.IPv4 | ipaddr.IPv6, number] }
  | { readonly kind: 'host'; readonly pattern: string };

const hostPattern = /^(\*|(\*\.)?([a-z0-9_-]+\.)*[a-z0-9_-]*[a-z][a-z0-9_-]*)$/;

/** Returns null if the text is neither a network nor a host pattern. */
export const parseAllowed = (text: string): AllowedEntry | null => {
  const [address = '', prefix, ...rest] = text.split('/');
  const family = isIP(address);
  if (family === 0) {
    const pattern = text.toLowerCase().replace(/\.$/, '');
    return hostPattern.test(pattern) ? { kind: 'host', pattern } : null;
  }
  const bits = family === 4 ? 32 : 128;
  if (rest.length > 0 || (prefix !== undefined && !(/^\d{1,3}$/.test(prefix) && Number(prefix) <= bits)))
    return null;
  return { kind: 'network', range: [ipaddr.parse(address), Number(prefix ?? bits)] };
};
