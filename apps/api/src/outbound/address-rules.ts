import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import type { AllowedEntry } from '../config/allowed-hosts.js';

type Address = ipaddr.IPv4 | ipaddr.IPv6;

/**
 * A port of Spool or its database, which requests must never reach. If one of `addresses` is local, the port is
 * protected on all addresses of this machine.
 */
export interface OwnPort {
  readonly what: string;
  readonly port: number;
  readonly addresses: readonly string[];
}

/** What decides whether a connection may be opened. */
export interface AddressRules {
  readonly allowed: readonly AllowedEntry[];
  readonly ownPorts: readonly OwnPort[];
  /** The addresses of this machine's interfaces. */
  readonly localAddresses: readonly string[];
}

/** Where a connection would go: the host of the URL, and one of its addresses. */
export interface Destination {
  readonly host: string;
  readonly address: string;
  readonly port: number;
}

const neverRanges: ReadonlySet<string> = new Set(['linkLocal', 'unspecified', 'multicast', 'broadcast']);
/** Cloud metadata addresses that are outside the link-local ranges. */
const metadataAddresses: ReadonlySet<string> = new Set([
  '100.100.100.200',
  '168.63.129.16',
  'fd00:ec2::254',
  'fd20:ce::254',
]);
const translatedRange = ipaddr.parseCIDR('64:ff9b::/96');
const compatibleRange = ipaddr.parseCIDR('::/96');

/** Unwraps an IPv4 address that is embedded in an IPv6 address, because a connection would reach the IPv4 address. */
const unmapped = (text: string): Address => {
  const address = ipaddr.process(text.replace(/%.*/, ''));
  if (address.kind() === 'ipv4' || address.range() === 'loopback') return address;
  const carries = address.match(translatedRange) || address.match(compatibleRange);
  return carries ? ipaddr.fromByteArray(address.toByteArray().slice(-4)) : address;
};

const matchesHost = (pattern: string, host: string): boolean =>
  pattern.startsWith('*') ? host.endsWith(pattern.slice(1)) : host === pattern;

export const isListedHost = ({ allowed }: Pick<AddressRules, 'allowed'>, host: string): boolean =>
  allowed.some((entry) => entry.kind === 'host' && matchesHost(entry.pattern, host.replace(/\.$/, '')));

/** Whether any address of a host could be allowed. If not, the host is refused without a DNS lookup. */
export const mayBeAllowed = (rules: Pick<AddressRules, 'allowed'>, host: string): boolean =>
  isListedHost(rules, host) || rules.allowed.some(({ kind }) => kind === 'network');

const isInNetworks = (entries: readonly AllowedEntry[], address: Address): boolean =>
  entries.some(
    (entry) =>
      entry.kind === 'network' && entry.range[0].kind() === address.kind() && address.match(...entry.range),
  );

/** Whether a list contains a host, by name or by IP address. It does no DNS lookup. */
export const listsHost = (entries: readonly AllowedEntry[], host: string): boolean =>
  isListedHost({ allowed: entries }, host) || (isIP(host) !== 0 && isInNetworks(entries, unmapped(host)));

const isOwnPort = (own: OwnPort, address: Address, localAddresses: readonly string[]): boolean => {
  const locals = new Set(localAddresses.map((text) => unmapped(text).toString()));
  const isLocal = (one: Address): boolean => one.range() === 'loopback' || locals.has(one.toString());
  return own.addresses
    .map(unmapped)
    .some((other) => other.toString() === address.toString() || (isLocal(other) && isLocal(address)));
};

export const notAllowed = (host: string): string =>
  `${host} is not in SPOOL_PUSH_ALLOW: add its name or its network to that setting of every replica.`;

/** Returns why a destination is refused, or null if it is allowed. */
export const refusalOf = (rules: AddressRules, { host, address: text, port }: Destination): string | null => {
  const address = unmapped(text);
  const named = host === text ? host : `${host} (${address.toString()})`;
  const never = `${named} is never reached, whatever SPOOL_PUSH_ALLOW says`;
  if (neverRanges.has(address.range()) || metadataAddresses.has(address.toString()))
    return `${never}: it is a link-local or special address.`;
  const own = rules.ownPorts.find(
    (one) => one.port === port && isOwnPort(one, address, rules.localAddresses),
  );
  if (own !== undefined) return `Port ${port} of ${never}: it is ${own.what}.`;
  if (isInNetworks(rules.allowed, address)) return null;
  if (!isListedHost(rules, host)) return notAllowed(named);
  return address.range() === 'unicast'
    ? null
    : `${named} is not a public address. A name in SPOOL_PUSH_ALLOW allows only public addresses: add the network of this address to that setting.`;
};
