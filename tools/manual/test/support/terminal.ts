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

const packagesOf = { curl: ['curl'], jq: ['jq', 'libjq1', 'libonig5'] };
type ProgramName = keyof typeof packagesOf;

/** The variables with which a shell finds the repository's programs and these, also if they had to be unpacked. */
const environmentWith = async (names: readonly ProgramName[]): Promise<Record<string, string>> => {
  const found = await Promise.all(names.map((name) => findProgram({ name, packages: packagesOf[name] })));
  const folders = found.map((program) => path.dirname(program.path));
  const libraries = found.flatMap(({ environment }) => environment['LD_LIBRARY_PATH'] ?? []);
  return {
    PATH: [inRepository('node_modules/.bin'), process.env['PATH'], ...folders].join(path.delimiter),
    LD_LIBRARY_PATH: libraries.join(path.delimiter),
  };
};

/** A reader's terminal: `spool`, `tsc` and the programs are on the path, `spool/client` resolves, and the variables name the service. */
export const setUpTerminal = (service: Service, programs: readonly ProgramName[] = ['curl', 'jq']) => {
  const folder = setUpFolder();
  let withPrograms: Record<string, string> = {};
  // The folder resolves `spool/client` as a clone does, through the exports of its own package.json.
  beforeAll(async () => {
    await copyFile(inRepository('package.json'), path.join(folder(), 'package.json'));
    for (const name of ['dist', 'node_modules']) await symlink(inRepository(name), path.join(folder(), name));
    withPrograms = await environmentWith(programs);
  });
  const withTestAddress = (code: string): string => code.replaceAll('http://127.0.0.1:3000', service.url);
  const save = (file: string, text: string) => writeFile(path.join(folder(), file), withTestAddress(text));
  const run = (script: string, options: RunOptions = {}) =>
    runShell(withTestAddress(script), {
      ...options,
      folder: folder(),
      environment: {
        ...withPrograms,
        SPOOL_URL: service.url,
        SPOOL_API_KEY: service.apiKey,
        ...options.environment,
      },
    });
  const compile = (files: string) => run(`tsc --strict --module node20 --types node --skipLibCheck ${files}`);
  return { folder, save, run, compile };
};
