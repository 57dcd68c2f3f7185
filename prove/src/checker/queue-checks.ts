/** Calls of several queues share transactions. These checks find a call that got what belongs to another. */
import type { Entry, Finding } from '../history.js';
import type { Evidence, FinalState } from './evidence.js';

/** The queue of each acknowledged task, as its producer named it. */
const sentQueuesOf = (entries: readonly Entry[]): Map<number, string | null> =>
  new Map(
    entries.flatMap(({ request, response }) =>
      (response?.enqueued ?? []).flatMap(({ id, deduplicated }) =>
        deduplicated === true ? [] : [[id, request.queue] as const],
      ),
    ),
  );

/** A response may name the queue that was asked for, so the task's producer and the lists are consulted too. */
const claimedAsAsked = (entries: readonly Entry[], { holds, lineage }: Evidence): Finding[] => {
  const sentQueues = sentQueuesOf(entries);
  return holds.flatMap(({ entry: { request }, claimed: { id, queue } }): Finding[] => {
    const queues = [queue, sentQueues.get(id), lineage.queueOf.get(id)];
    const other = queues.find((one) => one !== undefined && one !== request.queue);
    const text = `task ${id} of ${other} was handed out to a dequeue of ${request.queue}`;
    return other === undefined ? [] : [{ rule: 'queue', text }];
  });
};

const answeredAsSent = ({ request, response }: Entry): Finding[] =>
  (response?.enqueued ?? []).flatMap(({ id, shown }, index): Finding[] => {
    if (
      shown === undefined ||
      (shown.queue === request.queue && shown.marker === request.sent[index]?.marker)
    )
      return [];
    const text = `an enqueue into ${request.queue} was answered with task ${id} of ${shown.queue} (${shown.marker})`;
    return [{ rule: 'queue', text }];
  });

/** The task of an enqueue without a response is known by its marker, which a restarted or forwarded task also has. */
const storedAsSent = (
  entries: readonly Entry[],
  { lineage }: Evidence,
  finalStates: ReadonlyMap<number, FinalState>,
): Finding[] => {
  const sentQueues = sentQueuesOf(entries);
  const queueOfMarker = new Map(
    entries.flatMap(({ request }) => request.sent.map(({ marker }) => [marker, request.queue] as const)),
  );
  for (const { id, marker } of finalStates.values()) {
    const queue = queueOfMarker.get(marker);
    if (queue !== undefined && !sentQueues.has(id) && !lineage.sourceOf.has(id)) sentQueues.set(id, queue);
  }
  return [...sentQueues].flatMap(([id, sent]): Finding[] => {
    const stored = lineage.queueOf.get(id) ?? finalStates.get(id)?.queue ?? sent;
    const text = `task ${id} was enqueued into ${sent}, and is stored in ${stored}`;
    return stored === sent ? [] : [{ rule: 'queue', text }];
  });
};

/** Each task is answered for, stored in and handed out of the queue that its call names. No task may have been moved. */
export const checkQueues = (
  entries: readonly Entry[],
  evidence: Evidence,
  finalStates: ReadonlyMap<number, FinalState>,
): Finding[] => [
  ...claimedAsAsked(entries, evidence),
  ...entries.flatMap(answeredAsSent),
  ...storedAsSent(entries, evidence, finalStates),
];

/** A call is refused for its own reason, and never for that of a call beside it. `deletedQueue` may be missing at any time. */
export const checkRefusals = (entries: readonly Entry[], deletedQueue: string): Finding[] =>
  entries.flatMap(({ request: { queue, dueRefusal }, status, reason }): Finding[] => {
    const [, code] = /^40[049] (\w+)/.exec(reason ?? '') ?? [];
    const hasVerdict = status === 'answered' || code !== undefined;
    if (queue === null || !hasVerdict || code === dueRefusal) return [];
    if (queue === deletedQueue && code === 'queue_not_found') return [];
    const text = `a call of ${queue} got ${code ?? 'no refusal'} instead of ${dueRefusal ?? 'a result'}`;
    return [{ rule: 'refusal', text }];
  });

/** Only an empty queue can be deleted, so each task of a drained queue has been handed out, however often it was deleted. */
export const checkDeletedQueue = (entries: readonly Entry[], queue: string): Finding[] => {
  const responses = entries.flatMap(({ request, response }) =>
    request.queue === queue ? (response ?? []) : [],
  );
  const claimedIds = new Set(responses.flatMap(({ claimed }) => claimed.map(({ id }) => id)));
  return responses
    .flatMap(({ enqueued }) => enqueued)
    .filter(({ id }) => !claimedIds.has(id))
    .map(({ id }) => ({ rule: 'R13', text: `task ${id} was accepted by ${queue}, and never handed out` }));
};
