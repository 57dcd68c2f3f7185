import { describe, expect, it } from '@jest/globals';
import { checkPipelines, type SeenStep } from '../src/checker/pipeline-checks.js';

const first: SeenStep = { id: '1', pipeline: 0, step: 0, followsFrom: undefined };
const second: SeenStep = { id: '2', pipeline: 0, step: 1, followsFrom: '1' };

const check = (seen: readonly SeenStep[], named?: readonly string[]): string[] =>
  checkPipelines({
    pipelines: 1,
    steps: 2,
    seen,
    followUpIds: new Map(named === undefined ? [] : [['1', named]]),
  }).map(({ rule, text }) => `${rule}: ${text}`);

describe('the checks of pipelines', () => {
  it('accept a step that runs twice, and a completion whose response was lost', () => {
    expect(check([first, first, second], ['2'])).toEqual([]);
    expect(check([first, second])).toEqual([]);
  });

  it('find a step that is missing or doubled', () => {
    expect(check([first])).toEqual(['F1: step 1 of pipeline 0 never came']);
    expect(check([first, second, { ...second, id: '3' }])).toEqual([
      'F1: step 1 of pipeline 0 was enqueued more than once: 2, 3',
    ]);
  });

  it('find a wrong link in either direction', () => {
    expect(check([first, second], ['7'])).toEqual([
      'F1: step 1 of pipeline 0 is task 2, but its origin named [7]',
    ]);
    expect(check([first, { ...second, followsFrom: '7' }])).toEqual([
      'F2: step 1 of pipeline 0 follows from 7 instead of 1',
    ]);
  });
});
