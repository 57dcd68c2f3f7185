import type { Finding } from '../history.js';

/** One run of the receiver's handler, by the receiver's clock. */
export interface Delivery {
  /** The task's position in its thread, from 0. */
  readonly position: number;
  readonly startedAtMs: number;
  /** Infinity while it runs. */
  endedAtMs: number;
  /** Whether the receiver responded with 2xx. */
  isAccepted: boolean;
}

/** A thread whose retries block, with its deliveries in the order of their arrival. */
export interface PushedThread {
  readonly threadId: string;
  readonly lookahead: number;
  readonly enqueued: number;
  readonly deliveries: readonly Delivery[];
}

/** A handler that takes longer than `inTimeMs` may be overlapped. */
const checkSingleFile = ({ threadId, deliveries }: PushedThread, inTimeMs: number): Finding[] => {
  let busyUntilMs = -Infinity;
  for (const { position, startedAtMs, endedAtMs } of deliveries) {
    if (startedAtMs < busyUntilMs)
      return [
        {
          rule: 'overlap',
          text: `task ${position} of ${threadId} was pushed while a handler of its thread ran`,
        },
      ];
    if (endedAtMs - startedAtMs <= inTimeMs) busyUntilMs = endedAtMs;
  }
  return [];
};

/** A task is pushed only after all before it were accepted. A crash repeats at most the members of one reservation. */
const checkOrder = ({ threadId, lookahead, deliveries }: PushedThread): Finding[] => {
  const acceptedAtMs = new Map([[-1, -Infinity]]);
  let furthest = 0;
  for (const { position, startedAtMs, endedAtMs, isAccepted } of deliveries) {
    const task = `task ${position} of ${threadId}`;
    if ((acceptedAtMs.get(position - 1) ?? Infinity) > startedAtMs)
      return [{ rule: 'order', text: `${task} was pushed before the one ahead of it was accepted` }];
    if (position < furthest - lookahead)
      return [{ rule: 'order', text: `${task} was pushed again after task ${furthest}` }];
    furthest = Math.max(furthest, position);
    if (isAccepted && !acceptedAtMs.has(position)) acceptedAtMs.set(position, endedAtMs);
  }
  return [];
};

const countUnaccepted = ({ enqueued, deliveries }: PushedThread): number =>
  enqueued - new Set(deliveries.filter(({ isAccepted }) => isAccepted).map(({ position }) => position)).size;

/** The first violation of each kind in a thread. */
export const checkDeliveries = (thread: PushedThread, inTimeMs: number): Finding[] => {
  const lost = countUnaccepted(thread);
  return [
    ...checkSingleFile(thread, inTimeMs),
    ...checkOrder(thread),
    ...(lost === 0
      ? []
      : [{ rule: 'lost', text: `${lost} tasks of ${thread.threadId} were never accepted` }]),
  ];
};
