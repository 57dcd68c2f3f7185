import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { DatabaseUnavailable, TransactionStalled } from '../../database/database-error.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { times } from '../../shared/timers.js';
import { CallsRefused, QueueSeparated } from './batch-errors.js';
import { bytesPerWeight, maxSharedWeight, QueueBatcher } from './queue-batcher.js';
import { SeparatedQueues } from './separated-queues.js';

let nowMs = 0;
beforeEach(() => void jest.spyOn(performance, 'now').mockImplementation(() => nowMs));
afterEach(() => void jest.restoreAllMocks());

const turn = () => new Promise((resolve) => setImmediate(resolve));

/** A call is named by the letter of its queue and a number. The test ends each transaction. */
const setUp = ({ poolSize = 10, spansQueues = true } = {}) => {
  const running = [];
  const responses = {};
  const work = (calls, { isWatched }) =>
    new Promise((resolve, reject) => running.push({ calls, isWatched, resolve, reject }));
  const batcher = new QueueBatcher({ separated: new SeparatedQueues(poolSize), spansQueues }, work, {
    queueOf: ({ name }) => name[0],
    sizeOf: ({ size = 1 }) => size,
    bytesOf: ({ bytes = 0 }) => bytes,
    sharingOf: ({ sharing = 'all-queues' }) => sharing,
    keyOf: ({ name, skipsLocks }) => `${name[0]} ${skipsLocks}`,
    skipsLocks: ({ skipsLocks }) => skipsLocks,
  });
  const namesOf = ({ calls }) => calls.map(({ name }) => name).join(' ');
  const take = (names) => {
    expect(running.map(namesOf)).toContain(names);
    return running.splice(running.map(namesOf).indexOf(names), 1)[0];
  };
  const submit = (...calls) => {
    for (const call of calls.map((one) => (typeof one === 'string' ? { name: one } : one)))
      batcher.submit(call).then(
        (result) => (responses[call.name] = result),
        (error) => (responses[call.name] = error.code ?? error.message),
      );
    return turn();
  };
  const commit = (names) => {
    const { calls, resolve } = take(names);
    resolve(calls.map(({ name }) => `done ${name}`));
    return turn();
  };
  const fail = (names, error) => {
    take(names).reject(error);
    return turn();
  };
  const refuse = (names, name, error) => {
    const { calls, reject } = take(names);
    try {
      CallsRefused.throwIfAny([[calls.find((call) => call.name === name), error]]);
    } catch (refused) {
      reject(refused);
    }
    return turn();
  };
  const transactions = () => running.map(namesOf).sort((left, right) => left.localeCompare(right));
  return { running, responses, submit, commit, fail, refuse, transactions };
};

const stalled = new TransactionStalled('stalled');

describe('The calls of several queues', () => {
  it('share a transaction, and each gets its own result', async () => {
    const { submit, commit, responses } = setUp();
    await submit('a1', 'b1', 'a2');
    await commit('a1 b1 a2');
    expect(responses).toEqual({ a1: 'done a1', b1: 'done b1', a2: 'done a2' });
  });

  it.each([
    ['many tasks', { size: maxSharedWeight + 1 }],
    ['many bytes', { bytes: maxSharedWeight * bytesPerWeight }],
    ['its own queue', { sharing: 'own-queue' }],
    ['an unread queue', { sharing: 'unknown-queues' }],
  ])('leave out a call with %s', async (_, more) => {
    const { submit, transactions } = setUp();
    await submit('a1', { name: 'b1', ...more }, { name: 'c1', size: maxSharedWeight });
    expect(transactions()).toEqual(['a1 c1', 'b1']);
  });

  it('leave out all calls of a queue that has many open, until shortly after those have ended', async () => {
    const { submit, commit, transactions } = setUp();
    await submit({ name: 'a1', size: maxSharedWeight }, 'a2', 'b1');
    for (const names of ['a2', 'b1', 'a1']) await commit(names);
    await submit('a4', 'b4');
    await Promise.all([commit('a4'), commit('b4')]);
    nowMs += 500;
    await submit('a3', 'b2');
    expect(transactions()).toEqual(['a3 b2']);
  });

  it('L8: never have more than 4,000 tasks of one queue in transactions', async () => {
    const { submit, commit, transactions } = setUp();
    await submit('a0', ...[1, 2, 3, 4, 5].map((number) => ({ name: `a${number}`, size: 1_000 })));
    expect(transactions()).toEqual(['a0']);
    await commit('a0');
    expect(transactions()).toEqual(['a1', 'a2', 'a3', 'a4']);
  });
});

