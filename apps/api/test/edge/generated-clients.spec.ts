import { execFile } from 'node:child_process';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpSpool } from '../support/spool.js';

const spool = setUpSpool();

/** `npm test` installs its packages; by hand: `npm ci --prefix tools/openapi`. */
const folder = fileURLToPath(new URL('../../../../tools/openapi', import.meta.url));
const document = './dist/openapi.json';
const hangMs = 600_000;

/** Runs a program in the folder and returns its standard output; throws all its output when it fails. */
const run = (program: string, ...given: string[]): Promise<string> =>
  new Promise((resolve, reject) => {
    const env = {
      PATH: [path.join(folder, 'node_modules', '.bin'), process.env['PATH']].join(path.delimiter),
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      REDOCLY_TELEMETRY: 'off',
      REDOCLY_SUPPRESS_UPDATE_NOTICE: 'true',
    };
    execFile(program, given, { cwd: folder, env }, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message}\n${stdout}`));
    });
  });

beforeAll(async () => {
  const { body } = await spool.callAnonymously('GET', '/openapi.json');
  await rm(path.join(folder, 'dist'), { recursive: true, force: true });
  await mkdir(path.join(folder, 'dist'), { recursive: true });
  await writeFile(path.join(folder, document), JSON.stringify(body));
});

describe('The OpenAPI document', () => {
  it(
    'passes the recommended rules of Redocly and Spectral',
    async () => {
      const report: unknown = JSON.parse(await run('redocly', 'lint', '--format=json', document));
      expect(report).toMatchObject({ totals: { errors: 0 } });
      expect(await run('spectral', 'lint', '--fail-severity=warn', document)).toContain('No results');
    },
    hangMs,
  );

  it(
    'gives openapi-typescript, hey-api and orval clients that compile strictly and call the service',
    async () => {
      await run('openapi-typescript', document, '--output=dist/paths.ts');
      await run('openapi-ts', '--input', document, '--output', 'dist/hey-api');
      await run('orval');
      await run('../../node_modules/.bin/tsc', '-p', '.');
      await run('esbuild', 'clients.ts', '--bundle', '--format=esm', '--outdir=dist');
      expect(JSON.parse(await run(process.execPath, 'dist/clients.js'))).toEqual({
        result: { invoice: 7 },
        listed: [['COMPLETED', 2]],
        refusal: 'task_not_found',
      });
    },
    hangMs,
  );
});
