import type { Backoff } from '@spool/oracle/installation.js';
import { UnansweredCalls } from './faults/unanswered-calls.js';

/** Characters that a careless conversion changes: quotes, a backslash, characters of two, three and four bytes. */
const delicateText = '"\\ é\u2028😀';

/** A value that no other task has and that only a careful service returns unchanged. */
export const markerOf = (name: string): string => `${name} ${delicateText}`;

/** A task as a producer sends it. The marker is its payload and identifies it without a response. */
export interface SentTask {
  readonly marker: string;
  readonly threadId: string | null;
  readonly type?: string;
  readonly scheduledAtMs?: number;
  readonly delayMs?: number;
  readonly expiresAtMs?: number;
  readonly ttlMs?: number;
  readonly maxAttempts?: number;
  readonly backoff?: Backoff;
  readonly dedupKey?: string;
  readonly dedupMode?: 'replace' | 'debounce';
  readonly priority?: number;
  readonly limitKey?: string;
  readonly tags?: readonly string[];
}

/** A task that a completion carries. With `isCompared`, its `dedupKey` conflicts with that of any other task. */
export interface SentFollowUp extends SentTask {
  readonly queue?: string;
  readonly isCompared?: boolean;
}

/** An item of a call: an action on one task. */
export type Item =
  | {
      readonly verb: 'complete';
      readonly id: number;
      readonly token: number;
      readonly result?: string;
      readonly followUps?: readonly SentFollowUp[];
    }
  | {
      readonly verb: 'fail';
      readonly id: number;
      readonly token: number;
      readonly retryAfterMs?: number;
      readonly retryable: boolean;
      readonly errorType?: string;
    }
  | { readonly verb: 'release'; readonly id: number; readonly token: number; readonly delayMs?: number }
  | {
      readonly verb: 'keepalive';
      readonly id: number;
      readonly token: number;
      readonly extendMs?: number;
      readonly progress?: string;
    }
  | { readonly verb: 'running'; readonly id: number; readonly token: number; readonly handBack: boolean }
  | { readonly verb: 'delete'; readonly id: number }
  | {
      readonly verb: 'restart';
      readonly id: number;
      readonly scheduledAtMs?: number;
      /** The new payload. */
      readonly marker?: string;
    }
  | { readonly verb: 'reschedule'; readonly id: number; readonly scheduledAtMs: number }
  /** The deletion of a dead task by an operation. */
  | { readonly verb: 'delete-dead'; readonly id: number }
  /** The undo of the restart that an operation made, by its new id. */
  | { readonly verb: 'revert'; readonly id: number };

/** The parameters of a dequeue. */
export interface ClaimRequest {
  readonly max: number;
  readonly waitMs: number;
  readonly workerId: string;
  /** Without it the queue's timeout applies. */
  readonly keepaliveTimeoutMs?: number;
  /** Only tasks of these types; null stands for tasks without a type. Without it tasks of every type. */
  readonly types?: readonly (string | null)[];
  readonly lookahead?: number;
}

/** A call. It enqueues, settles and claims tasks, in this order and in one transaction. */
export interface CallRequest {
  readonly queue: string | null;
  readonly sent: readonly SentTask[];
  readonly items: readonly Item[];
  readonly claim: ClaimRequest | null;
  readonly queueCommand: QueueCommand | null;
  readonly idempotencyKey?: string;
  /** The code with which the service must refuse the call. */
  readonly dueRefusal?: string;
}

/** A command to a queue. */
export type QueueCommand = 'pause' | 'resume';

/** A call without any effect, to build others from. */
export const emptyRequest: CallRequest = {
  queue: null,
  sent: [],
  items: [],
  claim: null,
  queueCommand: null,
};

/** An accepted task. */
export interface EnqueuedTask {
  readonly id: number;
  readonly scheduledAtMs: number;
  readonly enqueuedAtMs: number;
  /** Set if it is the first task of the `dedupKey`. Its times are 0 if it is gone. */
  readonly deduplicated?: true;
  /** What the response says of the task, unless it is gone. */
  readonly shown?: { readonly queue: string; readonly marker: string };
}

/** A claimed task, as the response describes it. */
export interface ClaimedTask {
  readonly id: number;
  readonly token: number;
  readonly queue: string;
  readonly threadId: string | null;
  readonly type: string | null;
  readonly marker: string;
  readonly tags?: readonly string[];
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly enqueuedAtMs: number;
  readonly scheduledAtMs: number;
  readonly leaseExpiresAtMs: number;
  readonly possiblyRun?: true;
  /** The members that are reserved behind it (A2); undefined for none. */
  readonly reservation?: readonly ClaimedTask[];
}

/** The result of one item. */
export interface ServiceResult {
  readonly status: 'ok' | 'error';
  readonly code?: string;
  readonly outcome?: string;
  readonly scheduledAtMs?: number;
  readonly leaseExpiresAtMs?: number;
  readonly newId?: number;
  readonly promoted?: number;
  readonly reservedIds?: readonly number[];
  readonly followUpIds?: readonly number[];
}

