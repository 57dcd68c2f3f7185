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
  type DatabaseServer,
} from '../private-database/find-server.ts';
import type { ServerKind } from '../private-database/server-versions.ts';
import { programCache } from '../system/find-program.ts';

const serverOfStart = fileURLToPath(new URL('../../.data/database/server', import.meta.url));

const namedBinaries = () => [process.env['SPOOL_TEST_MYSQLD'], process.env['SPOOL_MYSQLD']];

const rootOf = (kind: ServerKind) => path.join(programCache, `server-${kind}`);

const unpack = (kind: ServerKind) => unpackServer(rootOf(kind), { kinds: [kind] });

/** @returns the kinds of server without which a run must fail */
export const readRequiredKinds = (): string[] =>
  [process.env['SPOOL_TEST_REQUIRED_SERVERS'], process.env['SPOOL_TEST_INTEGRATION_SERVER']]
    .flatMap((names) => names?.split(',') ?? [])
    .filter((name) => name !== '');

/**
 * The named and the installed servers, at most one of each kind. It unpacks none, but a server that `useOrReplace` has
 * unpacked keeps the place of the installed one.
 */
export const findPresentServers = (): DatabaseServer[] =>
  findServers({ named: namedBinaries() }).map((server) =>
    namedBinaries().includes(server.binary) ? server : (findUnpackedServer(rootOf(server.kind)) ?? server),
  );

/**
 * The present servers. On Debian and Ubuntu, this unpacks a required kind that is missing, and one server if there is none.
 *
 * @returns MariaDB first
 */
export async function findTestServers(): Promise<DatabaseServer[]> {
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
 * @returns the server that has worked
 */
export async function useOrReplace(
  server: DatabaseServer,
  use: (server: DatabaseServer) => Promise<void>,
  unpackKind: typeof unpack = unpack,
): Promise<DatabaseServer> {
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
