// @nightly It searches the whole database and every read route several times.
import { brotliCompressSync, deflateRawSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { deadTaskGroup, pushResponses, recentErrors } from '@spool/contracts';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { SendAlerts } from '../../../src/features/alerts/send-alerts.job.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';
import { PruneQuotes } from '../../../src/features/retention/prune-quotes.job.js';
import { PruneFinished, PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { setUpPushes } from '../../support/push-calls.js';
import { columnsWith, holdsMark, routesWith } from '../../support/text-search.js';

const spool = setUpSpool({ environment: loopbackAllowed });
setUpTimers({ maxSharedReadMs: 0 });
const sibling = setUpSibling(spool);
const [here, elsewhere] = [new TaskCalls(spool.call), new TaskCalls(sibling.call)];
const operations = new OperationCalls(spool.call);
const { makePush, untilState, cleanUps } = setUpPushes(spool);

const newMark = () => `${freshName('Lovelace')}x`;
const errorWith = (mark: string) => ({ type: mark, message: `No card of ${mark}`, stack: `at ${mark}` });
const discarding = { deadLetter: { mode: 'discard' } } as const;

/** Runs jobs while no scheduled job runs, because a job skips the rows that another job has locked. */
const run = (...jobs) =>
  withoutJobs(sibling.application, () =>
    withoutJobs(spool.application, async () => {
      for (const job of jobs) await spool.application.app.get(job).run();
    }),
  );

/** Has both replicas write what they hold in memory. */
const flush = async () => {
  for (const { application } of [spool, sibling])
    await application.app.get(QueueStatsRecorder).flushIfStale();
  await run(GroupDeadTasks);
};

const errorsOf = async (queue: string) =>
  (await here.read(recentErrors, `/v1/recent-errors?queue=${queue}`)).items.map(({ error }) => error.message);

const untilProblems = (holds: (text: string) => boolean) =>
  eventually('the problems to be read again', async () =>
    holds(JSON.stringify((await spool.call('GET', '/v1/problems')).body)) ? true : null,
  );

/** Makes tasks in every state, with the mark in each text that a producer or a worker can give them. */
const plant = async (mark: string, tag: string) => {
  const error = errorWith(mark);
  const [queues, ids]: string[][] = [[], []];
  const given = () => ({
    payload: { [mark]: mark },
    type: mark,
    threadId: freshName(mark),
    limitKey: mark,
    dedupKey: freshName(mark),
    tags: [tag, mark],
    awaited: true,
  });
  const start = async (configuration = {}, task = {}) => {
    const queue = await here.makeQueue({ backoff: noBackoff, ...configuration });
    await spool.call(
      'POST',
      `/v1/queues/${queue}/tasks`,
      { ...given(), ...task },
      { 'idempotency-key': freshName(mark) },
    );
    await elsewhere.fail([await here.takeOne(queue)], { error });
    const held = await here.takeOne(queue);
    await here.keepalive([held], { progress: mark });
    await spool.call('POST', `/v1/tasks/${held.id}/logs`, {
      leaseToken: held.leaseToken,
      lines: [{ message: mark }],
    });
    queues.push(queue);
    ids.push(held.id);
    return held;
  };
  const fail = async (retryable: boolean, configuration = {}, task = {}) => {
    const held = await start(configuration, task);
    await here.fail([held], { error, retryable, retryAfterMs: hourMs });
    return held;
  };
  const target = await here.makeQueue();
  await start({ limits: { perKey: { maxInProgress: 1 } } });
  await here.complete([await start(discarding)], { result: mark, followUps: [given()] });
  await fail(false, { deadLetter: { mode: 'forward', queue: target } });
  await here.restart({ ids: [(await fail(false)).id], payload: mark });
  // The records of holds and operations name their threads.
  const threadIds = [freshName('held'), freshName('skipped')];
  for (const threadId of threadIds) await fail(false, { onDeath: 'hold' }, { threadId });
  await here.command(threadIds[1], 'resolve', { action: 'skip' });
  await operations.run({
    action: 'cancel',
    filter: { queue: (await fail(true, {}, { threadId: null })).queue },
  });
  const push = await makePush(({ response }) => response.writeHead(400).end(mark), { maxAttempts: 1 });
  await untilState((await here.enqueue(push.queue, given())).id, 'DEAD');
  const tagged = await readRows<{ id: string }>(spool, 'SELECT task_id AS id FROM task_tags WHERE tag = ?', [
    tag,
  ]);
  await flush();
  const groups = (await Promise.all(queues.map((queue) => here.deadGroups(queue)))).flat();
  return {
    id: [...new Set([...ids, ...tagged.map(({ id }) => id)])],
    queue: [...queues, target, push.queue],
    group: groups.map(({ group }) => group),
    threadId: threadIds,
  };
};

describe('The search for a mark', () => {
  const text = Buffer.from('{"name":"Lovelace-0x"}'.repeat(9));

  it.each([
    ['hex', `a${text.toString('hex')}`],
    ['base64', `v1${text.toString('base64')}`],
    ['gzip', gzipSync(text)],
    ['deflate in hex', deflateRawSync(text).toString('hex')],
    ['brotli in base64url', brotliCompressSync(text).toString('base64url')],
  ])('sees through %s', (_, form) => {
    expect(['Lovelace-0x', 'Babbage-0x'].map((mark) => holdsMark(Buffer.from(form), mark))).toEqual([
      true,
      false,
    ]);
  });
});

describe('R8: the text of a task', () => {
  it.each([
    [
      'a deletion, except in deduplication keys and in the history of its thread',
      (ids: string[]) => here.delete(ids).then(() => run(PruneQuotes)),
      ['task_events.limit_key', 'task_events.tags', 'task_events.type'],
      // They show the type.
      ['getThreadStrip', 'listThreadHistory', 'listThreadHistoryByQuery', 'listThreadStrips'],
    ],
    [
      'an erasure, except in deduplication keys',
      (_ids: string[], tag: string) => operations.run({ action: 'erase', filter: { tag } }),
      [],
      [],
    ],
  ])('is in no table and no response after %s', async (_, remove, ofEvents, ofHistory) => {
    const [mark, tag] = [newMark(), freshName('customer')];
    const planted = await plant(mark, tag);
    await untilProblems((text) => text.includes(mark));
    expect(await columnsWith(spool, mark)).toEqual(
      expect.arrayContaining([
        'awaited_endings.result',
        'error_groups.message',
        'leases.progress',
        'recent_attempts.failures',
        'recent_attempts.responses',
        'task_logs.log',
        'tasks.dead_letter',
        'thread_holds.reason',
      ]),
    );
    expect(await routesWith(spool, mark, planted)).toEqual(
      expect.arrayContaining(['getDeadTaskGroup', 'getTask', 'getTaskLog', 'searchTasks']),
    );

    await remove(planted.id, tag);
    await flush();

    expect(await columnsWith(spool, mark)).toEqual(['dedup_keys.dedup_key', ...ofEvents]);
    await untilProblems((text) => !text.includes(mark));
    await until(
      'a new count of the keys',
      async () => !JSON.stringify((await spool.call('GET', '/v1/limit-keys')).body).includes(mark),
    );
    expect(await routesWith(spool, mark, planted)).toEqual(ofHistory);
  });

  it('goes with its queue, and a new queue of that name has its own error groups', async () => {
    const [mark, queue] = [newMark(), await here.makeQueue()];
    const die = () => makeDead(here, queue, [{ payload: mark, tags: [mark] }], { error: errorWith(mark) });
    await here.restart({ ids: await die() });
    await here.complete([await here.takeOne(queue)], { result: mark });
    expect((await spool.call('DELETE', `/v1/queues/${queue}`)).status).toBe(204);
    await flush();
    await run(PruneFinished, PruneHousekeeping, GroupDeadTasks);
    expect(await columnsWith(spool, mark)).toEqual([]);

    await here.putQueue(queue);
    await die();
    expect(await here.deadGroups(queue)).toMatchObject([{ count: 1 }]);
  });

  it('is not written by a replica that held it during the deletion, and other errors stay', async () => {
    const queue = await here.makeQueue();
    await makeDead(elsewhere, queue, [{}], { error: { message: 'Of somebody else' } });
    await here.deleteDead(await makeDead(elsewhere, queue, [{}], { error: errorWith(newMark()) }));
    await flush();
    expect(await errorsOf(queue)).toEqual(['Of somebody else']);
  });

  it('is not written when the response to its push arrives after the deletion', async () => {
    const { queue, deliveries } = await makePush(() => undefined, { maxAttempts: 1 });
    const [deleted, kept] = await here.enqueueBatch(queue, [{}, {}]);
    await until('both deliveries', () => deliveries.length === 2);
    await here.delete([deleted.id]);
    for (const { response } of deliveries) response.writeHead(400).end('No card');
    await untilState(kept.id, 'DEAD');
    await flush();
    const { items } = await here.read(pushResponses, `/v1/queues/${queue}/push/responses`);
    expect(items).toMatchObject([{ taskId: kept.id }]);
  });

  it('leaves the queue in which it failed before it was moved and purged', async () => {
    const [queue, target] = [await here.makeQueue(), await here.makeQueue()];
    await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)]);
    await operations.run({ action: 'move', filter: { queue }, toQueue: target });
    expect(await errorsOf(queue)).toHaveLength(1);
    await operations.run({ action: 'purge', filter: { queue: target } });
    expect(await errorsOf(queue)).toEqual([]);
  });

  it.each([
    [
      'at an erasure',
      (queue: string) => operations.run({ action: 'erase', filter: { queue, tag: 'nobody' } }),
    ],
    [
      'after a day',
      (queue: string) =>
        byHand(
          spool,
          `UPDATE recent_attempts r JOIN queues q ON q.id = r.queue_id
           SET failures = REPLACE(failures, '"atMs":1', '"atMs":') WHERE q.name = ?`,
          [queue],
        ).then(() => run(PruneQuotes)),
    ],
  ])('goes %s if its queue has not kept the task', async (_, pass) => {
    const [mark, other, queue] = [newMark(), newMark(), await here.makeQueue(discarding)];
    await makeDead(here, queue, [{}], { error: errorWith(mark) });
    await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)], { error: errorWith(other) });
    await flush();
    await run(PruneQuotes);
    expect(await errorsOf(queue)).toHaveLength(2);
    await pass(queue);
    expect(await columnsWith(spool, mark)).toEqual([]);
    expect(await columnsWith(spool, other)).toContain('recent_attempts.failures');
  });

  it('leaves an alert that could not be sent yet', async () => {
    const [mark, queue] = [newMark(), await here.makeQueue()];
    const { url, close, deliveries } = await startReceiver(({ response }) => response.writeHead(503).end());
    const ids = await makeDead(here, queue, [{}, {}, {}], { error: errorWith(mark) });
    await flush();
    await untilProblems((text) => text.includes(`${mark} is rising`));
    await spool.call('PUT', '/v1/alert-channels/down', { type: 'webhook', url, queues: [queue] });
    cleanUps.push(close, () => spool.call('DELETE', '/v1/alert-channels/down'));
    await run(SendAlerts, SendAlerts);
    expect(await columnsWith(spool, mark)).toContain('alert_channels.message');

    await here.deleteDead(ids);
    await flush();
    await byHand(spool, 'UPDATE alert_channels SET retry_at = NULL');
    await run(SendAlerts);

    expect(await columnsWith(spool, mark)).toEqual([]);
    await until('the alert without the error', () =>
      deliveries.some(({ body }) => body.includes('3 dead tasks') && !body.includes(mark)),
    );
  });
});

