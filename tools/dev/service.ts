/** Runs the service from its sources, and replaces its process on request. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { transform } from '@swc/core';
import { rolldown } from 'rolldown';
import { swcOptions } from '../testing/jest/source-hooks.ts';

/** @typedef {import('node:child_process').ChildProcess} ChildProcess */

const api = fileURLToPath(new URL('../../apps/api', import.meta.url));
const endWithParent = new URL('../launcher/end-with-parent.ts', import.meta.url).href;
const killAfterMs = 1_000;
/** The next standby would take processor time from the start. */
const standbyDelayMs = 2_000;

/** @type {Map<string, { source: string, output: import('@swc/core').Output }>} */
const compiled = new Map();

/** @type {import('rolldown').Plugin} */
const compile = {
  name: 'compile',
  async transform(source, filename) {
    if (!filename.endsWith('.ts')) return null;
    let entry = compiled.get(filename);
    if (entry?.source !== source) {
      const located = source.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(filename).href));
      entry = { source, output: await transform(located, { ...swcOptions, filename, sourceMaps: true }) };
      compiled.set(filename, entry);
    }
    return { code: entry.output.code, map: entry.output.map ?? null, moduleType: 'js' };
  },
};

/**
 * Writes the workspace's code as `main.mjs`, and its imports of packages as `packages.mjs`.
 *
 * @param {string} dir
 */
async function build(dir) {
  const bundle = await rolldown({
    input: path.join(api, 'src', 'main.ts'),
    platform: 'node',
    external: /^(?!@spool\/)[@a-z]/,
    resolve: { conditionNames: ['@spool/source', 'node', 'import'] },
    plugins: [compile],
    treeshake: false,
  });
  try {
    const names = { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' };
    const { output } = await bundle.write({ dir, sourcemap: true, keepNames: true, ...names });
    const packages = output[0].imports.filter((name) => !output.some(({ fileName }) => fileName === name));
    writeFileSync(path.join(dir, 'packages.mjs'), packages.map((name) => `import '${name}';\n`).join(''));
  } finally {
    await bundle.close();
  }
}

/** @param {ChildProcess | undefined} child */
async function end(child) {
  if (child === undefined || !child.kill('SIGTERM')) return;
  const timer = setTimeout(() => child.kill('SIGKILL'), killAfterMs);
  await once(child, 'exit');
  clearTimeout(timer);
}

/**
 * @param {NodeJS.ProcessEnv} env
 * @param {string} name keeps the files of several loops apart
 */
export function createService(env, name) {
  // From here the bundle finds the packages of the API.
  const dir = path.join(api, 'node_modules', '.cache', `dev-${name}`);
  const addressOf = (/** @type {string} */ file) => pathToFileURL(path.join(dir, file)).href;
  const execArgv = ['--enable-source-maps', '--import', endWithParent];
  const startStandby = () =>
    fork(new URL('standby.ts', import.meta.url), [addressOf('packages.mjs')], {
      env,
      execArgv,
      detached: true,
    }).on('error', (error) => console.error(error.message));
  /** @type {ChildProcess | undefined} */
  let running;
  /** @type {ChildProcess | undefined} */
  let standby;
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  let last = Promise.resolve();

  const replace = async () => {
    await build(dir);
    clearTimeout(timer);
    await end(running);
    running = standby?.connected === true ? standby : startStandby();
    standby = undefined;
    running.send(addressOf('main.mjs'));
    timer = setTimeout(() => (standby = startStandby()), standbyDelayMs);
  };

  return {
    /** Code that does not compile is reported, and leaves the running process alone. */
    restart() {
      last = last
        .then(replace)
        .catch((error) => console.error(error instanceof Error ? error.message : error));
    },
    async stop() {
      await last;
      clearTimeout(timer);
      await Promise.all([end(running), end(standby)]);
    },
  };
}
