import { setTimeout as delay } from 'node:timers/promises';
import type { SpoolClient, Task } from '@spool/client';

type WaitFor = SpoolClient['tasks']['waitFor'];

/** What the waits need to know of the application's workers. */
interface OwnWorkers {
  /** Starts the workers, unless they have started. */
  readonly start: () => Promise<void>;
  readonly handles: (task: Pick<Task, 'queue' | 'type'>) => boolean;
  readonly graceMs: number | undefined;
}

/** As for a worker. It also stands in for an infinite `graceMs`, because a wait for stopped workers must end. */
const defaultGraceMs = 25_000;
const longestTimerMs = 2 ** 31 - 1;
const lookUpMs = 2_000;

/**
 * Keeps a hook that awaits a task of its own application from hanging. At the start, such a wait starts the workers. At
 * the shutdown, it gives another replica `graceMs` to run the task, and then rejects.
 */
export class TaskWaits {
  readonly #waitFor: WaitFor;
  /** The task id of each open wait. */
  readonly #open = new Map<AbortController, string>();
  readonly #graceMs: number;
  #phase: 'running' | 'stopped' | 'closed' = 'running';

  constructor(
    private readonly tasks: SpoolClient['tasks'],
    private readonly workers: OwnWorkers,
  ) {
    const { graceMs = defaultGraceMs } = workers;
    this.#graceMs = graceMs > longestTimerMs ? defaultGraceMs : graceMs;
    this.#waitFor = tasks.waitFor.bind(tasks);
    tasks.waitFor = this.#wait;
  }

  /** Limits the open and the later waits. Call it when the workers have stopped, so that it fails no handler. */
  limit(): void {
    if (this.#phase !== 'running') return;
    this.#phase = 'stopped';
    for (const [wait, id] of this.#open) void this.#endAfterGrace(wait, id);
  }

  /** Leaves the client as it was, because it can outlive the application, as in a test. */
  close(): void {
    this.#phase = 'closed';
    this.#open.clear();
    if (this.tasks.waitFor === this.#wait) this.tasks.waitFor = this.#waitFor;
  }

  readonly #wait: WaitFor = async (id, options = {}) => {
    if (this.#phase === 'closed') return await this.#waitFor(id, options);
    const wait = new AbortController();
    const signal = options.signal ? AbortSignal.any([options.signal, wait.signal]) : wait.signal;
    this.#open.set(wait, id);
    try {
      if (this.#phase === 'stopped') void this.#endAfterGrace(wait, id);
      else await this.workers.start();
      return await this.#waitFor(id, { ...options, signal });
    } finally {
      this.#open.delete(wait);
    }
  };

  async #endAfterGrace(wait: AbortController, id: string): Promise<void> {
    // The request of the wait keeps the process alive for as long as the timer matters.
    await delay(this.#graceMs, undefined, { ref: false });
    if (!this.#open.has(wait)) return;
    // The task of another service can still end. If Spool does not say whose task it is, the shutdown goes first.
    const isOwn = await this.tasks.get(id, { timeoutMs: lookUpMs }).then(this.workers.handles, () => true);
    if (!isOwn || !this.#open.has(wait)) return;
    const message = `The wait for task ${id} has ended after ${this.#graceMs} ms ("graceMs"), because the application is shutting down and its workers have stopped. The task stays in its queue. In a shutdown hook, enqueue a task without waiting for it.`;
    wait.abort(Object.assign(new Error(message), { taskId: id }));
  }
}
