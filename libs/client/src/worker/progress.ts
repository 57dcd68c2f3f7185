import { limits } from '@spool/contracts';
import { mayConcernBody } from '../refusals.js';
import type { HeldTask, HeldTasks } from './held-task.js';

/** Sends a keepalive with the progress of tasks. Returns null if Spool has responded. */
type SendProgress = (tasks: readonly HeldTask[]) => Promise<{ readonly error: unknown } | null>;

const hasProgress = ({ stage, progress, reservation, isLost }: HeldTask): boolean =>
  stage === 'running' && progress !== null && reservation === null && !isLost;

/**
 * Sends the progress of running tasks in batches. The tasks of a failed batch are then sent one by one, in parallel
 * with later batches.
 */
export class ProgressSender {
  readonly #separated = new WeakSet<HeldTask>();
  /** Progress values that failed even when sent alone. They are not retried until after the next keepalive. */
  #failed = new WeakSet<object>();
  #isSendingBatch = false;
  #isSendingAlone = false;

  constructor(
    private readonly held: HeldTasks,
    private readonly sendProgress: SendProgress,
  ) {}

  /** Sends new progress at once, or after the batch that is in flight. */
  send(): void {
    if (!this.#isSendingBatch) void this.#sendBatches();
  }

  /** Sends all progress, including the values that have failed before. */
  sendAll(): void {
    this.#failed = new WeakSet();
    this.send();
  }

  #due(): HeldTask[] {
    return [...this.held.in('running')].filter(
      (held) => held.progress !== null && hasProgress(held) && !this.#failed.has(held.progress),
    );
  }

  async #sendBatches(): Promise<void> {
    this.#isSendingBatch = true;
    for (;;) {
      const due = this.#due();
      const alone = due.filter((held) => this.#separated.has(held));
      if (alone.length > 0 && !this.#isSendingAlone) void this.#sendAlone(alone);
      const batch = due.filter((held) => !this.#separated.has(held)).slice(0, limits.batchItems);
      if (batch.length === 0) break;
      const failure = await this.sendProgress(batch);
      if (failure === null) continue;
      if (!mayConcernBody(failure.error)) break;
      for (const held of batch) this.#separated.add(held);
    }
    this.#isSendingBatch = false;
  }

  async #sendAlone(tasks: readonly HeldTask[]): Promise<void> {
    this.#isSendingAlone = true;
    for (const held of tasks) {
      const { progress } = held;
      if (progress === null || !hasProgress(held)) continue;
      if ((await this.sendProgress([held])) === null) this.#separated.delete(held);
      else this.#failed.add(progress);
    }
    this.#isSendingAlone = false;
    this.send();
  }
}
