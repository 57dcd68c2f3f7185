/**
 * Finds the database servers for tests and benchmarks. They may run the server that `npm start` has unpacked, but they
 * unpack only into a folder of their own, because the user's data needs that server.
 */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  findServers,
  findUnpackedServer,
  serverKinds,
  unpackServer,
} from '../private-database/find-server.ts';
import { programCache } from '../system/find-program.ts';

/** @typedef {import('../private-database/find-server.ts').DatabaseServer} DatabaseServer */
/** @typedef {import('../private-database/find-server.ts').ServerKind} ServerKind */

const serverOfStart = fileURLToPath(new URL('../../.data/database/server', import.meta.url));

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
 * The named and the installed servers, at most one of each kind. It unpacks none, but a server that `useOrReplace` has
 * unpacked keeps the place of the installed one.
 *
 * @returns {DatabaseServer[]}
 */
export const findPresentServers = () =>
  findServers({ named: namedBinaries() }).map((server) =>
    namedBinaries().includes(server.binary) ? server : (findUnpackedServer(rootOf(server.kind)) ?? server),
  );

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
    const ofStart = findUnpackedServer(serverOfStart);
    const unpacked = ofStart?.kind === kind ? ofStart : await unpack(kind);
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
    // Another server would fare no better after Ctrl-C, or on a full disk.
    const mayBeConfined = isInstalled && !/\(SIG[A-Z]+\)|The disk is full/.test(String(error));
    const unpacked = mayBeConfined ? await unpackKind(server.kind) : undefined;
    if (unpacked === undefined) throw error;
    console.log(
      `${error instanceof Error ? error.message : String(error)}\nThe tests use an unpacked server instead.`,
    );
    await use(unpacked);
    return unpacked;
  }
}
