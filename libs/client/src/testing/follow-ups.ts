import type { FollowUp } from '@spool/contracts';
import type { Store, TaskRecord } from './store.js';
import { checkTasks, enqueue } from './tasks.js';

/** Enqueues all follow-ups of a completion, or throws and enqueues none (F1, F3). Returns their ids, if there are any. */
export const enqueueFollowUps = (
  store: Store,
  origin: TaskRecord,
  followUps: readonly FollowUp[],
): string[] | undefined => {
  if (followUps.length === 0) return undefined;
  const arrivals = followUps.map(({ queue = origin.queue.name, ...fields }) => ({
    queue: store.queue(queue),
    fields: {
      ...fields,
      traceparent: fields.traceparent ?? origin.fields.traceparent,
      limitKey: fields.limitKey ?? (queue === origin.queue.name ? origin.fields.limitKey : undefined),
    },
  }));
  for (const target of new Set(arrivals.map(({ queue }) => queue)))
    checkTasks(
      store,
      target,
      arrivals.flatMap(({ queue, fields }) => (queue === target ? fields : [])),
    );
  const links = { followsFrom: origin.id, joinId: origin.links.joinId };
  return arrivals.map(({ queue, fields }) => enqueue(store, queue, fields, links).id);
};
