import { beforeAll, describe, expect, it } from '@jest/globals';
import { limits, type Problem } from '@spool/contracts';
import { Database } from '../../src/database/database.js';
import { readInstallationNumbers } from '../../src/store/installation-numbers.js';
import { countStatements } from '../support/database-faults.js';
import { untilWaiting } from '../support/long-poll.js';
import { freshName } from '../support/spool.js';
import { idsOf, repeat, setUpReplicas } from '../support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();
const waitMs = 20_000;

describe('A dequeue by type', () => {
  it('takes tasks of its types in order, and leaves the others as they are', async () => {
    const queue = await here.makeQueue();
    const types = ['fax', 'mail', null, 'MAIL', 'bill', 'mail'];
    const tasks = await here.enqueueBatch(
      queue,
      types.map((type) => ({ type })),
    );
    const [fax, first, untyped, upper, bill, last] = idsOf(tasks);

    expect(idsOf(await here.dequeue(queue, { max: 9, types: ['mail', 'bill', 'none'] }))).toEqual([
      first,
      bill,
      last,
    ]);
    expect(await here.dequeue(queue, { max: 9, types: ['mail', 'bill'] })).toEqual([]);
    expect(idsOf(await here.dequeue(queue, { max: 9, types: [null] }))).toEqual([untyped]);
    for (const id of [fax, upper])
      expect(await here.task(id ?? '')).toMatchObject({ phase: 'ready', attempt: 0, history: [] });
    expect(idsOf(await here.dequeue(queue, { max: 9 }))).toEqual([fax, upper]);
  });

  it('takes the first of its types behind others, as many as it asks for', async () => {
    const queue = await here.makeQueue();
    const others = repeat(300, { type: 'fax' });
    const tasks = await here.enqueueBatch(queue, [
      ...others,
      { type: 'mail' },
      ...others,
      ...repeat(3, { type: 'mail' }),
    ]);
    const mails = tasks.filter(({ type }) => type === 'mail');
    expect(idsOf(await here.dequeue(queue, { max: 2, types: ['mail'] }))).toEqual(idsOf(mails.slice(0, 2)));
    expect(idsOf(await here.dequeue(queue, { max: 50, types: ['mail'] }))).toEqual(idsOf(mails.slice(2)));
  });

  it('gets its own in an exchange, also of calls that arrive together', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{ type: 'a' }, { type: 'b' }]);
    const held = await here.dequeue(queue, { max: 2 });
    await here.enqueueBatch(queue, [{ type: 'b' }, { type: 'a' }, { type: 'c' }]);
    const exchanged = await Promise.all(
      held.map((task) =>
        here.exchange(queue, {
          complete: [{ id: task.id, leaseToken: task.leaseToken }],
          dequeue: { max: 5, workerId: 'worker-1', types: [task.type] },
        }),
      ),
    );
    expect(exchanged.map(({ tasks }) => tasks.map(({ type }) => type))).toEqual([['a'], ['b']]);
    expect(exchanged.map(({ complete }) => complete[0]?.status)).toEqual(['ok', 'ok']);
  });

  it('waits behind the head of its thread, whatever type that has (R2)', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [head, second] = await here.enqueueBatch(queue, [
      { threadId, type: 'fax' },
      { threadId, type: 'mail' },
    ]);
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
    expect((await here.explain(second?.id ?? '')).causes).toEqual([
      { code: 'behind_in_thread', taskId: head?.id, queue },
      { code: 'no_worker_for_type', taskId: head?.id, queue },
    ]);
    await here.complete(await here.dequeue(queue, { types: ['fax'] }));
    expect(idsOf(await here.dequeue(queue, { types: ['mail'] }))).toEqual([second?.id]);
  });

  it('names at most 200 types', async () => {
    const queue = await here.makeQueue();
    const request = { workerId: 'worker-1', types: Array.from({ length: limits.dequeueTypes }, String) };
    expect(await here.dequeue(queue, request)).toEqual([]);
    for (const types of [[...request.types, 'one-more'], [], ['']]) {
      const dequeue = { ...request, types };
      const answers = await Promise.all([
        here.call<Problem>('POST', `/v1/queues/${queue}/dequeue`, dequeue),
        here.call<Problem>('POST', `/v1/queues/${queue}/exchange`, { dequeue }),
      ]);
      for (const { status, body } of answers) expect([status, body.code]).toEqual([400, 'validation_failed']);
    }
  });
});

