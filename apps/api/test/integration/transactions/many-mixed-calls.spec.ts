// @nightly It sets up thousands of queues.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { choicesOf, testSeed } from '@spool/test-bed/support/choices.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { expectNoRepairs } from '@spool/test-bed/support/consistency.js';
import { drawGroup, expectSerialAnswers, groupOfPair } from '../../support/mixed-calls/groups.js';
import { shapes } from '../../support/mixed-calls/shapes.js';

const spool = setUpSpool({ atEnd: expectNoRepairs });
beforeAll(() => stopJobs(spool.application));

describe('Calls that arrive together are answered as in some serial order:', () => {
  it.each(shapes.map((shape, place) => [shape.name, place]))(
    '"%s" with each later shape, in one queue and in two',
    async (_, place) => {
      const choices = choicesOf(testSeed + place);
      const groups = shapes
        .slice(place)
        .flatMap((other) =>
          [true, false].map((isOnOneStage) => groupOfPair([shapes[place], other], choices, isOnOneStage)),
        );
      await expectSerialAnswers(spool, groups);
    },
  );

  it.each([1, 2, 3, 4, 5, 6, 7, 8])('drawn groups of all shapes, round %i', async (round) => {
    const choices = choicesOf(testSeed + round);
    const groups = Array.from({ length: 100 }, () => drawGroup(shapes, choices));
    expect(await expectSerialAnswers(spool, groups)).toBeGreaterThan(0.5);
  });
});
