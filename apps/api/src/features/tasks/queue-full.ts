import type { EnqueuedTask } from '@spool/contracts';
import { admitRequests } from '@spool/thread-engine';
import type { Deduplicated } from '../../core/change/deduplication.js';
import { divideByCall } from '../../core/batching/call-batcher.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { QueueRecord } from '../../store/queues/queues.js';

/** The room that a queue had before a transaction, and the calls of that transaction that were to use it up. */
interface LastRoom {
  readonly tasks: number;
  readonly calls: readonly object[];
}

export class QueueFull extends SpoolError {
  readonly queueId: number;
  /** A `#` field, so that the calls' payloads do not appear when this error is logged. */
  readonly #lastRoom: LastRoom;

  constructor({ id, name, configuration }: QueueRecord, live: number, lastRoom: LastRoom) {
    super(
      'queue_full',
      `The queue "${name}" is full: it has ${live} enqueued or running ${live === 1 ? 'task' : 'tasks'}, and "limits.maxLive" is ${configuration.limits.maxLive}. Nothing was stored. Try again later, or raise the limit.`,
    );
    this.queueId = id;
    this.#lastRoom = lastRoom;
  }

  /**
   * Whether the queue has really become full. A refusal rolls back the calls that were to fill the queue. When those
   * calls run again, they can fail or turn out to be duplicates. It proves nothing if they find the queue full, because
   * the call that has filled it may have stored the refused call's dedup key.
   */
  async isConfirmed(responses: WeakMap<object, Promise<readonly EnqueuedTask[]>>): Promise<boolean> {
    let room = this.#lastRoom.tasks;
    for (const call of this.#lastRoom.calls) {
      if (room <= 0) break;
      const stored = await responses.get(call)?.catch(() => []);
      room -= stored?.filter(({ deduplicated }) => !deduplicated).length ?? 0;
    }
    return room <= 0;
  }
}

/** Returns the calls that would exceed the queue's `maxLive`, each with its error (L8). */
export const refusalsOfFull = <Call extends { readonly tasks: readonly unknown[] }>(
  queue: QueueRecord,
  live: number,
  calls: readonly Call[],
  { sources, fresh }: Deduplicated,
): [Call, QueueFull][] => {
  const { maxLive = Infinity } = queue.configuration.limits;
  if (live + fresh.length <= maxLive) return [];
  const requests = divideByCall(
    calls.map(({ tasks }) => tasks),
    sources,
  );
  const admission = admitRequests(requests, { live, maxLive });
  const ahead = calls.slice(0, admission.isRefused.indexOf(true));
  const error = new QueueFull(queue, admission.live, { tasks: maxLive - live, calls: ahead });
  return calls.filter((_call, index) => admission.isRefused[index]).map((call) => [call, error]);
};
