import { type Rate, violationOfRate } from '@spool/oracle/timing.js';
import type { Finding } from '../history.js';

/** All times are by the machine's clock, which the database reads too. They differ only in their rounding. */
const slackMs = 2;

/** A time in which something certainly applied to a key: from the response to a change until the next request or the end. */
export interface OverrideSpan {
  readonly queue: string;
  readonly limitKey: string;
  readonly fromMs: number;
  toMs: number;
  readonly isPaused?: boolean;
  readonly maxInProgress?: number | undefined;
  readonly rate?: Rate | undefined;
}

/** A lease as its worker saw it. */
export interface KeyLease {
  readonly queue: string;
  readonly limitKey: string | undefined;
  readonly threadId: string | null;
  readonly id: number;
  readonly token: number;
  readonly startedAtMs: number;
  readonly receivedAtMs: number;
  /** When the worker began to settle it, or when it lapsed. */
  readonly heldUntilMs: number;
}

const findingsOfSpan = (span: OverrideSpan, leases: readonly KeyLease[]): Finding[] => {
  const { queue, limitKey, fromMs, toMs, maxInProgress = Infinity, rate } = span;
  const ofKey = leases.filter((lease) => lease.queue === queue && lease.limitKey === limitKey);
  const within = ofKey.filter(
    ({ startedAtMs }) => startedAtMs > fromMs + slackMs && startedAtMs < toMs - slackMs,
  );
  const name = `the key ${limitKey} of ${queue}`;
  if (span.isPaused === true)
    return within.map(({ id }) => ({
      rule: 'L10',
      text: `task ${id} was handed out while ${name} was paused`,
    }));
  // A claim that was under way during the change may commit after later claims have counted the leases.
  const counted = [...ofKey.filter(({ receivedAtMs }) => receivedAtMs < fromMs), ...within];
  const heldAt = (atMs: number): number =>
    counted.filter(({ startedAtMs, heldUntilMs }) => startedAtMs <= atMs && atMs + slackMs < heldUntilMs)
      .length;
  const startsMs = within.map(({ startedAtMs }) => startedAtMs);
  const most = Math.max(0, ...startsMs.map(heldAt));
  const overrun = rate === undefined ? null : violationOfRate(rate, startsMs);
  return [
    ...(most > maxInProgress ? [`${name} had ${most} leases instead of ${maxInProgress}`] : []),
    ...(overrun === null ? [] : [`${name} had ${overrun}`]),
  ].map((text) => ({ rule: 'L11', text }));
};

/** The threads must have strict order, and get their members in the order of the ids. */
const findingsOfOrder = (leases: readonly KeyLease[]): Finding[] => {
  const lastIds = new Map<string, number>();
  return leases
    .toSorted((left, right) => left.token - right.token)
    .flatMap(({ threadId, id }) => {
      if (threadId === null) return [];
      const lastId = lastIds.get(threadId) ?? id;
      lastIds.set(threadId, id);
      return id < lastId
        ? [{ rule: 'L4', text: `task ${lastId} of ${threadId} started before task ${id}` }]
        : [];
    });
};

/** Finds tasks of paused keys (L10), overruns of a key's limits (L11) and threads out of order (L4). */
export const checkOverrides = (spans: readonly OverrideSpan[], leases: readonly KeyLease[]): Finding[] => [
  ...spans.flatMap((span) => findingsOfSpan(span, leases)),
  ...findingsOfOrder(leases),
];
