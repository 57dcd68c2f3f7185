/** The products and versions that Spool runs on, and the messages with which it refuses others. */
import { UnsuitableServer } from '../database-error.js';
import { kindOfVersion, type ServerKind } from './kinds.js';

/** The version that a server reports. */
export interface ServerIdentity {
  /** `VERSION()`. */
  readonly version: string;
  /**
   * `@@version` and `@@version_comment`. `VERSION()` alone can hide the product: Vitess may pass it on to the MySQL
   * behind it, and TiDB lets its operator change it.
   */
  readonly details: string;
}

/** The first version of each release series in which JSON_TABLE works correctly. All later series work too. */
const firstFitVersions: Readonly<Record<ServerKind, readonly string[]>> = {
  // Earlier versions do not unescape JSON strings (MDEV-27412).
  mariadb: ['10.6.20', '10.11.10', '11.2.6', '11.4.4', '11.6.2', '11.7.1'],
  // Earlier versions turn a JSON null into the text "null".
  mysql: ['8.0.21'],
  oceanbase: [],
};

const productNames = { mariadb: 'MariaDB', mysql: 'MySQL', oceanbase: 'OceanBase' } as const;

const fitServers = 'Use MySQL from 8.0.21, MariaDB from 10.6.20, 10.11.10 or 11.4.4, or OceanBase';

const unfitProducts = [
  { name: 'TiDB', pattern: /tidb/i, fault: 'has no JSON_TABLE, and takes no lock with SKIP LOCKED' },
  { name: 'Vitess', pattern: /vitess|planetscale/i, fault: 'does not run JSON_TABLE' },
] as const;

const compareVersions = (left: string, right: string): number =>
  left.localeCompare(right, 'en', { numeric: true });

const lineOf = (version: string): string => version.split('.', 2).join('.');

/**
 * Extracts the version number. OceanBase's text begins with the MySQL version that it imitates, and a proxy in front of
 * MariaDB may put 5.5.5 first.
 */
const numberOf = (version: string): string =>
  /\d+(\.\d+)+/.exec(version.replace(/^.*oceanbase|^5\.5\.5-/i, ''))?.[0] ?? version;

/** The nearest supported version to upgrade to, or null if the server's version is supported. */
const upgradeOf = ({ version }: ServerIdentity): string | null => {
  const number = numberOf(version);
  const nearest = firstFitVersions[kindOfVersion(version)].find(
    (first) => compareVersions(lineOf(first), lineOf(number)) >= 0,
  );
  return nearest !== undefined && compareVersions(number, nearest) < 0 ? nearest : null;
};

/** The error for a server that failed a probe. `fault` continues a sentence that begins with the server's name. */
export const refusalOf = (identity: ServerIdentity, fault: string): UnsuitableServer => {
  const product = productNames[kindOfVersion(identity.version)];
  const upgrade = upgradeOf(identity);
  const advice =
    upgrade === null
      ? `${fitServers}, behind no proxy that changes statements or spreads connections over nodes`
      : `Install ${product} ${upgrade} or newer`;
  return new UnsuitableServer(`${product} ${numberOf(identity.version)} ${fault}. ${advice}`);
};

/** Throws {@link UnsuitableServer} for a product that speaks MySQL's protocol and cannot run Spool. */
export const requireFitProduct = ({ version, details }: ServerIdentity): void => {
  const product = unfitProducts.find(({ pattern }) => pattern.test(`${version} ${details}`));
  if (product !== undefined)
    throw new UnsuitableServer(`${product.name} (${version}) ${product.fault}. ${fitServers}`);
};

/** Throws {@link UnsuitableServer} for a version that is known to fail the probes. */
export const requireFitVersion = (identity: ServerIdentity): void => {
  if (upgradeOf(identity) !== null) throw refusalOf(identity, 'is too old');
};
