import { expect, it } from '@jest/globals';
import { pageOf, worker } from '@spool/contracts';
import { setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

it('the list of workers finds them by a part of their id, in any case and on every page', async () => {
  const queue = await here.makeQueue();
  for (const workerId of ['a-Zürich', 'b-zurich', 'c-ZÜRICH-😀', 'd-50%_'])
    await spool.call('POST', `/v1/queues/${queue}/dequeue`, { workerId });
  const find = async (name: string) =>
    (await here.pages(pageOf(worker), `/v1/workers?queue=${queue}&limit=1&name=${encodeURIComponent(name)}`))
      .flat()
      .map(({ workerId }) => workerId);

  expect(await find('zür')).toEqual(['a-Zürich', 'c-ZÜRICH-😀']);
  expect(await find('😀')).toEqual(['c-ZÜRICH-😀']);
  expect(await find('%_')).toEqual(['d-50%_']);
  expect((await spool.call('GET', '/v1/workers?name=')).status).toBe(400);
});
