import type { ItemRefusal, routes } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import type { AnswerOf, BodyOf, CallOptions } from '../transport.js';
import type { Backoff } from './backoff.js';
import { FollowUpRefusedError } from './errors.js';
import type { WorkerEmitter } from './events.js';
import type { HeldTask } from './held-task.js';
import type { Leases } from './leases.js';
import { fail, followUpCountOf } from './settlement.js';

type ExchangeBody = BodyOf<typeof routes.exchange>;

/** The settlements in the body of an exchange. */
export interface ExchangeItems {
  readonly complete: NonNullable<ExchangeBody['complete']>[number][];
  readonly fail: NonNullable<ExchangeBody['fail']>[number][];
}

/** The result of one settlement. */
type ItemResult = { readonly status: 'ok'; readonly outcome?: 'retrying' | 'dead' } | ItemRefusal;

/** Whether the request itself is invalid, so that sending it again would fail too. */
export const isInvalidRequest = (error: unknown): boolean =>
  error instanceof SpoolProblem && (error.code === 'validation_failed' || error.code === 'payload_too_large');

/** The statuses with which a gateway refuses a request for its size or its content. */
const contentStatuses: ReadonlySet<number> = new Set([400, 403, 413]);

export const isRefusedForContent = (error: unknown): boolean =>
  error instanceof SpoolProblem && contentStatuses.has(error.status);

/** The refusals of an item that concern its lease or its report. Any other concerns its follow-ups (F3). */
const leaseCodes: ReadonlySet<string> = new Set([
  'lease_lost',
  'task_not_found',
  'already_settled',
  'conflict',
]);

/** Why a request was refused for the follow-ups of one of its completions; null if the refusal does not name them. */
const followUpIssueOf = ({ errors }: SpoolProblem, index: number): string | null => {
  const member = `/complete/${index}/followUps`;
  const issue = errors.find(({ path }) => path === member || path.startsWith(`${member}/`));
  if (issue === undefined) return null;
  return issue.path === member
    ? `${issue.message} The service is older than follow-ups: upgrade it.`
    : `/followUps${issue.path.slice(member.length)}: ${issue.message}`;
};

export interface BatchParts {
  readonly leases: Leases;
  readonly events: WorkerEmitter;
  readonly backoff: Backoff;
  /** Fires when the worker has ended, and aborts the calls that settle. */
  readonly ended: AbortSignal;
}

/** A call that settles leaves time for a second try before the lease ends. */
export const settlingOptions = (ended: AbortSignal, keepaliveTimeoutMs: number): CallOptions => ({
  signal: ended,
  timeoutMs: Math.ceil(keepaliveTimeoutMs / 2),
});

/**
 * Tasks in the stage `sending`, and what the response does to each: it is confirmed, lost, or kept for a later request.
 * Completions and failures travel in an exchange, and releases in a call of their own.
 */
export class SettlementBatch {
  readonly items: ExchangeItems = { complete: [], fail: [] };
  readonly #completed: HeldTask[] = [];
  readonly #failed: HeldTask[] = [];
  readonly #released: HeldTask[] = [];

  constructor(
    tasks: readonly HeldTask[],
    private readonly parts: BatchParts,
  ) {
    for (const held of tasks) {
      held.send();
      const { id, leaseToken } = held.task;
      const { settlement } = held;
      if (settlement === null || settlement.kind === 'release') {
        this.#released.push(held);
      } else if (settlement.kind === 'complete') {
        const { result, followUps } = settlement;
        this.#completed.push(held);
        this.items.complete.push({
          id,
          leaseToken,
          ...(result === undefined ? {} : { result }),
          ...(followUps === undefined ? {} : { followUps: followUps.map(({ task }) => task) }),
        });
      } else {
        this.#failed.push(held);
        this.items.fail.push({ id, leaseToken, ...settlement.failure });
      }
    }
  }

  get itemCount(): number {
    return this.#completed.length + this.#failed.length;
  }

