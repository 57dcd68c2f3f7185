// @nightly It starts many programs.
import { describe, expect, it } from '@jest/globals';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const follow = async (queue: string) => {
  const tail = cli.start('tail', queue, '--only', 'died');
  await tail.untilPrinted('Following.');
  return tail;
};

const printedIds = async (tail) => {
  tail.signal('SIGINT');
  return (await tail.ended()).stdout.match(/(?<=task )\d+/g);
};

const restart = (ids) => spool.call('POST', '/v1/dead-tasks/restart', { ids });

describe('spool tail', () => {
  it('prints events, a line each, until Ctrl-C', async () => {
    await cli.json('queues', 'create', 'tailed', '--max-attempts', '2', '--backoff-initial', '0');
    const tail = cli.start('tail', 'tailed');
    const deaths = cli.start('tail', 'tailed', '--only', 'died', '--json');
    await tail.untilPrinted('Following.');
    const task = await calls.enqueue('tailed', { payload: 1, threadId: 'é' });
    await tail.untilPrinted(`enqueued   task ${task.id} of tailed, thread é`);
    const held = await calls.dequeue('tailed');
    await tail.untilPrinted(`started    task ${task.id} of tailed, thread é, at worker-1`);
    await calls.fail(held);
    await tail.untilPrinted(`retrying   task ${task.id}`);
    await calls.fail(await calls.dequeue('tailed'), { error: { type: 'E', message: 'no\nroute' } });
    await tail.untilPrinted('died ');
    const completed = await calls.enqueue('tailed', { payload: 2 });
    await calls.complete(await calls.dequeue('tailed'));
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
    await calls.putQueue('outage', { maxAttempts: 1 });
    await makeDead(calls, 'outage', repeat(250));
    const tail = cli.start('tail', 'outage', '--only', 'died');
    await tail.untilPrinted('Following.');
    const ids = [
      ...(await makeDead(calls, 'outage', repeat(450))),
      ...(await makeDead(calls, 'outage', repeat(1))),
    ];
    await tail.untilPrinted(`task ${ids.at(-1)} of`);
    tail.signal('SIGINT');
    expect((await tail.ended()).stdout.match(/(?<=task )\d+/g)).toEqual(ids);
  });

  it('prints each forwarded death once, also beyond the newest tasks', async () => {
    const queue = await calls.makeQueue({ deadLetter: { mode: 'forward', queue: await calls.makeQueue() } });
    await makeDead(calls, queue, [{}]);
    const tail = await follow(queue);
    const ids = await makeDead(calls, queue, repeat(450));
    await tail.untilPrinted(`task ${ids[0]} of ${queue}, broken`);
    const [last] = await makeDead(calls, queue, [{}]);
    await tail.untilPrinted(`task ${last} of`);
    expect(await printedIds(tail)).toEqual([...ids, last]);
  });

  it('prints a death that was restarted at once, and no death twice or from before its start', async () => {
    const queue = await calls.makeQueue();
    const [earlier] = await makeDead(calls, queue, [{}]);
    const tail = await follow(queue);
    const [printed] = await makeDead(calls, queue, [{}]);
    await tail.untilPrinted(`task ${printed} of`);
    tail.signal('SIGSTOP');
    const [brief] = await makeDead(calls, queue, [{}]);
    await restart([earlier, printed, brief]);
    tail.signal('SIGCONT');
    await tail.untilPrinted(`task ${brief} of`);
    expect(await printedIds(tail)).toEqual([printed, brief]);
  });

  it('warns that it cannot print discarded deaths', async () => {
    const queue = await calls.makeQueue({ deadLetter: { mode: 'discard' } });
    const tail = await follow(queue);
    tail.signal('SIGINT');
    expect((await tail.ended()).stderr).toContain(`Deaths in ${queue} are not printed`);
  });
});
