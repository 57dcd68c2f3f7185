import { afterEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

afterEach(() => expectConsistent(spool));

const get = async (path: string) => (await spool.call('GET', `/v1/${path}`)).body;
const idsAt = async (path: string) => (await get(path)).items.map(({ id, taskId }) => id ?? taskId);

describe.each([
  ['queue', 'installation'],
  ['installation', 'queue'],
])('After threadScope has changed from %s to %s', (before, after) => {
  /** A completed, a cancelled and a dead task, and a dead task of the same id in a queue with its own threads. */
  const setUp = async () => {
    const threadId = freshName('thread');
    const queue = await calls.makeQueue({ threadScope: before });
    const other = await calls.makeQueue({ threadScope: 'queue' });
    await calls.enqueue(queue, { threadId });
    const [completed] = await workOff(calls, queue);
    const { id: cancelled } = await calls.enqueue(queue, { threadId });
    await operations.run({ action: 'cancel', filter: { queue } });
    const [dead] = await makeDead(calls, queue, [{ threadId }]);
    await makeDead(calls, other, [{ threadId }]);
    expect((await spool.call('PATCH', `/v1/queues/${queue}`, { threadScope: after })).status).toBe(200);
    return { threadId, queue, completed, cancelled, dead, filter: `queue=${queue}&threadId=${threadId}` };
  };

  it('lists, searches, histograms and exports find the ended tasks of a thread', async () => {
    const { threadId, queue, completed, cancelled, dead, filter } = await setUp();
    expect(await idsAt(`tasks?${filter}`)).toEqual([dead, cancelled, completed]);
    expect(await idsAt(`search?q=queue:${queue}+thread:${threadId}`)).toEqual([dead, cancelled, completed]);
    expect(await idsAt(`dead-tasks?${filter}`)).toEqual([dead]);
    expect(await get(`dead-tasks/histogram?${filter}`)).toMatchObject({ total: 1 });
    expect(JSON.stringify(await get(`dead-tasks/export?${filter}`))).toContain(threadId);
    expect((await get(`search/suggestions?text=${threadId}`)).threads).toHaveLength(2);
  });

  it('the thread has its earlier runs and deaths, and none of a queue with other threads', async () => {
    const { threadId, queue, completed, dead, filter } = await setUp();
    await calls.enqueue(queue, { threadId });
    expect(await get(`threads/${threadId}?queue=${queue}`)).toMatchObject({ deadCount: 1 });
    const [latest] = await workOff(calls, queue);
    const first = await get(`thread-history?${filter}&limit=2`);
    const rest = await idsAt(`thread-history?${filter}&limit=2&cursor=${String(first.nextCursor)}`);
    expect([...first.items.map(({ taskId }) => taskId), ...rest]).toEqual([latest, dead, completed]);
    expect(await idsAt(`threads/${threadId}/history`)).toEqual(
      after === 'installation' ? [latest, dead, completed] : [dead, completed],
    );
  });

  it.each(['restart', 'delete', 'restore'] as const)('a %s by thread selects its task', async (action) => {
    const { threadId, queue } = await setUp();
    expect(await operations.run({ action, filter: { queue, threadId } })).toMatchObject({ done: 1 });
  });
});
