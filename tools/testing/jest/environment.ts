/** Jest's environment for Node, without the two costs of its sandbox that grow with the work of a test. */
import { AsyncLocalStorage } from 'node:async_hooks';
import path from 'node:path';
import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import { dropSlowerTests, paceOf, readChosenPaces } from '../paces.ts';
import { readGivenSeed } from '../seed.ts';

/** Globals that no test replaces. Fake timers replace `Date`. */
const constantGlobals =
  'Array, BigInt, Boolean, Buffer, Error, JSON, Map, Math, Number, Object, Promise, Reflect, Set, String, Symbol, Uint8Array, WeakMap';

/**
 * Before Node 24 every promise of a process pays for every storage that was ever used, and a storage keeps its sandbox
 * in memory. Jest and Playwright make new ones for each file and never disable them.
 *
 * @type {Set<AsyncLocalStorage<unknown>>}
 */
const usedStorages = new Set();
AsyncLocalStorage.prototype.run = new Proxy(Reflect.get(AsyncLocalStorage.prototype, 'run'), {
  /** @returns {unknown} */
  apply(run, /** @type {AsyncLocalStorage<unknown>} */ storage, parameters) {
    usedStorages.add(storage);
    return Reflect.apply(run, storage, parameters);
  },
});

export default class JestEnvironment extends TestEnvironment {
  #file;
  #pace;

  /** @param {ConstructorParameters<typeof TestEnvironment>} parameters */
  constructor(...parameters) {
    super(...parameters);
    this.#file = path.relative(parameters[0].projectConfig.rootDir, parameters[1].testPath);
    this.#pace = paceOf(parameters[1].testPath);
  }

  /**
   * @param {import('jest-circus').Event} event
   * @param {import('jest-circus').State} state
   */
  handleTestEvent(event, state) {
    if (event.name === 'run_start') dropSlowerTests(state.rootDescribeBlock, this.#pace, readChosenPaces());
    if (event.name !== 'test_done' || event.test.errors.length === 0) return;
    // A test that failed with a given seed may pass without it, so its failure names the seed.
    const seed = readGivenSeed();
    if (seed === undefined) return;
    const advice = `To repeat it: SPOOL_TEST_SEED=${seed} npx jest ${this.#file}`;
    event.test.errors.push(Object.assign(new Error(advice), { stack: advice }));
  }

  /** @override */
  async setup() {
    await super.setup();
    // In a sandbox each read of a global calls into C++. A constant of the script scope is read directly.
    if (this.context !== null) runInContext(`const { ${constantGlobals} } = globalThis;`, this.context);
  }

  /** @override */
  async teardown() {
    for (const storage of usedStorages) storage.disable();
    usedStorages.clear();
    await super.teardown();
  }
}
