/** Jest's environment for Node, with the paces and the seed of a run, and with faster globals in the sandbox. */
import path from 'node:path';
import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import type { Event, State } from 'jest-circus';
import { dropSlowerTests, paceOf, readChosenPaces } from '../paces.ts';
import { readGivenSeed } from '../seed.ts';

/** Globals that no test replaces. Fake timers replace `Date`. */
const constantGlobals =
  'Array, BigInt, Boolean, Buffer, Error, JSON, Map, Math, Number, Object, Promise, Reflect, Set, String, Symbol, Uint8Array, WeakMap';

export default class JestEnvironment extends TestEnvironment {
  #file;
  #pace;

  constructor(...parameters: ConstructorParameters<typeof TestEnvironment>) {
    super(...parameters);
    this.#file = path.relative(parameters[0].projectConfig.rootDir, parameters[1].testPath);
    this.#pace = paceOf(parameters[1].testPath);
  }

  handleTestEvent(event: Event, state: State) {
    if (event.name === 'run_start') dropSlowerTests(state.rootDescribeBlock, this.#pace, readChosenPaces());
    if (event.name !== 'test_done' || event.test.errors.length === 0) return;
    // A test that failed with a given seed may pass without it, so its failure names the seed.
    const seed = readGivenSeed();
    if (seed === undefined) return;
    const advice = `To repeat it: SPOOL_TEST_SEED=${seed} npx jest ${this.#file}`;
    event.test.errors.push(Object.assign(new Error(advice), { stack: advice }));
  }

  override async setup() {
    await super.setup();
    // In a sandbox each read of a global calls into C++. A constant of the script scope is read directly.
    if (this.context !== null) runInContext(`const { ${constantGlobals} } = globalThis;`, this.context);
  }
}
