import { expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { at, read, runnerOf } from './support.js';

const actionlint = runnerOf('workflow');
const workflow = read('.github/workflows/ci.yaml');

it('passes actionlint, which refuses a misspelt key', () => {
  expect(actionlint(['-'], { input: workflow })).toBe('');
  expect(() => actionlint(['-'], { input: workflow.replace('runs-on', 'run-on') })).toThrow('Command failed');
});

it('runs each step that .ci/run lists as a job of its own, and all steps every night', () => {
  const parsed = parse(workflow);
  expect(at(parsed, 'jobs.list.steps.1.run')).toContain('.ci/run --list ${SCOPE:+"$SCOPE"}');
  expect(at(parsed, 'jobs.step.strategy.matrix.step')).toBe('${{ fromJSON(needs.list.outputs.steps) }}');
  expect(at(parsed, 'jobs.step.steps')).toContainEqual({ run: '.ci/run ${SCOPE:+"$SCOPE"} "$STEP"' });
  expect(at(parsed, 'on.schedule')).toHaveLength(1);
  expect(at(parsed, 'env.SCOPE')).toMatch(/'schedule'.*&& 'all'/);
});
