// @slow It tests a detail of monitoring.
import { describe, expect, it } from '@jest/globals';
import { limits, pushResponses, recentErrors } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { PruneHousekeeping } from '../../../src/features/retention/prune.job.js';

// A stop would wait for the handler behind the connection that a test cuts.
const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_SHUTDOWN_TIMEOUT_MS: '1000' } });
const sibling = setUpSibling(spool);
const [here, elsewhere] = [new TaskCalls(spool.call), new TaskCalls(sibling.call)];
const backoff = { type: 'fixed', initialMs: hourMs } as const;

const flush = () =>
  Promise.all(
    [spool, sibling].map(({ application }) => application.app.get(QueueStatsRecorder).flushIfStale()),
  );

const errorsOf = async (queue: string) =>
  (await here.read(recentErrors, `/v1/recent-errors?queue=${queue}`)).items;

const failOne = async (calls: TaskCalls, queue: string, message: string, retryable = true) => {
  await calls.enqueue(queue);
  const task = await calls.takeOne(queue);
  await calls.fail([task], { error: { type: 'Refused', message }, retryable });
  return task.id;
};

const pageOf = (title: string): string =>
  `<!DOCTYPE html>\n<html><head><style>${'p {} '.repeat(300)}</style><title>${title}</title></head></html>`;

describe('The recent errors', () => {
  it('count the attempts of all replicas by error, newest first', async () => {
    const queue = await here.makeQueue({ backoff });
    await failOne(elsewhere, queue, 'No order 1');
    await failOne(here, queue, `Too\n  long ${'🙂'.repeat(300)}`);
    const taskId = await failOne(here, queue, 'No order 2');
    await flush();
    const cut = `Too long ${'🙂'.repeat(limits.listedErrorCharacters - 10)}…`;
    expect(await errorsOf(queue)).toMatchObject([
      { queue, error: { type: 'Refused', message: 'No order 2' }, count: 2, taskId },
      { error: { message: cut }, count: 1 },
    ]);
  });

  it('are the last ten of a queue, for a day', async () => {
    const queue = await here.makeQueue({ backoff });
    for (const letter of 'ghijklmnopq') await failOne(here, queue, letter);
    expect((await errorsOf(queue)).map(({ error }) => error.message).join('')).toBe('qponmlkjih');
    await byHand(
      spool,
      `UPDATE recent_attempts r JOIN queues q ON q.id = r.queue_id
       SET failures = REPLACE(failures, '"atMs":1', '"atMs":') WHERE q.name = ?`,
      [queue],
    );
    expect(await errorsOf(queue)).toEqual([]);
  });

  it('are those of the queues that the caller covers', async () => {
    const [mine, other] = [await here.makeQueue({ backoff }), await here.makeQueue({ backoff })];
    for (const queue of [mine, other]) await failOne(here, queue, 'Down');
    const call = await callerForQueues(spool, [mine], ['read']);
    expect((await call('GET', '/v1/recent-errors')).body.items).toMatchObject([{ queue: mine }]);
    for (const queue of [other, freshName('unknown')])
      for (const path of [`/v1/recent-errors?queue=${queue}`, `/v1/queues/${queue}/push/responses`])
        expect(await call('GET', path)).toMatchObject({ status: 404, body: { code: 'queue_not_found' } });
  });

  it('go with their queue, also where a replica writes them after it', async () => {
    const [early, late] = [
      await here.makeQueue({ deadLetter: { mode: 'discard' } }),
      await here.makeQueue({ deadLetter: { mode: 'discard' } }),
    ];
    const readLeft = () =>
      readRows(spool, "SELECT 1 FROM recent_attempts WHERE failures LIKE '%deleted queue%'");
    await failOne(here, early, 'Of a deleted queue', false);
    expect(await errorsOf(early)).toHaveLength(1);
    await spool.call('DELETE', `/v1/queues/${early}`);
    expect(await readLeft()).toEqual([]);
    await failOne(here, late, 'Of a deleted queue', false);
    await spool.call('DELETE', `/v1/queues/${late}`);
    await spool.application.app.get(QueueStatsRecorder).flushIfStale();
    await spool.application.app.get(PruneHousekeeping).run();
    expect(await readLeft()).toEqual([]);
  });
});

describe('An error that is an HTML page', () => {
  it('is listed and grouped by its title, and stays whole on its task', async () => {
    const queue = await here.makeQueue();
    await failOne(here, queue, pageOf('Maintenance'), false);
    await failOne(here, queue, pageOf('Access denied'), false);
    const id = await failOne(here, queue, pageOf('Access denied'), false);
    expect((await errorsOf(queue)).map(({ error }) => error.message)).toEqual([
      'Access denied',
      'Maintenance',
    ]);
    expect(await here.deadGroups(queue)).toMatchObject([
      { message: 'Access denied', count: 2 },
      { message: 'Maintenance', count: 1 },
    ]);
    expect((await here.task(id)).error?.message).toBe(pageOf('Access denied'));
  });
});

describe('The responses of a push', () => {
  it('are the last ten, with errors and without results', async () => {
    const receiver = await startReceiver(({ response, task }) => {
      if (task.payload === 'page') response.writeHead(503).end(pageOf('Back soon'));
      else if (task.payload === 'cut') response.destroy();
      else response.writeHead(201).end('{"card":"4111"}');
    });
    const queue = await here.makeQueue({ backoff, push: { url: receiver.url, concurrency: 1, graceMs: 0 } });
    // Both replicas deliver, so only the wait puts the responses in an order.
    const deliver = async (tasks: object[]) => {
      const ids = idsOf(await here.enqueueBatch(queue, tasks));
      return await eventually('the responses', async () => {
        await flush();
        const { items } = await here.read(pushResponses, `/v1/queues/${queue}/push/responses`);
        return ids.every((id) => items.some(({ taskId }) => taskId === id)) ? items : null;
      });
    };
    await deliver(repeat(9));
    await deliver([{ payload: 'page' }]);
    const items = await deliver([{ payload: 'cut' }]);
    await spool.call('PATCH', `/v1/queues/${queue}`, { push: null });
    receiver.close();
    expect(items).toMatchObject([
      { status: null, error: { type: 'CONNECTION_LOST' } },
      { status: 503, error: { type: 'HTTP_503', message: 'Back soon' } },
      ...Array.from({ length: 8 }, () => ({ status: 201, error: null })),
    ]);
    expect(JSON.stringify(await readRows(spool, 'SELECT responses FROM recent_attempts'))).not.toContain(
      'card',
    );
  });
});
