import { expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const error = {
  type: 'CarrierError',
  message: 'No label',
  stack:
    'CarrierError: No label\n    at ship (/app/ship.ts:1:1)\nCaused by: HttpError: 401\n    at call (/app/http.ts:2:2)',
};

it.each(['an id', 'a filter'])(
  'A restart by %s names the threads that stay held, and the command for them',
  async (by) => {
    const queue = await tasks.makeQueue({ onDeath: 'hold' });
    const [id] = await makeDead(
      tasks,
      queue,
      [1, 2, 3].map((number) => ({ threadId: `${queue}-${number}` })),
      { error },
    );
    const { code, stderr } = await cli.run([
      'dead',
      'restart',
      '--yes',
      ...(by === 'an id' ? [id] : ['--thread', `${queue}-1`]),
    ]);
    expect(code).toBe(0);
    expect(stderr).toContain('2 similar tasks are still dead, and hold 2 threads.');
    expect(await tasks.deadTasks({ queue })).toHaveLength(2);

    const [, command] = /: spool (.*)/.exec(stderr);
    expect(await cli.run([...command.split(' '), '--yes'])).toMatchObject({ code: 0, stderr: '' });
    expect(await tasks.deadTasks({ queue })).toEqual([]);
    expect((await cli.run(['operations', '-q', queue])).stdout).toMatch(
      new RegExp(`2 have not finished +${queue} +HttpError 401`),
    );
  },
);

it('A restart names the root cause of the tasks that fail again', async () => {
  const queue = await tasks.makeQueue();
  await makeDead(tasks, queue, [{}, {}], { error });
  const { id } = await cli.json<{ id: string }>('dead', 'restart', '-q', queue, '--yes');
  for (const retryable of [false, true]) await tasks.fail([await tasks.takeOne(queue)], { error, retryable });
  const { stdout } = await cli.run(['operations', 'show', id]);
  expect(stdout.match(/\w+Error/g)).toEqual(['HttpError', 'HttpError']);
});
