// @slow It starts many processes for an optional feature.
import { describe, expect, it } from '@jest/globals';
import type { Join, Page, TaskSummary } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

const withJoin = ['--join', '{"type":"summary","payload":3}'];
const enqueueJoin = (queue: string, ...given: string[]) =>
  cli.json<{ ids: string[]; join: { id: string } }>('enqueue', queue, ...withJoin, ...given);
const printed = async (...given: string[]) => (await cli.run(given)).stdout;

describe('The command line: joins', () => {
  it('enqueues a join, lists its dead task, and shows the final task after the restart', async () => {
    const queue = await tasks.makeQueue({ maxAttempts: 1 });
    const { ids, join } = await enqueueJoin(queue, '1', '2', '--join-name', 'March <b>');
    const held = await tasks.dequeue(queue, { max: 2 });
    expect(idsOf(held)).toEqual(ids);
    await tasks.complete(held.slice(0, 1));
    await tasks.enqueue(queue);
    await tasks.fail([...held.slice(1), await tasks.takeOne(queue)]);

    expect(await printed('joins', '-q', queue, '-s', 'open')).toMatch(
      /March <b> +\S+ +open, blocked +0 +1 +1 +0 /,
    );
    const dead = await cli.json<Page<TaskSummary>>('tasks', '--join', join.id, '--state', 'DEAD');
    expect(idsOf(dead.items)).toEqual(ids.slice(1));
    expect(await printed('tasks', 'show', ids[1] ?? '')).toMatch(new RegExp(`\njoin +${join.id}\n`));

    expect(await printed('joins', 'explain', join.id)).toMatch(
      new RegExp(`\ndead +${queue} +1 +${ids[1]}\n`),
    );

    await cli.json('dead', 'restart', ...ids.slice(1));
    expect(await printed('tasks', 'chain', ids[1] ?? '')).toMatch(
      new RegExp(`RESTARTED.*\n.*ENQUEUED ready +restart of ${ids[1]}\n`),
    );
    await tasks.complete([await tasks.takeOne(queue)]);
    const final = await tasks.takeOne(queue, { waitMs: 20_000 });
    expect(final).toMatchObject({ type: 'summary', payload: 3 });
    expect(await printed('joins', 'show', join.id)).toMatch(
      new RegExp(`closed\n[^]*final task +${final.id}\n`),
    );
    expect(await printed('tasks', 'show', final.id)).toMatch(new RegExp(`final task of join +${join.id}\n`));
    expect(await cli.run(['joins', 'delete', join.id, '--yes'])).toMatchObject({ code: 1 });
  });

  it('restores the cancelled tasks of a blocked join, or closes it when that is confirmed', async () => {
    const queue = await tasks.makeQueue();
    const { join } = await enqueueJoin(queue, '1');
    const bulk = (action) => cli.run(['bulk', action, '--join', join.id, '--yes']);
    expect((await bulk('cancel')).stderr).toContain('1 task will not complete, which blocks its join.');
    await bulk('restore');
    expect(await cli.run(['joins', 'close', join.id, '--yes'])).toMatchObject({ code: 1 });
    await bulk('cancel');
    expect((await cli.run(['joins', 'explain', join.id])).stderr).toContain(
      `: 1 cancelled task. Restore its cancelled tasks, or run its final task anyway: spool joins close ${join.id}`,
    );
    expect(await cli.run(['joins', 'close', join.id])).toMatchObject({ code: 2 });
    expect(await cli.json('joins', 'close', join.id, '--yes')).toMatchObject({ state: 'closed' });
    expect(await tasks.takeOne(queue)).toMatchObject({ type: 'summary' });
  });

  it('deletes an open join only when that is confirmed, and keeps its tasks', async () => {
    const queue = await tasks.makeQueue();
    const { ids, join } = await enqueueJoin(queue, '1');
    expect(await cli.run(['joins', 'delete', join.id])).toMatchObject({ code: 2 });
    expect(await printed('joins', 'delete', join.id, '--yes')).toBe(`Join ${join.id} is deleted.\n`);
    expect((await cli.json<Page<Join>>('joins', '-q', queue)).items).toEqual([]);
    expect(idsOf(await tasks.tasks({ queue }))).toEqual(ids);
  });

  it.each([
    ['an invalid line of a pipe', withJoin, '1\n{\n', 2, 'line 2'],
    ['no task', withJoin, '', 2, 'at least one task'],
    ['1,001 tasks', withJoin, '1\n'.repeat(1_001), 2, 'at most 1,000 tasks'],
    ['1,001 tasks in a dry run', [...withJoin, '--dry-run'], '1\n'.repeat(1_001), 2, 'at most 1,000 tasks'],
    ['a dry run', [...withJoin, '--dry-run'], '1\n', 0, ''],
    ['--keep-going', [...withJoin, '--keep-going'], '1\n', 2, 'cannot be used with'],
    ['a name without a join', ['--join-name', 'March'], '1\n', 2, 'need --join'],
    ['a final task with a dedup key', ['--join', '{"payload":1,"dedupKey":"a"}'], '1\n', 2, 'dedupKey'],
    [
      'an unknown final queue',
      ['--join', '{"payload":1,"queue":"unknown"}'],
      '1\n',
      1,
      'Nothing was accepted.',
    ],
  ])('enqueues nothing for %s', async (...[, given, input, code, message]) => {
    const queue = await tasks.makeQueue();
    expect(await cli.run(['enqueue', queue, ...given], input)).toMatchObject({
      code,
      stderr: expect.stringContaining(message),
    });
    expect(await tasks.tasks({ queue })).toEqual([]);
  });
});

it('The guide to joins shows a request that the service accepts', async () => {
  for (const queue of ['billing', 'mail']) await tasks.putQueue(queue);
  const body = JSON.parse(codeOf('docs/guides/joins.md', 'json'));
  expect(await spool.call('POST', '/v1/queues/billing/tasks/batch', body)).toMatchObject({
    status: 201,
    body: { join: { id: expect.any(String) } },
  });
});
