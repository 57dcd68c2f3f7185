// @slow starts Python for each case
import { testConformance } from '../support/conformance.js';
import { inVenv, pythonEnvironment, pythonRoot } from './venv.js';

const program =
  (...options: string[]) =>
  async () => {
    await pythonEnvironment();
    return [inVenv('python'), `${pythonRoot}/tests/conformance.py`, ...options];
  };

testConformance('the Python library with async code', program('async'));
// Plain code differs only in how a handler is called and stopped, and in the transport of a producer.
testConformance(
  'the Python library with plain code',
  program(),
  {},
  /^(result|failures|slots-and-types|take-back|unstoppable-slot|sigterm-without-time|sigterm-early-return|sigterm-unstoppable|pause-.*|producer-.*)$/,
);
