// @nightly It starts many programs.
import { PassThrough } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import {
  auditEntry,
  type DeadTaskGroup,
  type Operation,
  type Page,
  pageOf,
  type RestartResult,
} from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { makeDead as makeDeadTasks } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import {
  commonReason,
  googleError,
  makeMixedGroup,
  rareReason,
} from '@spool/test-bed/support/mixed-errors.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

/** A queue of its own with so many dead tasks; their ids. */
const makeDead = async (queue: string, count: number): Promise<string[]> => {
  await tasks.putQueue(queue, { maxAttempts: 1 });
  await tasks.enqueueBatch(queue, repeat(count));
  const held = await tasks.dequeue(queue, { max: count });
  await tasks.fail(held, { error: { type: 'HTTP_503', message: 'The bank answered 503' } });
  return held.map(({ id }) => id);
};

describe('The command line: the DLQ and operations', () => {
  it('moves the live tasks of a filter, and purges a queue only when that is confirmed', async () => {
    const [queue, toQueue] = [await tasks.makeQueue(), await tasks.makeQueue()];
    await tasks.enqueueBatch(queue, [{ priority: 9 }, {}, {}]);
    const moved = await cli.json(
      ...`bulk move -q ${queue} --priority 9 --to-queue ${toQueue} --yes`.split(' '),
    );
    expect(moved).toMatchObject({ action: 'move', toQueue, done: 1 });
    expect(await cli.run(['queues', 'purge', queue])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('Purge for good 2 enqueued tasks'),
    });
    expect((await cli.run(['queues', 'purge', queue, '--yes'])).stdout).toMatch(/: 2 tasks deleted\./);
    expect(await tasks.tasks({ queue })).toEqual([]);
  });

  it.each(['restart', 'delete'])('changes nothing in a dry run of %s with ids', async (verb) => {
    const ids = await makeDead(`dry-${verb}`, 2);
    expect(await cli.run(['dead', verb, ids[0] ?? '', '--dry-run', '--yes'])).toMatchObject({
      code: 0,
      stdout: `This would ${verb} 1 dead task (1 of dry-${verb}).\n`,
    });
    expect((await cli.json<Page<unknown>>('dead', '-q', `dry-${verb}`)).items).toHaveLength(2);
  });

  it('names a group of several reasons by what its tasks share', async () => {
    const queue = await tasks.makeQueue();
    await makeMixedGroup(tasks, queue, 2);
    const line = `For example: 403 · ${rareReason} (${googleError(rareReason).type} 403 Forbidden)`;
    expect((await cli.run(['dead', 'groups', '-q', queue])).stdout).toContain(line);
    expect((await cli.run(['queues', 'show', queue])).stdout).toContain(line);
    expect((await cli.run(['dead', 'list', '-q', queue])).stdout).not.toContain('For example');
  });

  it("shows a group's reason within 120 columns, also in a queue with a long name", async () => {
    const queue = 'fulfilment.eu-central.customer-notifications.transactional-mail';
    await tasks.putQueue(queue);
    await makeMixedGroup(tasks, queue, 2);
    const linesOf = async (...words: string[]) => {
      const stdout = Object.assign(new PassThrough(), { columns: 120 });
      const printed = readText(stdout);
      await cli.runWith(words, { stdout });
      stdout.end();
      return (await printed).split('\n').map((line) => line.slice(0, 120));
    };
    const withReason = expect.stringMatching(new RegExp(`${rareReason}|${commonReason}`));
    expect(await linesOf('queues', 'show', queue)).toContainEqual(withReason);
    expect(await linesOf('dead', 'groups', '-q', queue)).toContainEqual(withReason);
    const restart = ['dead', 'restart', '-q', queue, '--canary-per-group', '1', '--yes', '--no-wait'];
    const { id } = await cli.json<{ id: string }>(...restart);
    await until('the canary', async () => (await tasks.tasks({ queue })).length > 0);
    expect(await linesOf('operations', 'show', id)).toContainEqual(withReason);
  });

  it('restarts by ids, and prints each result', async () => {
    const [first = '', second = ''] = await makeDead('by-ids', 2);
    const restarted = await cli.run(['dead', 'restart', first, '999999']);
    expect(restarted).toMatchObject({ code: 1, stderr: 'spool: 1 of 2 tasks refused.\n' });
    expect(restarted.stdout).toMatch(new RegExp(`^${first} restarted as \\d+\n999999 refused: .*\n$`));
    const edited = ['dead', 'restart', second, '--payload', '{"new":1}', '--at', 'now'];
    const { results } = await cli.json<{ results: RestartResult[] }>(...edited);
    expect(await cli.json('task', 'show', results[0]?.newId ?? '')).toMatchObject({
      payload: { new: 1 },
      restartedFrom: second,
    });
    expect((await cli.json<Page<unknown>>('dead', '-q', 'by-ids')).items).toEqual([]);
  });

  it('records the reason of a restart and of a deletion by ids, and shows an edit', async () => {
    const [first = '', second = '', third = '', fourth = ''] = await makeDead('reasons', 4);
    const edited = ['dead', 'restart', first, '--payload', '{"new":1}', '--reason', 'Wrong\nIBAN'];
    const { results } = await cli.json<{ results: RestartResult[] }>(...edited);
    expect((await cli.run(['tasks', 'show', results[0]?.newId ?? ''])).stdout).toMatch(
      /^payload edited .* by key .*: Wrong.+IBAN$/m,
    );
    expect((await cli.run(['tasks', 'show', first])).stdout).toMatch(
      /^restarted as +\d+, with an edited payload$/m,
    );
    await cli.json('dead', 'delete', second, '--yes', '--reason', 'A duplicate');
    await cli.json('dead', 'delete', third, '--yes', '--reason', '');
    const long = await cli.run(['dead', 'delete', fourth, '--yes', '--reason', 'x'.repeat(501)]);
    expect(long).toMatchObject({ code: 1, stderr: expect.stringContaining('500') });
    const { items } = await tasks.read(pageOf(auditEntry), '/v1/activity?queue=reasons&limit=3');
    expect(items.map(({ reason }) => reason)).toEqual([null, 'A duplicate', 'Wrong\nIBAN']);
  });

  it('records the reason for dropping the dead task of a held thread', async () => {
    const { queue, threadId } = await tasks.makePair({ maxAttempts: 1, onDeath: 'hold' });
    await tasks.fail([await tasks.takeOne(queue)]);
    await cli.json('threads', 'resolve', threadId, 'drop', '--reason', 'Paid by hand');
    const { items } = await tasks.read(pageOf(auditEntry), `/v1/activity?queue=${queue}&limit=1`);
    expect(items).toMatchObject([{ action: 'thread.resolve', reason: 'Paid by hand' }]);
  });

  it('warns when an earlier task of the thread stays dead', async () => {
    const { queue, threadId, first, second } = await tasks.makePair({ maxAttempts: 1 });
    for (const _id of [first, second]) await tasks.fail([await tasks.takeOne(queue)]);
    const warning = expect.stringContaining(`an earlier task stays dead: task ${first} of ${threadId}.`);
    for (const options of [['--dry-run'], []])
      expect(await cli.run(['dead', 'restart', second, ...options])).toMatchObject({
        code: 0,
        stderr: warning,
      });
    expect(await cli.run(['dead', 'restart', first])).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(
        /^Warning: In 1 thread, later tasks are waiting or running \(1 in [^\n]*\n$/,
      ),
    });
  });

  it('E5: warns of tasks that expire first, lose their expiry, or run although they have expired', async () => {
    const queue = await tasks.makeQueue({ onDeath: 'hold' });
    const { id } = await tasks.enqueue(queue, { ttlMs: 3_600_000 });
    const warningOf = async (line: string) => (await cli.run(line.split(' '))).stderr;
    expect(await warningOf(`tasks reschedule ${id} +2h`)).toContain(
      `1 task will expire before the new time, and will not run: ${id}.`,
    );
    expect(await warningOf(`bulk cancel -q ${queue} --dry-run`)).toContain(
      'After an undo, 1 task will have no expiry',
    );
    const cancel = await cli.json<Operation>('bulk', 'cancel', '-q', queue, '--yes');
    expect(await warningOf(`operations undo ${cancel.id}`)).toContain('1 task will have no expiry');
    const stale = { threadId: queue, expiresAt: new Date(0).toISOString() };
    for (const lineOf of [
      (deadId: string) => `dead restart ${deadId}`,
      () => `threads resolve ${queue} retry`,
    ]) {
      const code = await tasks.enqueue(queue, stale);
      await until('the expiry', async () => (await tasks.task(code.id)).state === 'DEAD');
      expect(await warningOf(lineOf(code.id))).toContain('1 expired task will run');
      await tasks.complete([await tasks.takeOne(queue)]);
    }
  });

  it('R30: retries the tasks of a queue now', async () => {
    const { queue, first } = await tasks.makePair();
    await tasks.fail([await tasks.takeOne(queue)], { retryAfterMs: 3_600_000 });
    const retry = ['bulk', 'retry-now', '--queue', queue];
    expect((await cli.run([...retry, '--dry-run'])).stdout).toBe(
      `This would retry 1 enqueued task (1 of ${queue}).\n`,
    );
    expect((await cli.run([...retry, '--yes'])).stdout).toMatch(/: 1 task made due\./);
    expect(await tasks.takeOne(queue)).toMatchObject({ id: first, attempt: 2 });
  });

  it('R32: erases the tasks of a queue, after a warning of the hold that ends', async () => {
    const { queue } = await tasks.makePair({ onDeath: 'hold' });
    await tasks.fail([await tasks.takeOne(queue)], { retryable: false });
    const erase = ['bulk', 'erase', '--queue', queue, '--yes'];
    for (const line of [
      [...erase, '--join', '999999'],
      [...erase, '--to', '-1h'],
    ])
      expect((await cli.run(line)).stdout).toContain(': 0 tasks erased.');
    expect((await cli.run(['dead', 'restart', '--join', '999999'])).stdout).toBe('There are none.\n');
    expect(await cli.run(erase)).toMatchObject({
      stdout: expect.stringContaining('2 tasks erased.'),
      stderr: expect.stringContaining('1 held thread will go on'),
    });
  });

  it('restarts the tasks of a filter by an operation, follows, verifies and undoes it', async () => {
    await makeDead('by-filter', 30);
    const filter = ['--queue', 'by-filter', '--error-type', 'HTTP_503'];
    expect(await cli.run(['dead', 'restart', ...filter, '--dry-run'])).toMatchObject({
      code: 0,
      stdout: 'This would restart 30 dead tasks (30 of by-filter).\n',
    });
    expect(await cli.run(['dead', 'restart', ...filter])).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('Restart 30 dead tasks (30 of by-filter)? There is no terminal'),
    });
    expect(await cli.run(['dead', 'restart'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('ids, a filter such as --queue, or --all'),
    });
    const restarted = await cli.run(['dead', 'restart', ...filter, '--yes', '--reason', 'the bank is back']);
    expect(restarted).toMatchObject({ code: 0, stderr: '' });
    const [, id = ''] = /^Operation (\d+): 30 tasks restarted\.\n$/.exec(restarted.stdout) ?? [];

    const undone = await cli.run(['operations', 'undo', id, '--yes']);
    expect(undone).toMatchObject({ code: 0, stdout: expect.stringMatching(/^ {2}undone +30$/m) });
    expect((await cli.json<Page<unknown>>('dead', '-q', 'by-filter', '--all')).items).toHaveLength(30);

    const verifying = cli.start('dead', 'restart', ...filter, '--yes', '--verify', '--json');
    for (let done = 0; done < 30;) {
      const held = await tasks.dequeue('by-filter', { max: 30, waitMs: 20_000 });
      if (held.length > 0) await tasks.complete(held);
      done += held.length;
    }
    const { code, stdout } = await verifying.ended();
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      reason: null,
      state: 'completed',
      done: 30,
      verified: { passed: 30, failedAgain: 0, waiting: 0 },
    });
    const { items } = await cli.json<Page<Operation>>('operations', '-q', 'by-filter');
    expect(items.map(({ reason }) => reason)).toEqual([null, 'the bank is back']);
    expect((await cli.json<Page<unknown>>('operations', 'tasks', id, '--all')).items).toHaveLength(30);
  });

  it('says what happened to each error group, and lets a stopped one go on', async () => {
    await makeDead('by-group', 4);
    const following = cli.start(...'dead restart -q by-group --canary-per-group 1 --yes'.split(' '));
    const failCanary = async () => {
      const held = await eventually('a canary', async () => (await tasks.dequeue('by-group'))[0] ?? null);
      await tasks.fail([held], { error: { type: 'HTTP_503', message: 'The bank answered 503' } });
    };
    await failCanary();
    const { code, stdout, stderr } = await following.ended();
    expect(code).toBe(1);
    expect(stdout).toMatch(/by-group +stopped +4 +1 died again, 3 not restarted +HTTP_503/);
    const [, id, group] = /spool operations resume (\d+) --group (\w+)/.exec(stderr);
    await cli.json('operations', 'resume', id, '--group', group);
    await failCanary();
    await cli.run(['operations', 'follow', id]);
    expect(await cli.run(['operations', 'resume', id, '--anyway'])).toMatchObject({
      stdout: `Nothing changed: operation ${id} was already paused.\n`,
      stderr: expect.stringContaining(`--group ${group} --anyway`),
    });
    expect((await cli.run(['operations', 'resume', id, '--dead-first'])).stderr).toContain('needs --group');
    await cli.json('operations', 'resume', id, '--group', group, '--anyway');
    expect((await cli.run(['operations', 'follow', id])).stdout).toMatch(
      /forced +4 +2 died again, 2 not ended yet/,
    );
  });

  it('says how to go on while a canary task is retried, and that a plain resume changes nothing', async () => {
    const queue = await tasks.makeQueue();
    await makeDeadTasks(tasks, queue, repeat(3));
    const following = cli.start(...`dead restart -q ${queue} --canary-per-group 1 --yes`.split(' '));
    const held = await eventually('a canary', async () => (await tasks.dequeue(queue))[0] ?? null);
    await tasks.fail([held], { retryAfterMs: 3_600_000 });
    const [{ id }] = (await cli.json('operations', '-q', queue)).items;
    const advice = `To go on without the canary: spool operations resume ${id} --anyway`;
    await following.untilPrinted(advice);
    expect((await cli.run(['operations', 'show', id])).stderr).toContain(advice);
    expect(await cli.run(['operations', 'resume', id])).toMatchObject({
      code: 0,
      stdout: `Nothing changed: operation ${id} still waits for its canary tasks.\n`,
      stderr: `${advice}\n`,
    });
    expect((await cli.run(['operations', 'resume', id, '--anyway'])).stdout).toContain('is resumed');
    expect(await following.ended()).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('3 tasks restarted'),
    });
  });

  it.each(['--canary', '--canary-per-group'])(
    'says why %s waits, and that tasks pass its retry',
    async (option) => {
      const queue = await tasks.makeQueue();
      await makeDeadTasks(tasks, queue, repeat(3, { threadId: queue }));
      const following = cli.start('dead', 'restart', '-q', queue, option, '1', '--yes');
      const held = await eventually('a canary', async () => (await tasks.dequeue(queue))[0] ?? null);
      await tasks.fail([held], { retryAfterMs: 3_600_000 });
      const warning = '2 later tasks will pass canary tasks of their threads that wait for their retries.';
      await following.untilPrinted(warning);
      const [{ id }] = (await cli.json('operations', '-q', queue)).items;
      expect((await cli.run(['operations', 'show', id])).stderr).toContain(
        `The restart waits for canary task ${held.id}. It failed and waits until`,
      );
      expect((await cli.run(['operations', 'resume', id, '--anyway'])).stderr).toContain(warning);
      await following.ended();
    },
  );

  it('selects dead tasks by their limit key, and shows the key if a row has one', async () => {
    const queue = await tasks.makeQueue();
    await makeDeadTasks(tasks, queue, [{ limitKey: 'acme' }, { limitKey: 'Acme' }, { limitKey: 'bolt' }, {}]);
    const run = async (line: string) => (await cli.run(line.split(' '))).stdout;
    expect(await run(`dead list -q ${queue} --limit-key acme`)).toMatch(/^ *ID .* KEY .*\n.* acme .*\n$/);
    expect(JSON.parse(await run(`dead export -q ${queue} --limit-key bolt`))).toMatchObject({
      limitKey: 'bolt',
    });
    expect((await cli.run(['dead', 'list', '--limit-key', 'acme', '--search', 'key:bolt'])).stderr).toContain(
      'contradicts',
    );
    const [{ group }] = (await cli.json('dead', 'groups', '-q', queue)).items;
    expect(await run(`dead reopen ${group}`)).toBe(`Nothing changed: group ${group} was already open.\n`);
    expect(await run(`dead restart -q ${queue} --limit-key acme --yes`)).toContain('1 task restarted');
    for (const key of ['Acme', 'bolt'])
      expect(await run(`dead delete -q ${queue} --limit-key ${key} --yes`)).toContain('1 task deleted');
    for (const line of [`tasks list -q ${queue} --state ENQUEUED`, `next ${queue}`])
      expect(await run(line)).toMatch(/ KEY .*\n.* acme /);
    expect(await run(`dead list -q ${queue}`)).toMatch(/QUEUE +THREAD/);
  });

  it('keeps to the limit key of a restart when it offers to restart later deaths', async () => {
    const [queue, limitKey] = [await tasks.makeQueue(), "Ann's $hop"];
    await makeDeadTasks(tasks, queue, repeat(2, { limitKey }));
    const { stderr } = await cli.run(['dead', 'restart', '--limit-key', limitKey, '--first', '1', '--yes']);
    expect(stderr).toContain(String.raw`--limit-key='Ann'\''s $hop'`);
  });

  it('names the command that restarts dead canary tasks and keeps the order of their threads', async () => {
    await tasks.putQueue('in-order', {});
    await tasks.enqueueBatch(
      'in-order',
      [0, 1].map((payload) => ({ payload, threadId: 'in-order' })),
    );
    const take = () => eventually('a task', async () => (await tasks.dequeue('in-order'))[0] ?? null);
    const kill = async () => tasks.fail([await take()], { error: { message: 'broken' }, retryable: false });
    await kill();
    await kill();
    const following = cli.start(...'dead restart -q in-order --canary-per-group 1 --yes'.split(' '));
    await kill();
    const { stderr } = await following.ended();
    expect(stderr).toContain('--anyway (1 task would then run before an earlier task');
    const [, command, id] = /in order: spool (operations resume (\d+) .+)/.exec(stderr);
    await cli.json(...command.split(' '));
    for (const payload of [0, 1]) {
      const held = await take();
      expect(held.payload).toBe(payload);
      await tasks.complete([held]);
    }
    await cli.json('operations', 'follow', id);
    const { stdout } = await cli.run(['operations', 'show', id]);
    expect(stdout).toMatch(/now +2 completed\nleft to do +No dead task matches the filter now/);
    expect(stdout).toMatch(/in-order +passed +2 +2 completed /);
  });

  it('leaves an operation running when the command is interrupted', async () => {
    await makeDead('slow', 40);
    const following = cli.start('dead', 'restart', '-q', 'slow', '--rate', '1', '--canary', '1', '--yes');
    const id = await eventually(
      'the operation',
      async () => (await cli.json<Page<Operation>>('operations', '-q', 'slow')).items[0]?.id ?? null,
    );
    following.signal('SIGINT');
    expect(await following.ended()).toMatchObject({
      code: 130,
      stdout: '',
      stderr: `spool: Operation ${id} continues. Show it: spool operations show ${id}; stop it: spool operations cancel ${id}\n`,
    });
    expect(await cli.json('operations', 'pause', id)).toMatchObject({ state: 'paused' });
    expect(await cli.run(['operations', 'follow', id])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`spool operations resume ${id}`),
    });
    expect(await cli.json('operations', 'resume', id)).toMatchObject({ state: 'running' });
    expect(await cli.json('operations', 'cancel', id, '--yes')).toMatchObject({ state: 'cancelled' });
    expect(await cli.run(['operations', 'follow', id])).toMatchObject({
      code: 1,
      stderr: `spool: Operation ${id} was cancelled.\n`,
    });
  });

  it('deletes the tasks of a filter, and lists groups', async () => {
    await makeDead('junk', 3);
    const { items } = await cli.json<Page<DeadTaskGroup>>('dead', 'groups', '-q', 'junk');
    expect(items).toEqual([expect.objectContaining({ errorType: 'HTTP_503', status: 'open' })]);
    const { group = '' } = items[0] ?? {};
    expect(await cli.json('dead', 'resolve', group, '--note', 'removed')).toMatchObject({
      status: 'resolved',
      note: 'removed',
    });
    expect(await cli.json('dead', 'reopen', group)).toMatchObject({ status: 'open', note: 'removed' });
    expect(await cli.run(['dead', 'delete', '--group', group, '--yes'])).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^Operation \d+: 3 tasks deleted\.\n$/),
    });
    expect(await cli.run(['dead', 'delete', '--group', group, '--yes'])).toMatchObject({
      code: 0,
      stdout: 'There are none.\n',
    });
  });
});

describe('The search of spool dead', () => {
  it('finds a thread by its exact id, and deletes nothing by a text with two meanings', async () => {
    const queue = await tasks.makeQueue();
    const ids = ['customer:77', 'Müller GmbH', ' padded ', '"a\\b"', 'a*z', 'order:', 'type:mail'];
    const decoys = ['customer:770', 'GmbH Müller', 'padded', 'abz'];
    await makeDeadTasks(
      tasks,
      queue,
      [...ids, ...decoys].map((threadId) => ({ threadId })),
    );
    for (const threadId of ids)
      expect(
        JSON.parse((await cli.run(['dead', 'list', '--search', threadId, '--json'])).stdout).items,
      ).toMatchObject([{ threadId }]);
    expect(await cli.run(['dead', 'delete', '--search', 'type:mail', '--yes'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('both a filter and the id of a thread'),
    });
    for (const search of ['a*z', 'customer:77'])
      await cli.json('dead', 'delete', '--search', search, '--yes');
    expect((await cli.json('dead', 'list', '--queue', queue)).items).toHaveLength(
      ids.length + decoys.length - 2,
    );
  });
});
