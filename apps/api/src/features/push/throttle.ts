import { limits } from '@spool/contracts';
import type { DeliveryOutcome } from './delivery-outcome.js';

const defaultRestMs = 1_000;

/**
 * Decides when 429 responses should pause all of a queue's deliveries. Several threads must be throttled first, because
 * an endpoint may throttle only one customer's tasks.
 */
export class Throttle {
  /** The threads that got a 429 since the last success or pause. A task without a thread counts as its own thread. */
  private readonly throttled = new Set<string>();

  /** Records a delivery's outcome. Returns how many milliseconds to pause all deliveries, or 0 for no pause. */
  restAfter(
    task: { readonly id: string; readonly threadId: string | null },
    outcome: DeliveryOutcome,
  ): number {
    if (outcome.kind === 'completed') this.throttled.clear();
    if (outcome.kind !== 'failed' || outcome.error.type !== 'HTTP_429') return 0;
    this.throttled.add(task.threadId === null ? `task ${task.id}` : `thread ${task.threadId}`);
    if (this.throttled.size < limits.pushThrottledThreads) return 0;
    this.throttled.clear();
    return Math.min(limits.pushRestMs, outcome.retryAfterMs ?? defaultRestMs);
  }
}
