import { describe, expect, it } from '@jest/globals';
import type { Operation } from '@spool/contracts';
import { describeOperation, operationStatus, pendingCount } from './operation-text.js';

const at = '2026-11-30T10:00:00.000Z';
const nothing = { passed: 0, failedAgain: 0, deleted: 0, waiting: 0 };

const operation = (change: Partial<Operation>): Operation => ({
  id: '17',
  action: 'restart',
  filter: {},
  queues: ['orders'],
  state: 'running',
  total: 2_413,
  done: 0,
  failed: 0,
  undone: 0,
  verified: nothing,
  undo: null,
  ratePerSecond: null,
  canary: null,
  reason: null,
  createdAt: at,
  createdBy: 'admin',
  finishedAt: null,
  verifiedAt: null,
  ...change,
});

describe('the status of an operation', () => {
  it.each<[Partial<Operation>, string, string]>([
    [
      { done: 812, verified: { ...nothing, passed: 300, waiting: 512 } },
      'running',
      '812 of 2,413 are restarted: 300 completed and 512 have not finished.',
    ],
    [
      { state: 'canary', canary: 5, done: 5, verified: { ...nothing, passed: 3, waiting: 2 } },
      'canary',
      'The canary of 5 tasks is restarted: 3 completed and 2 have not finished. The other 2,408 follow when all of them have completed.',
    ],
    [
      { state: 'paused', canary: 5, done: 5, verified: { ...nothing, passed: 3, failedAgain: 2 } },
      'paused',
      '2 of the first 5 failed again. The other 2,408 wait until you resume the operation.',
    ],
    [
      { state: 'completed', done: 2_413, verified: { ...nothing, passed: 2_400, waiting: 13 } },
      'restarted',
      'All are restarted: 2,400 completed and 13 have not finished.',
    ],
    [
      {
        state: 'completed',
        done: 2_410,
        failed: 3,
        verified: { ...nothing, passed: 2_400, failedAgain: 10 },
        verifiedAt: at,
      },
      'some failed',
      'All have finished: 2,400 completed and 10 failed again. 3 tasks could not be processed.',
    ],
    [
      {
        state: 'cancelled',
        done: 13,
        undone: 1_800,
        undo: 'completed',
        verified: { ...nothing, passed: 12, waiting: 1 },
      },
      'undone',
      '1,800 tasks are dead again; 13 had already started and are unchanged. Of these, 1 has not finished.',
    ],
    [{ action: 'delete', state: 'completed', total: 2, done: 2 }, 'deleted', '2 tasks are deleted.'],
    [
      {
        state: 'completed',
        verifiedAt: '2026-01-01T00:00:00.000Z',
        verified: { ...nothing, failedAgain: 3 },
      },
      'failed again',
      'The restart did not help: 0 completed and 3 failed again.',
    ],
    [{ state: 'completed', total: 0 }, 'nothing done', 'The filter matched no dead task.'],
  ])('of %j is %s', (change, status, text) => {
    expect([operationStatus(operation(change)), describeOperation(operation(change))]).toEqual([
      status,
      text,
    ]);
  });

  it('counts the tasks that are not processed yet', () => {
    expect(pendingCount(operation({ done: 400, failed: 3, undone: 10 }))).toBe(2_000);
  });
});
