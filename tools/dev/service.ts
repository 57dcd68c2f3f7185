/** Runs the service from its sources, and replaces its process on request. */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { transform, type Output } from '@swc/core';
import { rolldown, type Plugin } from 'rolldown';
import { swcOptions } from '../testing/jest/source-hooks.ts';

const api = fileURLToPath(new URL('../../apps/api', import.meta.url));
const endWithParent = new URL('../launcher/end-with-parent.ts', import.meta.url).href;
const killAfterMs = 1_000;
/** The next standby would take processor time from the start. */
const standbyDelayMs = 2_000;

const compiled = new Map<string, { source: string; output: Output }>();

const compile: Plugin = {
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

/** Writes the workspace's code as `main.mjs`, and its imports of packages as `packages.mjs`. */
async function build(dir: string) {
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

async function end(child: ChildProcess | undefined) {
  if (child === undefined || !child.kill('SIGTERM')) return;
  const timer = setTimeout(() => child.kill('SIGKILL'), killAfterMs);
  await once(child, 'exit');
  clearTimeout(timer);
}

/** @param name keeps the files of several loops apart */
export function createService(env: NodeJS.ProcessEnv, name: string) {
  // From here the bundle finds the packages of the API.
  const dir = path.join(api, 'node_modules', '.cache', `dev-${name}`);
  const addressOf = (file: string) => pathToFileURL(path.join(dir, file)).href;
  const execArgv = ['--enable-source-maps', '--import', endWithParent];
  const startStandby = () =>
    fork(new URL('standby.ts', import.meta.url), [addressOf('packages.mjs')], {
      env,
      execArgv,
      detached: true,
    }).on('error', (error) => console.error(error.message));
  let running: ChildProcess | undefined;
  let standby: ChildProcess | undefined;
  let timer: NodeJS.Timeout | undefined;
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
