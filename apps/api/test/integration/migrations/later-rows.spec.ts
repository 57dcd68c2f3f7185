// @slow It concerns only upgrades.
import { describe, expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

describe('Rows of a later release', () => {
  it('leave an operation with an unknown action to the replicas that know it', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const { id } = await operations.run({ action: 'prioritize', priority: 1, filter: { queue } });
    await byHand(
      spool,
      `UPDATE operations SET action = 'later', state = 'running', attention = 2, total = 2, finished_at = NULL WHERE id = ?`,
      [id],
    );

    expect(await operations.run({ action: 'cancel', filter: { queue } })).toMatchObject({ done: 1 });
    expect((await spool.call('GET', `/v1/operations/${id}`)).body).toMatchObject({
      action: 'later',
      state: 'running',
      failed: 0,
    });
    for (const list of ['operations', 'problems'])
      expect((await spool.call('GET', `/v1/${list}`)).status).toBe(200);
    expect(await spool.call('POST', `/v1/operations/${id}/undo`)).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining('too old') },
    });
  });

  it('let a key with an unknown scope use its other scopes', async () => {
    const { body: key } = await spool.call('POST', '/v1/api-keys', { name: 'later', scopes: ['read'] });
    await byHand(spool, `UPDATE api_keys SET scopes = '["later","read"]' WHERE id = ?`, [key.id]);
    const call = spool.callWith(key.key);
    expect((await call('GET', '/v1/queues')).status).toBe(200);
    expect((await call('PUT', '/v1/queues/later', {})).status).toBe(403);
    expect((await spool.call('GET', '/v1/api-keys')).status).toBe(200);
  });
});
