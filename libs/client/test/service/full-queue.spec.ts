import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const full = { status: 409, code: 'queue_full' };

describe.each([
  ['the service', () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey })],
  ['MemorySpool', () => new MemorySpool().client],
])('A full queue of %s', (_name, connect) => {
  it('refuses only the calls that add a task', async () => {
    const { queues, tasks } = connect();
    const { name } = await queues.put(freshName('queue'), { limits: { maxLive: 1 } });
    await tasks.enqueueBatch(name, [{ payload: 1, dedupKey: 'old' }, { payload: 2 }]);
    const calls = ['a', 'b', 'old', undefined, undefined].map((dedupKey) =>
      tasks.enqueue(name, { payload: 1, dedupKey }).catch((error) => error),
    );
    expect(await Promise.all(calls)).toMatchObject([full, full, { deduplicated: true }, full, full]);
    await expect(tasks.enqueueJoin(name, [{ payload: 1 }], { task: { payload: 2 } })).rejects.toMatchObject(
      full,
    );

    const replace = () => tasks.enqueue(name, { payload: 3, dedupKey: 'old', dedupMode: 'replace' });
    expect(await replace()).toMatchObject({ deduplicated: true });
    const running = await tasks.dequeue(name, { workerId: 'w', max: 2 });
    await expect(replace()).rejects.toMatchObject(full);
    await tasks.deleteBatch(running.tasks.map(({ id }) => id));
    expect(await replace()).toMatchObject({ state: 'ENQUEUED' });
  });
});
