/** `node maintain.ts backup | check | migrate | reset-admin | restore [options]`: runs that program on the database of this folder. */
import { existsSync } from 'node:fs';
import { listenForStop } from '../system/processes.ts';
import { runProgram } from './api-process.ts';
import { hasPrivateDatabase, namesDatabase, openInstallation } from './installation.ts';

const failed = 2;

async function maintain([program = '', ...options]: string[]) {
  const installation = { directory: process.cwd(), environment: process.env };
  // A restore creates the private database, but not for a mistyped file.
  if (program === 'restore' && !existsSync(options[0] ?? ''))
    throw new Error(`There is no file ${options[0]}.`);
  if (program !== 'restore' && !namesDatabase(installation) && !hasPrivateDatabase(installation))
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
