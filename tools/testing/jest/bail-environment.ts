/** Jest can bail only between files. This environment skips the rest of a file after its first failed test. */
import type { Event, State } from 'jest-circus';
import JestEnvironment from './environment.ts';

export default class BailEnvironment extends JestEnvironment {
  #hasFailed = false;

  override handleTestEvent(event: Event, state: State) {
    super.handleTestEvent(event, state);
    if (event.name === 'test_fn_failure') this.#hasFailed = true;
    if (event.name === 'test_start' && this.#hasFailed) event.test.mode = 'skip';
  }
}
