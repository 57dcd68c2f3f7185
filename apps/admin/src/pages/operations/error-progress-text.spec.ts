import { describe, expect, it } from '@jest/globals';
import type { OperationGroup } from '@spool/contracts';
import { describeErrorProgress } from './error-progress-text.js';

const nothing = { passed: 0, failedAgain: 0, deleted: 0, waiting: 0 };
const canaries = (...outcomes: OperationGroup['canaries'][number]['outcome'][]) =>
  outcomes.map((outcome) => ({ id: '1', newId: '2', outcome }));
const untouched = {
  state: 'waiting',
  canaries: [],
  total: 9,
  pending: 9,
  failed: 0,
  undone: 0,
  blocked: 0,
  behind: 0,
  verified: nothing,
};

describe('the progress of an error', () => {
  it.each([
    ['canary', { blocked: 9 }, 'Waiting for its turn', ['9 wait behind tasks that are not fixed']],
    [
      'paused',
      { blocked: 9, behind: 9 },
      'Waiting for its turn',
      ['9 tasks wait behind this error in their threads'],
    ],
    ['cancelled', { blocked: 9 }, 'None is restarted', ['9 stay dead']],
    [
      'paused',
      { state: 'stopped', pending: 7, behind: 1, canaries: canaries('passed', 'failed_again') },
      'Stopped: 1 of 2 died again',
      ['7 stay dead', '1 task waits behind this error in its thread'],
    ],
    [
      'completed',
      { state: 'passed', pending: 0, verified: { ...nothing, passed: 8, failedAgain: 1 } },
      '8 completed and 1 failed again',
      [],
    ],
    [
      'completed',
      { state: 'untested', pending: 0, failed: 9 },
      'None is restarted',
      ['9 were not processed'],
    ],
  ])('in an operation that is %s, with %j, is "%s"', (state, change, headline, notes) => {
    expect(describeErrorProgress({ ...untouched, ...change }, { state })).toMatchObject({ headline, notes });
  });
});
