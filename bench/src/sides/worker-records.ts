import type { BenchTask } from '../task.js';
import type { Consumer } from './side.js';

/**
 * Passes the events of Spool's workers on to a consumer. A worker announces a release only when Spool has responded,
 * and by then another worker may already have the task. That order is correct if the first worker never starts the
 * task, and does announce its release.
 */
export class WorkerRecords {
  /** Maps the number of each task that waits for a handler to its lease token. */
  private readonly waiting = new Map<number, string>();
  /** The tokens of leases whose tasks were taken again before their release was announced. */
  private readonly replaced = new Set<string>();
  private wrongStarts = 0;

  constructor(private readonly consumer: Pick<Consumer, 'begin' | 'end'>) {}

  taken(task: BenchTask, leaseToken: string): void {
    const earlier = this.waiting.get(task.number);
    if (earlier !== undefined) {
      this.replaced.add(earlier);
      this.consumer.end(task, 'released');
    }
    this.waiting.set(task.number, leaseToken);
    this.consumer.begin(task);
  }

  started(task: BenchTask, leaseToken: string): void {
    if (this.waiting.get(task.number) === leaseToken) this.waiting.delete(task.number);
    else this.wrongStarts += 1;
  }

  released(task: BenchTask, leaseToken: string): void {
    if (this.replaced.delete(leaseToken)) return;
    this.waiting.delete(task.number);
    this.consumer.end(task, 'released');
  }

  /** Whether two workers really held a task at once. Valid after all workers have stopped. */
  get hasDoubleLease(): boolean {
    return this.wrongStarts + this.replaced.size > 0;
  }
}