describe('A waiting dequeue by type', () => {
  const waitFor = async (queue: string, types?: (string | null)[]): Promise<string | null> => {
    const { type } = await here.takeOne(queue, { waitMs, ...(types === undefined ? {} : { types }) });
    return type;
  };

  it('is not woken for other types, and does not consume their notices', async () => {
    const queue = await here.makeQueue();
    const mail = waitFor(queue, ['mail']);
    await untilWaiting(spool, queue, 1, ['mail']);
    const untyped = waitFor(queue, [null]);
    await untilWaiting(spool, queue, 1, [null]);
    const claims = countStatements(spool.database, /UPDATE tasks t FORCE INDEX \(PRIMARY\) SET t.ready_at/);
    await here.enqueue(queue, { type: 'fax' });
    const any = waitFor(queue);
    expect(await any).toBe('fax');
    await here.enqueue(queue);
    expect(await untyped).toBeNull();
    await here.enqueue(queue, { type: 'mail' });
    expect(await mail).toBe('mail');
    expect(claims()).toBe(3);
  });

  it.each(['here', 'elsewhere'])('is served behind ready tasks of other types: %s', async (place) => {
    const calls = place === 'here' ? here : elsewhere;
    const queue = await here.makeQueue();
    await calls.enqueueBatch(queue, repeat(5, { type: 'fax' }));
    for (const type of ['mail', null]) {
      const waiting = waitFor(queue, [type]);
      await untilWaiting(spool, queue, 1, [type]);
      await calls.enqueue(queue, { type });
      expect(await waiting).toBe(type);
    }
    expect((await here.queue(queue)).counts).toMatchObject({ ready: 5, inProgress: 2 });
  });

  it('is served when a task of its type comes due, is retried or is promoted on another replica', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 300 } });
    const threadId = freshName('thread');
    await elsewhere.enqueueBatch(queue, [
      { type: 'fax' },
      { type: 'mail', delayMs: 300 },
      { threadId, type: 'bill' },
      { threadId, type: 'mail' },
    ]);
    const due = await here.takeOne(queue, { types: ['mail'], waitMs });
    let waiting = here.takeOne(queue, { types: ['mail'], waitMs });
    await untilWaiting(spool, queue, 1, ['mail']);
    await elsewhere.fail([due]);
    const retried = await waiting;
    expect(retried).toMatchObject({ id: due.id, attempt: 2 });

    waiting = here.takeOne(queue, { types: ['mail'], waitMs });
    await untilWaiting(spool, queue, 1, ['mail']);
    await elsewhere.complete([await elsewhere.takeOne(queue, { types: ['bill'] })]);
    expect(await waiting).toMatchObject({ threadId, type: 'mail' });
  });

  it('is served after its queue is resumed', async () => {
    const queue = await here.makeQueue();
    await here.call('POST', `/v1/queues/${queue}/pause`, {});
    await here.enqueue(queue, { type: 'mail' });
    const waiting = waitFor(queue, ['mail']);
    await untilWaiting(spool, queue, 1, ['mail']);
    await here.call('POST', `/v1/queues/${queue}/resume`, {});
    expect(await waiting).toBe('mail');
  });
});

