import { isIPv4, isIPv6, type Socket } from 'node:net';
import type { FastifyRequest } from 'fastify';
import ipaddr from 'ipaddr.js';

/** A proxy may add a port, and then puts an IPv6 address in brackets. */
const withPort = /^(?:\[([^\]]*)\](?::\d{1,5})?|([\d.]+):\d{1,5})$/;

/**
 * Normalises an IP address, or returns null if the text is not an address. It strips any port, brackets and zone,
 * unwraps IPv4-mapped addresses, and formats IPv6 according to RFC 5952.
 */
export const canonicalAddress = (text: string): string | null => {
  const [address = ''] = text.trim().replace(withPort, '$1$2').split('%', 1);
  if (isIPv4(address)) return address;
  return isIPv6(address) ? ipaddr.process(address).toString() : null;
};

/**
 * The key under which an address is rate limited. An IPv4 address is its own key. An IPv6 address is grouped with its
 * /64 network, because one user typically controls that whole network.
 */
export const addressGroupOf = (text: string): string => {
  const address = canonicalAddress(text) ?? text;
  if (!isIPv6(address)) return address;
  const network = ipaddr.IPv6.parse(address).toNormalizedString().split(':', 4);
  return `${network.join(':')}::/64`;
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
