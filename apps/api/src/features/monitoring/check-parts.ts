/** Helpers shared by the problem checks. */
import type { HealthProblem } from '@spool/contracts';
import type { ErrorTally, QuotedError } from '../../shared/attempt-summary.js';
import { mostFrequentSince } from '../../shared/error-counts.js';
import { hourMs, isoTime } from '../../shared/time.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { presentMs } from '../../store/monitoring/queue-flows.js';

/** A long wait is critical after this time. */
export const criticalWaitMs = hourMs;

export type Check = (facts: ProblemFacts) => readonly HealthProblem[];

export const ofQueue = (
  { name }: QueueFacts,
  given: Omit<HealthProblem, 'queue' | 'subject' | 'taskId'>,
): HealthProblem => ({
  ...given,
  queue: name,
  subject: { type: 'queue', id: name, scope: null },
  taskId: null,
});

/**
 * Whether a queue is neither paused nor stopped by its breaker. In a paused or stopped queue, a backlog is expected.
 */
export const isFlowing = ({ pausedSinceMs, openBreaker }: QueueFacts): boolean =>
  pausedSinceMs === null && openBreaker === null;

/**
 * Whether a queue has recovered from a failure, a death or an expiry that last occurred at `lastAtMs`. Silence alone
 * proves nothing, because the queue may have had no work, so a task must have completed since.
 */
export const hasRecovered = ({ attempts }: QueueFacts, lastAtMs: number, nowMs: number): boolean =>
  (attempts.lastCompletedAtMs ?? -Infinity) > lastAtMs && nowMs - lastAtMs >= presentMs;

/** When an attempt of a queue last failed, if that is recorded. */
export const lastFailureMsOf = ({ attempts }: QueueFacts): number | undefined =>
  attempts.failures?.latest[0]?.atMs;

/** The error of most of a queue's failed attempts since a time, if any is recorded. */
export const errorSince = (
  { attempts }: QueueFacts,
  sinceMs: number,
): (ErrorTally & QuotedError) | undefined => {
  const [error, ...others] = mostFrequentSince(attempts.failures?.errors ?? [], sinceMs);
  return error && { ...error, isOneOfSeveral: others.length > 0 };
};

/** When a problem began. This is never before the queue was created, even if its tasks were scheduled earlier. */
export const sinceOf = ({ ageMs }: QueueFacts, nowMs: number, lastedMs: number): string =>
  isoTime(nowMs - Math.min(ageMs, lastedMs));

export const sumOf = <Item>(items: readonly Item[], read: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + read(item), 0);
