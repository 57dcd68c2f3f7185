// @slow It reads many routes on a real database.
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import {
  commonReason,
  googleError,
  makeMixedGroup,
  rareReason,
} from '@spool/test-bed/support/mixed-errors.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';
import { ProblemsService } from '../../../src/features/monitoring/problems.service.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
setUpTimers({ maxSharedReadMs: 0 });
const here = new TaskCalls(spool.call);
const { makePush, untilState } = setUpPushes(spool);

// The reason stands behind the part of the message that lists, groups and alerts quote.
const body = JSON.stringify({ trace: 'x'.repeat(600), message: 'Clearing is closed' });
const message = `503 Service Unavailable: ${body}`;
const headline = '503 · Clearing is closed';
const wrapped = {
  type: 'Wrapper',
  message: 'Could not pay',
  stack: `Wrapper: Could not pay\n\tat a.Bank.pay(Bank.java:1)\nCaused by: a.Down: ${message}\n\tat a.Bank.send(Bank.java:2)`,
};

const read = async (path: string) => (await spool.call('GET', path)).body;

const flush = async () => {
  await spool.application.app.get(QueueStatsRecorder).flushIfStale();
  await spool.application.app.get(GroupDeadTasks).run();
};

const die = async (queue: string, error, threadId: string | null = null) => {
  await here.enqueue(queue, { threadId });
  const task = await here.takeOne(queue);
  await here.fail([task], { error, retryable: false });
  await flush();
  return task.id;
};

const problemOf = (queue: string, kind: string) =>
  eventually(`the problem ${kind}`, async () => {
    await flush();
    return (await read(`/v1/problems?queue=${queue}`)).items.find((one) => one.kind === kind) ?? null;
  });

const storedFailures = async (queue: string): Promise<string> => {
  const sql = 'SELECT failures FROM recent_attempts r JOIN queues q ON q.id = r.queue_id WHERE q.name = ?';
  return (await readRows(spool, sql, [queue]))[0].failures;
};

