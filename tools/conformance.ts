/** `npm run conformance`: tests a worker against the protocol. Prepares packages and build, then runs `sdks/conformance`. */
import './system/system-check.cjs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { prepareBuild } from './build/prepare.ts';
import { listenForStop, runVisibly } from './system/processes.ts';
import { makeTestDirectory, removeTestDirectory } from './testing/test-directory.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const stop = listenForStop();
const { signal } = stop;

await prepareBuild(root, { signal, projects: ['conformance'] });
const directory = makeTestDirectory();
try {
  const program = [path.join(root, 'sdks/conformance/dist/main.js'), ...process.argv.slice(2)];
  // npm changes to the root, but the paths in the user's command start where the user is.
  const cwd = process.env['INIT_CWD'] ?? process.cwd();
  const code = await runVisibly(process.execPath, program, {
    cwd,
    environment: { ...process.env, TMPDIR: directory },
    signal,
  });
  process.exitCode = signal.aborted ? stop.exitCode() : code;
} finally {
  removeTestDirectory(directory);
}
