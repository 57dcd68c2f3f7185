/** Jest can bail only between files. This environment skips the rest of a file after its first failed test. */
import JestEnvironment from './environment.ts';

export default class BailEnvironment extends JestEnvironment {
  #hasFailed = false;

  /**
   * @override
   * @param {import('jest-circus').Event} event
   * @param {import('jest-circus').State} state
   */
  handleTestEvent(event, state) {
    super.handleTestEvent(event, state);
    if (event.name === 'test_fn_failure') this.#hasFailed = true;
    if (event.name === 'test_start' && this.#hasFailed) event.test.mode = 'skip';
  }
}
