import type { Backoff, Join, Settlement } from './installation.js';

/** A task as a producer sends it. Without `scheduledAtMs` it is scheduled at its arrival (R4). */
export interface NewTask {
  /** The id that the service gave it; without one it gets the next id of the model. */
  id?: number;
  queue: string;
  threadId: string | null;
  scheduledAtMs?: number;
  expiresAtMs?: number;
  ttlMs?: number;
  maxAttempts?: number;
  backoff?: Backoff;
  type?: string | null;
  payload?: unknown;
  dedupKey?: string;
  /** The model expects one thread and one type for such a key, and no join. */
  dedupMode?: 'replace' | 'debounce';
  priority?: number;
  limitKey?: string;
}

/** A task that a completion carries. */
export interface FollowUp extends Omit<NewTask, 'queue' | 'dedupMode'> {
  queue?: string;
  /** Whether its key must not stand for a task with other content. */
  isCompared?: boolean;
  /** The instant of its arrival, if that is later in the transaction than the completion. */
  arrivedAtMs?: number;
}

/** The proof of a lease (R12). */
export interface LeaseProof {
  id: number;
  token: number;
}

/** A failed attempt as its worker reports it. */
export interface Failure extends LeaseProof {
  retryable?: boolean;
  retryAfterMs?: number;
  errorType?: string;
}

/** A completed attempt as its worker reports it. */
export interface Completion extends LeaseProof {
  result?: unknown;
  followUps?: readonly FollowUp[];
}

/** A lease that its worker extends, with the progress that it reports. */
export interface Extension extends LeaseProof {
  extendMs?: number;
  progress?: unknown;
}

/** A task that its worker hands back. */
type Release = LeaseProof & { delayMs?: number };

/** An item of a report (A3). */
export type ReportItem =
  | ({ verb: 'complete' } & Completion)
  | ({ verb: 'fail' } & Failure)
  | ({ verb: 'release' } & Release)
  | ({ verb: 'running'; handBack?: boolean } & LeaseProof);

/** A worker's request for tasks; with `types` it takes only tasks of these, null for tasks without a type. */
export interface Dequeue {
  queue: string;
  max: number;
  workerId: string;
  keepaliveTimeoutMs?: number;
  types?: readonly (string | null)[];
  lookahead?: number;
  /** Names the replica that serves it, because each replica has its own rounds (R20). */
  replica?: string;
  /** The tasks that the service handed out. The model follows them where R20 leaves a choice. */
  chosenIds?: readonly number[];
}

/**
 * A command to an installation. `lapse` ends the leases whose time has passed, `prune` deletes the tasks whose
 * retention has ended. `delete-dead` and `revert` are what operations do besides restarts: they delete tasks of the
 * DLQ, and undo restarts by their new ids. `report` is the settling part of an exchange. `close-join` enqueues the
 * final task of a join that is over, or with `isForced` of one that is blocked, with the id that the service gave it.
 * `expire` removes the expired tasks, or
 * those of them that it names.
 */
export type Command =
  | { kind: 'enqueue'; tasks: readonly NewTask[] }
  | { kind: 'open-join'; tasks: readonly NewTask[]; join: Pick<Join, 'id' | 'waitsForDead' | 'finalTask'> }
  | { kind: 'close-join'; id: number; taskId?: number; isForced?: boolean }
  | { kind: 'delete-join'; id: number }
  | ({ kind: 'dequeue' } & Dequeue)
  | { kind: 'complete'; items: readonly Completion[] }
  | { kind: 'fail'; items: readonly Failure[] }
  | { kind: 'release'; items: readonly Release[] }
  | { kind: 'report'; items: readonly ReportItem[] }
  | { kind: 'undo'; items: readonly LeaseProof[] }
  | { kind: 'keepalive'; items: readonly Extension[] }
  | { kind: 'lapse' }
  | { kind: 'expire'; ids?: readonly number[] }
  | { kind: 'delete'; ids: readonly number[] }
  | { kind: 'reschedule'; id: number; scheduledAtMs: number }
  | { kind: 'retry-now'; ids: readonly number[] }
  | { kind: 'delete-dead'; ids: readonly number[] }
  | { kind: 'restart'; ids: readonly number[]; scheduledAtMs?: number; payload?: unknown }
  | { kind: 'revert'; ids: readonly number[] }
  | { kind: 'prune' }
  | { kind: 'pause'; queue: string }
  | { kind: 'resume'; queue: string };

/** The result of an accepted item; each command sets some of the fields. */
export interface Accepted {
  id: number;
  status: 'ok';
  token?: number;
  attempt?: number;
  leaseExpiresAtMs?: number;
  outcome?: 'retrying' | 'dead' | 'cancelled';
  scheduledAtMs?: number;
  newId?: number;
  promoted?: number;
  /** The members that the worker may start next (A2, A5). */
  reservedIds?: readonly number[];
  followUpIds?: readonly number[];
  /** Set if an earlier task of the same `dedupKey` stands for the item. */
  deduplicated?: true;
}

/** The result of a refused item, which changes nothing. The codes are those of the API. */
export interface Refused {
  id: number;
  status: 'error';
  code:
    | 'task_not_found'
    | 'lease_lost'
    | 'already_settled'
    | 'already_restarted'
    | 'task_not_enqueued'
    | 'queue_not_found'
    | 'dedup_conflict'
    | 'join_not_found'
    | 'conflict';
  outcome?: Settlement['outcome'];
  newId?: number;
}

/** The result of one item. A command returns its results in request order. */
export type ItemResult = Accepted | Refused;
