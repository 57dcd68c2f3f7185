import { describe, expect, it } from '@jest/globals';
import { FairSemaphore } from './sign-in-throttle.js';

const limits = { running: 1, waiting: 4, waitingOfAddress: 2 };

/** A semaphore in which work runs until the test ends it. */
const setUp = () => {
  const semaphore = new FairSemaphore(limits);
  const started: string[] = [];
  const start = (address: string, name: string) => {
    let finish = (): void => undefined;
    let fail = (): void => undefined;
    const work = new Promise<string>((resolve, reject) => {
      finish = () => resolve(name);
      fail = () => reject(new Error(name));
    });
    const result = semaphore.run(address, () => {
      started.push(name);
      return work;
    });
    return { result, finish, fail };
  };
  return { started, start };
};

describe('A fair semaphore', () => {
  it('limits running work, starts the waiting work of an address in order, and refuses more of it', async () => {
    const { started, start } = setUp();
    const [first, second, third] = ['a1', 'a2', 'a3'].map((name) => start('a', name));
    await expect(start('a', 'a4').result).rejects.toMatchObject({ code: 'rate_limited' });
    expect(started).toEqual(['a1']);
    first?.fail();
    await expect(first?.result).rejects.toThrow('a1');
    second?.finish();
    expect(await second?.result).toBe('a2');
    third?.finish();
    expect(await third?.result).toBe('a3');
    expect(started).toEqual(['a1', 'a2', 'a3']);
    const later = start('a', 'later');
    later.finish();
    expect(await later.result).toBe('later');
  });

  it('serves addresses in turn, and refuses everybody beyond the limit of all', async () => {
    const { started, start } = setUp();
    const running = start('a', 'a1');
    const waiting = [start('a', 'a2'), start('a', 'a3'), start('b', 'b1'), start('c', 'c1')];
    await expect(start('d', 'd1').result).rejects.toMatchObject({ code: 'unavailable' });
    for (const one of [running, ...waiting]) one.finish();
    await Promise.all(waiting.map(({ result }) => result));
    expect(started).toEqual(['a1', 'a2', 'b1', 'c1', 'a3']);
  });
});
