/** Where an installation keeps its data, and which database it uses. */
import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { usePrivateDatabase } from '../private-database/private-database.ts';
import { findSocketProblem } from '../private-database/server-socket.ts';

/**
 * @typedef {object} Installation
 * @property {string} directory the folder from which relative paths count
 * @property {NodeJS.ProcessEnv} environment with the settings of its file
 *
 * @typedef {{ environment: NodeJS.ProcessEnv, release: () => Promise<void> }} OpenInstallation
 */

/** @param {Installation} installation */
const dataDirectoryOf = ({ directory, environment }) =>
  path.resolve(directory, environment['SPOOL_DATA_DIR'] || '.data');

/** @param {Installation} installation */
export const namesDatabase = ({ environment }) =>
  Boolean(environment['DATABASE_URL'] || environment['DATABASE_URL_FILE']);

/** @param {Installation} installation */
export const hasPrivateDatabase = (installation) =>
  existsSync(path.join(dataDirectoryOf(installation), 'database', 'credentials.json'));

/**
 * @param {Installation} installation
 * @returns {Promise<string | undefined>} why the private database cannot run in its folder, and what to do
 */
export const findFolderProblem = async (installation) =>
  namesDatabase(installation)
    ? undefined
    : findSocketProblem(path.join(dataDirectoryOf(installation), 'database'));

/**
 * Starts or joins the private database, unless the settings name another.
 *
 * @param {Installation} installation
 * @param {{ report: (message: string) => void, signal: AbortSignal }} options
 * @returns {Promise<OpenInstallation>} with the environment for the programs of the service
 */
export async function openInstallation(installation, options) {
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
