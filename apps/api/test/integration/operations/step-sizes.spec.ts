// @slow It fills queues with thousands of tasks, and with megabytes of payloads.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { OperationStepper, StepOperations } from '../../../src/features/operations/step-operations.job.js';
import { nextStepSize } from '../../../src/features/operations/step-size.js';

const { spool, here } = setUpReplica();
const operations = new OperationCalls(spool.call);

beforeAll(() => stopJobs(spool.application));
afterEach(() => void jest.restoreAllMocks());

/** Takes steps until one changes nothing, and returns how many tasks each has changed. No step seems to take time. */
const stepSizes = async ({ id, action }): Promise<number[]> => {
  const stepper = spool.application.app.get(OperationStepper);
  const stopped = jest.spyOn(performance, 'now').mockReturnValue(performance.now());
  const sizes: number[] = [];
  for (;;) {
    const step = await stepper.stepGently(id, action);
    const size = step === 'idle' ? 0 : (step.done ?? 0) + (step.undone ?? 0);
    if (size === 0) break;
    sizes.push(size);
  }
  stopped.mockRestore();
  return sizes;
};

describe('The steps of an operation', () => {
  it.each([
    [100, 10, 200],
    [100, 20, 125],
    [400, 50, 200],
    [400, 5_000, 100],
    [900, 1, 1_000],
    [3, 1, 100],
    [0, 0, 100],
  ])('follow one of %i tasks in %i ms with one of %i tasks', (size, tookMs, next) => {
    expect(nextStepSize(size, tookMs)).toBe(next);
  });

  it('grow while they are quick', async () => {
    const queue = await here.makeQueue();
    for (let batch = 0; batch < 3; batch += 1) await here.enqueueBatch(queue, repeat(900));
    const purge = await operations.create({ action: 'purge', filter: { queue } });
    expect(await stepSizes(purge)).toEqual([100, 200, 400, 800, 1_000, 200]);
    await expectConsistent(spool);
  });

  it('go on at once after a run of the job has used up its time', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    await operations.create({ action: 'purge', filter: { queue } });
    const { app } = spool.application;
    const [job, start] = [app.get(StepOperations), jest.fn()];
    job.listenForWork(start);
    const now = jest.spyOn(performance, 'now').mockReturnValue(performance.now());
    jest.spyOn(app.get(OperationStepper), 'stepGently').mockImplementationOnce(async () => {
      now.mockReturnValue(performance.now() + 1_001);
      return {};
    });
    await job.run();
    expect(start).toHaveBeenCalledTimes(1);
    await job.run();
    expect(start).toHaveBeenCalledTimes(1);
  });

  it('hold at most 8 MiB of payloads, of live, cancelled and dead tasks, also in an undo', async () => {
    const queue = await here.makeQueue();
    const tasks = repeat(20, { payload: 'x'.repeat(250 * 1024) });
    for (let batch = 0; batch < 2; batch += 1) await makeDead(here, queue, tasks);
    expect(await stepSizes(await operations.create({ action: 'restart', filter: { queue } }))).toEqual([
      32, 8,
    ]);
    const cancel = await operations.create({ action: 'cancel', filter: { queue } });
    expect(await stepSizes(cancel)).toEqual([32, 8]);
    await operations.command(cancel.id, 'undo');
    expect(await stepSizes(cancel)).toEqual([32, 8]);
    await expectConsistent(spool);
  });
});