describe('A refused call', () => {
  it('fails alone, and its queue stays apart while refusals go on', async () => {
    const { submit, commit, refuse, transactions, responses } = setUp();
    const full = new SpoolError('queue_full', 'full');
    await submit('a1', 'b1', 'c1');
    await refuse('a1 b1 c1', 'b1', full);
    await commit('a1 c1');
    expect(responses).toEqual({ a1: 'done a1', b1: 'queue_full', c1: 'done c1' });
    for (const _ of ['first', 'second']) {
      nowMs += times.separatedMs - 1;
      await submit('a2', 'b2', 'b3');
      await refuse('b2 b3', 'b2', full);
      expect(transactions()).toEqual(['a2', 'b3']);
      await Promise.all([commit('a2'), commit('b3')]);
    }
    nowMs += times.separatedMs;
    await submit('a4', 'b4');
    expect(transactions()).toEqual(['a4 b4']);
  });

  it('of a missing queue gives that name no transactions of its own', async () => {
    const { submit, commit, refuse, transactions } = setUp();
    const calls = ['x1', 'y1'].map((name) => ({ name, sharing: 'unknown-queues' }));
    await submit(...calls);
    await refuse('x1 y1', 'x1', queueNotFound('x'));
    await commit('y1');
    await submit(...calls);
    expect(transactions()).toEqual(['x1 y1']);
  });
});

describe('After a shared transaction has failed', () => {
  it('for one queue, the other queues run again together', async () => {
    const { submit, commit, fail, transactions } = setUp();
    await submit('a1', 'b1', 'c1', 'b2');
    await fail('a1 b1 c1 b2', new QueueSeparated('b'));
    await commit('a1 c1');
    expect(transactions()).toEqual(['b1 b2']);
  });

  it('for an unknown reason, only the calls of the queue that fails again run one by one', async () => {
    const { submit, commit, fail, responses } = setUp();
    await submit('a1', 'b1', 'a2', 'b2');
    await fail('a1 b1 a2 b2', new Error('odd'));
    await commit('a1 a2');
    await fail('b1 b2', new Error('odd'));
    await Promise.all([commit('b1'), fail('b2', new Error('odd'))]);
    expect(responses).toEqual({ a1: 'done a1', a2: 'done a2', b1: 'done b1', b2: 'odd' });
  });

  it('because the database is down, no call runs again', async () => {
    const { submit, fail, transactions, responses } = setUp();
    await submit('a1', 'b1');
    await fail('a1 b1', new DatabaseUnavailable('down'));
    expect([responses, transactions()]).toEqual([{ a1: 'unavailable', b1: 'unavailable' }, []]);
  });

  it('behind a lock, only the queue that stalls again waits for it, and stays apart', async () => {
    const { submit, commit, fail, running } = setUp();
    await submit('a1', 'b1', 'c1');
    await fail('a1 b1 c1', stalled);
    await Promise.all([commit('a1'), commit('c1'), fail('b1', stalled)]);
    expect(running).toMatchObject([{ calls: [{ name: 'b1' }], isWatched: false }]);
    nowMs += 2 * times.separatedMs;
    // The wait renews the mark by a timer.
    await pause(2 * times.stallMs + 10);
    await submit('a2', 'b2', 'c2', { name: 'b3', skipsLocks: true });
    expect(running.map(({ calls, isWatched }) => [calls[0].name, isWatched])).toEqual(
      expect.arrayContaining([
        ['a2', true],
        ['b2', false],
        ['b3', true],
      ]),
    );
    await Promise.all(['b1', 'b2'].map(commit));
  });
});

it('Blocked queues take at most half of the connections', async () => {
  const { submit, commit, fail, transactions } = setUp({ poolSize: 4 });
  for (const name of ['a1', 'b1', 'c1']) {
    await submit(name);
    await fail(name, stalled);
  }
  await submit('d1');
  expect(transactions()).toEqual(['a1', 'b1', 'd1']);
  await commit('a1');
  expect(transactions()).toEqual(['b1', 'c1', 'd1']);
  await Promise.all(['b1', 'c1'].map(commit));
});

it('No transaction is watched where queues share none', async () => {
  const { submit, running } = setUp({ spansQueues: false });
  await submit('a1', { name: 'b1', sharing: 'own-queue' });
  expect(running.map(({ isWatched }) => isWatched)).toEqual([false, false]);
});
