import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { CallBatcher, divideByCall, KeyedCallBatchers, taskBatches } from './call-batcher.js';

/** Work whose batches a test ends. */
class ControlledWork {
  readonly batches: string[][] = [];
  private readonly ends: { complete: () => void; fail: (error: Error) => void }[] = [];

  readonly run = (calls: readonly string[]): Promise<readonly string[]> => {
    this.batches.push([...calls]);
    return new Promise((resolve, reject) => {
      this.ends.push({ complete: () => resolve(calls.map((call) => `${call}!`)), fail: reject });
    });
  };

  /** Completes the batch with this number, and runs what follows from it. */
  async complete(number: number): Promise<void> {
    this.ends[number]?.complete();
    await turn();
  }

  async fail(number: number, error: Error): Promise<void> {
    this.ends[number]?.fail(error);
    await turn();
  }
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** No timer can fire before it. */
const tick = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

/** Submits calls as requests do that arrive one after the other. */
const submitInTurns = async (batcher: CallBatcher<string, string>, calls: readonly string[]) => {
  const results = [];
  for (const call of calls) {
    results.push(batcher.submit(call));
    await turn();
  }
  return results;
};

const errorOf = async (call: Promise<unknown>): Promise<unknown> => {
  try {
    return await call;
  } catch (error) {
    return error;
  }
};

const mayRepeat = (error: unknown): boolean => error instanceof Error && error.message !== 'unknown';

const batcherOver = (work: ControlledWork, batchesAtOnce = 1): CallBatcher<string, string> =>
  new CallBatcher(work.run, {
    sizeOf: (call) => call.length,
    batchSize: 4,
    batchesAtOnce,
    largeBatchesAtOnce: batchesAtOnce,
    mayRepeat,
  });

describe('A call batcher', () => {
  it('runs a call at once, and merges the calls that arrive meanwhile', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work);
    const results = Promise.all(await submitInTurns(batcher, ['a', 'b', 'c']));
    expect(work.batches).toEqual([['a']]);
    await work.complete(0);
    expect(work.batches).toEqual([['a'], ['b', 'c']]);
    await work.complete(1);
    expect(await results).toEqual(['a!', 'b!', 'c!']);
    expect(batcher.isIdle).toBe(true);
  });

  it('merges the calls that arrive together', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work, 2);
    for (const call of 'abc') void batcher.submit(call);
    await turn();
    expect(work.batches).toEqual([['a', 'b', 'c']]);
  });

  it.each([
    ['as many calls have gathered', ({ batcher }) => void batcher.submit('d'), ['c', 'd']],
    ['the running batch ends', ({ work }) => work.complete(0), ['c']],
    ['the running batch takes long', () => pause(30), ['c']],
  ])('holds a smaller batch back until %s', async (_, act, second) => {
    const work = new ControlledWork();
    const batcher = new CallBatcher(work.run, { ...taskBatches, sizeOf: () => 1 });
    for (const call of 'ab') void batcher.submit(call);
    await tick();
    void batcher.submit('c');
    await tick();
    expect(work.batches).toEqual([['a', 'b']]);
    await act({ batcher, work });
    await tick();
    expect(work.batches).toEqual([['a', 'b'], second]);
  });

  it('limits the size of a batch, and runs a larger call alone', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work);
    const results = await submitInTurns(batcher, ['a', 'bb', 'ccc', 'ddddddd', 'e']);
    for (const number of [0, 1, 2, 3, 4]) await work.complete(number);
    expect(work.batches).toEqual([['a'], ['bb'], ['ccc'], ['ddddddd'], ['e']]);
    expect(await Promise.all(results)).toHaveLength(5);
  });

  it('limits the number of concurrent batches', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work, 2);
    const results = Promise.all(await submitInTurns(batcher, ['a', 'b', 'c']));
    expect(work.batches).toEqual([['a'], ['b']]);
    await work.complete(1);
    expect(work.batches).toEqual([['a'], ['b'], ['c']]);
    await work.complete(0);
    await work.complete(2);
    expect(await results).toEqual(['a!', 'b!', 'c!']);
  });

  it('runs more concurrent batches while large calls are pending', async () => {
    const work = new ControlledWork();
    const batcher = new CallBatcher(work.run, {
      sizeOf: (call) => call.length,
      batchSize: 8,
      batchesAtOnce: 1,
      largeBatchesAtOnce: 2,
      mayRepeat,
    });
    const results = Promise.all(await submitInTurns(batcher, ['a', 'b', 'cc', 'd']));
    expect(work.batches).toEqual([['a'], ['b', 'cc']]);
    await work.complete(0);
    expect(work.batches).toEqual([['a'], ['b', 'cc']]);
    await work.complete(1);
    expect(work.batches).toEqual([['a'], ['b', 'cc'], ['d']]);
    await work.complete(2);
    expect(await results).toEqual(['a!', 'b!', 'cc!', 'd!']);
  });

  it('runs the calls of a failed batch alone: only the call that fails again is rejected', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work);
    const [first] = await submitInTurns(batcher, ['a']);
    const good = batcher.submit('b');
    const bad = batcher.submit('c');
    const rejection = errorOf(bad);
    await work.complete(0);
    await work.fail(1, new Error('the batch is bad'));
    expect(work.batches.slice(2)).toEqual([['b'], ['c']]);
    await work.fail(3, new Error('c is bad'));
    await work.complete(2);
    expect(await first).toBe('a!');
    expect(await good).toBe('b!');
    expect(await rejection).toEqual(new Error('c is bad'));
  });

  it('rejects every call of a batch that may have taken effect', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work);
    const [first] = await submitInTurns(batcher, ['a']);
    const rejections = Promise.all([batcher.submit('b'), batcher.submit('c')].map(errorOf));
    await work.complete(0);
    await work.fail(1, new Error('unknown'));
    expect(await rejections).toEqual([new Error('unknown'), new Error('unknown')]);
    expect(work.batches).toEqual([['a'], ['b', 'c']]);
    expect(await first).toBe('a!');
  });

  it('runs the next call after a failure', async () => {
    const work = new ControlledWork();
    const batcher = batcherOver(work);
    const rejection = errorOf(batcher.submit('a'));
    await turn();
    await work.fail(0, new Error('away'));
    expect(await rejection).toEqual(new Error('away'));
    const [next] = await submitInTurns(batcher, ['b']);
    await work.complete(1);
    expect(await next).toBe('b!');
  });
});

describe('The results of merged calls', () => {
  it('are divided by the numbers of their items', () => {
    expect(divideByCall(['ab', '', 'c'], [1, 2, 3])).toEqual([[1, 2], [], [3]]);
  });
});

describe('The batcher of a key', () => {
  it('is dropped after its last call, also after a failed call', async () => {
    const keyed = new KeyedCallBatchers<number, number>(
      (key, calls) =>
        key === 'unknown' ? Promise.reject(new Error('No such queue.')) : Promise.resolve(calls),
      { ...taskBatches, sizeOf: () => 1 },
    );
    const calls = ['orders', 'orders', 'unknown'].map((key) => keyed.submit(key, 1));
    expect(keyed['batchers'].size).toBe(2);
    await Promise.allSettled(calls);
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
    expect(keyed['batchers'].size).toBe(0);
  });
});
