import { beforeAll, describe, expect, it } from '@jest/globals';
import { choicesOf } from '@spool/test-bed/support/choices.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { drawGroup, expectSerialAnswers, groupOfPair, pairsOf } from '../../support/mixed-calls/groups.js';
import { callsOfWorkers, enqueues, shapes } from '../../support/mixed-calls/shapes.js';

const { spool } = setUpReplica();
setUpTimers({ stallMs: neverMs });
beforeAll(() => stopJobs(spool.application));

describe('Calls that arrive together are answered as in some serial order:', () => {
  const workerPairs = pairsOf(callsOfWorkers);

  it.each([
    ['every pair of enqueues @slow', pairsOf(enqueues)],
    ['half of the pairs of calls of workers @nightly', workerPairs.filter((_, place) => place % 2 === 0)],
    ['the other half of those pairs @nightly', workerPairs.filter((_, place) => place % 2 === 1)],
  ])('%s', async (_, pairs) => {
    const choices = choicesOf();
    const groups = pairs.map((pair) => groupOfPair(pair, choices, choices.below(4) > 0));
    expect(await expectSerialAnswers(spool, groups)).toBeGreaterThan(0.2);
  });

  it('drawn groups of all shapes', async () => {
    const choices = choicesOf();
    const groups = Array.from({ length: 50 }, () => drawGroup(shapes, choices));
    expect(await expectSerialAnswers(spool, groups)).toBeGreaterThan(0.5);
  });
});
