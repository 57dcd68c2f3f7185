// @slow It reads many routes on a real database.
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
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

  it('is in a push response whose message is cut', async () => {
    const { queue } = await makePush(({ response }) => response.writeHead(503).end(body), { maxAttempts: 1 });
    await untilState((await here.enqueue(queue)).id, 'DEAD');
    await flush();
    expect(await read(`/v1/queues/${queue}/push/responses`)).toMatchObject({
      items: [{ status: 503, headline }],
    });
  });
});
