// @slow It starts many processes for an optional feature.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { TaskDetail } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const show = (id = '') => cli.json<TaskDetail>('tasks', 'show', id);
const write = (line: string) => `echo '${line}' >> "$SPOOL_FOLLOW_UPS_FILE"`;

/** Runs a script for the only task of a new queue. */
const runOnce = async (script: string) => {
  const queue = await tasks.makeQueue();
  const { id } = await tasks.enqueue(queue);
  expect(await cli.run(['work', queue, '--once', '--exec', script])).toMatchObject({ code: 0 });
  return { task: await show(id), count: (await tasks.tasks({ queue })).length };
};

describe('The command line: follow-ups', () => {
  it('completes a task with follow-ups, and shows the links both ways', async () => {
    const [queue, other] = [await tasks.makeQueue(), await tasks.makeQueue()];
    await tasks.enqueue(queue);
    const { id, leaseToken } = await tasks.takeOne(queue);
    const complete = (...followUps: string[]) =>
      cli.run(['work', 'complete', id, leaseToken, ...followUps.flatMap((one) => ['--follow-up', one])]);

    expect(await complete('{"payload":1,"priority":77}')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('/priority'),
    });
    expect(await complete('{"payload":1,"queue":"unknown"}')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('queue_not_found'),
    });
    const { stdout } = await complete('{"payload":1}', `{"payload":2,"queue":"${other}","delayMs":"1h"}`);

    const { followUpIds: [first = '', second = ''] = [] } = await show(id);
    expect(stdout).toBe(`${id} completed, followed by ${first}, ${second}\n`);
    expect(await show(second)).toMatchObject({ queue: other, payload: 2, phase: 'scheduled' });
    expect((await cli.run(['tasks', 'show', id])).stdout).toMatch(
      new RegExp(`follow-ups +${first}, ${second}\n`),
    );
    expect((await cli.run(['tasks', 'show', first])).stdout).toMatch(new RegExp(`follows from +${id}\n`));
  });

  it('enqueues the lines that a command writes, and removes their file', async () => {
    const guide = codeOf('docs/guides/follow-ups.md', 'sh');
    const { task } = await runOnce(
      `${guide}${write('{"payload":2,"priority":null}')}; echo "$SPOOL_FOLLOW_UPS_FILE"`,
    );

    expect(await Promise.all((task.followUpIds ?? []).map(show))).toMatchObject([
      { type: 'ship', payload: { order: 88 }, followsFrom: task.id },
      { payload: 2 },
    ]);
    expect(task.result).toMatch(/follow-ups/);
    expect(existsSync(path.dirname(task.result))).toBe(false);
  });

  it('enqueues nothing for a command that fails', async () => {
    expect(await runOnce(`${write('{"payload":1}')}; exit 1`)).toMatchObject({
      task: { state: 'ENQUEUED', attempt: 1 },
      count: 1,
    });
  });

  it.each([
    ['an invalid line', write('{"payload":'), /Line 2 of the follow-ups: It is not valid JSON/],
    ['an unknown queue', write('{"payload":1,"queue":"unknown"}'), /unknown/],
    ['1,001 lines', `for _ in $(seq 1000); do ${write('{"payload":1}')}; done`, /Line 1001 .*1,?000/],
  ])('lets the task die without follow-ups after %s', async (_name, script, message) => {
    expect(await runOnce(`${write('{"payload":1}')}; ${script}`)).toMatchObject({
      task: { state: 'DEAD', error: { type: 'FOLLOW_UP_REFUSED', message: expect.stringMatching(message) } },
      count: 1,
    });
  });
});

it('The guide to follow-ups shows a request that the service accepts', async () => {
  const queue = await tasks.makeQueue();
  await tasks.putQueue('mail');
  await tasks.enqueue(queue);
  const { id, leaseToken } = await tasks.takeOne(queue);
  const body = { ...JSON.parse(codeOf('docs/guides/follow-ups.md', 'json')), leaseToken };
  expect(await spool.call('POST', `/v1/tasks/${id}/complete`, body)).toMatchObject({
    status: 200,
    body: { followUpIds: [expect.any(String), expect.any(String)] },
  });
});
