/**
 * Finds the database servers for tests and benchmarks. They unpack into a folder of their own, and never into `.data`,
 * whose server the user's data needs.
 */
import path from 'node:path';
import {
  findServers,
  findUnpackedServer,
  serverKinds,
  unpackServer,
} from '../private-database/find-server.mjs';
import { programCache } from '../system/find-program.mjs';

/** @typedef {import('../private-database/find-server.mjs').DatabaseServer} DatabaseServer */
/** @typedef {import('../private-database/find-server.mjs').ServerKind} ServerKind */

const namedBinaries = () => [process.env['SPOOL_TEST_MYSQLD'], process.env['SPOOL_MYSQLD']];

/** @param {ServerKind} kind */
const rootOf = (kind) => path.join(programCache, `server-${kind}`);

/** @param {ServerKind} kind */
const unpack = (kind) => unpackServer(rootOf(kind), { kinds: [kind] });

/** @returns {string[]} the kinds of server without which a run must fail */
export const readRequiredKinds = () =>
  [process.env['SPOOL_TEST_REQUIRED_SERVERS'], process.env['SPOOL_TEST_INTEGRATION_SERVER']]
    .flatMap((names) => names?.split(',') ?? [])
    .filter((name) => name !== '');

/**
 * At most one server of each kind, without unpacking any. A named server comes first. An unpacked server comes before an
 * installed one, because it may have been unpacked in place of that server.
 *
 * @returns {DatabaseServer[]} MariaDB first
 */
export function findPresentServers() {
  const named = namedBinaries();
  const found = findServers({ named });
  return serverKinds.flatMap((kind) => {
    const server = found.find((candidate) => candidate.kind === kind);
    if (server !== undefined && named.includes(server.binary)) return server;
    return findUnpackedServer(rootOf(kind)) ?? server ?? [];
  });
}

/**
 * The present servers. On Debian and Ubuntu, this unpacks a required kind that is missing, and one server if there is none.
 *
 * @returns {Promise<DatabaseServer[]>} MariaDB first
 */
export async function findTestServers() {
  const servers = findPresentServers();
  const required = readRequiredKinds();
  for (const kind of serverKinds) {
    const isWanted = servers.length === 0 || required.includes(kind);
    if (!isWanted || servers.some((server) => server.kind === kind)) continue;
    const unpacked = await unpack(kind);
    if (unpacked !== undefined) servers.push(unpacked);
  }
  return servers.sort((left, right) => left.kind.localeCompare(right.kind));
}

/**
 * Runs the first use of a server. If an installed server fails it, an unpacked server takes its place, also in later
 * runs. On Ubuntu, AppArmor confines the installed `mysqld` by its path, and denies it `/dev/shm` and the home folder.
 *
 * @param {DatabaseServer} server
 * @param {(server: DatabaseServer) => Promise<void>} use
 * @param {typeof unpack} [unpackKind]
 * @returns {Promise<DatabaseServer>} the server that has worked
 */
export async function useOrReplace(server, use, unpackKind = unpack) {
  try {
    await use(server);
    return server;
  } catch (error) {
    const isInstalled = server.baseDirectory === undefined && !namedBinaries().includes(server.binary);
    const unpacked = isInstalled ? await unpackKind(server.kind) : undefined;
    if (unpacked === undefined) throw error;
    console.log(
      `${error instanceof Error ? error.message : String(error)}\nThe tests use an unpacked server instead.`,
    );
    await use(unpacked);
    return unpacked;
  }
}
