import { admitRequests } from '@spool/thread-engine';
import type { Deduplicated } from '../../core/change/deduplication.js';
import { divideByCall } from '../../core/transaction/call-batcher.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { QueueRecord } from '../../store/queues/queues.js';

export class QueueFull extends SpoolError {
  readonly queueId: number;

  constructor({ id, name, configuration }: QueueRecord, live: number) {
    super(
      'queue_full',
      `The queue "${name}" is full: it has ${live} enqueued or running ${live === 1 ? 'task' : 'tasks'}, and "limits.maxLive" is ${configuration.limits.maxLive}. Nothing was stored. Try again later, or raise the limit.`,
    );
    this.queueId = id;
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
  const error = new QueueFull(queue, admission.live);
  return calls.filter((_call, index) => admission.isRefused[index]).map((call) => [call, error]);
};