describe('The headline of an error', () => {
  it.each([
    ['with a cause', wrapped],
    ['without a stack trace', { type: 'Down', message }],
  ])('is in every list, for an error %s', async (_, error) => {
    const [queue, threadId] = [await here.makeQueue({ onDeath: 'hold' }), freshName('thread')];
    await die(queue, error, threadId);
    const waiting = await here.enqueue(queue, { threadId });
    for (const path of [
      `/v1/dead-tasks?queue=${queue}`,
      `/v1/dead-tasks/groups?queue=${queue}`,
      `/v1/tasks?queue=${queue}&state=DEAD`,
      `/v1/recent-errors?queue=${queue}`,
      `/v1/threads/${threadId}/history`,
      `/v1/thread-holds?threadId=${threadId}`,
    ])
      expect([path, await read(path)]).toMatchObject([path, { items: [{ headline }] }]);
    expect(JSON.stringify(await here.explain(waiting.id))).toContain(headline);
    expect(JSON.stringify(await read(`/v1/dead-tasks/export?queue=${queue}`))).not.toContain('headline');
    await expectConsistent(spool);
  });

  it('is left out if it repeats the message', async () => {
    const queue = await here.makeQueue();
    await die(queue, { type: 'Closed', message: 'The account was closed' });
    expect((await read(`/v1/dead-tasks?queue=${queue}`)).items[0]).not.toHaveProperty('headline');
  });

  it('is hidden from a caller who may not read the message', async () => {
    const queue = await here.makeQueue();
    await die(queue, wrapped);
    const [{ group }] = await here.deadGroups(queue);
    const calls = [spool.call, await callerForQueues(spool, [queue], ['operate'])];
    for (const [method, path, request] of [
      ['PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'open' }],
      ['POST', '/v1/operations', { action: 'restart', dryRun: true, filter: { queue } }],
    ]) {
      const responses = await Promise.all(calls.map((call) => call(method, path, request)));
      expect(responses.map((one) => [one.status, JSON.stringify(one.body).includes(headline)])).toEqual([
        [200, true],
        [200, false],
      ]);
    }
  });

  it('is a member of a problem, but is neither in its message nor in what alerts are made of', async () => {
    const queue = await here.makeQueue();
    for (let count = 0; count < 3; count += 1) await die(queue, wrapped);
    for (const kind of ['dead-tasks', 'rising-error'])
      expect(await problemOf(queue, kind)).toMatchObject({ headline, errorType: 'a.Down' });
    const { problems } = await spool.application.app.get(ProblemsService).findings();
    const own = problems.filter((one) => one.queue === queue);
    expect(own).toHaveLength(2);
    expect(JSON.stringify(own)).not.toMatch(/headline|errorType|Clearing/);
  });

  it('R8: is not stored with a death that is not kept, and goes when the task is deleted', async () => {
    const queue = await here.makeQueue({ deadLetter: { mode: 'forward', queue: await here.makeQueue() } });
    const id = await die(queue, wrapped);
    expect(await problemOf(queue, 'dead-tasks')).toMatchObject({ headline });
    expect(JSON.parse(await storedFailures(queue)).unkeptDeath).not.toHaveProperty('headline');
    await here.delete([id]);
    expect(await storedFailures(queue)).not.toContain('Clearing');
    await expectConsistent(spool);
  });

  it('fits into the summary of a queue with the longest errors', async () => {
    const queue = await here.makeQueue({ deadLetter: { mode: 'discard' } });
    for (let index = 0; index < limits.recentErrorsPerQueue; index += 1) {
      const [name, text] = [String.fromCodePoint(0x2_00_00 + index), '語'].map((one) => one.repeat(199));
      const stack = `A: b\n\tat a.B.c(B.java:1)\nCaused by: ${name}: ${name}${text}\n\tat ${name}(B.java:2)`;
      await die(queue, { type: '\u0001'.repeat(200), message: '🙂'.repeat(300), stack });
    }
    const stored = await storedFailures(queue);
    expect(JSON.parse(stored).errors.filter((one) => 'headline' in one)).toHaveLength(
      limits.recentErrorsPerQueue,
    );
    expect(Buffer.byteLength(stored)).toBeLessThan(60 * 1024);
  });

  it('fits into the summary of a queue beside the longest shared texts', async () => {
    const queue = await here.makeQueue({ deadLetter: { mode: 'discard' } });
    for (let index = 0; index < limits.recentErrorsPerQueue; index += 1) {
      const name = String.fromCodePoint(0x2_00_00 + index).repeat(199);
      const cause = `Failed ${'🙂'.repeat(90)}\nThe ${'語'.repeat(250)} is missing`;
      const stack = `A: b\n\tat a.B.c(B.java:1)\nCaused by: ${name}: ${cause}\n\tat ${name}(B.java:2)`;
      await die(queue, { type: '\u0001'.repeat(200), message: '🙂'.repeat(300), stack });
    }
    const stored = await storedFailures(queue);
    expect(JSON.parse(stored).errors.filter((one) => 'sharedText' in one)).toHaveLength(
      limits.recentErrorsPerQueue,
    );
    expect(Buffer.byteLength(stored)).toBeLessThan(60 * 1024);
  });

  it('is in a push response whose message is cut', async () => {
    const { queue } = await makePush(({ response }) => response.writeHead(503).end(body), { maxAttempts: 1 });
    await untilState((await here.enqueue(queue)).id, 'DEAD');
    await flush();
    expect(await read(`/v1/queues/${queue}/push/responses`)).toMatchObject({
      items: [{ status: 503, headline }],
    });
  });
});

describe('An error group whose reason lies outside the text that formed it', () => {
  const shared = { sharedText: '403 Forbidden', headline: `403 · ${rareReason}` };
  const preview = async (queue: string, call = spool.call) =>
    (await call('POST', '/v1/operations', { action: 'delete', dryRun: true, filter: { queue } })).body;

  it('has the shared text wherever one error stands for several tasks, but not in alerts', async () => {
    const queue = await here.makeQueue();
    await makeMixedGroup(here, queue);
    await flush();
    for (const path of ['dead-tasks/groups', 'recent-errors'])
      expect((await read(`/v1/${path}?queue=${queue}`)).items).toMatchObject([{ count: 21, ...shared }]);
    for (const kind of ['dead-tasks', 'rising-error'])
      expect(await problemOf(queue, kind)).toMatchObject(shared);
    const headlines = [
      { headline: `403 · ${commonReason}`, count: 20 },
      { headline: shared.headline, count: 1 },
    ];
    expect(await preview(queue)).toMatchObject({
      groups: [shared],
      headlineSample: { tasks: 21, headlines },
    });
    const { problems } = await spool.application.app.get(ProblemsService).findings();
    expect(JSON.stringify([problems, await read(`/v1/dead-tasks?queue=${queue}`)])).not.toContain(
      'sharedText',
    );
    await expectConsistent(spool);
  });

  it('has the four most frequent headlines of a sample, whatever their ids are', async () => {
    const queue = await here.makeQueue();
    const reasons = [
      'Mailbox 17 is full',
      'Mailbox 18 is full',
      'No sender',
      'No subject',
      'No body',
      'No date',
    ];
    for (const reason of reasons) await die(queue, googleError(reason));
    await makeDead(
      here,
      queue,
      Array.from({ length: 110 }, () => ({})),
      { error: googleError(commonReason) },
    );
    const { tasks, headlines } = (await preview(queue)).headlineSample;
    expect([tasks, headlines.map(({ count }) => count)]).toEqual([100, [94, 2, 1, 1]]);
  });

  it('has no sample in a preview that leaves out the tasks of another operation', async () => {
    const queue = await here.makeQueue();
    await makeMixedGroup(here, queue, 3);
    await makeDead(here, queue, [{}], { error: googleError('No sender') });
    const operations = new OperationCalls(spool.call);
    const { id } = await operations.create({
      action: 'restart',
      filter: { queue },
      first: 3,
      canaryPerGroup: 1,
    });
    await operations.until(id, 'at its canary', ({ done }) => done === 1);
    const previewed = await preview(queue);
    expect(previewed.eligible).toBe(2);
    expect(previewed.headlineSample).toBeUndefined();
  });

  it('shows neither to a caller who may not read the messages', async () => {
    const queue = await here.makeQueue();
    await makeMixedGroup(here, queue, 2);
    const [{ group }] = await here.deadGroups(queue);
    const call = await callerForQueues(spool, [queue], ['operate']);
    const changed = await call('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'open' });
    const restart = await call('POST', '/v1/operations', {
      action: 'restart',
      dryRun: true,
      filter: { queue },
    });
    expect([changed.body, restart.body]).toMatchObject([{ count: 3 }, { groups: [{ count: 3 }] }]);
    expect(JSON.stringify([changed.body, restart.body])).not.toMatch(
      /Forbidden|quota|Recipient|headlineSample/,
    );
  });

  it('R8: quotes neither the first line nor the reason of an erased task', async () => {
    const queue = await here.makeQueue();
    await makeMixedGroup(here, queue, 2, (reason) => ({
      type: 'Error',
      message: `Command failed: send ${reason === rareReason ? 'ann4711' : 'bob17'}\nsend: ${reason}`,
    }));
    const [{ group }] = await here.deadGroups(queue);
    const shown = async () => {
      await flush();
      const paths = [`dead-tasks/groups/${group}`, `recent-errors?queue=${queue}`, `problems?queue=${queue}`];
      const responses = await Promise.all(paths.map((path) => read(`/v1/${path}`)));
      return JSON.stringify([responses, await preview(queue), await storedFailures(queue)]);
    };
    expect(await shown()).toContain('"sharedText":"Command failed: send ann4711"');
    await new OperationCalls(spool.call).run({ action: 'erase', filter: { queue, type: 'rare' } });
    expect(await shown()).not.toMatch(/ann4711|Recipient/);
    await expectConsistent(spool);
  });
});
