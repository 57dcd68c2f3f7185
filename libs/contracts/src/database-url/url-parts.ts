/** The parts of `scheme+driver://user:password@address/path?query`, with their `%` escapes. */
interface UrlParts {
  /** In lower case. */
  readonly scheme: string;
  readonly driver: string;
  readonly user: string;
  readonly password: string;
  /** The host and the port, for {@link splitAddress}. */
  readonly address: string;
  /** Null if no `/` follows the address. */
  readonly path: string | null;
  readonly query: string;
}

interface AddressParts {
  /** Without the brackets of an IPv6 address. A URL for a socket may have an empty host. */
  readonly host: string;
  readonly isBracketed: boolean;
  /** Null if the address has no port, and NaN if the port has other characters than digits. */
  readonly port: number | null;
}

/** Splits a text at the first occurrence of a character. */
export const splitAt = (text: string, separator: string): [before: string, after: string | null] => {
  const place = text.indexOf(separator);
  return place < 0 ? [text, null] : [text.slice(0, place), text.slice(place + 1)];
};

/**
 * Splits a URL by hand, because `URL` refuses an empty host, and cuts OceanBase's user `name@tenant#cluster` at `#`.
 * Returns null if the text does not begin with a scheme.
 */
export const splitDatabaseUrl = (text: string): UrlParts | null => {
  const [, scheme, driver = '', rest = ''] = /^(\w+)(?:\+(\w+))?:\/\/(.*)$/s.exec(text) ?? [];
  if (scheme === undefined) return null;
  const [location, query] = splitAt(rest, '?');
  const [authority, path] = splitAt(location, '/');
  const at = authority.lastIndexOf('@');
  const [user, password] = splitAt(authority.slice(0, Math.max(at, 0)), ':');
  return {
    scheme: scheme.toLowerCase(),
    driver,
    user,
    password: password ?? '',
    address: authority.slice(at + 1),
    path,
    query: query ?? '',
  };
};

/** Splits `host:port` or `[host]:port`. Returns null for any other form. */
export const splitAddress = (address: string): AddressParts | null => {
  const match = /^(?:\[(.+)\]|([^ :#<>[\]]*))(?::([^:]*))?$/.exec(address);
  if (match === null) return null;
  const [, bracketed, name = '', digits = ''] = match;
  const port = /^\d+$/.test(digits) ? Number(digits) : Number.NaN;
  return { host: bracketed ?? name, isBracketed: bracketed !== undefined, port: digits === '' ? null : port };
};

export const isPort = (port: number): boolean => Number.isInteger(port) && port >= 1 && port <= 65_535;

/** Returns null if the text has an invalid `%` escape. */
export const decodeEscapes = (text: string): string | null => {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
};
