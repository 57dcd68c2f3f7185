import type { LeasedTask } from '@spool/contracts';
import type { Backoff } from './backoff.js';
import { mayHaveLeased, type Cancels } from './cancels.js';
import type { Dequeues } from './dequeues.js';
import type { WorkerEmitter } from './events.js';
import type { DequeueSize, DequeueSizer } from './lookahead/dequeue-sizer.js';
import type { WorkerSettings } from './options.js';
import type { Startup } from './startup.js';

export interface PollerParts {
  readonly settings: WorkerSettings;
  readonly events: WorkerEmitter;
  readonly backoff: Backoff;
  readonly cancels: Cancels;
  readonly startup: Startup;
  readonly sizer: DequeueSizer;
  readonly isStopping: () => boolean;
  /** Asks for a turn of the worker's loop. */
  readonly schedule: () => void;
}

interface Poll {
  readonly dequeueId: string;
  readonly size: DequeueSize;
  readonly waitMs: number;
  readonly keepaliveTimeoutMs: number;
}

/** Waits for tasks, with one long poll at a time. */
export class Poller {
  #inFlight: Poll | null = null;
  readonly #aborting = new AbortController();

  constructor(
    private readonly dequeues: Dequeues,
    private readonly parts: PollerParts,
  ) {}

  get isPolling(): boolean {
    return this.#inFlight !== null;
  }

  /** Waits for up to `free` tasks. */
  async poll(free: number, keepaliveTimeoutMs: number): Promise<void> {
    const { settings, events, backoff, startup, sizer, isStopping, schedule } = this.parts;
    const size = this.dequeues.begin(free);
    // After a failure, poll without waiting for tasks, so that the worker learns at once whether Spool is back.
    const isRecovering = !startup.isPending && backoff.lastError !== null;
    const waitMs = startup.isPending || isRecovering ? 0 : settings.waitMs;
    const poll = { dequeueId: globalThis.crypto.randomUUID(), size, waitMs, keepaliveTimeoutMs };
    this.#inFlight = poll;
    const sentAtMs = performance.now();
    try {
      const { tasks, ...terms } = await this.#send(poll);
      startup.end();
      const respondedAtMs = performance.now();
      const durationMs = respondedAtMs - sentAtMs;
      // Back off if the service ended the long poll early with no tasks, as it does while shutting down.
      if (tasks.length === 0 && durationMs < waitMs / 2 && !isStopping()) backoff.recordFailure(null);
      else if (isRecovering && tasks.length === 0) backoff.recordRecovery();
      else backoff.recordSuccess();
      sizer.notePoll(size, tasks, respondedAtMs);
      // An empty result is ignored if the dequeue did not wait, because it does not show that the worker is idle.
      if (waitMs > 0 || tasks.length > 0) this.dequeues.take(tasks, { sentAtMs, respondedAtMs }, terms);
      events.measure({ name: 'poll', asked: size.max, taken: tasks.length, durationMs });
    } catch (error) {
      if (this.#aborting.signal.aborted || startup.failsWith(error)) return;
      backoff.recordFailure(error);
      events.reportError(error, 'taking');
    } finally {
      this.#inFlight = null;
      this.dequeues.end(size);
      schedule();
    }
  }

  /**
   * Asks Spool to cancel the poll of a stopping worker. The HTTP request is aborted only after Spool confirms the
   * cancel, so that no task stays leased without a worker.
   */
  cancel(): void {
    if (this.#inFlight !== null) this.#cancel(this.#inFlight, () => this.abort());
  }

  /**
   * Aborts the poll's HTTP request. Without {@link cancel}, any tasks in its response stay leased until their leases
   * lapse.
   */
  abort(): void {
    this.#aborting.abort(new Error('The worker stops.'));
  }

  #send(poll: Poll): Promise<{ readonly tasks: readonly LeasedTask[] }> {
    const { settings, isStopping } = this.parts;
    const options = { signal: this.#aborting.signal, headers: this.dequeues.headersOf(poll.dequeueId) };
    const body = { waitMs: poll.waitMs, ...this.dequeues.bodyOf(poll.size) };
    return settings.client.tasks.dequeue(settings.queue, body, options).catch((error: unknown) => {
      // If the worker is stopping, the shutdown has already cancelled this poll.
      if (!isStopping() && mayHaveLeased(error)) this.#cancel(poll);
      throw error;
    });
  }

  #cancel({ dequeueId, waitMs, keepaliveTimeoutMs }: Poll, onConfirmed?: () => void): void {
    this.parts.cancels.add(dequeueId, waitMs + keepaliveTimeoutMs, onConfirmed);
  }
}
