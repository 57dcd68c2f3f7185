/** Where an installation keeps its data, and which database it uses. */
import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { usePrivateDatabase } from '../private-database/private-database.ts';
import { findSocketProblem } from '../private-database/server-socket.ts';

export interface Installation {
  /** The folder from which relative paths count. */
  directory: string;
  /** With the settings of its file. */
  environment: NodeJS.ProcessEnv;
}

interface OpenInstallation {
  environment: NodeJS.ProcessEnv;
  release: () => Promise<void>;
}

const dataDirectoryOf = ({ directory, environment }: Installation) =>
  path.resolve(directory, environment['SPOOL_DATA_DIR'] || '.data');

export const namesDatabase = ({ environment }: Installation) =>
  Boolean(environment['DATABASE_URL'] || environment['DATABASE_URL_FILE']);

export const hasPrivateDatabase = (installation: Installation) =>
  existsSync(path.join(dataDirectoryOf(installation), 'database', 'credentials.json'));

/** @returns why the private database cannot run in its folder, and what to do */
export const findFolderProblem = async (installation: Installation): Promise<string | undefined> =>
  namesDatabase(installation)
    ? undefined
    : findSocketProblem(path.join(dataDirectoryOf(installation), 'database'));

/**
 * Starts or joins the private database, unless the settings name another.
 *
 * @returns with the environment for the programs of the service
 */
export async function openInstallation(
  installation: Installation,
  options: { report: (message: string) => void; signal: AbortSignal },
): Promise<OpenInstallation> {
  const dataDirectory = dataDirectoryOf(installation);
  const environment = { ...installation.environment, SPOOL_DATA_DIR: dataDirectory };
  if (namesDatabase(installation)) return { environment, release: async () => {} };
  // The folder has passwords, and may lie in the repository of an application.
  try {
    if (mkdirSync(dataDirectory, { recursive: true, mode: 0o700 }) !== undefined)
      writeFileSync(path.join(dataDirectory, '.gitignore'), '*\n');
    accessSync(dataDirectory, constants.W_OK);
  } catch (cause) {
    throw new Error(
      `Spool cannot write to its data folder; set SPOOL_DATA_DIR to use another folder. ${String(cause)}`,
      {
        cause,
      },
    );
  }
  const { url, release } = await usePrivateDatabase(dataDirectory, options);
  // The private database has no standby, so no failover can move it.
  const withoutFailovers = {
    SPOOL_RAISE_IDS: 'off',
    SPOOL_PRIMARY_CHECK_MS: '0',
    SPOOL_DATABASE_IS_PRIVATE: 'on',
  };
  const defaults = { SPOOL_PUSH_ALLOW: '127.0.0.0/8,::1', ...withoutFailovers };
  return { environment: { ...defaults, ...environment, DATABASE_URL: url }, release };
}
