/** The versions of MariaDB and MySQL that Spool runs on. */
export type ServerKind = 'mariadb' | 'mysql';

export interface ServerVersion {
  kind: ServerKind;
  version: string;
}

/**
 * The first release of each line whose JSON_TABLE returns what it is given. Later lines all do. The service has the
 * same list in `database/server/versions.ts`, but this one is needed before a build.
 */
export const firstFitVersions: Record<ServerKind, readonly string[]> = {
  mariadb: ['10.6.20', '10.11.10', '11.2.6', '11.4.4', '11.6.2', '11.7.1'],
  mysql: ['8.0.21'],
};

const productNames = { mariadb: 'MariaDB', mysql: 'MySQL' };

export const nameOf = ({ kind, version }: ServerVersion) => `${productNames[kind]} ${version}`;

export const compareVersions = (left: string, right: string) =>
  left.localeCompare(right, 'en', { numeric: true });

export const lineOf = (version: string) => version.split('.', 2).join('.');

export const isOfOlderLine = (version: string, other: string) =>
  compareVersions(lineOf(version), lineOf(other)) < 0;

/** @returns the nearest version that Spool runs on; undefined where it runs on this one */
export function upgradeOf({ kind, version }: ServerVersion): string | undefined {
  const nearest = firstFitVersions[kind].find((first) => !isOfOlderLine(first, version));
  return nearest !== undefined && compareVersions(version, nearest) < 0 ? nearest : undefined;
}

/** MySQL's lines with long-term support. An upgrade of the data must stop at each of them. */
const longTermLines = ['8.4', '9.7'];

/**
 * @param last the server that last ran over some data
 * @returns the newest line that opens the data; undefined where no limit is known
 */
export function newestLineAfter({ kind, version }: ServerVersion): string | undefined {
  // A version below 8.0 is a guess about data that does not say which server wrote it.
  if (kind !== 'mysql' || isOfOlderLine(version, '8.0')) return undefined;
  return longTermLines.find((line) => isOfOlderLine(version, line));
}
