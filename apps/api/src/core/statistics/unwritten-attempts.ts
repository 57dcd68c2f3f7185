import type { RootCause } from '@spool/contracts';
import {
  type AttemptSummary,
  type FailureMark,
  listedMessage,
  mergeSummaries,
  noAttempts,
  type PushAnswer,
  summaryOfFailure,
} from '../../shared/attempt-summary.js';
import { errorKeyOf, type ErrorTraits, fingerprintOf } from '../../shared/error-fingerprint.js';
import { listedCauseOf } from '../../shared/listed-cause.js';

/** A queue's summaries are merged into one when this many have accumulated. */
const mergedAt = 100;

/**
 * Returns an error's root cause with shortened type and function names. Names in a stack trace can have any length, but
 * all errors stored for a queue must fit into 64 KiB.
 */
const briefCauseOf = (cause: RootCause | undefined): RootCause | undefined => {
  if (cause === undefined) return undefined;
  const brief = { type: cause.type && listedMessage(cause.type), message: cause.message };
  return cause.function === undefined ? brief : { ...brief, function: listedMessage(cause.function) };
};

/** Buffers the outcomes of attempts in memory, either for one transaction or for a replica between flushes. */
export class UnwrittenAttempts {
  /**
   * The time of the last completion, by queue id. It is kept outside `summaries`, so that recording a completion costs
   * only one assignment.
   */
  private readonly completedAtMs = new Map<number, number>();
  private readonly summaries = new Map<number, AttemptSummary[]>();

  get isEmpty(): boolean {
    return this.completedAtMs.size + this.summaries.size === 0;
  }

  addCompletion(queueId: number, atMs: number): void {
    if (atMs > (this.completedAtMs.get(queueId) ?? 0)) this.completedAtMs.set(queueId, atMs);
  }

  /**
   * Records a failure. Pass `error.group` if it is known, as for a dead task, to avoid parsing the stack trace again.
   */
  addFailure(
    queueId: number,
    mark: FailureMark,
    error: ErrorTraits & { readonly group?: string },
    isUnkeptDeath: boolean,
  ): void {
    const reported = { type: error.type, message: listedMessage(error.message) };
    const { rootCause: cause, ...texts } = listedCauseOf(error, { standsForGroup: true });
    const rootCause = briefCauseOf(cause);
    const isWrapped =
      rootCause !== undefined && (rootCause.type !== reported.type || rootCause.message !== reported.message);
    const key = errorKeyOf(isWrapped ? rootCause : error);
    const listed = { key, group: error.group ?? fingerprintOf(error), ...reported, rootCause, ...texts };
    this.add(queueId, summaryOfFailure(mark, listed, isUnkeptDeath));
  }

  addResponse(queueId: number, answer: PushAnswer): void {
    this.add(queueId, { lastCompletedAtMs: null, failures: null, responses: [answer] });
  }

  addAll(other: UnwrittenAttempts): void {
    for (const [queueId, atMs] of other.completedAtMs) this.addCompletion(queueId, atMs);
    for (const [queueId, summaries] of other.summaries) for (const one of summaries) this.add(queueId, one);
  }

  byQueue(): Map<number, AttemptSummary> {
    const ids = new Set([...this.completedAtMs.keys(), ...this.summaries.keys()]);
    return new Map([...ids].map((queueId) => [queueId, this.merged(queueId)]));
  }

  private add(queueId: number, summary: AttemptSummary): void {
    const summaries = this.summaries.get(queueId) ?? [];
    summaries.push(summary);
    this.summaries.set(queueId, summaries.length < mergedAt ? summaries : [this.merged(queueId)]);
  }

  private merged(queueId: number): AttemptSummary {
    const completion = { ...noAttempts, lastCompletedAtMs: this.completedAtMs.get(queueId) ?? null };
    return mergeSummaries([completion, ...(this.summaries.get(queueId) ?? []).toReversed()]);
  }
}
