import { PassThrough } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);
const cli = commandLineOf(spool);

/** Runs a command in a terminal, and answers its question after something has happened. */
const answer = async (line, typed, meanwhile = async () => undefined) => {
  const [stdin, stderr] = [0, 1].map(() => Object.assign(new PassThrough(), { isTTY: true }));
  let shown = '';
  stderr.on('data', (part) => (shown += part));
  const ended = cli.runWith(line.split(' '), { stdin, stderr });
  await until('the question', () => /\[y\/N\]|to confirm:/.test(shown));
  await meanwhile();
  stdin.write(`${typed}\n`);
  return { code: (await ended).code, shown };
};

describe('The command line', () => {
  it('asks for the count before it deletes everything', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(2));
    expect(await answer('dead delete --all', 'y')).toEqual({
      code: 1,
      shown: expect.stringContaining('every dead task in all of your queues. Type 2 to confirm:'),
    });
    expect((await answer('dead delete --all', '2')).code).toBe(0);
    expect(await calls.deadTasks({ queue })).toEqual([]);
  });

  it('names the threads in which later tasks have completed before it restarts', async () => {
    const queue = await calls.makeQueue();
    const ids = await makeDead(calls, queue, [{ threadId: `${queue}-a` }, { threadId: `${queue}-b` }]);
    const dryRun = async () => (await cli.run(['dead', 'restart', '-q', queue, '--dry-run'])).stdout;
    expect(await dryRun()).not.toContain('later tasks');
    await calls.enqueue(queue, { threadId: `${queue}-b` });
    expect(await dryRun()).toContain(`In 1 thread, later tasks are waiting or running (1 in ${queue}-b).`);
    await calls.complete(await calls.dequeue(queue));

    const warning = `In 1 thread, later tasks have already completed (1 in ${queue}-b).`;
    expect(await dryRun()).toContain(warning);
    expect((await answer(`dead restart -q ${queue}`, 'n')).shown).toContain(warning);
    expect((await cli.run(['dead', 'restart', ...ids])).stderr).toContain(warning);
  });

  it('restarts the tasks that hold threads with a canary for each error', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    await makeDead(calls, queue, [{ threadId: queue }, {}]);
    const line = `dead restart --queue ${queue} --holds-thread --canary-per-group 5 --no-wait`;
    expect(await answer(line, 'y')).toEqual({
      code: 0,
      shown: expect.stringContaining('Restart 1 dead task'),
    });
    const { items } = await operations.list(`?queue=${queue}`);
    expect(items).toMatchObject([{ total: 1, canaryPerGroup: 5, filter: { holdsThread: true } }]);
  });

  it('deletes no more than its question said', async () => {
    const queue = await calls.makeQueue();
    const [, ...ids] = await makeDead(calls, queue, repeat(5));
    const { id } = await operations.create({ action: 'restart', filter: { ids }, canary: 1 });
    await operations.untilState(id, 'canary');

    const { code, shown } = await answer(`dead delete --queue ${queue}`, 'y', () =>
      operations.command(id, 'cancel'),
    );

    expect(shown).toContain(`wait for their turn in operation ${id}, a restart by`);
    expect([code, shown]).toEqual([1, expect.stringContaining('more than the confirmed 1 task.')]);
    expect((await cli.run(['dead', 'delete', '-q', queue, '--max-count', '3', '--yes'])).code).toBe(1);
    expect((await cli.run(['dead', 'delete', '--search', '', '--yes'])).stderr).toContain(
      'It has an empty value',
    );
    expect(await calls.deadTasks({ queue })).toHaveLength(4);
  });

  it('counts running tasks in its question, so that their failure does not refuse the operation', async () => {
    const queue = await calls.makeQueue();
    await calls.enqueueBatch(queue, repeat(3));
    const running = await calls.dequeue(queue, { max: 2 });
    const { code, shown } = await answer(`bulk cancel --queue ${queue}`, 'y', () => calls.fail(running));
    expect(shown).toContain(`(3 of ${queue})? That includes 2 tasks that are running or being retried.`);
    expect(code).toBe(0);
    expect(await calls.tasks({ queue, state: 'CANCELLED' })).toHaveLength(3);
  });

  it('lists, exports, restarts and deletes the matches of a search', async () => {
    const queue = await calls.makeQueue();
    await makeDead(calls, queue, repeat(3), { error: { message: 'Failed', stack: 'Caused by: Deadlock' } });
    await makeDead(calls, queue, [{}]);
    const search = ['--search', 'error:deadlock', '--search', `queue:${queue} age:<1h`];
    expect((await cli.json('dead', 'groups', '--search', 'deadlock', '--status', 'open')).items).toHaveLength(
      1,
    );
    expect((await cli.json('dead', 'list', ...search)).items).toHaveLength(3);
    expect((await cli.run(['dead', 'export', ...search])).stderr).toContain('Exported 3 dead tasks');
    expect(await cli.json('dead', 'restart', ...search, '--first', '1', '--yes')).toMatchObject({ done: 1 });
    expect(await cli.json('dead', 'delete', ...search, '--yes')).toMatchObject({ done: 2 });
  });
});

