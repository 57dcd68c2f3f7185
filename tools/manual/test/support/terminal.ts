// @builds package
import { copyFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll } from '@jest/globals';
import { findProgram } from '@spool/test-bed/machine.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository, runShell } from '@spool/test-bed/support/manual.js';

interface Service {
  readonly url: string;
  readonly apiKey: string;
}

interface RunOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly interruptAfterLines?: number;
}

export type Terminal = ReturnType<typeof setUpTerminal>;

/** A reader's terminal: `spool`, `tsc` and `jq` are on the path, `spool/client` resolves, and the variables name the service. */
export const setUpTerminal = (service: Service) => {
  const folder = setUpFolder();
  let withJq: Record<string, string> = {};
  // The folder resolves `spool/client` as a clone does, through the exports of its own package.json.
  beforeAll(async () => {
    await copyFile(inRepository('package.json'), path.join(folder(), 'package.json'));
    for (const name of ['dist', 'node_modules']) await symlink(inRepository(name), path.join(folder(), name));
    const jq = await findProgram({ name: 'jq', packages: ['jq', 'libjq1', 'libonig5'] });
    withJq = {
      PATH: `${inRepository('node_modules/.bin')}:${process.env['PATH']}:${path.dirname(jq.path)}`,
      LD_LIBRARY_PATH: jq.environment['LD_LIBRARY_PATH'] ?? '',
    };
  });
  const withTestAddress = (code: string): string => code.replaceAll('http://127.0.0.1:3000', service.url);
  const save = (file: string, text: string) => writeFile(path.join(folder(), file), withTestAddress(text));
  const run = (script: string, options: RunOptions = {}) =>
    runShell(withTestAddress(script), {
      ...options,
      folder: folder(),
      environment: {
        ...withJq,
        SPOOL_URL: service.url,
        SPOOL_API_KEY: service.apiKey,
        ...options.environment,
      },
    });
  const compile = (files: string) => run(`tsc --strict --module node20 --types node --skipLibCheck ${files}`);
  return { folder, save, run, compile };
};
