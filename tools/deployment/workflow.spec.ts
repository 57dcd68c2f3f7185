import { expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { at, read, runnerOf } from './support.js';

const actionlint = runnerOf('workflow');
const workflow = read('.github/workflows/ci.yaml');

it('passes actionlint, which refuses a misspelt key', () => {
  expect(actionlint(['-'], { input: workflow })).toBe('');
  expect(() => actionlint(['-'], { input: workflow.replace('runs-on', 'run-on') })).toThrow('Command failed');
});

it('runs .ci/run', () => {
  expect(at(parse(workflow), 'jobs.test.steps')).toContainEqual({ run: '.ci/run' });
});
