import { describe, expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);

describe('a searched error group', () => {
  it('describes its matching tasks, or says that only its note matches', async () => {
    const queue = await calls.makeQueue();
    const fail = (name, tasks) =>
      makeDead(calls, queue, tasks, { error: { message: `No seats in "${name}"` } });
    await fail('acme', [{ threadId: 'a' }, { threadId: 'a' }, {}]);
    await fail('globex', [{ threadId: 'b' }, { threadId: 'c' }]);
    const search = async (q) =>
      (await spool.call('GET', `/v1/dead-tasks/groups?queue=${queue}&q=${q}`)).body.items[0];

    const found = await search('acme');
    expect(found).toMatchObject({
      count: 5,
      threads: 3,
      message: 'No seats in "globex"',
      matches: { count: 3, threads: 1, example: { message: 'No seats in "acme"' } },
    });
    await spool.call('PATCH', `/v1/dead-tasks/groups/${found.group}`, {
      status: 'open',
      note: 'acme JIRA-7',
    });
    expect(await search('acme')).not.toHaveProperty('isFoundByNote');
    expect(await search(`queue:${queue}`)).not.toHaveProperty('isFoundByNote');
    expect(await search('JIRA-7')).toMatchObject({ isFoundByNote: true });
    expect(await search('JIRA-7')).not.toHaveProperty('matches');
  });
});