describe('R8: an error group', () => {
  const die = async (queue: string, name: string) =>
    (await makeDead(here, queue, [{}], { error: { type: 'Declined', message: `No card of "${name}"` } }))[0];

  it('quotes another member, and then nobody, and keeps its note through retention', async () => {
    const queue = await here.makeQueue();
    const [first, second] = [await die(queue, 'Ann'), await die(queue, 'Bob')];
    const path = `/v1/dead-tasks/groups/${(await here.deadGroups(queue))[0].group}`;
    await spool.call('PATCH', path, { status: 'resolved', note: 'Known' });
    await here.delete([second]);
    expect(await here.read(deadTaskGroup, path)).toMatchObject({
      message: 'No card of "Ann"',
      sampleTaskId: first,
    });

    await here.putQueue(queue, { retention: { deadMs: 0 } });
    await run(PruneFinished);
    const empty = await here.read(deadTaskGroup, path);
    expect(empty).toMatchObject({
      count: 0,
      errorType: null,
      message: '',
      status: 'resolved',
      note: 'Known',
    });
    expect(empty.deathsPerHour.reduce((sum, deaths) => sum + deaths)).toBe(2);
  });

  it.each([
    ['deleted', (id: string) => here.delete([id])],
    ['erased', (id: string) => operations.run({ action: 'erase', filter: { ids: [id] } })],
    [
      'no longer retained',
      (_id: string, queue: string) =>
        here.putQueue(queue, { retention: { deadMs: 0 } }).then(() => run(PruneFinished)),
    ],
  ])('quotes its last restarted task until that is %s', async (_, remove) => {
    const queue = await here.makeQueue();
    const [first, last] = [await die(queue, 'Ann'), await die(queue, 'Bob')];
    const [{ group }] = await here.deadGroups(queue);
    const read = () => here.read(deadTaskGroup, `/v1/dead-tasks/groups/${group}`);
    const quoting = { count: 0, errorType: 'Declined', message: 'No card of "Bob"', sampleTaskId: last };
    await here.restart({ ids: [first, last] });
    expect(await read()).toMatchObject(quoting);
    await here.delete([first]);
    await run(PruneQuotes);
    expect(await read()).toMatchObject(quoting);

    await remove(last, queue);
    expect(await read()).toMatchObject({ count: 0, errorType: null, message: '' });
  });
});

describe('The id of a deleted task', () => {
  it('is kept for two hours, and only if the task has run', async () => {
    const queue = await here.makeQueue();
    const ids = [...(await makeDead(here, queue, [{}, {}])), (await here.enqueue(queue)).id];
    await here.delete(ids);
    for (const [index, minutes] of [121, 119].entries())
      await byHand(
        spool,
        'UPDATE deleted_tasks SET deleted_at = NOW(3) - INTERVAL ? MINUTE WHERE task_id = ?',
        [minutes, ids[index]],
      );
    await run(PruneHousekeeping);
    expect(await readRows(spool, 'SELECT task_id FROM deleted_tasks WHERE task_id IN (?)', [ids])).toEqual([
      { task_id: ids[1] },
    ]);
  });
});
