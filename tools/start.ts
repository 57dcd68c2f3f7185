/** `npm start`: installs packages and builds where that is needed, then does what `spool server` does. */
import './system/system-check.cjs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runServer } from './launcher/server.ts';
import { withSettingsFile } from './launcher/settings-file.ts';
import { prepareBuild } from './build/prepare.ts';

const directory = fileURLToPath(new URL('..', import.meta.url));

try {
  const { values } = parseArgs({
    options: { 'env-file': { type: 'string', multiple: true } },
    strict: false,
  });
  const [file, second] = values['env-file']?.map(String) ?? [];
  if (second !== undefined) throw new Error('--env-file takes one value, and is given more than once.');
  const environment = withSettingsFile(process.env, { directory, file });
  process.exitCode = await runServer({ directory, environment }, (signal) =>
    prepareBuild(directory, { signal }),
  );
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
