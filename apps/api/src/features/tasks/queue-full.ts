import { admitRequests } from '@spool/thread-engine';
import type { Deduplicated } from '../../core/change/deduplication.js';
import { divideByCall } from '../../core/transaction/call-batcher.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { QueueRecord } from '../../store/queues.js';

interface Call {
  readonly tasks: readonly unknown[];
}

/** Rolls a transaction back, so that no key of a refused call stays, and names the calls for which there is no room. */
export class QueueFull extends SpoolError {
  /** Private, because errors are logged and calls have payloads. */
  readonly #calls: ReadonlySet<Call>;
  readonly queueId: number;

  constructor({ id, name, configuration }: QueueRecord, live: number, calls: readonly Call[]) {
    super(
      'queue_full',
      `The queue "${name}" is full: it has ${live} enqueued or running ${live === 1 ? 'task' : 'tasks'}, and "limits.maxLive" is ${configuration.limits.maxLive}. Nothing was stored. Try again later, or raise the limit.`,
    );
    this.queueId = id;
    this.#calls = new Set(calls);
  }

  refuses(call: Call): boolean {
    return this.#calls.has(call);
  }
}

/** Throws {@link QueueFull} unless a queue with so many live tasks admits all calls (L8). */
export const requireRoom = (
  queue: QueueRecord,
  live: number,
  calls: readonly Call[],
  { sources, fresh }: Deduplicated,
): void => {
  const { maxLive = Infinity } = queue.configuration.limits;
  if (live + fresh.length <= maxLive) return;
  const requests = divideByCall(
    calls.map(({ tasks }) => tasks),
    sources,
  );
  const admission = admitRequests(requests, { live, maxLive });
  const refused = calls.filter((_call, index) => admission.isRefused[index]);
  if (refused.length > 0) throw new QueueFull(queue, admission.live, refused);
};
