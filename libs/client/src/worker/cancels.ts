import { maxCancelledDequeues } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import { hadNoEffect, isTransient, jitteredDelayMs, wait } from '../retry.js';
import { longestOutageMs } from './held-task.js';
import type { WorkerSettings } from './options.js';

/** Whether Spool itself refused a call, and would refuse it again. */
const isRefusedBySpool = (error: unknown): boolean =>
  error instanceof SpoolProblem &&
  error.code !== 'unexpected_answer' &&
  error.status < 500 &&
  !isTransient(error);

/** Whether a dequeue that failed may have leased tasks. */
export const mayHaveLeased = (error: unknown): boolean => !isRefusedBySpool(error) && !hadNoEffect(error);

const growth = { initialMs: 100, maxMs: 1_000 };
const callTimeoutMs = 5_000;

interface Cancel {
  readonly dequeueId: string;
  /** When the worker stops trying to send this cancel. */
  readonly untilMs: number;
  readonly onConfirmed: (() => void) | undefined;
}

/**
 * Cancels dequeues whose tasks the worker will never run. Spool then releases those tasks, so that they do not use up
 * an attempt (R11).
 */
export class Cancels {
  #addedAtMs = 0;
  #pending: Cancel[] = [];
  #sending: Promise<void> | null = null;
  readonly #ending = new AbortController();

  constructor(private readonly settings: WorkerSettings) {}

  /** When the last cancel was added, by `performance.now()`. */
  get addedAtMs(): number {
    return this.#addedAtMs;
  }

  /** Queues the cancel of a dequeue. `withinMs` is the longest time until that dequeue's leases expire. */
  add(dequeueId: string, withinMs: number, onConfirmed?: () => void): void {
    if (this.#ending.signal.aborted) return;
    this.#addedAtMs = performance.now();
    this.#pending.push({ dequeueId, untilMs: this.#addedAtMs + withinMs + longestOutageMs, onConfirmed });
    this.#sending ??= this.#sendAll();
  }

  /** Resolves when no cancel is left to send, or when {@link end} is called. */
  async sent(): Promise<void> {
    await this.#sending;
  }

  /** Gives up every cancel. */
  end(): void {
    this.#ending.abort(new Error('The worker has ended.'));
  }

  async #sendAll(): Promise<void> {
    const { signal } = this.#ending;
    let failures = 0;
    do {
      const batch = this.#pending.splice(0, maxCancelledDequeues);
      failures = (await this.#send(batch)) ? 0 : failures + 1;
      if (failures === 0) continue;
      await wait(jitteredDelayMs(failures, growth, { random: Math.random() }), signal);
      this.#pending = [...batch, ...this.#pending].filter(({ untilMs }) => untilMs > performance.now());
    } while (this.#pending.length > 0 && !signal.aborted);
    this.#sending = null;
  }

  /** Sends a batch of cancels, and returns false if it must be sent again. */
  async #send(batch: readonly Cancel[]): Promise<boolean> {
    const { client, queue } = this.settings;
    const ids = batch.map(({ dequeueId }) => dequeueId);
    try {
      await client.tasks.cancelDequeues(queue, ids, {
        signal: this.#ending.signal,
        timeoutMs: callTimeoutMs,
      });
    } catch (error) {
      return isRefusedBySpool(error);
    }
    for (const { onConfirmed } of batch) onConfirmed?.();
    return true;
  }
}
