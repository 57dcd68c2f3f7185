import { isIPv4, isIPv6, type Socket } from 'node:net';
import type { FastifyRequest } from 'fastify';

const mappedIpv4 = /^::ffff:(?:0:)?([0-9.]+)$/i;
const mappedIpv4Groups = /^\[::ffff:([0-9a-f]{1,4}):([0-9a-f]{1,4})\]$/;
const bracketed = /^\[([^\]]*)\](?::[0-9]{1,5})?$/;
const ipv4WithPort = /^([0-9.]+):[0-9]{1,5}$/;
/** The maximum length of a text to parse as an IP address. Any real address is shorter, even with a zone and a port. */
const longestAddress = 100;

const ipv4OfGroups = (high: string, low: string): string =>
  [high, low]
    .map((group) => Number.parseInt(group, 16))
    .flatMap((group) => [group >> 8, group & 0xff])
    .join('.');

/**
 * Normalises an IP address, or returns null if the text is not an address. It strips any port, brackets and zone,
 * unwraps IPv4-mapped addresses, and formats IPv6 according to RFC 5952.
 */
export const canonicalAddress = (text: string): string | null => {
  if (isIPv4(text)) return text;
  const trimmed = text.trim();
  if (trimmed.length > longestAddress) return null;
  const [, inBrackets] = bracketed.exec(trimmed) ?? [];
  const [, beforePort] = ipv4WithPort.exec(trimmed) ?? [];
  const [address = ''] = (inBrackets ?? beforePort ?? trimmed).split('%', 1);
  if (isIPv4(address)) return address;
  const [, mapped] = mappedIpv4.exec(address) ?? [];
  if (mapped !== undefined && isIPv4(mapped)) return mapped;
  if (!isIPv6(address)) return null;
  const { hostname } = new URL(`http://[${address}]`);
  const [, high, low] = mappedIpv4Groups.exec(hostname) ?? [];
  return high !== undefined && low !== undefined ? ipv4OfGroups(high, low) : hostname.slice(1, -1);
};

const networkGroups = 4;
const allGroups = 8;

/**
 * The key under which an address is rate limited. An IPv4 address is its own key. An IPv6 address is grouped with its
 * /64 network, because one user typically controls that whole network.
 */
export const addressGroupOf = (text: string): string => {
  if (!text.includes(':')) return text;
  const address = canonicalAddress(text) ?? text;
  if (!isIPv6(address)) return address;
  const [before = '', after] = address.split('::');
  const first = before.split(':').filter((group) => group !== '');
  const last = (after ?? '').split(':').filter((group) => group !== '');
  const zeros = Array.from({ length: allGroups - first.length - last.length }, () => '0');
  return `${[...first, ...zeros, ...last].slice(0, networkGroups).join(':')}::/64`;
};

const forwardedFor = /(?:^|;)\s*for\s*=\s*(?:"([^"]*)"|([^\s;]*))/i;

/** The addresses in a `Forwarded` header (RFC 7239), in its order. */
const addressesOfForwarded = (header: string): string[] =>
  header.split(',').map((element) => {
    const [, quoted, plain] = forwardedFor.exec(element.trim()) ?? [];
    return quoted ?? plain ?? '';
  });

/**
 * Returns the end of a list of forwarded addresses, after its last invalid entry. Each proxy appends to the list, so
 * nothing before an invalid entry can be trusted.
 */
const believable = (texts: readonly string[]): string[] => {
  const addresses: string[] = [];
  for (const text of texts.toReversed()) {
    const address = canonicalAddress(text);
    if (address === null) break;
    addresses.unshift(address);
  }
  return addresses;
};

/**
 * Normalises the forwarded addresses before Fastify checks them against the trusted proxies. The `Forwarded` header is
 * used only if `X-Forwarded-For` is absent.
 */
const normaliseForwarded = ({ headers }: FastifyRequest['raw']): void => {
  const forwarded = headers['x-forwarded-for'];
  const texts =
    forwarded === undefined ? addressesOfForwarded(headers.forwarded ?? '') : String(forwarded).split(',');
  const addresses = believable(texts);
  if (addresses.length > 0) headers['x-forwarded-for'] = addresses.join(', ');
  else delete headers['x-forwarded-for'];
};

const addressesOfSockets = new WeakMap<Socket, string>();

/** The canonical address of a request's client: the socket's, or the one that trusted proxies report. */
export const clientAddressOf = (request: FastifyRequest): string => {
  const { raw } = request;
  // Do not cache a forwarded address, because a proxy sends many clients' requests over one connection.
  if (raw.headers['x-forwarded-for'] !== undefined || raw.headers.forwarded !== undefined) {
    normaliseForwarded(raw);
    return canonicalAddress(request.ip) ?? 'unknown';
  }
  const known = addressesOfSockets.get(raw.socket);
  if (known !== undefined) return known;
  const address = canonicalAddress(request.ip) ?? 'unknown';
  addressesOfSockets.set(raw.socket, address);
  return address;
};
