import { expect, it } from '@jest/globals';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const enqueue = async (queue: string, options: string) => {
  const given = `enqueue ${queue} 1 --thread ${queue} --dedup-key a ${options}`;
  return /: (\d+)\./.exec((await cli.run(given.split(' '))).stdout)[1];
};

it('--max-delay limits a debounce', async () => {
  const id = await enqueue(await tasks.makeQueue(), '--dedup-mode debounce --delay 5h --max-delay 1h');
  const { scheduledAt, enqueuedAt } = await cli.json('tasks', 'show', id);
  expect(Date.parse(scheduledAt) - Date.parse(enqueuedAt)).toBe(hourMs);
});

it('A superseded task shows its successor', async () => {
  const queue = await tasks.makeQueue();
  const older = await enqueue(queue, '--dedup-mode replace');
  await tasks.fail(await tasks.dequeue(queue), { retryAfterMs: hourMs });
  const newer = await enqueue(queue, '--dedup-mode replace');
  expect((await cli.run(['tasks', 'show', older])).stdout).toMatch(new RegExp(`superseded by +${newer}\n`));
});
