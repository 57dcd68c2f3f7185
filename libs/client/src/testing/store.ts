import {
  isLive,
  type JoinCounts,
  type NewTask,
  type PayloadEdit,
  type QueueConfiguration,
  type RunOutcome,
  type ScheduleConfiguration,
  type TaskAttempt,
  type TaskError,
  type TaskLog,
  type TaskState,
  type TaskSummary,
  type ThreadHold,
} from '@spool/contracts';
import {
  compareMembers,
  decideEligibleAtMs,
  decideThread,
  type Bucket,
  type KnownTask,
  type Limit,
  noOverride,
  type Override,
  overrideAt,
  type Reservation,
  type RingCursor,
  standingIds,
  type SettledOutcome,
  type ThreadChange,
} from '@spool/thread-engine';
import { startTimer } from '../durations.js';
import { Refusal } from './router.js';

/** Why and for how long a key is paused or limited. */
export interface TermsRecord {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly reason: string | null;
}

export type OverrideRecord = Override<TermsRecord, TermsRecord & Limit>;

/** The order in which the limit keys of a queue take turns (R20). */
interface RingRecord {
  /** The places of the keys that had ready tasks at the last dequeue. */
  readonly places: Map<string, number>;
  lastPlace: number;
  /** A cursor for each set of task types. */
  readonly cursors: Map<string, RingCursor>;
}

/** A dedup key or an outbox key. It stays in its map after its window. */
export interface KeyRecord extends KnownTask {
  readonly expiresAtMs: number;
  /** Whether `replace` or `debounce` has stored the key. Those modes can use it for as long as its task may still run. */
  readonly isReplaceable?: boolean;
}

/** A queue, with its dedup keys, rate limit state and overrides. */
export interface QueueRecord {
  readonly id: number;
  readonly name: string;
  readonly createdAtMs: number;
  readonly dedupKeys: Map<string, KeyRecord>;
  readonly outboxKeys: Map<string, KeyRecord>;
  /** The token buckets by limit key. The key null stands for the whole queue. */
  readonly buckets: Map<string | null, Bucket>;
  /** A map from limit key to override. Pauses and limits that have ended stay in the map. */
  readonly overrides: Map<string, OverrideRecord>;
  readonly ring: RingRecord;
  readonly cancelledDequeues: Set<string>;
  configuration: QueueConfiguration;
  version: number;
  updatedAtMs: number;
  pause: { readonly atMs: number; readonly reason: string | null } | null;
}

/** A thread. The record is kept after the last member has left, because an empty thread can be on hold (R22). */
export interface ThreadRecord {
  readonly threadId: string;
  /** The queue of the thread if that queue has `threadScope: 'queue'`; otherwise null. */
  readonly queue: string | null;
  readonly members: Set<TaskRecord>;
  current: TaskRecord | null;
  isPinned: boolean;
  hold: ThreadHold | null;
}

/** A worker's exclusive right to run a task, until it lapses. */
export interface LeaseRecord {
  readonly token: string;
  readonly workerId: string;
  readonly startedAtMs: number;
  /** The `keepaliveTimeoutMs` of the lease's dequeue. */
  readonly durationMs: number | undefined;
  /** The dequeue that granted this lease. Cancelling it releases the task. Null after the first keepalive. */
  dequeueId: string | null;
  /** When the lease's task began, by `performance.now()`. */
  readonly realStartMs: number;
  heardAtMs: number;
  expiresAtMs: number;
  progress?: string | undefined;
  /** The later tasks of the thread that this lease has reserved. */
  reservation: Reservation | null;
}

