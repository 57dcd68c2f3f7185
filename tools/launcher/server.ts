/** `spool server`: runs the service, with a private database unless the settings name another. */
import '../system/system-check.cjs';
import { listenForStop } from '../system/processes.ts';
import { findPortProblem, runApi, runProgram } from './api-process.ts';
import { findFolderProblem, namesDatabase, openInstallation, type Installation } from './installation.ts';
import { whenStarterEnds } from './starter.ts';

const report = (message: string) => console.log(message);

async function serve(environment: NodeJS.ProcessEnv, signal: AbortSignal) {
  const code = await runApi({ NODE_ENV: 'production', ...environment }, signal);
  if (signal.aborted) return code;
  // With the code 1 it has printed the cause itself.
  if (code !== 1) console.error(`The API has ended by itself (exit code ${code}).`);
  return code === 0 ? 1 : code;
}

/**
 * Prints what is wrong with the settings, before a private database is created or started for them. With another
 * database nothing comes before the API's own check.
 */
async function hasValidSettings(installation: Installation, signal: AbortSignal) {
  if (namesDatabase(installation)) return true;
  const environment = { ...installation.environment, DATABASE_URL: 'mysql://spool:spool@127.0.0.1/spool' };
  return (await runProgram('check-settings', [], { environment, signal })) === 0;
}

/**
 * Serves until a signal stops this process, or the package manager that started it ends.
 *
 * @param prepare builds the programs
 * @returns the exit code
 */
export async function runServer(
  installation: Installation,
  prepare: (signal: AbortSignal) => Promise<void> = async () => {},
): Promise<number> {
  const { signal, exitCode } = listenForStop();
  signal.addEventListener('abort', () => report('Stopping; the data is kept.'), { once: true });
  whenStarterEnds(() => process.kill(process.pid, 'SIGTERM'));
  const { HOST: host, PORT: port } = installation.environment;
  const problem =
    (await findPortProblem(host || '127.0.0.1', port || '3000')) ?? (await findFolderProblem(installation));
  if (problem !== undefined) {
    console.error(problem);
    return 1;
  }
  try {
    await prepare(signal);
    if (!(await hasValidSettings(installation, signal))) return signal.aborted ? exitCode() : 1;
    const { environment, release } = await openInstallation(installation, { report, signal });
    try {
      return signal.aborted ? exitCode() : await serve(environment, signal);
    } finally {
      await release();
    }
  } catch (error) {
    if (signal.aborted) return exitCode();
    console.error(error instanceof Error ? error.message : String(error));
    return 1;
  }
}
