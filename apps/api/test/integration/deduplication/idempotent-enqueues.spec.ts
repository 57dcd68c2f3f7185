// @eachServer The servers differ in how they lock rows.
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { createHash } from 'node:crypto';
import { newTask, type NewTaskInput } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { forAllTests, isOceanBase, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { SpoolApplication } from '../../../src/create-application.js';
import { EnqueueService } from '../../../src/features/tasks/enqueue.service.js';
import { writeJson } from '../../../src/http/json.js';
import { decrypt } from '../../../src/shared/encryption.js';
import { testAuditContext } from '../../support/test-caller.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { enqueueOnce } from '../../../src/features/tasks/enqueue-once.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const faulty = forAllTests(
  () => startFaultyReplica(spool),
  (replica) => replica.close(),
);
beforeAll(() => stopJobs(spool.application));
afterEach(() => expectConsistent(spool));

type Keyed = readonly [key: string | null, task?: Partial<NewTaskInput>];

const audit = { ...testAuditContext(), isAudited: false };
const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

const callOf = (queue: string, [key, given]: Keyed) => {
  const task = newTask.parse({ payload: key, ...given });
  const digest = sha256(`${queue} ${key}`).toString('hex', 0, 16);
  const idempotency = key === null ? undefined : { digest, secret: sha256(JSON.stringify([key, task])) };
  return { queueName: queue, tasks: [task], audit: { ...audit, idempotency } };
};

/** Makes calls in one turn, so that all but the first two share a transaction. Returns each task or code. */
const together = (queue: string, calls: readonly Keyed[], { app }: SpoolApplication = faulty().application) =>
  Promise.all(
    calls.map((call) => {
      const { tasks, audit: context } = callOf(queue, call);
      return app
        .get(EnqueueService)
        .enqueue(queue, tasks, context)
        .then(
          ([enqueued]) => JSON.parse(writeJson(enqueued)),
          ({ code }) => code,
        );
    }),
  );

/** Runs only the shared transaction, so that the proxy sees no other. */
const inOneTransaction = async (queue: string, keyed: readonly Keyed[]) => {
  const calls = keyed.map((call) => callOf(queue, call));
  const outcomes = await faulty()
    .application.app.get(TaskTransactions)
    .run({ kind: 'enqueue' }, (transaction) => enqueueOnce(transaction, calls));
  return JSON.parse(writeJson(outcomes.flat()));
};

const numbered = (count: number, prefix = 'key'): Keyed[] =>
  Array.from({ length: count }, (_, index) => [`${prefix}-${index}`]);

const storedPayloads = async (queue: string) =>
  (await here.dequeue(queue, { max: 500 })).map(({ payload }) => String(payload)).sort();

describe('Enqueues with an Idempotency-Key that share a transaction', () => {
  it('keep their own keys and responses, and enqueue once for one key', async () => {
    const queue = await here.makeQueue();
    const [old] = await together(queue, [['old'], ['taken']]);
    const calls: Keyed[] = [
      ...numbered(2),
      ['a'],
      ['a'],
      ['a', { payload: 'another' }],
      [null, { payload: 'plain' }],
      ['old'],
      ['taken', { payload: 'another' }],
      ['b'],
    ];
    const [, , a, ...others] = await together(queue, calls);
    expect(a).toMatchObject({ payload: 'a' });
    expect(others).toEqual([
      a,
      'idempotency_key_reused',
      expect.objectContaining({ payload: 'plain' }),
      old,
      'idempotency_key_reused',
      expect.objectContaining({ payload: 'b' }),
    ]);
    expect(await together(queue, [['a'], ['b']], spool.application)).toEqual([a, others.at(-1)]);
    expect(await storedPayloads(queue)).toEqual(['a', 'b', 'key-0', 'key-1', 'old', 'plain', 'taken']);
  });

  it.each([
    ['a repetition', ['old']],
    ['a reused key', ['old', { payload: 'another' }]],
  ])('are answered where %s is the only call with a key', async (_, call) => {
    const queue = await here.makeQueue();
    await together(queue, [['old']]);
    const [, plain] = await inOneTransaction(queue, [call, [null, { payload: 'plain' }]]);
    expect(await here.task(plain.id)).toMatchObject({ payload: 'plain' });
    expect(await storedPayloads(queue)).toEqual(['old', 'plain']);
  });

  it('store the response without its payload, and repeat its text', async () => {
    const queue = await here.makeQueue();
    const call: Keyed = ['a', { tags: ['vip'] }];
    const [first] = await together(queue, [call]);
    expect(JSON.stringify(await together(queue, [call]))).toBe(JSON.stringify([first]));
    const { digest, secret } = callOf(queue, call).audit.idempotency;
    const [{ result }] = await readRows(
      spool,
      'SELECT result FROM idempotency_keys WHERE digest = UNHEX(?)',
      [digest],
    );
    expect(decrypt(secret, 'idempotency', result)).toBe(JSON.stringify([{ ...first, payload: undefined }]));
  });

  it('get their own refusals, which leave their keys free', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue, { dedupKey: 'once', payload: 'first' });
    const results = await together(queue, [...numbered(3), ['refused', { dedupKey: 'once' }], ['last']]);
    expect(results.map((result) => result.payload ?? result).slice(2)).toEqual([
      'key-2',
      'dedup_conflict',
      'last',
    ]);
    await together(queue, [['refused']]);
    expect(await storedPayloads(queue)).toEqual(['first', 'key-0', 'key-1', 'key-2', 'last', 'refused']);
  });

  it('enqueue once when two replicas get the same keys in opposite orders', async () => {
    const queue = await here.makeQueue();
    const calls = numbered(100);
    const [first, second] = await Promise.all([
      together(queue, calls),
      together(queue, calls.toReversed(), spool.application),
    ]);
    expect(second.toReversed()).toEqual(first);
    expect(await storedPayloads(queue)).toEqual(calls.flat().map(String).sort());
  });

  it.each(['before', 'after'] as const)(
    'R13: enqueue once when the connection breaks %s the COMMIT',
    async (side) => {
      const queue = await here.makeQueue();
      const calls = [...numbered(20), ...numbered(20)];
      const { statements } = faulty().proxy.arm({ atStatement: 'COMMIT', side, keepsRefusing: false });
      const first = await inOneTransaction(queue, calls);
      await faulty().proxy.heal();
      // The proxy records the packet that it cuts, and OceanBase gets the COMMIT separately.
      expect(statements.join()).toContain(isOceanBase() ? 'COMMIT' : 'INSERT INTO idempotency_keys');
      expect(await together(queue, calls, spool.application)).toEqual(first);
      expect(await storedPayloads(queue)).toEqual(numbered(20).flat().map(String).sort());
    },
  );

  it('need as many statements for many calls as for few, also for repetitions and duplicates', async () => {
    const statementsOf = async (count: number): Promise<number> => {
      const queue = await here.makeQueue();
      const callsOf = (prefix: string, dedupPrefix = prefix) =>
        numbered(count, prefix).map(([key], index): Keyed => {
          const dedupKey = `${dedupPrefix}-${index}`;
          return [key, { payload: index, dedupKey, threadId: `${queue}-${dedupKey}` }];
        });
      await together(queue, callsOf('first'));
      await together(queue, callsOf('repeated', 'first'));
      const calls = [...callsOf('repeated', 'first'), ...callsOf('duplicate', 'first'), ...callsOf('new')];
      const { statements } = faulty().proxy.arm({
        atStatement: Infinity,
        side: 'after',
        keepsRefusing: false,
      });
      const results = await inOneTransaction(queue, calls);
      await faulty().proxy.heal();
      expect(results.map(({ payload }) => payload)).toEqual(calls.map(([, task]) => task?.payload));
      return statements.join(';').split(';').length;
    };
    const few = await statementsOf(2);
    expect(few).toBeGreaterThan(10);
    expect(await statementsOf(50)).toBe(few);
  });
});

