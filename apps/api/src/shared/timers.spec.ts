import { expect, it } from '@jest/globals';
import { times } from './timers.js';

// A test that sets a time does not notice a wrong default.
it('The times that tests can set have their values for production', () => {
  expect(times).toEqual({
    stallMs: 150,
    readyTasksMs: 1_000,
    separatedMs: 5_000,
    fewTasksMs: 1_000,
    maxIdleMs: 2_000,
    commitCheckMs: 500,
    failedWritesMs: 60_000,
    connectionBackoffMs: 100,
    lockedLeaseMs: 6_000,
    lockedBesideExtendedMs: 1_000,
    keptJoinsMs: 60_000,
    stuckLimitsMs: 2_000,
    promptFactsMs: 300,
    maxSharedReadMs: 5_000,
    promptHangUpMs: 100,
    recheckRoundMs: 1_000,
    workCheckMs: 10,
  });
});
