import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Config } from '../config/config.js';
import { parseDatabaseUrl } from '../config/database-url.js';
import { withDeadline } from '../shared/time.js';
import {
  isListedHost,
  listsHost,
  mayBeAllowed,
  notAllowed,
  type OwnPort,
  refusalOf,
} from './address-rules.js';

/** Thrown for an address that Spool must not contact. The message names `SPOOL_PUSH_ALLOW`, and contains no secret. */
export class AddressRefused extends Error {
  override readonly name = 'AddressRefused';
}

export type Resolver = (host: string) => Promise<readonly LookupAddress[]>;

const systemResolver: Resolver = (host) => lookup(host, { all: true });

/** The time limit for DNS behind a proxy, where the resolver may never respond for outside names. */
const resolveBehindProxyMs = 1_000;

/** The host of a URL, without the brackets of an IPv6 address. */
export const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, '$1');

export const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'https:' ? 443 : 80));

const refusalIn = (check: Promise<unknown>): Promise<string | null> =>
  check.then(
    () => null,
    (error: unknown) => (error instanceof AddressRefused ? error.message : null),
  );

/**
 * Decides which IP addresses pushes and alerts may reach. Callers must connect only to addresses that the guard
 * returns.
 */
export class AddressGuard {
  /**
   * The DNS lookups in progress, by host. Concurrent calls for a host share one lookup, because each hanging lookup
   * blocks one of the few threads in Node's thread pool.
   */
  private readonly resolving = new Map<string, Promise<readonly LookupAddress[]>>();

  /** `ownPort` returns the port that this replica listens on. */
  constructor(
    private readonly config: Pick<Config, 'pushAllow' | 'pushProxy' | 'pushNoProxy' | 'databaseUrl'>,
    private readonly ownPort: () => number,
    private readonly resolver: Resolver = systemResolver,
  ) {}

  /** Returns a host's allowed addresses. Throws {@link AddressRefused} if there are none, and passes on DNS errors. */
  async addressesOf(host: string, port: number): Promise<LookupAddress[]> {
    if (!mayBeAllowed({ allowed: this.config.pushAllow }, host)) throw new AddressRefused(notAllowed(host));
    const found = await this.resolve(host);
    const refusals = await this.refusalsOf(host, port, found);
    const addresses = found.filter((_, place) => refusals[place] === null);
    if (addresses.length === 0) throw new AddressRefused(refusals[0] ?? notAllowed(host));
    return addresses;
  }

  /** The proxy for HTTP requests to a host; null for a direct connection. */
  proxyFor(host: string): URL | null {
    const { pushProxy, pushNoProxy } = this.config;
    return pushProxy === null || listsHost(pushNoProxy, host) ? null : new URL(pushProxy);
  }

  /**
   * Checks a host that is reached through the proxy. The proxy may pick any address of the host, so all addresses must
   * be allowed. If Spool cannot resolve the host itself, `SPOOL_PUSH_ALLOW` must list the host by name. Throws {@link
   * AddressRefused}.
   */
  async checkForProxy(host: string, port: number): Promise<void> {
    const rules = { allowed: this.config.pushAllow };
    if (!mayBeAllowed(rules, host)) throw new AddressRefused(notAllowed(host));
    const found = await withDeadline(this.resolve(host), resolveBehindProxyMs).catch(() => []);
    if (found.length === 0 && !isListedHost(rules, host)) throw new AddressRefused(notAllowed(host));
    const refusal = (await this.refusalsOf(host, port, found)).find((one) => one !== null);
    if (refusal !== undefined) throw new AddressRefused(refusal);
  }

  /** Why a host is refused. Null if the host is allowed or cannot be resolved. No connection to the host is opened. */
  refusalOf(host: string, port: number): Promise<string | null> {
    return refusalIn(this.addressesOf(host, port));
  }

  /** Like `refusalOf`, for an HTTP URL, which may go through the proxy. */
  refusalOfUrl(url: URL): Promise<string | null> {
    const [host, port] = [hostOf(url), portOf(url)];
    return this.proxyFor(host) === null
      ? this.refusalOf(host, port)
      : refusalIn(this.checkForProxy(host, port));
  }

  /** The addresses of a host, whether they are allowed or not. */
  resolve(host: string): Promise<readonly LookupAddress[]> {
    const family = isIP(host);
    if (family !== 0) return Promise.resolve([{ address: host, family }]);
    const resolving =
      this.resolving.get(host) ?? this.resolver(host).finally(() => this.resolving.delete(host));
    this.resolving.set(host, resolving);
    return resolving;
  }

  private async refusalsOf(
    host: string,
    port: number,
    found: readonly LookupAddress[],
  ): Promise<(string | null)[]> {
    const localAddresses = Object.values(networkInterfaces()).flatMap((ofInterface = []) =>
      ofInterface.map(({ address }) => address),
    );
    const rules = { allowed: this.config.pushAllow, localAddresses, ownPorts: await this.ownPortsAt(port) };
    return found.map(({ address }) => refusalOf(rules, { host, address, port }));
  }

  private async ownPortsAt(port: number): Promise<OwnPort[]> {
    const own = { what: 'Spool itself', port: this.ownPort(), addresses: ['127.0.0.1'] };
    const database = parseDatabaseUrl(this.config.databaseUrl);
    if (port !== database.port) return [own];
    const addresses = (await this.resolve(database.host)).map(({ address }) => address);
    return [own, { what: 'the database of Spool', port, addresses }];
  }
}
