import { Logger, makeWorkerUtils, run, type WorkerUtils } from 'graphile-worker';
import type { BenchTask } from '../../task.js';
import { type PushHandler, type QueuesSide, tasksFetchedAhead, type Usage } from '../side.js';

const logger = new Logger(() => () => {});

/** The settings of graphile-worker's page on performance, for which that page also states the latency. */
const advised = {
  concurrentJobs: 24,
  maxPoolSize: 25,
  localQueue: { size: tasksFetchedAhead },
  completeJobBatchDelay: 0,
  failJobBatchDelay: 0,
};

/** No notification announces a job whose named queue was locked, so a short poll has to find it. */
const forManyThreads = { ...advised, pollInterval: 10 };

/** A batch holds at most one job of a named queue, so batches and further workers only slow a single thread down. */
const forOneThread = { concurrentJobs: 1, pollInterval: 1 };

/** graphile-worker on PostgreSQL. A queue is a task identifier, and a thread is a named queue. */
export class GraphileWorkerQueues implements QueuesSide {
  private usage: Usage = {};

  private constructor(
    private readonly connectionString: string,
    private readonly utilities: WorkerUtils,
  ) {}

  static async open(connectionString: string): Promise<GraphileWorkerQueues> {
    const utilities = await makeWorkerUtils({ connectionString, logger });
    await utilities.migrate();
    return new GraphileWorkerQueues(connectionString, utilities);
  }

  async prepare(_queues: readonly string[], usage: Usage): Promise<void> {
    this.usage = usage;
    await this.forgetThreads();
  }

  async forgetThreads(): Promise<void> {
    // Each fetch reads every named queue, including the empty queues of earlier parts.
    await this.utilities.cleanup({ tasks: ['GC_JOB_QUEUES'] });
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.utilities.addJob(queue, task, task.threadId === null ? {} : { queueName: task.threadId });
  }

  startWorkers(queues: readonly string[], _slots: number, handle: PushHandler): () => Promise<void> {
    const whenBusy = this.usage.threads === 1 ? forOneThread : forManyThreads;
    const runner = run({
      connectionString: this.connectionString,
      taskList: Object.fromEntries(queues.map((queue) => [queue, handle])),
      noHandleSignals: true,
      logger,
      preset: { worker: this.usage.hasWaitingWorkers ? advised : whenBusy },
    });
    return async () => (await runner).stop();
  }

  async close(): Promise<void> {
    await this.utilities.release();
  }
}
