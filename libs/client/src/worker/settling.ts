import { mayHaveLeased, type Cancels } from './cancels.js';
import type { Dequeues } from './dequeues.js';
import type { HeldTask } from './held-task.js';
import type { DequeueSize, DequeueSizer } from './lookahead/dequeue-sizer.js';
import type { Report } from './lookahead/reservation.js';
import type { Reservations } from './lookahead/reservations.js';
import { pauseKeys, type PausingParts } from './pausing.js';
import { SettlementBatch, settlingOptions, type ExchangeItems } from './settlement-batch.js';

export interface SettlerParts extends PausingParts {
  readonly cancels: Cancels;
  readonly sizer: DequeueSizer;
  readonly reservations: Reservations;
}

/** Sends the settlements that end leases, and dequeues in the same round trip. */
export class Settler {
  #inFlight = 0;

  constructor(
    private readonly dequeues: Dequeues,
    private readonly parts: SettlerParts,
  ) {}

  get inFlight(): number {
    return this.#inFlight;
  }

  /** Sends settlements, including the final reports of reservations, and dequeues up to `free` tasks. */
  async settle(
    tasks: readonly HeldTask[],
    reports: readonly Report[],
    free: number,
    keepaliveTimeoutMs: number,
  ): Promise<void> {
    const members = this.parts.reservations.beginReports(reports);
    const batch = new SettlementBatch([...tasks, ...members], this.parts);
    const size = this.dequeues.begin(free);
    this.#inFlight += 1;
    try {
      await Promise.all([
        this.#exchange(batch, reports, size, keepaliveTimeoutMs),
        this.#release(batch, keepaliveTimeoutMs),
        batch.pauses.length > 0 &&
          pauseKeys(batch.pauses, settlingOptions(this.parts.ended, keepaliveTimeoutMs), this.parts),
      ]);
    } finally {
      this.#inFlight -= 1;
      this.dequeues.end(size);
      this.parts.schedule();
    }
  }

  async #exchange(
    batch: SettlementBatch,
    reports: readonly Report[],
    size: DequeueSize,
    keepaliveTimeoutMs: number,
  ): Promise<void> {
    const { events, sizer, reservations } = this.parts;
    if (batch.itemCount === 0 && size.max === 0) return;
    const sentAtMs = performance.now();
    try {
      const response = await this.#send(batch.items, size, keepaliveTimeoutMs);
      const { tasks, keepaliveTimeoutMs: timeoutMs, maxLeaseMs, receivedAt } = response;
      batch.applyExchange(response);
      sizer.noteExchange(size, tasks, sentAtMs, performance.now());
      // Count the leases from when the request was sent, so that the worker never overestimates how long they last.
      if (size.max > 0)
        this.dequeues.take(
          tasks,
          { sentAtMs, respondedAtMs: sentAtMs },
          {
            keepaliveTimeoutMs: timeoutMs,
            maxLeaseMs,
            receivedAt,
          },
        );
      const counts = { settled: batch.itemCount, asked: size.max, taken: tasks.length };
      events.measure({ name: 'exchange', ...counts, durationMs: performance.now() - sentAtMs });
    } catch (error) {
      if (batch.failRefusedFollowUps(error)) return;
      await reservations.failReports(reports, error, batch);
    } finally {
      reservations.endReports(reports);
    }
  }

  #send(items: ExchangeItems, size: DequeueSize, keepaliveTimeoutMs: number) {
    const { settings, cancels, ended } = this.parts;
    const { client, queue } = settings;
    const options = settlingOptions(ended, keepaliveTimeoutMs);
    if (size.max === 0) return client.tasks.exchange(queue, items, options);
    const dequeueId = globalThis.crypto.randomUUID();
    const headers = this.dequeues.headersOf(dequeueId);
    return client.tasks
      .exchange(queue, { dequeue: this.dequeues.bodyOf(size), ...items }, { headers, ...options })
      .catch((error: unknown) => {
        if (mayHaveLeased(error)) cancels.add(dequeueId, keepaliveTimeoutMs);
        throw error;
      });
  }

  async #release(batch: SettlementBatch, keepaliveTimeoutMs: number): Promise<void> {
    const { settings, ended } = this.parts;
    const items = batch.releaseItems;
    if (items.length === 0) return;
    try {
      const options = settlingOptions(ended, keepaliveTimeoutMs);
      batch.applyReleases((await settings.client.tasks.releaseBatch(items, options)).results);
    } catch (error) {
      batch.retryReleases(error);
    }
  }
}
