import { describe, expect, it, jest } from '@jest/globals';
import { ActiveThreads } from './active-threads.js';

describe('The sample of active threads', () => {
  it('is shared, and is read again as soon as the facts are complete', async () => {
    const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
    try {
      let reads = 0;
      const facts = { queues: [], leases: [], retries: [], stalls: [], isComplete: false };
      const threads = new ActiveThreads(
        { read: async () => (reads += 1) },
        { readPromptly: async () => facts },
      );
      const readTwice = async () => [await threads.read(), await threads.read()];
      expect(await readTwice()).toEqual([1, 1]);
      facts.isComplete = true;
      expect(await readTwice()).toEqual([2, 2]);
    } finally {
      clock.mockRestore();
    }
  });
});
