import { Injectable } from '@nestjs/common';
import type { DequeueRequest } from '@spool/contracts';
import { longestYieldMs } from '@spool/thread-engine';
import { undoClaim } from '../../core/claim/undo-claim.js';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { type ClaimRequest, isExchanging } from '../../core/claim/claim-request.js';
import { Waiter } from '../../core/long-poll/waiter.js';
import { LongPollQueues } from '../../core/long-poll/long-poll-queues.js';
import { TypeFilter } from '../../core/claim/type-filter.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { AuditContext } from '../../shared/caller.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { Shutdown } from '../../shared/shutdown.js';

/** A caller that claims tasks. */
export interface Claimant extends Pick<ClaimRequest, 'leaseMsOf'> {
  readonly audit: AuditContext;
  /** The hash of the dequeue id, if the caller sent an id. */
  readonly dequeueDigest?: string | undefined;
  /** Whether the leases use the queue's keepalive timeout, even if the request specifies another timeout. */
  readonly usesQueueTimeout?: boolean;
  /** Aborts when the caller disconnects, or cancels the call. */
  readonly disconnected: AbortSignal;
  /** Checks whether the caller's credentials are still valid after a long poll. Never throws. */
  readonly isStillKnown: () => Promise<boolean>;
}

/** A dequeue that responds within this time does not authenticate its caller a second time. */
const authenticatedForMs = 500;

/** Claims tasks for callers of dequeue, at once or when some become ready. */
@Injectable()
export class DequeueService {
  constructor(
    private readonly transactions: TaskTransactions,
    private readonly longPolls: LongPollQueues,
    { draining }: Shutdown,
  ) {
    draining.addEventListener('abort', () => longPolls.close());
  }

  /**
   * Claims up to `max` tasks, waiting up to `waitMs` for the first. If the caller disconnects or loses access while
   * waiting, the tasks are handed back without using up an attempt (R11). Throws `queue_not_found`, `unauthenticated`.
   */
  async dequeue(
    queueName: string,
    request: DequeueRequest,
    claimant: Claimant,
  ): Promise<readonly ClaimedTask[]> {
    const { disconnected, isStillKnown } = claimant;
    const startedAtMs = performance.now();
    const wanted = claimRequestOf(request, claimant);
    // Yielding means leaving the last free slot of a limit to other task types for a moment (L9). A caller with a short
    // `waitMs` never yields, because it could time out empty-handed even though tasks could start.
    const mayYield = wanted.types !== undefined && request.waitMs > longestYieldMs;
    const waiter = new Waiter(mayYield ? { mayYield, ...wanted } : wanted, request.waitMs, disconnected);
    const tasks = await this.longPolls.waitIn(queueName, waiter);
    if (tasks === null) throw queueNotFound(queueName);
    if (tasks.length === 0) return tasks;
    const isKnown = performance.now() - startedAtMs < authenticatedForMs || (await isStillKnown());
    if (isKnown && !disconnected.aborted) return tasks;
    await undoClaim(this.transactions, tasks);
    if (!isKnown)
      throw new SpoolError(
        'unauthenticated',
        'The API key or session became invalid while the call was waiting.',
      );
    return [];
  }

  /**
   * Adjusts an exchange's claim to be fair to long-polling callers. While such callers wait on an empty queue, the
   * exchange claims only if its own transaction has made tasks ready.
   */
  besideWaiting(queueName: string, wanted: ClaimRequest): ClaimRequest {
    const request: ClaimRequest = wanted.types === undefined ? wanted : { mayYield: true, ...wanted };
    const callers = this.longPolls.find(queueName, request.types);
    const isEmpty = isExchanging(request) && callers?.state === 'empty' && callers.length > 0;
    return isEmpty ? { wantsOnlySuccessors: true, ...request } : request;
  }
}

export const claimRequestOf = (
  { max, workerId, keepaliveTimeoutMs, types, lookahead }: DequeueRequest,
  { audit, dequeueDigest, leaseMsOf, usesQueueTimeout = false }: Claimant,
): ClaimRequest => ({
  max,
  workerId,
  keepaliveTimeoutMs: usesQueueTimeout ? null : (keepaliveTimeoutMs ?? null),
  ...(lookahead === undefined ? {} : { lookahead }),
  ...(types === undefined ? {} : { types: new TypeFilter(types) }),
  ...(dequeueDigest === undefined ? {} : { dequeueDigest }),
  ...(leaseMsOf === undefined ? {} : { leaseMsOf }),
  ...(audit.isAudited ? { audit } : {}),
});
