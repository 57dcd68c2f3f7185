// @nightly It starts many programs.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { LeasedTask } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

describe('The command line: held threads', () => {
  it('lists a hold, forecasts its end, and resolves it', async () => {
    const printed = async (line: string) => (await cli.run(line.split(' '))).stdout;
    await tasks.putQueue('ledger', { onDeath: 'hold' });
    const ids = idsOf(await tasks.enqueueBatch('ledger', repeat(2, { threadId: 'ledger-7' })));
    await tasks.fail(await tasks.dequeue('ledger'), { retryable: false });
    expect(await printed('threads held')).toMatch(/ledger-7 .* Spool .* task \d+ died/);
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

  it.each([
    ['too large', 'head -c 70000 /dev/zero | tr "\\0" x'],
    ['not UTF-8', "printf '\\377'"],
  ])('completes a task whose output is %s, and stores that reason', async (reason, command) => {
    const queue = await tasks.makeQueue();
    const [id = ''] = idsOf(await tasks.enqueueBatch(queue, [{ payload: 1 }]));
    await cli.run(['work', queue, '--once', '--exec', command]);
    expect(await tasks.task(id)).toMatchObject({
      state: 'COMPLETED',
      resultError: expect.stringContaining(reason),
    });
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
