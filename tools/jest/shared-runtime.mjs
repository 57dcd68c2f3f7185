/**
 * Jest's runtime for the tests that start the service (ADR 44). Node loads the test file, so that a worker loads and
 * optimises the service and its packages once, not for each file. Jest still runs, times and reports the tests.
 *
 * Test files import this module as `@jest/globals`. They cannot mock modules or timers.
 */
import { register } from 'node:module';
import { pathToFileURL } from 'node:url';
import Runtime from 'jest-runtime';

/** @typedef {typeof import('@jest/globals')} Globals */

// The `expect` of a sandbox knows only the classes of that sandbox.
export { expect } from 'expect';

/** @type {unknown} */
export let afterAll, afterEach, beforeAll, beforeEach, describe, it, jest;

/** Bounds a hang, not the speed: a replica starts in seconds on a busy machine. */
const timeoutMs = 120_000;

process.setSourceMapsEnabled(true);
register('./source-hooks.mjs', import.meta.url);

let fileCount = 0;

export default class SharedRuntime extends Runtime {
  /** @param {ConstructorParameters<typeof Runtime>} parameters */
  constructor(...parameters) {
    super(...parameters);
    Object.assign(process.env, parameters[0].globals['testServer']);
  }

  /**
   * @override
   * @param {string} file
   */
  async unstable_importModule(file) {
    const globals = /** @type {Globals} */ (this.requireModuleOrMock(file, '@jest/globals'));
    ({ afterAll, afterEach, beforeAll, beforeEach, describe, it, jest } = globals);
    globals.jest.setTimeout(timeoutMs);
    // Node has the source maps, and Jest has not.
    Reflect.deleteProperty(Error, 'prepareStackTrace');
    // One worker may run a file for each server.
    fileCount += 1;
    await import(`${pathToFileURL(file).href}?${fileCount}`);
  }
}
