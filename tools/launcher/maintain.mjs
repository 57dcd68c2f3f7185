/** `node maintain.mjs check | migrate | reset-admin [options]`: runs that program on the database of this folder. */
import { listenForStop } from '../processes.mjs';
import { runProgram } from './api-process.mjs';
import { hasPrivateDatabase, namesDatabase, openInstallation } from './installation.mjs';

const failed = 2;

/** @param {string[]} command */
async function maintain([program = '', ...options]) {
  const installation = { directory: process.cwd(), environment: process.env };
  if (!namesDatabase(installation) && !hasPrivateDatabase(installation))
    throw new Error(
      'This folder has no private database. Set DATABASE_URL, or go to the folder where Spool was started.',
    );
  const { signal } = listenForStop();
  const { environment, release } = await openInstallation(installation, { report: () => {}, signal });
  try {
    return await runProgram(program, options, { environment, signal });
  } finally {
    await release();
  }
}

process.exitCode = await maintain(process.argv.slice(2)).catch((error) => {
  console.error(error instanceof Error ? error.message : String(error));
  return failed;
});
