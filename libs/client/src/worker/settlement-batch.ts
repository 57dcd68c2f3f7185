import type { ItemRefusal, routes } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import type { AnswerOf, BodyOf, CallOptions } from '../transport.js';
import { errorOf, FollowUpRefusedError } from './errors.js';
import type { HeldTask } from './held-task.js';
import type { AskedPause } from './pausing.js';
import { failedForBody, failInstead, isInvalidRequest, keep, resend, type BatchParts } from './resending.js';
import { fail, followUpCountOf, pauseOf, resultErrorOf } from './settlement.js';

type ExchangeBody = BodyOf<typeof routes.exchange>;

/** The settlements in the body of an exchange. */
export interface ExchangeItems {
  readonly complete: NonNullable<ExchangeBody['complete']>[number][];
  readonly fail: NonNullable<ExchangeBody['fail']>[number][];
}

/** The result of one settlement. */
type ItemResult =
  | { readonly status: 'ok'; readonly outcome?: 'retrying' | 'dead' | 'cancelled' | undefined }
  | ItemRefusal;

/**
 * The codes with which Spool refuses a completion because of its lease or its reservation. Any other code means that
 * its follow-ups were refused (F3).
 */
const leaseCodes: ReadonlySet<string> = new Set([
  'lease_lost',
  'task_not_found',
  'already_settled',
  'conflict',
]);

/** Returns the validation message for the follow-ups of the completion at `index`, or null if the error has none. */
const followUpIssueOf = ({ errors }: SpoolProblem, index: number): string | null => {
  const member = `/complete/${index}/followUps`;
  const issue = errors.find(({ path }) => path === member || path.startsWith(`${member}/`));
  return issue === undefined ? null : `/followUps${issue.path.slice(member.length)}: ${issue.message}`;
};

/** The options of a call that settles. Its timeout is half of the lease, which leaves time for a second try. */
export const settlingOptions = (ended: AbortSignal, keepaliveTimeoutMs: number): CallOptions => ({
  signal: ended,
  timeoutMs: Math.ceil(keepaliveTimeoutMs / 2),
});

/**
 * A batch of settlements that are being sent. Depending on the response, each task is confirmed, marked as lost, or
 * kept for a retry. Completions and failures are sent in an exchange, and releases in a separate call. A task
 * whose key must be paused first is left to `pausing.ts`.
 */
export class SettlementBatch {
  readonly items: ExchangeItems = { complete: [], fail: [] };
  readonly pauses: AskedPause[] = [];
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
      const pause = pauseOf(settlement);
      if (pause !== undefined) {
        this.pauses.push({ held, pause });
      } else if (settlement === null || settlement.kind === 'release') {
        this.#released.push(held);
      } else if (settlement.kind === 'complete') {
        const { result, loss, followUps } = settlement;
        this.#completed.push(held);
        this.items.complete.push({
          id,
          leaseToken,
          ...(result === undefined ? {} : { result }),
          ...(loss === null ? {} : { resultError: resultErrorOf(loss) }),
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

  /**
   * Applies an exchange's response to each task. With `keepsConflicts`, a completion that was refused as a conflict is
   * sent again.
   */
  applyExchange(response: AnswerOf<typeof routes.exchange>, { keepsConflicts = false } = {}): void {
    this.parts.backoff.recordSuccess();
    for (const [index, held] of this.#completed.entries()) {
      const result = response.complete[index];
      if (keepsConflicts && result?.status === 'error' && result.code === 'conflict') keep(held, this.parts);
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
   * Handles an exchange that was refused as a whole because of follow-ups. The tasks with those follow-ups fail, and
   * the other settlements are sent again at once. Returns false for other errors.
   */
  failRefusedFollowUps(error: unknown): boolean {
    if (!(error instanceof SpoolProblem) || !isInvalidRequest(error)) return false;
    const refused = this.#completed.flatMap((held, index) => {
      if (followUpCountOf(held.settlement) === 0) return [];
      const reason = followUpIssueOf(error, index) ?? (this.itemCount === 1 ? error.detail : null);
      return reason === null ? [] : { held, reason };
    });
    if (refused.length === 0) return false;
    for (const { held, reason } of refused)
      this.#failInstead(held, new FollowUpRefusedError(error.code, reason));
    for (const held of [...this.#completed, ...this.#failed]) keep(held, this.parts);
    return true;
  }

  /** Queues the settlements again. Returns true if they caused the failure, in which case they are sent one by one. */
  async retryExchange(error: unknown): Promise<boolean> {
    const sent = [...this.#completed, ...this.#failed];
    const isForBody = await failedForBody(sent, error, this.parts);
    resend(sent, { error, isForBody }, this.parts);
    return isForBody;
  }

  /** Queues the releases again. A release has no content, so its body is never the cause of the failure. */
  retryReleases(error: unknown): void {
    resend(this.#released, { error, isForBody: false }, this.parts);
  }

  #apply(held: HeldTask, result: ItemResult | undefined): void {
    // A refusal means a lost lease, with two exceptions. If the refusal has an `outcome`, an earlier request settled
    // the task. If the task arrived while the worker was stopping, Spool released it when the dequeue was cancelled.
    if (result?.status !== 'ok' && result?.outcome === undefined && !held.isTakenAtStop) {
      this.parts.leases.lose(held, 'refused');
      return;
    }
    const outcome = result?.outcome ?? (held.settlement?.kind === 'release' ? 'released' : 'completed');
    held.confirm();
    if (held.failedSendings !== null) this.#announceSubstitute(held, outcome === 'completed');
    this.parts.events.emit('settled', { task: held.task, outcome });
    if (outcome === 'dead') this.#announceDeath(held);
  }

  #announceDeath({ task, settlement, failedSendings, inFailureContext }: HeldTask): void {
    const failure = [failedSendings?.original, settlement].find((sent) => sent?.kind === 'fail');
    // A task can die although the worker last sent a completion, so `failure` can be undefined. In that case the worker
    // had sent a failure in place of the completion, and Spool accepted it, but the response was lost.
    const thrown =
      failure === undefined ? new Error('The completion of the task was refused.') : failure.thrown;
    this.parts.events.emit('died', { task, error: errorOf(thrown) }, inFailureContext);
  }

  /** Fails the task, because completing it without its follow-ups would lose them silently. */
  #failInstead(held: HeldTask, error: FollowUpRefusedError): void {
    failInstead(held, fail(error), this.parts);
  }

  /**
   * Emits `resultDropped` or `failed` if a stripped-down settlement (`substitutes.ts`) was sent in place of a
   * completion. Called only once Spool has accepted it.
   */
  #announceSubstitute({ task, settlement, failedSendings, runMs }: HeldTask, isCompleted: boolean): void {
    const { events } = this.parts;
    if (failedSendings?.original.kind !== 'complete' || settlement === failedSendings.original) return;
    if (settlement?.kind === 'complete' && settlement.loss !== null && failedSendings.original.loss === null)
      events.reportDroppedResult(task, settlement.loss);
    else if (settlement?.kind === 'fail' && !isCompleted)
      events.emit('failed', { task, error: errorOf(settlement.thrown), durationMs: runMs });
  }
}
