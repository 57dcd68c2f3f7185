/**
 * Jest's runtime for most tests (ADR 44). Node loads the test file, so that a worker loads and
 * optimises the service and its packages once, not for each file. Jest still runs, times and reports the tests.
 *
 * Test files import this module as `@jest/globals`. They cannot mock modules or timers.
 */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { expect } from 'expect';
import { configureGlobal } from 'fast-check';
import { readTestSeed } from '../seed.ts';
import { readTestServers } from '../test-run.ts';
import { registerSourceHooks } from './source-hooks.ts';

type Globals = typeof import('@jest/globals');

// The `expect` of a sandbox knows only the classes of that sandbox.
export { expect };
// Jest would not check these counts.
for (const name of ['assertions', 'hasAssertions']) Reflect.deleteProperty(expect, name);

export let { afterAll, afterEach, beforeAll, beforeEach, describe, it } = {} as Partial<Globals>;

export let jest: object;
const sharedHelpers = new Set(['fn', 'restoreAllMocks', 'setTimeout', 'spyOn']);

// Its types describe only its CommonJS form.
const { default: Runtime } = createRequire(import.meta.url)('jest-runtime') as {
  default: typeof import('jest-runtime').default;
};

/** Bounds a hang, not the speed: a replica starts in seconds on a busy machine. */
const timeoutMs = 120_000;

configureGlobal({ seed: readTestSeed() });

process.setSourceMapsEnabled(true);
registerSourceHooks();

/** Jest's test runner needs these packages. It would compile them again for each file, which takes a tenth of a second. */
const sharedPackages = new Set([
  '@jest/expect',
  'jest-each',
  'jest-matcher-utils',
  'jest-message-util',
  'jest-snapshot',
  'pretty-format',
]);

let fileCount = 0;

export default class SharedRuntime extends Runtime {
  constructor(...parameters: ConstructorParameters<typeof Runtime>) {
    super(...parameters);
    // A worker does not have Jest's options on its command line.
    if (process.argv.some((option) => /^--watch(All)?$/.test(option)))
      throw new Error(
        'One process keeps its modules and would miss your changes. Watch with --maxWorkers=1.',
      );
    const server = readTestServers().find(({ kind }) => kind === parameters[0].globals['serverKind']);
    Object.assign(process.env, server?.environment);
  }

  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the signature is Jest's
  override requireInternalModule<Module>(from: string, name?: string): Module {
    if (name === undefined || !sharedPackages.has(name)) return super.requireInternalModule(from, name);
    return createRequire(from)(name) as Module;
  }

  /** Node's own loader needs no `--experimental-vm-modules`. */
  override unstable_shouldLoadAsEsm(file: string) {
    return file.endsWith('.spec.ts');
  }

  override async unstable_importModule(file: string) {
    const globals: Globals = this.requireModuleOrMock(file, '@jest/globals');
    ({ afterAll, afterEach, beforeAll, beforeEach, describe, it } = globals);
    // The rest would act on the sandbox alone.
    jest = Object.fromEntries(Object.entries(globals.jest).filter(([name]) => sharedHelpers.has(name)));
    globals.jest.setTimeout(timeoutMs);
    // Node has the source maps, and Jest has not.
    Reflect.deleteProperty(Error, 'prepareStackTrace');
    // One worker may run a file for each server.
    fileCount += 1;
    await import(`${pathToFileURL(file).href}?${fileCount}`);
  }
}
