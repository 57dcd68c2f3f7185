import {
  type AttemptMark,
  type AttemptSummary,
  listedMessage,
  type ListedError,
  mergeSummaries,
  noAttempts,
  type PushAnswer,
  summaryOfFailure,
} from '../../shared/attempt-summary.js';
import { fingerprintOf } from '../../shared/error-fingerprint.js';

/** So many summaries of a queue are collected before they are merged. */
const mergedAt = 100;

/** How attempts ended, in memory: those of one transaction, or of a replica since they were last stored. */
export class UnwrittenAttempts {
  /** Apart from the summaries, so that a completion costs one assignment. */
  private readonly completedAtMs = new Map<number, number>();
  private readonly summaries = new Map<number, AttemptSummary[]>();

  get isEmpty(): boolean {
    return this.completedAtMs.size + this.summaries.size === 0;
  }

  addCompletion(queueId: number, atMs: number): void {
    if (atMs > (this.completedAtMs.get(queueId) ?? 0)) this.completedAtMs.set(queueId, atMs);
  }

  addFailure(queueId: number, mark: AttemptMark, error: ListedError, isUnkeptDeath: boolean): void {
    const { type } = error;
    const key = fingerprintOf({ queue: '', type, message: error.message, stack: null });
    const listed = { key, type, message: listedMessage(error.message) };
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
