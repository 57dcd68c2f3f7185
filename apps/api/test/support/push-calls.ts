import { afterEach } from '@jest/globals';
import { expectNoRepairs } from '@spool/test-bed/support/consistency.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { startReceiver } from '@spool/test-bed/support/push-receiver.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';

/** Makes queues that push to receivers of their own. Both end with each test, as does whatever is added to `cleanUps`. */
export const setUpPushes = (spool: TestSpool) => {
  const here = new TaskCalls(spool.call);
  const cleanUps: (() => unknown)[] = [];

  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
    await expectNoRepairs(spool);
  });

  const patch = (queue, body, call = spool.call) => call('PATCH', `/v1/queues/${queue}`, body);
  return {
    cleanUps,
    patch,
    secretOf: async (queue) => (await spool.call('GET', `/v1/queues/${queue}/push/secret`)).body.secret,
    sendTest: async (queue) => (await spool.call('POST', `/v1/queues/${queue}/push/test`, {})).body,
    untilState: (id, state) =>
      eventually(`task ${id} to be ${state}`, async () => {
        const task = await here.task(id);
        return task.state === state ? task : null;
      }),
    makePush: async (respond?, { push = {}, ...configuration } = {}) => {
      const receiver = await startReceiver(respond);
      const queue = await here.makeQueue({
        backoff: noBackoff,
        ...configuration,
        push: { url: receiver.url, ...push },
      });
      cleanUps.push(receiver.close, () => patch(queue, { push: null }));
      return { queue, ...receiver };
    },
  };
};