/** A task in any state. */
export interface TaskRecord {
  readonly id: string;
  readonly queue: QueueRecord;
  readonly thread: ThreadRecord | null;
  readonly enqueuedAtMs: number;
  /** A restarted or forwarded task inherits this key from the dead task (R9). */
  idempotencyKey: string;
  readonly history: TaskAttempt[];
  readonly log: TaskLog;
  readonly outcomeByToken: Map<string, SettledOutcome>;
  readonly links: Pick<
    TaskSummary,
    | 'restartedFrom'
    | 'restartedAs'
    | 'forwardedAs'
    | 'deadLetter'
    | 'followsFrom'
    | 'joinId'
    | 'join'
    | 'schedule'
  >;
  fields: NewTask & { readonly maxAttempts: number; readonly priority: number };
  state: TaskState;
  attempt: number;
  scheduledAtMs: number;
  expiresAtMs: number | null;
  /** The error of a task that died by expiry. No attempt in `history` has this error. */
  expiryError?: TaskError;
  /** Null while the task runs, or waits in its thread. */
  eligibleAtMs: number | null;
  lease: LeaseRecord | null;
  isPossiblyRun: boolean;
  /** How often an enqueue has changed the payload. Each change gives another key, although the clock stands still. */
  replacements?: number;
  /** The newer task of the same dedup key. Once it is set, a failure or a release cancels this task. */
  supersededBy?: string | undefined;
  /** Whether that newer task takes this task's place in a thread with strict order. */
  passesPlace?: boolean;
  /** The task that had superseded the dead task of which this is the restart. It counts again once this task ends. */
  outdatedBy?: string | undefined;
  /** The number of consecutive times that the task's lease has lapsed (R33). */
  lapses: number;
  /**
   * The lease token of the first failed attempt, by which restarts are ordered (R29). A RESTARTED task holds the token
   * that its replacement inherits.
   */
  firstToken: string | null;
  end: { readonly atMs: number; readonly keptUntilMs: number; readonly isRetained?: boolean } | null;
  result?: string | undefined;
  resultError?: string | undefined;
  followUpIds?: string[] | undefined;
  edit?: PayloadEdit;
}

/** A batch with a final task. */
export interface JoinRecord {
  readonly id: string;
  readonly name: string | null;
  readonly queue: QueueRecord;
  readonly waitsForDead: boolean;
  readonly finalQueue: QueueRecord;
  readonly finalTask: NewTask;
  readonly createdAtMs: number;
  /** The tasks of the join, including those that were deleted or are past their retention. */
  readonly members: TaskRecord[];
  end: {
    readonly atMs: number;
    readonly taskId: string;
    readonly counts: JoinCounts;
    readonly wasForced: boolean;
    /** The final task, or its latest restart. */
    latestTask: TaskRecord;
    /** From when the join's retention counts. Null while its final task is live or dead (J5). */
    keptFromMs: number | null;
  } | null;
}

/** The outcome of one scheduled run. */
export interface RunRecord {
  readonly dueAtMs: number;
  readonly outcome: RunOutcome;
  readonly taskId: string | null;
}

/** A schedule with its latest runs. */
export interface ScheduleRecord {
  readonly name: string;
  readonly configuration: Omit<ScheduleConfiguration, 'paused' | 'note'>;
  readonly pause: { readonly note: string | null } | null;
  readonly version: number;
  readonly createdAtMs: number;
  readonly updatedAtMs: number;
  /** The earliest due time that has not been processed yet. */
  nextAtMs: number | null;
  /** The latest runs, newest first. */
  runs: RunRecord[];
  /** The schedule's last two tasks, which decide whether a run overlaps (R17). */
  taskIds: string[];
}

/** Whether a task has died, and its queue has retained it. */
export const isInDlq = ({ state, end }: TaskRecord): boolean => state === 'DEAD' && end?.isRetained === true;

/** Formats a time for a response. */
export const isoTime = (timeMs: number): string => new Date(timeMs).toISOString();

/** Holds a MemorySpool's records and clock, and applies the thread engine's decisions to the records. */
export class Store {
  readonly queues = new Map<string, QueueRecord>();
  readonly threads = new Map<string, ThreadRecord>();
  readonly tasks = new Map<string, TaskRecord>();
  readonly joins = new Map<string, JoinRecord>();
  readonly schedules = new Map<string, ScheduleRecord>();
  readonly #waiting = new Set<() => void>();
  #lastId = 0;
  #lastJoinId = 0;

  constructor(public nowMs: number) {}

