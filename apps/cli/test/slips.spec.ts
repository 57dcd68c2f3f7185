import { describe, expect, it } from '@jest/globals';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const payloadsIn = async (queue: string) =>
  (await calls.dequeue(queue, { max: 100 })).map(({ payload }) => payload);

describe('An option', () => {
  it.each([
    ['bulk erase --tag a --reason --dry-run --yes', '--reason has no value'],
    ['bulk erase --tag a --reason --json --dry-run --yes', 'because --json is written like an option'],
    ['bulk erase --tag a --reason --dryrun --yes', 'because --dryrun is written like an option'],
    ['bulk erase --tag a --reason --max-count=0 --yes', '--reason has no value'],
    ['bulk erase --tag a --reason -y --yes', '--reason has no value'],
    ['bulk cancel --tag b --tag a --yes', '--tag takes one value'],
    ['bulk cancel --tag a --rate 1 --rate=2 --yes', '--rate takes one value'],
    ['bulk cancel -q other --queue other --yes', '--queue takes one value'],
    ['enqueue q --file a --file b', '--file takes one value'],
    ['bulk erase --tag a --thread= --yes', '--thread is empty'],
    ['dead restart --all --at +1h --yes', 'need ids'],
    ['dead delete --queue , --yes', 'empty name'],
  ])('is refused in %s', async (line, cause) => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue, { payload: 1, tags: ['a'] });
    expect(await cli.run(line.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(cause) });
    expect(await payloadsIn(queue)).toEqual([1]);
  });

  it('takes a value with dashes, and several values where it collects them', async () => {
    const queue = await calls.makeQueue();
    await cli.json('enqueue', queue, '1', '--tag', 'x', '--tag', '--y', '--thread', '-fx');
    const cancelled = await cli.json('bulk', 'cancel', '--tag', '--y', '--reason=--dry-run', '--yes');
    expect(cancelled).toMatchObject({ done: 1, reason: '--dry-run' });
  });

  it.each(['--all', '--to=+1m'])('%s erases every task', async (option) => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(queue, repeat(2));
    expect((await cli.run(['bulk', 'erase', option, '--yes'])).code).toBe(0);
    expect(await payloadsIn(queue)).toEqual([]);
  });
});

describe('spool enqueue', () => {
  it('refuses a line that differs from that of an earlier run with the same prefix', async () => {
    const queue = await calls.makeQueue();
    const run = (text: string) => cli.run(['enqueue', queue, '--dedup-prefix', 'import-'], text);
    await run('"ann"\n"cid"\n');
    expect(await run('"ann"\n"bob"\n"cid"\n')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('line 2: It differs'),
    });
    expect((await run('"ann"\n"cid"\n"dan"\n')).code).toBe(0);
    expect(await payloadsIn(queue)).toEqual(['ann', 'cid', 'dan']);
  });

  it.each([
    [[{ sizes: [7, 8] }], '--array'],
    [{ Messages: [{ sizes: [7, 8] }] }, "jq -c '.Messages[]'"],
  ])('makes no tasks of the fragments of the indented %j', async (value, advice) => {
    const queue = await calls.makeQueue();
    const result = await cli.run(['enqueue', queue, '--keep-going'], JSON.stringify(value, null, 2));
    expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) });
    expect(await payloadsIn(queue)).toEqual([]);
  });
});

describe('spool tasks wait', () => {
  it('shows why a completed task has no result', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue);
    const { id, leaseToken } = await calls.takeOne(queue);
    await spool.call('POST', `/v1/tasks/${id}/complete`, { leaseToken, resultError: 'It is too large.' });
    expect(await cli.run(['tasks', 'wait', id])).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/result missing +It is too large/),
    });
  });
});
