import { limits } from '@spool/contracts';
import type { DeliveryOutcome } from './delivery-outcome.js';

const defaultRestMs = 1_000;

/** Detects whether an endpoint throttles all tasks, or only the tasks of one customer. */
export class Throttle {
  /** The threads, and the tasks without a thread, that got a 429 since the last success or rest. */
  private readonly throttled = new Set<string>();

  /** Notes a delivery, and returns for how many milliseconds all deliveries should rest, or 0. */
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
