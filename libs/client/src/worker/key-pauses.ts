import { failWithoutPause, pauseOf, type Settlement } from './settlement.js';
import type { WorkerEmitter } from './events.js';
import type { HeldTask, HeldTasks } from './held-task.js';

/** A pause that Spool has confirmed, by the worker's monotonic clock. */
interface ConfirmedPause {
  readonly confirmedAtMs: number;
  readonly endsAtMs: number;
}

/**
 * Keeps the worker from starting tasks of a limit key that a handler has asked to pause (L12). `pausing.ts` sends the
 * request. Until Spool has confirmed the pause, the key's unstarted tasks only wait, because a released task would go
 * straight to another worker.
 */
export class KeyPauses {
  readonly #asking = new Set<HeldTask>();
  readonly #confirmed = new Map<string, ConfirmedPause>();

  constructor(
    private readonly held: HeldTasks,
    private readonly reservations: { close(limitKey: string): void },
    private readonly events: WorkerEmitter,
  ) {}

  /** Notes the pause that a run has asked for, if any. Returns the settlement, or a failure if there is no key to pause. */
  ask(held: HeldTask, settlement: Settlement | null): Settlement | null {
    const pause = pauseOf(settlement);
    if (pause === undefined) return settlement;
    const { limitKey = null } = held.task;
    if (limitKey === null) {
      this.events.reportRefusedPause(held.task, 'no_limit_key', 'The task has no limitKey.');
      return failWithoutPause(settlement, pause);
    }
    this.#asking.add(held);
    this.reservations.close(limitKey);
    return settlement;
  }

  confirm(limitKey: string, forMs: number): void {
    const confirmedAtMs = performance.now();
    const endsAtMs = Math.max(confirmedAtMs + forMs, this.#confirmed.get(limitKey)?.endsAtMs ?? 0);
    this.#confirmed.set(limitKey, { confirmedAtMs, endsAtMs });
  }

  /** The keys whose pauses Spool has not answered yet. */
  unansweredKeys(): ReadonlySet<string | undefined> | null {
    for (const held of this.#asking)
      if (held.stage === 'done' || pauseOf(held.settlement) === undefined) this.#asking.delete(held);
    return this.#asking.size === 0 ? null : new Set([...this.#asking].map(({ task }) => task.limitKey));
  }

  /**
   * Releases the waiting tasks that Spool may have handed out before the pause of their key. A task that the worker
   * has asked for after the pause may run: Spool hands it out only if the key is free again.
   */
  releaseWaiting(): void {
    if (this.#confirmed.size === 0) return;
    const nowMs = performance.now();
    for (const [limitKey, { endsAtMs }] of this.#confirmed)
      if (endsAtMs <= nowMs) this.#confirmed.delete(limitKey);
    for (const waiting of this.held.in('waiting')) {
      const pause = this.#confirmed.get(waiting.task.limitKey ?? '');
      if (pause !== undefined && waiting.askedAtMs <= pause.confirmedAtMs) waiting.release();
    }
  }
}
