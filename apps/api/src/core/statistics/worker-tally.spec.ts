import { expect, it } from '@jest/globals';
import { WorkerTally } from './worker-tally.js';

const failure = (workerId: string, queueId = 1) => ({ queueId, workerId, completed: 0, failed: 1 });

it('A replica counts 1,000 workers of a queue in a minute one by one, and the others together', () => {
  const tally = new WorkerTally();
  tally.addAll(Array.from({ length: 5_000 }, (_, number) => failure(`pod-${number}`)));
  expect(tally.take(5_000).slice(999)).toEqual([failure('pod-999'), { ...failure(''), failed: 4_000 }]);

  tally.addAll([failure('pod-7'), failure('late'), failure('late', 2)]);
  expect(tally.take(60_000)).toEqual([failure('pod-7'), failure(''), failure('late', 2)]);

  tally.addAll([failure('late')]);
  expect(tally.take(65_000)).toEqual([failure('late')]);
});
