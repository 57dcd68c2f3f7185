// @nightly It starts many programs.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import {
  auditEntry,
  type DeadTaskGroup,
  type LeasedTask,
  type Operation,
  type Page,
  pageOf,
  type RestartResult,
} from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually, setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { passOn, startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { setUpSpool, startSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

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
    await cli.json('dead', 'delete', second, '--yes', '--reason', 'A duplicate');
    await cli.json('dead', 'delete', third, '--yes', '--reason', '');
    const long = await cli.run(['dead', 'delete', fourth, '--yes', '--reason', 'x'.repeat(501)]);
    expect(long.stderr).toContain('Only the first 500 characters');
    const { items } = await tasks.read(pageOf(auditEntry), '/v1/activity?queue=reasons&limit=4');
    expect(items.map(({ reason }) => reason)).toEqual(['x'.repeat(500), null, 'A duplicate', 'Wrong\nIBAN']);
  });

  it('restarts and deletes without the reason, and warns, if the service is too old for it', async () => {
    const [first = '', second = ''] = await makeDead('old-reasons', 2);
    const errors = [{ path: '/reason', message: 'There is no "reason" here.' }];
    const refusal = {
      type: 'about:blank',
      title: 'Invalid',
      status: 400,
      code: 'validation_failed',
      detail: 'The request is not valid.',
      requestId: '1',
      errors,
    };
    const older = await startHttpProxy(spool.url, (call) =>
      call.path.startsWith('/v1/dead-tasks/') && call.body.includes('"reason"')
        ? call.response
            .writeHead(400, { 'content-type': 'application/problem+json' })
            .end(JSON.stringify(refusal))
        : passOn(call),
    );
    try {
      for (const command of [
        ['restart', first],
        ['delete', second],
      ]) {
        const { code, stderr } = await cli.run([
          '--url',
          older.url,
          'dead',
          ...command,
          '--yes',
          '--reason',
          'Ticket 1',
        ]);
        expect({ code, stderr }).toEqual({
          code: 0,
          stderr: expect.stringContaining('too old to keep a reason'),
        });
      }
    } finally {
      older.close();
    }
    expect(await tasks.deadTasks({ queue: 'old-reasons' })).toEqual([]);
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
    expect(await cli.run(['dead', 'restart', first])).toMatchObject({ code: 0, stderr: '' });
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
    expect((await cli.run(['operations', 'resume', id, '--anyway'])).stderr).toContain('needs --group');
    expect((await cli.run(['operations', 'resume', id, '--dead-first'])).stderr).toContain('needs --group');
    await cli.json('operations', 'resume', id, '--group', group, '--anyway');
    expect((await cli.run(['operations', 'follow', id])).stdout).toMatch(
      /forced +4 +2 died again, 2 not ended yet/,
    );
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

describe('The command line: tail', () => {
  it('prints events, a line each, until Ctrl-C', async () => {
    await cli.json('queues', 'create', 'tailed', '--max-attempts', '2', '--backoff-initial', '0');
    const tail = cli.start('tail', 'tailed');
    const deaths = cli.start('tail', 'tailed', '--only', 'died', '--json');
    await tail.untilPrinted('Following.');
    const task = await tasks.enqueue('tailed', { payload: 1, threadId: 'é' });
    await tail.untilPrinted(`enqueued   task ${task.id} of tailed, thread é`);
    const held = await tasks.dequeue('tailed');
    await tail.untilPrinted(`started    task ${task.id} of tailed, thread é, at worker-1`);
    await tasks.fail(held);
    await tail.untilPrinted(`retrying   task ${task.id}`);
    await tasks.fail(await tasks.dequeue('tailed'), { error: { type: 'E', message: 'no\nroute' } });
    await tail.untilPrinted('died ');
    const completed = await tasks.enqueue('tailed', { payload: 2 });
    await tasks.complete(await tasks.dequeue('tailed'));
    await tail.untilPrinted(`completed  task ${completed.id} of tailed`);
    await deaths.untilPrinted('"died"');
    tail.signal('SIGINT');
    deaths.signal('SIGINT');
    const [tailRun, deathRun] = await Promise.all([tail.ended(), deaths.ended()]);
    expect([tailRun.code, deathRun.code, deathRun.stderr]).toEqual([0, 0, '']);
    expect(tailRun.stdout).toContain(`task ${task.id} of tailed, thread é, E no\\nroute\n`);
    expect(deathRun.stdout.trim().split('\n')).toHaveLength(1);
    expect(JSON.parse(deathRun.stdout)).toMatchObject({ what: 'died', task: { id: task.id } });
  });

  it('prints every death when more tasks die at once than a page holds', async () => {
    await makeDead('outage', 250);
    const tail = cli.start('tail', 'outage', '--only', 'died');
    await tail.untilPrinted('Following.');
    const ids = [...(await makeDead('outage', 450)), ...(await makeDead('outage', 1))];
    await tail.untilPrinted(`task ${ids.at(-1)} of`);
    tail.signal('SIGINT');
    expect((await tail.ended()).stdout.match(/(?<=task )\d+/g)).toEqual(ids);
  });
});

/** The payloads of a queue, in the order in which they came. */
const payloadsIn = async (queue: string): Promise<unknown[]> => {
  const payloads: unknown[] = [];
  for (;;) {
    const taken = await tasks.dequeue(queue, { max: 500 });
    if (taken.length === 0) return payloads;
    payloads.push(...taken.map(({ payload }) => payload));
    await tasks.complete(taken);
  }
};

const numbers = (from: number, to: number): { n: number }[] =>
  Array.from({ length: to - from + 1 }, (_, index) => ({ n: from + index }));

const lines = (from: number, to: number): string =>
  numbers(from, to)
    .map((payload) => `${JSON.stringify(payload)}\n`)
    .join('');

describe('The command line: enqueue', () => {
  it('takes payloads as arguments, with options for each', async () => {
    await cli.json('queues', 'create', 'given');
    const options = ['--thread', 't', '--type', 'ship', '--max-attempts', '2', '--dedup-key', 'once'];
    const first = await cli.run(['enqueue', 'given', '{"a":[1]}', ...options]);
    expect(first).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^Enqueued 1 task in given: \d+\.\n$/),
    });
    const again = await cli.run(['enqueue', 'given', '{"a":[1]}', ...options]);
    expect(again.stdout).toMatch(/^Enqueued 1 task in given, 1 of which were there already: \d+\.\n$/);
    const [task] = await tasks.dequeue('given', { max: 10 });
    expect(task).toMatchObject({ payload: { a: [1] }, threadId: 't', type: 'ship', maxAttempts: 2 });
    expect(await cli.run(['enqueue', 'given', '{a}'])).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringMatching(
        /^spool: argument 1: It is not valid JSON: .*\nspool: Nothing was accepted\.\n$/,
      ),
    });
  });

  it('streams lines in batches, in their order, and prints each batch', async () => {
    await cli.json('queues', 'create', 'streamed');
    const { code, stdout, stderr } = await cli.run(['enqueue', 'streamed', '--json'], lines(1, 1_200));
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const batches = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(batches.map(({ first, last, tasks: count }) => [first, last, count])).toEqual([
      [1, 1_000, 1_000],
      [1_001, 1_200, 200],
    ]);
    expect(new Set(batches.flatMap(({ ids }) => ids)).size).toBe(1_200);
    expect(await payloadsIn('streamed')).toEqual(numbers(1, 1_200));
  });

  it('sends nothing of a file with an invalid line, a pipe up to that line, and continues behind it', async () => {
    await cli.json('queues', 'create', 'bad');
    const file = path.join(folder(), 'bad.ndjson');
    await writeFile(file, `${lines(1, 14)}{"n":15\n${lines(16, 30)}`);
    const checked = await cli.run(['enqueue', 'bad', '--file', file, '--dry-run']);
    expect(checked).toMatchObject({
      code: 2,
      stdout: 'Good: 29 tasks; nothing was sent.\n',
      stderr: expect.stringMatching(
        /bad\.ndjson: line 15: It is not valid JSON: .*\nspool: Bad: 1 line\.\n$/,
      ),
    });

    expect(await cli.run(['enqueue', 'bad', '--file', file, '--batch', '10'])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(
        /^spool: .*bad\.ndjson: line 15: It is not valid JSON: .*\nspool: Nothing was accepted\.\n$/,
      ),
    });
    const ended = await cli.run(['enqueue', 'bad', '--batch', '10'], await readFile(file, 'utf8'));
    expect(ended).toMatchObject({ code: 2, stdout: '' });
    expect(ended.stderr).toMatch(
      /^spool: line 15: It is not valid JSON: .*\nspool: Accepted: 14 tasks, lines 1 to 14\. Continue with --skip 14\.\n$/,
    );
    await writeFile(file, `skipped\n${lines(2, 30)}`);
    expect(await cli.run(['enqueue', 'bad', '--file', file, '--skip', '14'])).toMatchObject({ code: 0 });
    expect(await payloadsIn('bad')).toEqual(numbers(1, 30));
  });

  it('skips invalid lines with --keep-going, and prints them', async () => {
    await cli.json('queues', 'create', 'going');
    const input = `${lines(1, 3)}nonsense\n\n${lines(4, 5)}`;
    expect(await cli.run(['enqueue', 'going', '--keep-going', '--batch', '2'], input)).toMatchObject({
      code: 2,
      stdout: expect.stringMatching(/^Enqueued 5 tasks in going/),
      stderr: expect.stringMatching(
        /^line 4: It is not valid JSON: .*\nspool: Invalid tasks that were left out: 1\.\n$/,
      ),
    });
    const { stderr } = await cli.run(['enqueue', 'going', '--keep-going', '--json'], 'nonsense\n');
    const [issue = '', summary = ''] = stderr.split('\n');
    expect(JSON.parse(issue).error.message).toMatch(/^line 1: It is not valid JSON: /);
    expect(JSON.parse(summary).error.message).toBe('Invalid tasks that were left out: 1.');
    expect(await payloadsIn('going')).toEqual(numbers(1, 5));
  });

  it('takes whole tasks, from lines and from an array, with their dedup keys', async () => {
    await cli.json('queues', 'create', 'whole');
    const whole = [
      { payload: 1, threadId: 'a', dedupKey: 'k1' },
      { payload: 2, threadId: 'a', dedupKey: 'k2', delayMs: 0 },
    ];
    const asLines = whole.map((task) => `${JSON.stringify(task)}\n`).join('');
    const [first] = (await cli.run(['enqueue', 'whole', '--tasks', '--json'], asLines)).stdout.split('\n');
    const [second] = (
      await cli.run(['enqueue', 'whole', '--tasks', '--array', '--json'], JSON.stringify(whole, null, 2))
    ).stdout.split('\n');
    expect(JSON.parse(first ?? '')).toMatchObject({ tasks: 2, deduplicated: 0 });
    expect(JSON.parse(second ?? '')).toEqual({ ...JSON.parse(first ?? ''), deduplicated: 2 });
    const invalid = await cli.run(
      ['enqueue', 'whole', '--tasks'],
      '{"payload":1}\n{"payload":2,"delay":1}\n[3]\n',
    );
    expect(invalid).toMatchObject({ code: 2, stderr: expect.stringContaining('line 2: ') });
    expect(invalid.stderr).toContain('delay');
  });

  it('keeps the first task of a changed line with a warning, unless the whole task must match', async () => {
    const queue = await tasks.makeQueue();
    const given = ['enqueue', queue, '--dedup-prefix', 'import-'];
    await cli.run(given, '1\n2\n');
    expect(await cli.run([...given, '--dedup-match', 'task'], '1\n20\n3\n')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('or --dedup-match key to get that task'),
    });
    expect(await cli.run(given, '1\n20\n3\n')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('2 of which were there already'),
      stderr: expect.stringMatching(
        /^Warning: The dedupKey "import-2" belongs to task \d+, with another payload/,
      ),
    });
    expect((await cli.run(['enqueue', queue, '30', '--dedup-key', 'import-3'])).code).toBe(0);
    const whole = '{"payload":30,"dedupKey":"import-3"}';
    expect((await cli.run(['enqueue', queue, '--tasks', whole])).code).toBe(1);
    expect((await cli.run(['enqueue', queue, '--tasks', whole, '--dedup-match', 'key'])).code).toBe(0);
    expect(await payloadsIn(queue)).toEqual([1, 2, 3]);
  });

  it('accepts and refuses the same tasks as the REST API', async () => {
    const queue = await tasks.makeQueue();
    const numberTexts = [
      '6.022e23',
      '1e20',
      '602200000000000000000000',
      '1234567890123456800000000',
      '1180591620717411303424',
      '12345678901234567e8',
      '99999999999999992000000',
      '9007199254740993',
      '0.30000000000000004',
      '0.10000000000000001',
      '0.1000000000000000055',
      '1.10',
      '-0',
      '-0.0',
      '5e-324',
      '1e-400',
      '1e400',
    ];
    const texts = [
      ...numberTexts.map((text) => `{"payload":${text}}`),
      ...['2027-03-04 10:00:00Z', '2027-01-01T10:00+0100', '2027-01-01 10:00'].map(
        (time) => `{"payload":1,"scheduledAt":"${time}"}`,
      ),
      '{"payload":1,"delayMs":null}',
      '{"payload":1,"payload":2}',
      '{"payload":"\\ud800"}',
    ];
    const headers = { authorization: `Bearer ${spool.apiKey}`, 'content-type': 'application/json' };
    for (const body of texts) {
      const response = await fetch(`${spool.url}/v1/queues/${queue}/tasks`, {
        method: 'POST',
        headers,
        body,
      });
      await response.text();
      const { code } = await cli.run(['enqueue', queue, '--tasks'], body);
      expect([body, code]).toEqual([body, response.ok ? 0 : 2]);
    }
  });

  it('takes a value that begins with -V for no request of the version', async () => {
    const queue = await tasks.makeQueue();
    await cli.run(['enqueue', queue, '1', '--thread', '-Vx7']);
    expect(await tasks.dequeue(queue)).toMatchObject([{ threadId: '-Vx7' }]);
  });

  it('prints the line numbers of rejected tasks', async () => {
    expect(await cli.run(['enqueue', 'nosuch'], lines(1, 3))).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /no queue "nosuch".*\nspool: Nothing was accepted\.\nspool: Not accepted: lines 1 to 3\. .*\n.*queue_not_found/,
      ),
    });
  });

  it('ends on Ctrl-C, and prints the last accepted line', async () => {
    await cli.json('queues', 'create', 'interrupted');
    const run = cli.start('enqueue', 'interrupted', '--json', '--batch', '10');
    run.write(lines(1, 15));
    await run.untilPrinted('"last":10');
    run.signal('SIGINT');
    const { code, stderr } = await run.ended();
    expect(code).toBe(130);
    expect(JSON.parse(stderr).error.message).toBe(
      'Accepted: 10 tasks, lines 1 to 10. Continue with --skip 10.',
    );
    expect(await payloadsIn('interrupted')).toEqual(numbers(1, 10));
  });

  it('waits for the rate limit, and loses nothing', async () => {
    const limited = await startSpool({ environment: { SPOOL_REQUESTS_PER_CALLER: '2' } });
    try {
      const slow = commandLine({ SPOOL_URL: limited.url, SPOOL_API_KEY: limited.apiKey });
      await limited.call('PUT', '/v1/queues/limited', {});
      const input = lines(1, 4);
      expect(await slow.run(['enqueue', 'limited', '--batch', '1', '--json'], input)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('"last":4'),
        stderr: '',
      });
    } finally {
      await limited.close();
    }
  });

  it('prints the unknown lines when Spool stops during the run', async () => {
    await cli.json('queues', 'create', 'away');
    const sibling = await spool.startSibling();
    const run = cli.start('--url', sibling.url, 'enqueue', 'away', '--json', '--batch', '10');
    run.write(lines(1, 10));
    await run.untilPrinted('"last":10');
    await sibling.close();
    run.write(lines(11, 20));
    run.end();
    const { code, stderr } = await run.ended();
    expect(code).toBe(3);
    expect(JSON.parse(stderr).error.message.split('\n').slice(-2)).toEqual([
      'Accepted: 10 tasks, lines 1 to 10. Continue with --skip 10.',
      expect.stringMatching(/^It is unknown whether lines 11 to 20 took effect: check before /),
    ]);
    expect(await payloadsIn('away')).toEqual(numbers(1, 10));
  });
});

