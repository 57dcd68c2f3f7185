import { Injectable } from '@nestjs/common';
import type { DequeueRequest } from '@spool/contracts';
import { yieldMs } from '@spool/thread-engine';
import { undoClaim } from '../../core/claim/undo-claim.js';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { type ClaimRequest, isExchanging } from '../../core/claim/claim-request.js';
import { Waiter } from '../../core/claim/waiter.js';
import { LongPollQueues } from '../../core/claim/long-poll-queues.js';
import { TypeFilter } from '../../core/transaction/type-scans.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { AuditContext } from '../../shared/caller.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { Shutdown } from '../../shared/shutdown.js';

/** A caller that claims tasks. */
export interface Claimant extends Pick<ClaimRequest, 'leaseMsOf'> {
  readonly audit: AuditContext;
  /** Set where the caller gave its call an id. */
  readonly dequeueDigest?: string | undefined;
  /** Whether the leases get the queue's keepalive timeout, whatever the request names. */
  readonly usesQueueTimeout?: boolean;
  /** Aborts when the caller disconnects, or cancels the call. */
  readonly disconnected: AbortSignal;
  /** Whether the caller's credentials are still valid: they may have ended while it waited. Never throws. */
  readonly isStillKnown: () => Promise<boolean>;
}

/** A response within this time needs no second authentication: the caller was authenticated as the call began. */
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
   * Claims up to `max` tasks, waiting up to `waitMs` for the first. When the caller disconnects before its response,
   * or its credentials end while it waits, its tasks are handed back and the attempts do not count (R11). Throws
   * `queue_not_found`, `unauthenticated`.
   */
  async dequeue(
    queueName: string,
    request: DequeueRequest,
    claimant: Claimant,
  ): Promise<readonly ClaimedTask[]> {
    const { disconnected, isStillKnown } = claimant;
    const startedAtMs = performance.now();
    const wanted = claimRequestOf(request, claimant);
    // To yield is to leave a slot to other task types for a moment (L9). A caller with a short wait does not yield,
    // because it could get nothing although tasks could start.
    const mayYield = wanted.types !== undefined && request.waitMs > yieldMs.longest;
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
   * Adapts the claim of an exchange to the callers that wait in a long poll. If they wait on an empty queue, a worker
   * that exchanges gets only the successors of its own tasks.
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