describe('An enqueue with a key, on a replica that has cached the queue', () => {
  const alone = async (queue: string, call: Keyed) => (await together(queue, [call]))[0];
  const deleteQueue = async (queue: string) => {
    await here.complete(await here.dequeue(queue, { max: 500 }));
    expect(await spool.call('DELETE', `/v1/queues/${queue}`)).toMatchObject({ status: 204 });
  };

  it.each([
    ['queue_not_found', deleteQueue],
    ['queue_full', (queue: string) => here.putQueue(queue, { limits: { maxLive: 1 } })],
  ])('repeats its response although a new key gets %s', async (code, change) => {
    const queue = await here.makeQueue();
    const call: Keyed = ['a', { threadId: queue, dedupKey: 'a' }];
    const first = await alone(queue, call);
    await change(queue);
    // The first repetition meets the cached queue, and the second meets the changed queue.
    expect([await alone(queue, call), await alone(queue, call)]).toEqual([first, first]);
    expect(await alone(queue, ['a', { payload: 'another' }])).toBe('idempotency_key_reused');
    expect(await alone(queue, ['b', { dedupKey: 'b' }])).toBe(code);
    expect(await alone(queue, call)).toEqual(first);
  });

  it('repeats its response while the queue is locked', async () => {
    const queue = await here.makeQueue();
    const first = await alone(queue, ['a']);
    const lock = await holdOpen(spool, 'SELECT id FROM queues WHERE name = ? FOR UPDATE', [queue]);
    try {
      expect(await alone(queue, ['a'])).toEqual(first);
    } finally {
      await lock.end();
    }
  });

  it('creates no thread and replaces no task when it is repeated', async () => {
    const queue = await here.makeQueue();
    const member: Keyed = ['member', { threadId: queue }];
    await alone(queue, member);
    await here.complete(await here.dequeue(queue));
    const replacing = (key: string): Keyed => [key, { dedupKey: 'one', dedupMode: 'replace' }];
    for (const call of [member, replacing('old'), replacing('new'), replacing('old')])
      await alone(queue, call);
    expect(await readRows(spool, 'SELECT 1 FROM threads WHERE thread_id = ?', [queue])).toEqual([]);
    expect(await storedPayloads(queue)).toEqual(['new']);
  });

  it('follows a window that another replica has opened or closed', async () => {
    const queue = await here.makeQueue({ dedupWindowMs: 0 });
    const call: Keyed = [null, { dedupKey: 'one' }];
    await alone(queue, call);
    await here.putQueue(queue, { dedupWindowMs: 60_000 });
    const { id } = await alone(queue, [null, { dedupKey: 'one', dedupMode: 'replace' }]);
    expect(await alone(queue, call)).toMatchObject({ id, deduplicated: true });
    await here.putQueue(queue, { dedupWindowMs: 0 });
    await alone(queue, [null, { dedupKey: 'one', payload: 'another' }]);
    expect(await storedPayloads(queue)).toEqual(['another', 'null', 'null']);
  });

  it('uses the dedup keys of a queue that was created again, and sees its pause', async () => {
    const queue = await here.makeQueue();
    await alone(queue, ['a', { dedupKey: 'one' }]);
    await deleteQueue(queue);
    await here.putQueue(queue);
    const { id } = await here.enqueue(queue, { dedupKey: 'one', payload: 'b' });
    expect(await alone(queue, ['b', { dedupKey: 'one' }])).toMatchObject({ id, deduplicated: true });
    await here.pause(queue);
    expect(await alone(queue, ['c', { dedupKey: 'two' }])).toMatchObject({ phase: 'paused' });
  });
});
