// @nightly It waits for the steps of many operations.
import { describe, expect, it } from '@jest/globals';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

describe.each(['canary', 'canaryPerGroup'])(
  'A restart with %s counts the tasks that would pass',
  (option) => {
    /** Restarts three dead tasks of one thread, and fails the canary task. */
    const failCanary = async (configuration: object, failure: object) => {
      const queue = await here.makeQueue(configuration);
      await makeDead(here, queue, repeat(3, { threadId: queue }));
      const { id } = await operations.create({ action: 'restart', filter: { queue }, [option]: 1 });
      const waiting = await operations.untilState(id, 'canary');
      expect(waiting.groups?.[0] ?? waiting).toMatchObject({ wouldPass: 0, wouldPassRetry: 0 });
      const canary = await here.takeOne(queue);
      expect(waiting.awaitedCanaries).toEqual([canary.id]);
      await here.fail([canary], failure);
      return { id, queue };
    };

    it.each([
      ['compete', 2],
      ['block', 0],
    ])('a retry, with the retryOrder %s', async (retryOrder, wouldPassRetry) => {
      const { id, queue } = await failCanary({ retryOrder }, { retryAfterMs: 3_600_000 });
      const operation = await operations.get(id);
      expect(operation.groups?.[0] ?? operation).toMatchObject({ wouldPass: 0, wouldPassRetry });
      await operations.command(id, 'resume', { anyway: true });
      await operations.untilState(id, 'completed');
      expect(await here.dequeue(queue)).toHaveLength(Math.min(1, wouldPassRetry));
    });

    it('a dead canary task', async () => {
      const { id } = await failCanary({}, { retryable: false });
      const operation = await operations.untilState(id, 'paused');
      expect(operation.groups?.[0] ?? operation).toMatchObject({ wouldPass: 2, wouldPassRetry: 0 });
    });
  },
);
