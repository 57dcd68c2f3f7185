// @slow It starts many processes for an optional feature.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { PushSecret } from '@spool/contracts';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();
const receiver = setUpRecordingReceiver();

const push = (given: string[], input?: string) => cli.run(['queues', 'push', ...given], input);

const makePushQueue = async (...options: string[]): Promise<string> => {
  const queue = await tasks.makeQueue();
  expect(await push(['set', queue, '--to', receiver().url, ...options])).toMatchObject({ code: 0 });
  return queue;
};

describe('spool queues push', () => {
  it('takes secrets from a file and standard input, keeps them, and shows none', async () => {
    const queue = await tasks.makeQueue();
    const file = path.join(folder(), 'address');
    await writeFile(file, `\ufeff${receiver().url}?key=k1\r\n`);
    const set = await push(['set', queue, '--to-file', file, '--header-file', '-'], 'X-Key: k2:a, b\r\n\n');
    await push(['set', queue, '--timeout', '5s', '--grace', '0', '--concurrency', '2']);
    await cli.run(['queues', 'set', queue, '--max-attempts', '9']);

    const { stdout } = await cli.run(['queues', 'show', queue]);
    expect(stdout).toMatch(
      /pushes to +http\S+\?\(hidden\)\n +timeout +5s\n +grace +0ms\n.* 2 per replica\n.* X-Key\n/,
    );
    expect(set.stdout + stdout).not.toMatch(/key=k1|k2:a/);
    expect(await push(['test', queue, '--payload', '{"order":7}'])).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^delivered +yes\nstatus +200\n.*\nbody +thanks\n$/),
    });
    expect(receiver().deliveries.at(-1)).toMatchObject({
      path: '/tasks?key=k1',
      headers: { 'x-key': 'k2:a, b' },
      task: { payload: { order: 7 } },
    });
  });

  it('takes the signing secret from standard input', async () => {
    const [queue, secret] = [await tasks.makeQueue(), `whsec_${'a'.repeat(32)}`];
    const set = await push(['set', queue, '--to', receiver().url, '--secret-file', '-'], `${secret}\n`);
    expect([set.code, set.stdout.includes(secret)]).toEqual([0, false]);
    expect((await push(['secret', queue])).stdout).toBe(`${secret}\n`);
  });

  it('replaces and removes headers whatever their case', async () => {
    const queue = await makePushQueue('--header', 'X-A: 1', '--header', 'X-B: 2', '--header', 'X-C: 3');
    await push(['set', queue, '--header', 'x-a: 4', '--remove-header', 'x-b']);
    await push(['test', queue]);
    const headers = receiver().deliveries.at(-1)?.headers ?? {};
    expect([headers['x-a'], headers['x-b'], headers['x-c']]).toEqual(['4', undefined, '3']);
  });

  it.each([
    [[], '', 'does not push yet: give its address with --to'],
    [['--header', 'Bearer s3cret'], '', '--header: Write a header as its name, a colon and its value.'],
    [['--header-file', '-'], 'A: 1\nA: s3cret', 'standard input: line 2: "A" is given twice.'],
    [['--header-file', '-'], '\n', 'standard input is empty.'],
    [['--header-file', '-'], 's3cret'.repeat(22_000), 'larger than 128 KiB'],
    [['--to-file', '-'], 'a\ns3cret', 'line 2: The file must contain only the address'],
    [['--to-file', '-', '--header-file', '-'], '', 'Only one of'],
    [['--secret-file', '-'], 'a\ns3cret', 'line 2: The file must contain only the secret'],
    [['--remove-header', 'X-None'], '', 'has no header "X-None"'],
  ])('refuses %j (%#) without repeating a secret', async (options, input, message) => {
    const { code, stderr } = await push(['set', await tasks.makeQueue(), ...options], input);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
    expect(stderr).not.toContain('s3cret');
  });

  it('prints the secret alone, and rotates or removes only when confirmed', async () => {
    const queue = await makePushQueue();
    const first = await push(['secret', queue]);
    expect(first.stdout).toMatch(/^whsec_\S+\n$/);
    expect([(await push(['rotate', queue])).code, (await push(['remove', queue])).code]).toEqual([2, 2]);
    expect(await push(['secret', queue])).toEqual(first);

    const rotated = await push(['rotate', queue, '--yes']);
    const { secret } = await cli.json<PushSecret>('queues', 'push', 'secret', queue);
    expect(rotated).toEqual({
      code: 0,
      stdout: `${secret}\n`,
      stderr: expect.stringContaining('also signs with the previous secret until'),
    });
    expect(rotated.stdout).not.toBe(first.stdout);
    expect(await cli.json('queues', 'push', 'remove', queue, '--yes')).toMatchObject({ push: null });
  });

  it('exits with 1 for a failed test, whose body cannot control the terminal', async () => {
    Object.assign(receiver().response, { status: 500, body: '\u001b[2Jbroken' });
    expect(await push(['test', await makePushQueue()])).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^delivered +no\nstatus +500\n.*\nbody +\\u001b\[2Jbroken\n$/),
    });
  });
});