describe('A dequeue by type behind 21,000 tasks of another type', () => {
  let queue: string;
  const takeMail = () => here.takeOne(queue, { types: ['mail'], waitMs });
  const past = '2001-01-01T00:00:00Z';

  beforeAll(async () => {
    queue = await here.makeQueue();
    for (let times = 0; times < 21; times += 1)
      await here.enqueueBatch(queue, repeat(1_000, { type: 'fax' }));
  });

  it('finds a task behind them, also without a wait', async () => {
    const { id } = await here.enqueue(queue, { type: 'mail' });
    expect(idsOf(await here.dequeue(queue, { types: ['mail'] }))).toEqual([id]);
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
  });

  it('passes them once, and a task among them is found at once when this replica enqueued it', async () => {
    const looks = countStatements(spool.database, /r\.type IN/);
    const last = await here.enqueue(queue, { type: 'mail' });
    expect(idsOf(await here.dequeue(queue, { types: ['mail'] }))).toEqual([last.id]);
    expect(looks()).toBeLessThan(5);
    const first = await here.enqueue(queue, { type: 'mail', scheduledAt: past });
    expect(idsOf(await here.dequeue(queue, { types: ['mail'] }))).toEqual([first.id]);
  });

  it('gets the task that its own exchange has made ready among them', async () => {
    await here.enqueueBatch(queue, repeat(2, { type: 'mail', threadId: queue, scheduledAt: past }));
    const { id, leaseToken } = await takeMail();
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
    const { body } = await here.call('POST', `/v1/queues/${queue}/exchange`, {
      fail: [{ id, leaseToken, retryable: false, error: { message: 'broken' } }],
      dequeue: { workerId: 'w', types: ['mail'] },
    });
    expect(body).toMatchObject({ tasks: [{ threadId: queue }] });
  });

  it.each([{}, { scheduledAt: past }])('gets a task of another replica: %j', async (time) => {
    const waiting = takeMail();
    await untilWaiting(spool, queue, 1, ['mail']);
    const { id } = await elsewhere.enqueue(queue, { type: 'mail', ...time });
    expect((await waiting).id).toBe(id);
  });
});

describe('Types that no worker asks for', () => {
  const numbersOf = async (queue: string) => {
    const { queues } = await spool.application.app.get(Database).read(readInstallationNumbers);
    return queues.find(({ name }) => name === queue);
  };
  /** The list of workers writes the buffered calls. */
  const flush = () => here.call('GET', '/v1/workers');

  it('are counted in the queue and in its metrics, and explained, until a worker asks for them', async () => {
    const queue = await here.makeQueue();
    const [, , fax] = await here.enqueueBatch(queue, [
      { type: 'fax' },
      { type: null },
      { type: 'fax' },
      { type: 'mail' },
      { type: 'fax', delayMs: 60_000 },
    ]);
    const id = fax?.id ?? '';
    expect(await here.queue(queue)).toMatchObject({ unhandledTypes: [] });
    expect((await here.explain(id)).causes).toEqual([{ code: 'no_worker_seen', queue }]);

    await here.dequeue(queue, { types: ['mail'] });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([
      { type: 'fax', ready: 2 },
      { type: null, ready: 1 },
    ]);
    expect(await numbersOf(queue)).toMatchObject({ workers: 1, unhandledTasks: 3 });
    expect((await here.explain(id)).causes).toEqual([{ code: 'no_worker_for_type', taskId: id, queue }]);

    await here.dequeue(queue, { workerId: 'worker-2', types: ['fax', 'mail'] });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([{ type: null, ready: 1 }]);
    expect((await here.explain(id)).causes).toEqual([]);

    // A worker that is busy with a long task does not dequeue.
    await spool.database.write((sql) =>
      sql.change("UPDATE workers SET last_call_at = NOW(3) - INTERVAL 1 HOUR WHERE worker_id = 'worker-2'"),
    );
    expect((await here.queue(queue)).unhandledTypes).toEqual([{ type: null, ready: 1 }]);

    // The same worker asks for every type from now on.
    await here.dequeue(queue, { workerId: 'worker-2' });
    await flush();
    expect((await here.queue(queue)).unhandledTypes).toEqual([]);
    expect(await numbersOf(queue)).toMatchObject({ workers: 2, unhandledTasks: 0 });
  });
});

it.each([0, 2_000])(
  'a dequeue by type fills its response with payloads of %d characters',
  async (characters) => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(100, { type: 'mail', payload: 'x'.repeat(characters) }));
    const held = await here.dequeue(queue, { types: ['mail'], max: 100 });
    expect(held).toHaveLength(100);
    await here.complete(held);
  },
);