describe('The command line: held threads', () => {
  it('lists a hold, forecasts its end, and resolves it', async () => {
    const printed = async (line: string) => (await cli.run(line.split(' '))).stdout;
    await tasks.putQueue('ledger', { onDeath: 'hold' });
    const ids = idsOf(await tasks.enqueueBatch('ledger', repeat(2, { threadId: 'ledger-7' })));
    await tasks.fail(await tasks.dequeue('ledger'), { retryable: false });
    expect(await printed('threads held')).toMatch(/ledger-7 .* system .* task \d+ died/);
    expect(await printed('forecast retry --thread ledger-7')).toContain(ids.join(', '));
    expect(await printed('threads resolve ledger-7 retry')).toMatch(/goes on with task \d+/);
    expect(await printed('threads hold ledger-7 --reason audit --until +1h')).toBe(
      'ledger-7 is held: audit\n',
    );
    expect(await printed('next ledger')).toContain('thread_held');
  });
});

describe('spool work', () => {
  it('settles each task by the exit code of a command, with its output and its log', async () => {
    const queue = await tasks.makeQueue({ backoff: { initialMs: 3_600_000 } });
    const [done = '', retried, dead = ''] = idsOf(
      await tasks.enqueueBatch(
        queue,
        [0, 1, 65].map((payload) => ({ payload })),
      ),
    );
    const command = [
      'work',
      queue,
      '--exec',
      'read code; echo "[$SPOOL_TASK_ID]"; echo "got $code" >&2; exit $code',
    ];
    expect(await cli.run([...command, '--once'])).toMatchObject({ code: 0, stdout: `${done} completed\n` });
    expect(await cli.run([...command, '--until-empty'])).toMatchObject({
      code: 0,
      stdout: `${retried} retrying\n${dead} dead\n`,
    });
    expect((await tasks.task(done)).result).toEqual([Number(done)]);
    expect((await cli.run(['tasks', 'logs', done])).stdout).toMatch(/attempt 1 +info +got 0\n$/);
    expect(await cli.run(['tasks', 'wait', dead])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('The command ended with 65. got 65'),
    });
  });

  it('gives a command the idempotency key that a restarted task has kept, and shows that key', async () => {
    const queue = await tasks.makeQueue();
    const [id = ''] = idsOf(await tasks.enqueueBatch(queue, [{ payload: 1 }]));
    const key = `task_${id}_${Date.parse((await tasks.task(id)).enqueuedAt)}`;
    await cli.run(['work', queue, '--once', '--exec', 'exit 65']);
    await cli.run(['dead', 'restart', id]);
    const { restartedAs = '' } = await tasks.task(id);
    await cli.run(['work', queue, '--once', '--exec', 'echo "$SPOOL_TASK_IDEMPOTENCY_KEY"']);

    expect((await tasks.task(restartedAs)).result).toBe(key);
    expect((await cli.run(['tasks', 'show', restartedAs])).stdout).toMatch(
      new RegExp(`^idempotency key:? +${key}$`, 'm'),
    );
  });

  it('kills the command of a deleted task, goes on, and stops at Ctrl-C', async () => {
    const queue = await tasks.makeQueue();
    const [stuck = '', next] = idsOf(await tasks.enqueueBatch(queue, [{ payload: 600 }, { payload: 0 }]));
    const running = cli.start('work', queue, '--exec', 'trap "" TERM; sleep $(cat)');
    await until('a run', async () => (await tasks.task(stuck)).state === 'IN_PROGRESS');
    await tasks.delete([stuck]);
    await running.untilPrinted(`${next} completed`);
    running.signal('SIGINT');
    expect(await running.ended()).toMatchObject({ code: 0, stdout: `${stuck} lost\n${next} completed\n` });
  });

  it.each([
    ['complete', ['--result', '[7]'], { state: 'COMPLETED', result: [7] }],
    ['fail', ['--message', 'no', '--no-retry'], { state: 'DEAD', error: { message: 'no' } }],
    ['release', ['--delay', '1h'], { phase: 'scheduled', attempt: 0 }],
  ])('takes a task by hand, to %s it', async (verb, options, expected) => {
    const { queue } = await tasks.enqueue(await tasks.makeQueue());
    const { id, leaseToken } = await cli.json<LeasedTask>('work', 'take', queue);
    await cli.json('work', verb, id, leaseToken, ...options);
    expect(await tasks.task(id)).toMatchObject(expected);
  });
});

describe('A profile', () => {
  const home = setUpFolder();

  it('supplies an address, and a key for that address only', async () => {
    const keyFile = path.join(home(), 'key');
    await writeFile(keyFile, `${spool.apiKey}\n`);
    const bare = commandLine({}, home());
    await bare.json('profiles', 'set', 'live', '--url', spool.url, '--api-key-file', keyFile);
    const elsewhere = commandLine({ SPOOL_URL: 'http://127.0.0.1:1', SPOOL_API_KEY: 'other' }, home());
    expect((await elsewhere.run(['workers', '--profile', 'live'])).code).toBe(0);
    await bare.json('profiles', 'use', 'live');
    expect((await bare.run(['workers'])).code).toBe(0);
    expect((await bare.run(['workers', '--url', spool.url.toUpperCase()])).code).toBe(4);
    expect(await bare.json('profiles', 'delete', 'live')).toEqual({ items: [] });
    expect((await bare.run(['workers', '--profile', 'live'])).code).toBe(2);
  });
});
