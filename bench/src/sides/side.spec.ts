import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { Ledger } from '../ledger.js';
import { TaskGenerator } from '../task.js';
import { callOneByOne, splitBySender } from './side.js';

describe('splitBySender', () => {
  it('keeps the members of a thread with one sender and in order', () => {
    const tasks = new TaskGenerator().spread(1_000, 37);
    const senders = splitBySender(tasks, { batchSize: 50, inFlight: 4 }).map((batches) => batches.flat());
    for (const sent of senders) {
      const others = senders.filter((other) => other !== sent).flat();
      const threads = new Set(sent.map(({ threadId }) => threadId));
      expect(others.filter(({ threadId }) => threads.has(threadId))).toEqual([]);
      const numbers = sent.map(({ number }) => number);
      expect(numbers).toEqual(numbers.toSorted((left, right) => left - right));
    }
    expect(senders.flat()).toHaveLength(1_000);
  });

  it('fills batches up to their size', () => {
    const senders = splitBySender(new TaskGenerator().spread(100, 0), { batchSize: 20, inFlight: 2 });
    expect(senders.map((batches) => batches.map((batch) => batch.length))).toEqual([
      [20, 20, 10],
      [20, 20, 10],
    ]);
  });
});

describe('callOneByOne', () => {
  it.each([0, 37])('keeps all callers busy, and each of %d threads in single file', async (threads) => {
    const ledger = new Ledger({ isOrdered: true });
    const calls = { open: 0, most: 0 };
    await callOneByOne(new TaskGenerator().spread(200, threads), 8, async (task) => {
      ledger.begin(task);
      calls.open += 1;
      calls.most = Math.max(calls.most, calls.open);
      await nextTurn();
      calls.open -= 1;
      ledger.end(task, 'completed');
    });
    expect(ledger.violations(200)).toEqual([]);
    expect(calls.most).toBe(8);
  });
});
