// @slow It has many cases on a real database.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { deadTaskGroup, type DeadTaskGroup, pageOf } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { setUpReplicas, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';
import { generousMs } from '../../support/timing.js';

const { spool, here, elsewhere } = setUpReplicas();
let queue: string;

beforeEach(async () => {
  queue = await here.makeQueue({ maxAttempts: 1 });
});

const refusal = (message: string) => ({ message, type: 'Refused', stack: 'Refused\n    at pay (a.js:1:2)' });

/** Lets a task die of an error; its id. */
const die = async (message: string, threadId: string | null = null, calls = here): Promise<string> => {
  await calls.enqueue(queue, { threadId });
  const task = await calls.takeOne(queue);
  await calls.fail([task], { error: refusal(message) });
  return task.id;
};

const onlyGroup = async (calls = here): Promise<DeadTaskGroup> => {
  const groups = await calls.deadGroups(queue);
  expect(groups).toHaveLength(1);
  const [group] = groups;
  if (group === undefined) throw new Error('There is no group.');
  return group;
};

const patch = async (group: string, body: object): Promise<DeadTaskGroup> => {
  const response = await elsewhere.call('PATCH', `/v1/dead-tasks/groups/${group}`, body);
  expect(response.status).toBe(200);
  return deadTaskGroup.parse(response.body);
};

describe('The groups of dead tasks', () => {
  it('have the number of tasks and threads, the times and the latest task', async () => {
    const threadId = freshName('thread');
    const first = await die('Order 17 is refused', threadId);
    await die('Order 18 is refused', threadId);
    await die('Order 19 is refused', freshName('thread'));
    const latest = await die('Order 20 is refused', null, elsewhere);
    const other = await die('The bank is closed');

    const [large, small] = await elsewhere.deadGroups(queue);
    const firstDead = await here.deadTasks({ queue, group: large?.group ?? '' });
    expect(large).toMatchObject({
      queue,
      errorType: 'Refused',
      message: 'Order 20 is refused',
      count: 4,
      threads: 2,
      firstSeenAt: firstDead.at(-1)?.diedAt,
      lastSeenAt: firstDead[0]?.diedAt,
      sampleTaskId: latest,
      status: 'open',
      statusChangedAt: null,
      note: null,
    });
    expect(firstDead.at(-1)?.id).toBe(first);
    expect(large?.deathsPerHour.reduce((sum, deaths) => sum + deaths, 0)).toBe(4);
    expect(small).toMatchObject({ count: 1, threads: 0, sampleTaskId: other });
  });

  it('have their root causes, as their tasks do', async () => {
    const error = refusal('Not booked');
    for (const cause of ['RangeError: Too far', 'SqlError: Deadlock']) {
      await here.enqueue(queue, {});
      await here.fail([await here.takeOne(queue)], {
        error: { ...error, stack: `${error.stack}\nCaused by: ${cause}` },
      });
    }
    const frame = { function: 'pay', place: 'a.js:1' };
    const causes = new Set([
      { type: 'SqlError', message: 'Deadlock', ...frame },
      { type: 'RangeError', message: 'Too far', ...frame },
    ]);
    for (const items of [await here.deadGroups(queue), await here.deadTasks({ queue })])
      expect(new Set(items.map(({ rootCause }) => rootCause))).toEqual(causes);
  });

  it('lose restarted, deleted and pruned tasks, and end with their last task', async () => {
    const threadId = freshName('thread');
    const [a, b, c, d] = [
      await die('Order 1', threadId),
      await die('Order 2', threadId),
      await die('Order 3'),
      await die('Order 4'),
    ];
    await here.restart({ ids: [d] });
    expect(await onlyGroup()).toMatchObject({ count: 3, threads: 1, sampleTaskId: c });
    await here.deleteDead([a]);
    expect(await onlyGroup()).toMatchObject({ count: 2, threads: 1 });
    await here.delete([b]);
    expect(await onlyGroup()).toMatchObject({ count: 1, threads: 0 });
    await here.deleteDead([c]);
    expect(await here.deadGroups(queue)).toEqual([]);
    await here.complete(await here.dequeue(queue));
  });

  it('are exact when many tasks die and are deleted at once, on two replicas', async () => {
    const threads = Array.from({ length: 20 }, () => freshName('thread'));
    await here.enqueueBatch(
      queue,
      Array.from({ length: 200 }, (_, index) => ({ threadId: threads[index % 20] ?? null })),
    );
    const work = async (calls: TaskCalls): Promise<void> => {
      for (;;) {
        const tasks = await calls.dequeue(queue, { max: 5 });
        if (tasks.length === 0) return;
        await calls.fail(tasks, { error: { message: `Shard ${tasks[0]?.id}`, type: 'Shard' } });
        const [first] = tasks;
        if (Number(first?.id) % 3 === 0) await calls.deleteDead([first?.id ?? '']);
        await calls.deadGroups(queue);
      }
    };
    await Promise.all([here, elsewhere, here, elsewhere].map(work));
    await Promise.all([here, elsewhere].map(work));
    const { count } = await onlyGroup();
    expect(count).toBe((await here.deadTasks({ queue, limit: '200' })).length);
    expect(count).toBeGreaterThan(100);
  });

  it('are listed in pages, the largest first', async () => {
    for (const [message, times] of [
      ['one', 1],
      ['three', 3],
      ['two', 2],
    ] as const)
      for (let time = 0; time < times; time += 1) await die(message);
    const pages = await here.pages(pageOf(deadTaskGroup), `/v1/dead-tasks/groups?queue=${queue}&limit=1`);
    const seen = pages.flat().map(({ message, count }) => [message, count]);
    expect(seen).toEqual([
      ['three', 3],
      ['two', 2],
      ['one', 1],
    ]);
  });

  it('delay no failure while another transaction locks a group', async () => {
    await die('Order 1');
    const { group } = await onlyGroup();
    const session = await holdOpen(
      spool,
      `SELECT 1 FROM error_groups g, error_group_folds f WHERE g.error_group = UNHEX(?) FOR UPDATE`,
      [group],
    );
    try {
      const startedAt = performance.now();
      // A wait for the lock lasts 3 s, so six of them would exceed the bound.
      for (let order = 2; order <= 7; order += 1)
        await die(`Order ${order}`, null, order % 2 === 0 ? here : elsewhere);
      expect(performance.now() - startedAt).toBeLessThan(generousMs);
    } finally {
      await session.end();
    }
    expect(await onlyGroup()).toMatchObject({ count: 7 });
  });
});

