/** Runs one workload on one side in a process of its own: each run starts with cold code and a fresh heap. */
import type { SideName } from './sides/catalogue.js';
import type { Endpoint } from './sides/side.js';
import { type Choice, wholeWorkload } from './variants.js';
import { type WorkloadName, workloads } from './workloads/catalogue.js';
import type { WorkloadRun } from './workloads/workload.js';

/** One run; the parent process sends it as the first message. */
export interface Job {
  readonly workload: WorkloadName;
  readonly side: SideName;
  readonly endpoint: Endpoint;
  /** A factor on the numbers of tasks and on durations. */
  readonly size: number;
  readonly choice?: Choice;
}

/** The message that this process sends back. */
export type JobResult =
  | { readonly status: 'done'; readonly run: WorkloadRun }
  | { readonly status: 'failed'; readonly reason: string };

const run = async ({ workload, side, endpoint, size, choice = wholeWorkload }: Job): Promise<JobResult> => {
  try {
    return { status: 'done', run: await workloads[workload].run(side, endpoint, size, choice) };
  } catch (error) {
    const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { status: 'failed', reason };
  }
};

process.once('message', (job: Job) => {
  void run(job).then((result) => process.send?.(result, () => process.exit(0)));
});
// A signal alone would skip the listeners that end the processes of a workload.
process.once('SIGTERM', () => process.exit(1));
process.once('disconnect', () => process.exit(1));
