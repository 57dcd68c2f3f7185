import { describe, expect, it } from '@jest/globals';
import { leasedTask } from '@spool/contracts';
import { z } from 'zod';
import { defineJobs, type WorkerTask } from '../src/index.js';
import { createTestTask } from '../src/testing/task-for-test.js';

describe('A task for a test', () => {
  it('has the fields of a dequeued task, and those that the test gives', () => {
    const fields = { payload: null, threadId: 't', attempt: 3 };
    expect(leasedTask.parse(createTestTask(fields))).toMatchObject(fields);
    expect(createTestTask({ payload: 1, signal: AbortSignal.abort() }).signal.aborted).toBe(true);
  });

  it('records copies of what the handler of a job reports', async () => {
    const { count } = defineJobs({ count: { payload: z.object({ n: z.number() }) } }).handlers({
      count: (task) => {
        task.log('counting');
        task.progress(task.payload);
        task.followUp({ type: 'count', payload: task.payload });
        task.payload.n += 1;
      },
    });
    const task = createTestTask({ payload: { n: 1 } });
    await (count as { handle: (task: WorkerTask) => Promise<unknown> }).handle(task);
    expect(task.recorded).toEqual({
      logs: [{ message: 'counting', level: 'info' }],
      progress: [{ n: 1 }],
      followUps: [{ type: 'count', payload: { n: 1 } }],
    });
  });

  it('refuses what a worker refuses', () => {
    const task = createTestTask({ payload: 1 });
    expect(() => task.followUp({ payload: 1, priority: 99 })).toThrow('Spool would refuse');
    expect(() => task.progress('x'.repeat(9_000))).toThrow(TypeError);
    expect(task.recorded).toEqual({ logs: [], progress: [], followUps: [] });
  });
});
