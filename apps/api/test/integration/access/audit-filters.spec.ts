// @slow It tests a detail of the audit log.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { auditEntry, pageOf } from '@spool/contracts';
import { setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

const targetsFor = async (filter: Record<string, string>) =>
  (await here.pages(pageOf(auditEntry), `/v1/audit?limit=1&${new URLSearchParams(filter).toString()}`))
    .flat()
    .map(({ target }) => `${target.type}:${target.id}`);

beforeAll(async () => {
  const { apiKeys } = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  for (const queue of ['mail', 'orders']) {
    const { id, key } = await apiKeys.create({ name: 'Zoë’s deploy', scopes: ['admin'] });
    await new TaskCalls(spool.callWith(key)).putQueue(queue);
    if (queue === 'mail') await apiKeys.delete(id);
  }
  for (const threadId of ['orders', 'customer:7']) await here.command(threadId, 'hold', { reason: 'audit' });
});

describe('The filters of the audit log', () => {
  it.each(['', 'key ', 'key:', 'api-key '])('find present and revoked keys by "%sNAME"', async (prefix) => {
    expect(await targetsFor({ actor: `${prefix}Zoë’s deploy` })).toEqual(['queue:orders', 'queue:mail']);
  });

  it.each(['Zoë', 'operator:Zoë’s deploy'])('find no key by "%s"', async (actor) => {
    expect(await targetsFor({ actor })).toEqual([]);
  });

  it.each([
    ['orders', ['thread:orders', 'queue:orders']],
    ['queue:orders', ['queue:orders']],
    ['thread orders', ['thread:orders']],
    ['customer:7', ['thread:customer:7']],
    ['thread customer:7', ['thread:customer:7']],
    ['9'.repeat(19), []],
  ])('take the target "%s"', async (target, found) => {
    expect(await targetsFor({ target })).toEqual(found);
  });
});

describe('The audit log', () => {
  it('finds one of two keys of a name, as the list writes it', async () => {
    const { apiKeys } = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const create = () => apiKeys.create({ name: 'twin (eu)', scopes: ['admin'] });
    const [first, second] = [await create(), await create()];
    await new TaskCalls(spool.callWith(first.key)).putQueue('of-first');
    await new TaskCalls(spool.callWith(second.key)).putQueue('of-second');

    for (const text of [`key twin (eu) (${first.id})`, `twin (eu) (${first.id})`]) {
      expect(await targetsFor({ actor: text })).toEqual(['queue:of-first']);
      expect(await targetsFor({ target: text })).toEqual([`api-key:${first.id}`]);
    }
    expect(await targetsFor({ actor: 'key twin (eu)' })).toEqual(['queue:of-second', 'queue:of-first']);
  });

  it('finds an entry by its id', async () => {
    const { items } = await here.read(pageOf(auditEntry), '/v1/audit?target=queue:mail');
    expect(await targetsFor({ id: items[0].id })).toEqual(['queue:mail']);
    expect(await targetsFor({ id: items[0].id, target: 'orders' })).toEqual([]);
    expect(await targetsFor({ id: '999999999' })).toEqual([]);
  });
});