/** The response to a call, in the order of its request. */
export interface CallResponse {
  readonly enqueued: readonly EnqueuedTask[];
  readonly results: readonly ServiceResult[];
  readonly claimed: readonly ClaimedTask[];
  /** How long the leases last at least, from the start of the call (R31). */
  readonly leaseMs?: number;
}

/** The response to a call without any effect. */
export const emptyResponse: CallResponse = { enqueued: [], results: [], claimed: [] };

/**
 * How a call ended. A `refused` call changes nothing. A call is `unknown` without a response or after a 5xx status: it
 * may take effect at any time after its start, or never.
 */
type CallStatus = 'answered' | 'refused' | 'unknown';

/** A call as its client recorded it. Times are milliseconds since 1970 by a clock that never steps. */
export interface Entry {
  readonly startedAtMs: number;
  /** The time of the response, or of the client's timeout. */
  readonly endedAtMs: number;
  readonly request: CallRequest;
  readonly status: CallStatus;
  /** Null unless the call was answered. */
  readonly response: CallResponse | null;
  /** Why the call was refused or is unknown. */
  readonly reason: string | null;
}

let clockStartMs = performance.timeOrigin;

/** Milliseconds since 1970, with fractions, by a clock that steps only at {@link setClock}. */
export const nowMs = (): number => clockStartMs + performance.now();

/**
 * Sets the clock before each history, because a clock that never steps drifts from the database's within hours.
 * `offsetMs` is how far the database's clock was moved.
 */
export const setClock = (offsetMs = 0): void => {
  clockStartMs = Date.now() - performance.now() + offsetMs;
};

/** Records the calls of all clients. */
export class Recorder {
  readonly entries: Entry[] = [];
  readonly unanswered = new UnansweredCalls();
  /** When the undo of an operation was first requested, by the operation's id. */
  readonly undosStartedAtMs = new Map<string, number>();
  private readonly discarded = new Set<number>();
  private readonly possiblyDiscarded = new Set<number>();

  add(entry: Entry): void {
    this.entries.push(entry);
  }

  /** Adds tasks that were discarded when they died. */
  addDiscarded(ids: readonly number[]): void {
    for (const id of ids) this.discarded.add(id);
  }

  /** Adds tasks that may be discarded after the end of the history. */
  addPossiblyDiscarded(ids: readonly number[]): void {
    for (const id of ids) this.possiblyDiscarded.add(id);
  }

  /** The ids of all acknowledged tasks, with the new ids of restarted ones. */
  acknowledgedIds(): Set<number> {
    const ids = new Set<number>();
    for (const { response } of this.entries) {
      for (const { id } of response?.enqueued ?? []) ids.add(id);
      for (const { newId, status, followUpIds = [] } of response?.results ?? []) {
        if (status === 'ok' && newId !== undefined) ids.add(newId);
        for (const id of followUpIds) ids.add(id);
      }
    }
    return ids;
  }

  /** The ids of tasks that were certainly deleted or discarded. */
  deletedIds(): Set<number> {
    const deleted = this.deletions((entry, index) => entry.response?.results[index]?.status === 'ok');
    return new Set([...deleted, ...this.discarded]);
  }

  /** The ids of tasks that may have been deleted or discarded. */
  possiblyDeletedIds(): Set<number> {
    return new Set([...this.deletions(({ status }) => status === 'unknown'), ...this.possiblyDiscarded]);
  }

  private deletions(counts: (entry: Entry, index: number) => boolean): number[] {
    return this.entries.flatMap((entry) =>
      entry.request.items.flatMap(({ verb, id }, index) =>
        verb === 'delete' && counts(entry, index) ? [id] : [],
      ),
    );
  }
}

/** Counts the calls by status, and the enqueued tasks. */
export const countEntries = (entries: readonly Entry[]): Partial<Counts> => {
  const ended = (status: Entry['status']): number =>
    entries.filter((entry) => entry.status === status).length;
  const enqueued = entries.flatMap(({ response }) => response?.enqueued ?? []);
  return {
    operations: entries.length,
    acknowledged: ended('answered'),
    refused: ended('refused'),
    unknown: ended('unknown'),
    tasks: new Set(enqueued.flatMap(({ id, deduplicated }) => (deduplicated === true ? [] : [id]))).size,
  };
};

/** The latencies of the answered calls that do not wait for tasks. */
export const latenciesOf = (entries: readonly Entry[]): number[] =>
  entries
    .filter(({ status, request }) => status === 'answered' && (request.claim?.waitMs ?? 0) === 0)
    .map(({ startedAtMs, endedAtMs }) => endedAtMs - startedAtMs);

/** A violation of a guarantee, or another failure. */
export interface Finding {
  /** The rule (`R1`), or the kind of failure. */
  readonly rule: string;
  readonly text: string;
}

/** Counts that are added up over all stages. */
export interface Counts {
  readonly operations: number;
  readonly acknowledged: number;
  readonly refused: number;
  readonly unknown: number;
  readonly tasks: number;
  readonly threads: number;
  /** Threads whose history the checker could not decide. */
  readonly undecided: number;
}