  /** The next task id or lease token. */
  nextId(): string {
    this.#lastId += 1;
    return String(this.#lastId);
  }

  nextJoinId(): string {
    this.#lastJoinId += 1;
    return String(this.#lastJoinId);
  }

  /** The join of a task, while it is open. */
  openJoinOf({ links: { joinId } }: TaskRecord): JoinRecord | undefined {
    const join = joinId === undefined ? undefined : this.joins.get(joinId);
    return join?.end === null ? join : undefined;
  }

  /** Returns a queue, or throws `queue_not_found`. */
  queue(name: string): QueueRecord {
    const queue = this.queues.get(name);
    if (queue === undefined)
      throw new Refusal('queue_not_found', `There is no queue "${name}": create it first.`);
    return queue;
  }

  /** Finds or creates a thread. Thread ids are global, unless the queue `within` has `threadScope: 'queue'`. */
  thread(threadId: string, within: QueueRecord | undefined): ThreadRecord {
    const queue = within?.configuration.threadScope === 'queue' ? within.name : null;
    const key = JSON.stringify([queue, threadId]);
    const thread = this.threads.get(key) ?? {
      threadId,
      queue,
      members: new Set(),
      current: null,
      isPinned: false,
      hold: null,
    };
    this.threads.set(key, thread);
    return thread;
  }

  /**
   * Finds a task. A finished task is hidden once its retention ends, unless it holds its thread or its join keeps it
   * (J3, J5).
   */
  find(id: string): TaskRecord | undefined {
    const task = this.tasks.get(id);
    if (task === undefined || (task.end?.keptUntilMs ?? Infinity) > this.nowMs) return task;
    if (task.state === 'COMPLETED') return this.#isKeptByJoin(task) ? task : undefined;
    const isNeeded = task.thread?.hold?.deadTaskId === id || this.openJoinOf(task)?.waitsForDead === true;
    return isInDlq(task) && isNeeded ? task : undefined;
  }

  /** Returns a task, or throws `task_not_found`. */
  task(id: string): TaskRecord {
    const task = this.find(id);
    if (task === undefined) throw new Refusal('task_not_found', `There is no task ${id}.`);
    return task;
  }

  /** Lists the tasks of one queue, or of all queues, oldest first. */
  list(queue?: QueueRecord): TaskRecord[] {
    return [...this.tasks.values()].filter(
      (task) => (queue ?? task.queue) === task.queue && this.find(task.id) !== undefined,
    );
  }

  /**
   * Updates a thread when a task arrives, returns or leaves. Returns the id of any other task that becomes eligible.
   */
  move(task: TaskRecord, change: ThreadChange, hold?: ThreadHold | null): { promoted?: string } {
    const { thread } = task;
    const promoted = thread === null ? task : this.#plan(thread, { task, change }, hold);
    task.lease = null;
    if (change.kind === 'leaves') task.eligibleAtMs = null;
    else task.scheduledAtMs = change.scheduledAtMs;
    if (promoted !== null && (promoted !== task || change.kind !== 'leaves')) this.#promote(promoted);
    return promoted === null || promoted === task ? {} : { promoted: promoted.id };
  }

  /** Holds or releases a thread (R22). */
  setHold(thread: ThreadRecord, hold: ThreadHold | null): void {
    const promoted = this.#plan(thread, null, hold);
    if (promoted !== null) this.#promote(promoted);
  }

  /** Ends a live task as CANCELLED. */
  cancel(task: TaskRecord): { promoted?: string } {
    const { nowMs } = this;
    const { retention } = task.queue.configuration;
    task.state = 'CANCELLED';
    task.supersededBy ??= task.outdatedBy;
    task.end = { atMs: nowMs, keptUntilMs: nowMs + (retention.cancelledMs ?? retention.deadMs) };
    return this.move(task, { kind: 'leaves', id: task.id });
  }

  /** Deletes a task in any state (R8). */
  delete(task: TaskRecord): { promoted?: string } {
    this.tasks.delete(task.id);
    return isLive(task.state) ? this.move(task, { kind: 'leaves', id: task.id }) : {};
  }

  /** The other members of a task's thread, in order. */
  othersOf(task: TaskRecord): TaskRecord[] {
    return [...(task.thread?.members ?? [])].filter((member) => member !== task).sort(compareMembers);
  }

  /** The pause and the limits of a limit key that are in effect now. */
  overrideOf(queue: QueueRecord, limitKey: string): OverrideRecord {
    return overrideAt(queue.overrides.get(limitKey) ?? noOverride, this.nowMs);
  }

  /** Whether the task's queue or limit key is paused (R14, L10). */
  isPaused({ queue, fields: { limitKey = null } }: TaskRecord): boolean {
    return queue.pause !== null || (limitKey !== null && this.overrideOf(queue, limitKey).pause !== null);
  }

  /** Given a running task, returns the ids of the reserved tasks that its worker may still start (A5). */
  reservedIds(task: TaskRecord): string[] {
    const { lease, queue, thread } = task;
    if (lease === null || lease.reservation === null) return [];
    return standingIds(lease.reservation, {
      nowMs: this.nowMs,
      queueId: queue.id,
      isStopped: thread?.hold !== null || this.isPaused(task) || queue.configuration.lookahead === 0,
      others: this.othersOf(task).map(({ id, scheduledAtMs, queue: { id: queueId } }) => ({
        id,
        scheduledAtMs,
        queueId,
      })),
    });
  }

  /** The lease that has reserved this task, and the task that is running under that lease. Null if not reserved. */
  reserverOf({ id, thread }: TaskRecord): { task: TaskRecord; lease: LeaseRecord } | null {
    const task = thread?.current;
    return task?.lease?.reservation?.ids.includes(id) === true ? { task, lease: task.lease } : null;
  }

  /** Lets the waiting calls check their conditions. */
  notify(): void {
    for (const check of this.#waiting) check();
  }

  /** Waits until a condition holds, for at most `waitMs` of real time or until the signal fires. */
  until(holds: () => boolean, waitMs: number, signal: AbortSignal | null): Promise<void> {
    if (holds() || waitMs === 0) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        cancelTimer();
        this.#waiting.delete(check);
        signal?.removeEventListener('abort', end);
        resolve();
      };
      const check = (): void => {
        if (holds()) end();
      };
      const cancelTimer = startTimer(waitMs, end);
      this.#waiting.add(check);
      signal?.addEventListener('abort', end);
    });
  }

