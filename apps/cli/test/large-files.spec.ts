// @slow It starts a process for each of several large files.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const folder = setUpFolder();

const fileWith = async (text: string): Promise<string> => {
  const file = path.join(folder(), freshName('input'));
  await writeFile(file, text);
  return file;
};

describe('With a heap of 512 MB', () => {
  it.each([
    ['apply', 'larger than 16 MiB', () => 'ü'.repeat(8 * 1024 * 1024 + 1)],
    ['apply', 'more than 1,000,000 tokens', () => 'wrong: key: of a line\n'.repeat(400_000)],
    [
      'apply',
      'more than 350,000 colons',
      () => JSON.stringify(Array.from({ length: 1_000_000 }, () => ({ a: 1 }))),
    ],
    ['schedules apply', 'more than 120 levels', () => '['.repeat(300_000)],
    ['apply', 'Invalid escape sequence', () => `- "${'\\q'.repeat(1_000_000)}"\n`.repeat(4)],
    ['apply', 'must have "queues"', () => `- "${'a'.repeat(2_000_000)}"\n`.repeat(8)],
    ['queues create q --config', 'larger than 1 MiB', () => `[${'1,'.repeat(600_000)}1]`],
    ['queues create q --config', '100 levels deep', () => `${'['.repeat(300_000)}${']'.repeat(300_000)}`],
    ['enqueue q --file', '100 levels deep', () => `${'['.repeat(300_000)}${']'.repeat(300_000)}`],
  ])('spool %s refuses a file with "%s"', async (command, issue, textOf) => {
    const variables = {
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      NODE_OPTIONS: '--max-old-space-size=512',
    };
    const run = commandLine(variables).start(...command.split(' '), await fileWith(textOf()));
    expect(await run.ended()).toMatchObject({ code: 2, stderr: expect.stringContaining(issue) });
  });
});

describe('spool enqueue with large payloads', () => {
  const payload = { text: 'x'.repeat(243 * 1024) };

  it.each([
    ['sends a file of over 8 MiB in batches of 1 MiB', payload, [], [...Array(8).fill(4), 2]],
    ['keeps a smaller file in one batch', payload, [], [9]],
    ['keeps a join in one batch', payload, ['--join', '{"payload":null}'], [9]],
    [
      'keeps an export in batches of 8 MiB',
      { payload, diedAt: '2027-01-01T00:00:00Z' },
      ['--tasks'],
      [33, 1],
    ],
  ])('%s', async (_, item, options, batches) => {
    const file = await fileWith(
      `${JSON.stringify(item)}\n`.repeat(batches.reduce((sum, tasks) => sum + tasks)),
    );
    const { stdout } = await commandLineOf(spool).run([
      'enqueue',
      await new TaskCalls(spool.call).makeQueue(),
      '--json',
      '--file',
      file,
      ...options,
    ]);
    const lines: unknown[] = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines).toMatchObject(batches.map((tasks) => ({ tasks })));
  });
});