  get releaseItems(): { id: string; leaseToken: string }[] {
    return this.#released.map(({ task: { id, leaseToken } }) => ({ id, leaseToken }));
  }

  /** With `keepsConflicts`, a completion that was refused as a conflict is sent again. */
  applyExchange(response: AnswerOf<typeof routes.exchange>, { keepsConflicts = false } = {}): void {
    this.parts.backoff.recordSuccess();
    for (const [index, held] of this.#completed.entries()) {
      const result = response.complete[index];
      if (keepsConflicts && result?.status === 'error' && result.code === 'conflict') this.#keep(held);
      else if (
        result?.status === 'error' &&
        followUpCountOf(held.settlement) > 0 &&
        !leaseCodes.has(result.code)
      )
        this.#failInstead(held, new FollowUpRefusedError(result.code, result.detail));
      else this.#apply(held, result);
    }
    for (const [index, held] of this.#failed.entries()) this.#apply(held, response.fail[index]);
  }

  applyReleases(results: readonly ItemResult[]): void {
    this.parts.backoff.recordSuccess();
    for (const [index, held] of this.#released.entries()) this.#apply(held, results[index]);
  }

  /**
   * Handles an exchange that was refused as a whole for follow-ups, as by a service that is older than they are. Their
   * tasks fail, and the other settlements are sent again at once. Returns false for any other error.
   */
  failRefusedFollowUps(error: unknown): boolean {
    if (!(error instanceof SpoolProblem) || !(isInvalidRequest(error) || error.status === 413)) return false;
    const refused = this.#completed.flatMap((held, index) => {
      if (followUpCountOf(held.settlement) === 0) return [];
      const reason = followUpIssueOf(error, index) ?? (this.itemCount === 1 ? error.detail : null);
      return reason === null ? [] : { held, reason };
    });
    if (refused.length === 0) return false;
    for (const { held, reason } of refused)
      this.#failInstead(held, new FollowUpRefusedError(error.code, reason));
    for (const held of [...this.#completed, ...this.#failed]) this.#keep(held);
    return true;
  }

  retryExchange(error: unknown): void {
    this.#retry([...this.#completed, ...this.#failed], error);
  }

  retryReleases(error: unknown): void {
    this.#retry(this.#released, error);
  }

  #apply(held: HeldTask, result: ItemResult | undefined): void {
    // Two refusals are no loss. One with an outcome means that an earlier request settled the task. And a task that
    // arrived during the stop was released by the cancel of its dequeue.
    if (result?.status !== 'ok' && result?.outcome === undefined && !held.isTakenAtStop) {
      this.parts.leases.lose(held, 'refused');
      return;
    }
    const outcome = result?.outcome ?? (held.settlement?.kind === 'release' ? 'released' : 'completed');
    held.confirm();
    this.parts.events.emit('settled', { task: held.task, outcome });
  }

  /** A completion without its follow-ups would lose them silently. */
  #failInstead(held: HeldTask, error: FollowUpRefusedError): void {
    if (held.stage !== 'sending') return;
    held.replaceSettlement(fail(error));
    this.#keep(held);
    this.parts.events.emit('failed', { task: held.task, error, durationMs: held.runMs });
  }

  /** Queues settlements again after a failed request, whose effect is unknown. */
  #retry(sent: readonly HeldTask[], error: unknown): void {
    const { leases, backoff, events, ended } = this.parts;
    if (ended.aborted) return;
    const isHopeless = isInvalidRequest(error) && sent.length === 1;
    for (const held of sent) {
      if (isRefusedForContent(error)) held.isolate();
      this.#keep(held);
      if (isHopeless && held.reservation === null) leases.lose(held, 'refused');
    }
    backoff.recordFailure(error);
    events.reportError(error, 'settling');
  }

  /** Keeps a settlement for a later request, while its lease lasts. */
  #keep(held: HeldTask): void {
    held.keep();
    this.parts.leases.watchUntil(held.leaseEndsAtMs);
  }
}