  #isKeptByJoin({ links: { joinId = '' }, queue }: TaskRecord): boolean {
    const join = this.joins.get(joinId);
    const { completedMs } = queue.configuration.retention;
    return (
      join !== undefined && completedMs > 0 && (join.end?.keptFromMs ?? Infinity) + completedMs > this.nowMs
    );
  }

  #promote(task: TaskRecord): void {
    task.eligibleAtMs = decideEligibleAtMs(task.queue.configuration.ordering, task.scheduledAtMs, this.nowMs);
  }

  #plan(
    thread: ThreadRecord,
    moved: { task: TaskRecord; change: ThreadChange } | null,
    hold = thread.hold,
  ): TaskRecord | null {
    const { current, members, isPinned } = thread;
    const [earliestOther = null] = [...members]
      .filter((member) => member !== current && member !== moved?.task)
      .sort(compareMembers);
    const [inProgress, head] = current?.lease === null ? [null, current] : [current, null];
    const snapshot = {
      inProgress,
      head,
      earliestOther,
      size: members.size,
      isHeld: thread.hold !== null,
      isPinned,
    };
    const plan = decideThread(snapshot, moved === null ? [] : [moved.change], hold !== null);
    if (moved?.change.kind === 'arrives') members.add(moved.task);
    if (moved?.change.kind === 'leaves') members.delete(moved.task);
    if (plan.demotedId !== null) this.task(plan.demotedId).eligibleAtMs = null;
    const arrival = plan.current === null ? null : (moved?.task ?? null);
    thread.current = plan.current?.kind === 'member' ? this.task(plan.current.id) : arrival;
    thread.isPinned = plan.isPinned;
    thread.hold = hold;
    return plan.promoted === null ? null : thread.current;
  }
}