describe('The status of a group', () => {
  it('is open, resolved by an operator, and regressed after a later death', async () => {
    await die('Order 1');
    const { group } = await onlyGroup();
    const resolved = await patch(group, { status: 'resolved', note: 'Fixed in 2.1' });
    expect(resolved).toMatchObject({ group, status: 'resolved', note: 'Fixed in 2.1', count: 1 });
    expect(await onlyGroup()).toEqual(resolved);

    await die('Order 2');
    expect(await onlyGroup()).toMatchObject({ status: 'regressed', note: 'Fixed in 2.1', count: 2 });
    expect(await patch(group, { status: 'resolved' })).toMatchObject({
      status: 'resolved',
      note: 'Fixed in 2.1',
    });
    expect(await patch(group, { status: 'open', note: null })).toMatchObject({ status: 'open', note: null });
  });

  it('is kept without tasks', async () => {
    const id = await die('Order 1');
    const { group } = await onlyGroup();
    await patch(group, { status: 'resolved' });
    await here.deleteDead([id]);
    expect(await here.deadGroups(queue)).toEqual([]);
    expect((await here.call('GET', `/v1/dead-tasks/groups/${group}`)).body).toMatchObject({
      group,
      count: 0,
    });
    await die('Order 2');
    expect(await onlyGroup()).toMatchObject({ group, status: 'regressed', count: 1 });
  });

  it('cannot be set to regressed, nor with a note of more than 500 characters', async () => {
    await die('Order 1');
    const { group } = await onlyGroup();
    for (const body of [{ status: 'regressed' }, { status: 'open', note: 'x'.repeat(501) }, {}]) {
      const response = await here.call('PATCH', `/v1/dead-tasks/groups/${group}`, body);
      expect(response).toMatchObject({ status: 400, body: { code: 'validation_failed' } });
    }
    expect(await onlyGroup()).toMatchObject({ status: 'open', statusChangedAt: null });
  });

  it('is hidden from a caller without the queue, and read-only without the permission', async () => {
    await die('Order 1');
    const { group } = await onlyGroup();
    const stranger = await callerForQueues(spool, ['elsewhere-*'], ['read', 'operate']);
    expect((await stranger('GET', '/v1/dead-tasks/groups')).body).toEqual({ items: [], nextCursor: null });
    expect((await stranger('GET', `/v1/dead-tasks/groups/${group}`)).status).toBe(404);
    const refused = await stranger('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'resolved' });
    expect(refused).toMatchObject({ status: 404, body: { code: 'not_found' } });
    const reader = await callerForQueues(spool, [queue], ['read']);
    const forbidden = await reader('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'resolved' });
    expect(forbidden).toMatchObject({ status: 403, body: { code: 'forbidden' } });
    expect((await reader<{ items: unknown[] }>('GET', '/v1/dead-tasks/groups')).body.items).toHaveLength(1);
    expect(await onlyGroup()).toMatchObject({ status: 'open' });
  });
});

describe('A group that an earlier release has stored', () => {
  it('keeps its id, and its error is not new when a restarted task dies of it again', async () => {
    await die('Order 1');
    const { group: today } = await onlyGroup();
    const group = '0123456789abcdef';
    await spool.database.write(async (sql) => {
      for (const table of ['dead_tasks', 'error_groups', 'error_group_hours'])
        await sql.change(`UPDATE ${table} SET error_group = UNHEX(?) WHERE error_group = UNHEX(?)`, [
          group,
          today,
        ]);
    });
    expect(await onlyGroup()).toMatchObject({ group, count: 1 });
    expect(await onlyGroup()).not.toHaveProperty('rootCause');

    const operations = new OperationCalls(here.call);
    const { id } = await operations.run({ action: 'restart', filter: { queue, group } });
    await here.fail([await here.takeOne(queue)], { error: refusal('Order 1') });
    expect((await operations.get(id)).failedAgain).toMatchObject([{ group: today, isNew: false }]);
    await expectConsistent(spool);
  });
});

describe('Tasks that died before there were groups', () => {
  it('get theirs from the scheduled job', async () => {
    await die('Order 1', freshName('thread'));
    await die('Order 2');
    const before = await onlyGroup();
    await spool.database.write(async (sql) => {
      await sql.change('UPDATE dead_tasks SET error_group = NULL');
      for (const table of ['error_groups', 'error_group_threads', 'error_group_hours', 'error_group_changes'])
        await sql.change(`DELETE FROM ${table}`);
    });
    await spool.application.app.get(GroupDeadTasks).run();
    expect(await onlyGroup()).toEqual(before);
    await expectConsistent(spool);
  });
});