it('A search shows what it selects of an error, and a preview names its limit keys', async () => {
  const queue = await calls.makeQueue();
  for (const limitKey of ['acme', 'globex'])
    await makeDead(calls, queue, [{ limitKey }], { error: { message: `No seats in "${limitKey}"` } });
  const groups = async (word) => (await cli.run(['dead', 'groups', '-q', queue, '--search', word])).stdout;
  expect(await groups('acme')).toMatch(/1 of 2.*No seats in "acme"/s);
  const [{ group }] = (await cli.json('dead', 'groups', '-q', queue)).items;
  await spool.call('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'open', note: 'JIRA-7' });
  expect(await groups('JIRA-7')).toMatch(/0 of 2.*found by its note/s);
  const { stderr } = await cli.run(['dead', 'delete', '-q', queue, '--dry-run']);
  expect(stderr).toContain('Limit keys: acme (1), globex (1).');
});

it('An export names the time with which a deletion leaves out later deaths', async () => {
  const queue = await calls.makeQueue();
  await makeDead(calls, queue, repeat(2));
  const [, to] = /--to (\S+)/.exec((await cli.run(['dead', 'export', '-q', queue])).stderr);
  await makeDead(calls, queue, [{}]);
  expect(await cli.json('dead', 'delete', '-q', queue, '--to', to, '--yes')).toMatchObject({ done: 2 });
});

describe('The hold of somebody else', () => {
  const holdOf = async (threadId) => (await calls.thread(threadId)).hold;

  it.each(['release', 'hold --reason mine'])(
    'is shown before threads %s, which ends no later hold',
    async (command) => {
      const queue = await calls.makeQueue();
      await calls.enqueue(queue, { threadId: queue });
      const colleague = new TaskCalls(await callerForQueues(spool, ['*']));
      await colleague.command(queue, 'hold', { reason: 'Under review' });

      const { code, shown } = await answer(`threads ${command} ${queue}`, 'y', () =>
        colleague.command(queue, 'hold', { reason: 'FRAUD' }),
      );

      expect([code, shown]).toEqual([
        1,
        expect.stringMatching(/Under review\. Go on\?.*new hold meanwhile/s),
      ]);
      expect(await holdOf(queue)).toMatchObject({ reason: 'FRAUD' });
      expect((await answer(`threads ${command} ${queue}`, 'y')).code).toBe(0);
    },
  );

  it('is not dropped if another task has died since the question', async () => {
    const queue = await calls.makeQueue({ onDeath: 'hold' });
    const [id] = await makeDead(calls, queue, [{ threadId: queue }]);
    const { code, shown } = await answer(`threads resolve ${queue} drop`, 'y', async () => {
      await calls.command(queue, 'resolve', { action: 'skip' });
      await makeDead(calls, queue, [{ threadId: queue }]);
    });
    expect([code, shown]).toEqual([1, expect.stringContaining(`task ${id} died`)]);
    expect(await calls.deadTasks({ queue })).toHaveLength(2);
  });

  it('differs from the holds that one key places at the same time', async () => {
    const hold = () => cli.run(['threads', 'hold', 'twice', '--reason', 'deploy']);
    const results = await Promise.all(repeat(6).map(hold));
    expect(results.map(({ code }) => code)).toEqual([0, 0, 0, 0, 0, 0]);
  });

  it('differs from the hold of a script, which it releases unasked on a terminal', async () => {
    const [stdin, stderr] = [0, 1].map(() => Object.assign(new PassThrough(), { isTTY: true }));
    await cli.run(['threads', 'hold', 'own', '--reason', 'deploy']);
    const { stdout } = await cli.runWith(['threads', 'release', 'own'], { stdin: stdin.end(), stderr });
    expect(stdout).toBe('own is released.\n');
  });
});
