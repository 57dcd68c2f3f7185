import type { Rounds } from './rounds.js';

/** The delay before a retry: fixed, or growing by `factor` with each attempt up to `maxMs`. */
export interface Backoff {
  type: 'fixed' | 'exponential';
  initialMs: number;
  factor: number;
  maxMs: number;
}

/** The route of a dead task: into the DLQ, into another queue, or nowhere. */
export type DeadLetter = { mode: 'retain' } | { mode: 'forward'; queue: string } | { mode: 'discard' };

/** A queue and its policy. With `maxRunMs` 0 a lease may be extended without bound. */
export interface Queue {
  name: string;
  paused: boolean;
  maxAttempts: number;
  backoff: Backoff;
  keepaliveTimeoutMs: number;
  maxRunMs: number;
  deadLetter: DeadLetter;
  ordering: 'scheduled' | 'fair';
  retryOrder: 'compete' | 'block';
  onDeath: 'advance' | 'hold';
  onExpiry: 'die' | 'cancel';
  /** The default for its arrivals; null for none. */
  ttlMs: number | null;
  threadScope: 'installation' | 'queue';
  /** The most tasks in progress (L1, L3). Rates leave the service a choice: `timing.ts` judges them. */
  limits: { maxInProgress?: number; perKey?: { maxInProgress: number } };
  inheritPriority: boolean;
  /** The max number of members that a lease reserves (A2). */
  lookahead: number;
  /** With 0 no key is deduplicated. */
  dedupWindowMs: number;
  /** How long tasks are kept after their end; with 0 not at all. */
  retention: { completedMs: number; deadMs: number };
}

/** The state of a task. Deleted and discarded tasks stay in the model. */
export type TaskState =
  | 'ENQUEUED'
  | 'IN_PROGRESS'
  | 'COMPLETED'
  | 'DEAD'
  | 'RESTARTED'
  | 'FORWARDED'
  | 'CANCELLED'
  | 'DELETED'
  | 'DISCARDED';

/** A worker's exclusive right to run a task, until it lapses. */
export interface Lease {
  token: number;
  workerId: string;
  startedAtMs: number;
  expiresAtMs: number;
  timeoutMs: number;
  /** The progress that its worker last reported; undefined for none. */
  progress?: unknown;
  /** The members that it was given behind its task, gone or not; undefined for none. It is replaced, never changed. */
  reservation?: { readonly ids: readonly number[]; readonly untilMs: number };
}

/** The outcome of a worker's complete or fail. */
export interface Settlement {
  token: number;
  outcome: 'completed' | 'retrying' | 'dead' | 'cancelled';
}

/** A task, from its arrival on; it stays in the model after its end. */
export interface Task {
  id: number;
  queue: string;
  /** The thread's name with its scope, or null for a free task. */
  thread: string | null;
  state: TaskState;
  type: string | null;
  payload: unknown;
  priority: number;
  limitKey: string | null;
  /** The result that its worker reported; undefined for none. */
  result?: unknown;
  scheduledAtMs: number;
  /** The time that orders its queue: `scheduledAtMs`, but in a fair queue not before it became eligible. */
  eligibleAtMs: number;
  /** The time from which it starts no more (E1); undefined for none. */
  expiresAtMs?: number;
  /** Set if it died of expiry or was cancelled for it. */
  hasExpired?: true;
  /** Set while it stays in front of its thread (R23, R24). */
  isPinned?: true;
  /** Set once a lease has lapsed that had it and other members (A6). */
  isPossiblyRun?: true;
  /** The newer task of its dedup key (D2, D5), and whether that came with `replace` and was due. */
  supersededBy?: number;
  passesPlace?: boolean;
  /** The task that had superseded the dead task of which it is the restart. It counts again if this task dies. */
  outdatedBy?: number;
  /** Set if it was deleted while it was dead (J3). */
  wasDeletedDead?: true;
  /** How many of its last leases lapsed one after another (R33); undefined for none. */
  lapsesInRow?: number;
  attempt: number;
  maxAttempts: number;
  /** Its own backoff; null for the one that its queue has at the time of the failure. */
  backoff: Backoff | null;
  lease: Lease | null;
  /** How its workers settled it, by token. A lapse settles nothing. */
  settlements: readonly Settlement[];
  /** The time of its completion or death; null before. */
  endedAtMs: number | null;
  /** The time from which its retention counts: its end, restart or forwarding. */
  retainedFromMs: number | null;
  failures: readonly { attempt: number; errorType: string; endedAtMs: number }[];
  /** The token of its first attempt that failed, or once it is RESTARTED the token that it passes on (R29). */
  firstToken: number | null;
  restartedFrom: number | null;
  forwardedFrom: number | null;
  /** The task whose completion carried it (F2). */
  followsFrom: number | null;
  joinId: number | null;
  /** How its join counts it after its end; null while it is live, and once a restart stands for it (J3). */
  countsAs: 'completed' | 'dead' | 'removed' | null;
  /** The task that replaces a RESTARTED or FORWARDED one. */
  replacedBy: number | null;
}

/** The latest time that a thread has given to an arrival without an explicit time (R4). */
interface LastArrival {
  thread: string;
  atMs: number;
}

/** A deduplicated key and the first task that was enqueued with it. */
interface DedupKey {
  queue: string;
  key: string;
  taskId: number;
  /** The thread, type and payload of that task at its enqueue. */
  content: string;
  /** Whether `replace` and `debounce` still find the task after the window. */
  isKept: boolean;
  expiresAtMs: number;
}

/** The tasks of a join, by how they count (J3). */
export type JoinCounts = Record<'live' | 'completed' | 'dead' | 'removed', number>;

/** A batch whose end enqueues a final task. */
export interface Join {
  id: number;
  state: 'open' | 'closed' | 'deleted';
  waitsForDead: boolean;
  finalTask: { queue: string; threadId: string | null; payload?: unknown };
  /** Its counts, its final task and the time, once it is closed. */
  end: { counts: JoinCounts; taskId: number; atMs: number } | null;
}

/** The pause and the own slots of a limit key (L10, L11). Ends and rates depend on time, so the prover judges them. */
export interface Override {
  readonly queue: string;
  readonly limitKey: string;
  readonly isPaused: boolean;
  readonly maxInProgress: number | null;
}

/** An installation as one plain value. */
export interface Installation {
  queues: Queue[];
  tasks: Task[];
  lastArrivals: LastArrival[];
  /** The held threads, each with the task whose death holds it (R22, R23). The list is replaced, never changed. */
  holds: readonly { thread: string; deadId: number | null }[];
  /** The list is replaced, never changed. */
  overrides: readonly Override[];
  /** The rounds of each replica, queue and set of types (R20). The map is replaced, never changed. */
  rounds: ReadonlyMap<string, Rounds>;
  dedupKeys: DedupKey[];
  joins: Join[];
  nextId: number;
  nextToken: number;
}

/** A queue's name and the settings that differ from the defaults. */
export type QueueSettings = Partial<Queue> & { name: string };

/** Creates an installation without tasks. Tokens start at 1, ids at `firstId`. */
export function newInstallation(queues: readonly QueueSettings[], firstId = 1): Installation {
  const defaults = {
    paused: false,
    maxAttempts: 5,
    backoff: { type: 'exponential', initialMs: 1_000, factor: 2, maxMs: 3_600_000 },
    keepaliveTimeoutMs: 30_000,
    maxRunMs: 0,
    deadLetter: { mode: 'retain' },
    ordering: 'scheduled',
    retryOrder: 'compete',
    onDeath: 'advance',
    onExpiry: 'die',
    ttlMs: null,
    limits: {},
    inheritPriority: false,
    lookahead: 0,
    threadScope: 'installation',
    dedupWindowMs: 600_000,
    retention: { completedMs: 86_400_000, deadMs: 30 * 86_400_000 },
  } satisfies Omit<Queue, 'name'>;
  return {
    queues: queues.map((queue) => ({ ...defaults, ...queue })),
    tasks: [],
    lastArrivals: [],
    holds: [],
    overrides: [],
    rounds: new Map(),
    dedupKeys: [],
    joins: [],
    nextId: firstId,
    nextToken: 1,
  };
}

/** Copies an installation, so that changes of the copy do not affect the original. */
export function copyInstallation(installation: Installation): Installation {
  return {
    ...installation,
    queues: installation.queues.map((queue) => ({ ...queue })),
    tasks: installation.tasks.map((task) => ({
      ...task,
      lease: task.lease === null ? null : { ...task.lease },
    })),
    lastArrivals: installation.lastArrivals.map((arrival) => ({ ...arrival })),
    dedupKeys: [...installation.dedupKeys],
    joins: installation.joins.map((join) => ({ ...join })),
  };
}

/** The queue with this name. Throws if there is none. */
export function queueNamed(installation: Installation, name: string): Queue {
  const found = installation.queues.find((queue) => queue.name === name);
  if (found === undefined) throw new Error(`The model has no queue named ${name}`);
  return found;
}

/** The task with this id, unless it is deleted or discarded. */
export function visibleTask(installation: Installation, id: number): Task | undefined {
  return installation.tasks.find(
    (task) => task.id === id && task.state !== 'DELETED' && task.state !== 'DISCARDED',
  );
}

/** The join of a task, if that is open. */
export function openJoinOf(installation: Installation, { joinId }: Task): Join | undefined {
  return installation.joins.find(({ id, state }) => id === joinId && state === 'open');
}

/** R23: whether the death of a task holds its thread. */
export function holdsThread({ holds }: Installation, { id }: Task): boolean {
  return holds.some(({ deadId }) => deadId === id);
}

/** The time at which the retention of a task ends; null while it has not ended, is gone, is awaited (J3, J5), or holds its thread. */
export function retentionEndMs(installation: Installation, task: Task): number | null {
  const { completedMs, deadMs } = queueNamed(installation, task.queue).retention;
  if (task.retainedFromMs === null || task.state === 'DELETED' || task.state === 'DISCARDED') return null;
  if (task.state === 'DEAD' && openJoinOf(installation, task)?.waitsForDead === true) return null;
  if (task.state === 'DEAD' && holdsThread(installation, task)) return null;
  if (task.state !== 'COMPLETED') return task.retainedFromMs + deadMs;
  const join = installation.joins.find(({ id }) => id === task.joinId);
  return join?.state === 'open' ? null : Math.max(task.retainedFromMs, join?.end?.atMs ?? 0) + completedMs;
}

type Phase = 'paused' | 'waiting' | 'backoff' | 'scheduled' | 'ready';

function byPlaceInThread(left: Task, right: Task): number {
  if (left.state !== right.state) return left.state === 'IN_PROGRESS' ? -1 : 1;
  if (left.isPinned !== right.isPinned) return left.isPinned ? -1 : 1;
  return left.scheduledAtMs - right.scheduledAtMs || left.id - right.id;
}

function byEligibleTimeThenId(left: Task, right: Task): number {
  return left.eligibleAtMs - right.eligibleAtMs || left.id - right.id;
}

/** Whether a task is ENQUEUED or IN_PROGRESS. */
export function isLive(task: Task): boolean {
  return task.state === 'ENQUEUED' || task.state === 'IN_PROGRESS';
}

/** Whether a task may not start at a time (E1). */
export function isExpiredAt({ expiresAtMs = Infinity }: Task, atMs: number): boolean {
  return expiresAtMs <= atMs;
}

/** The names of all threads with members (R10). */
export function liveThreads(installation: Installation): string[] {
  const names = new Set<string>();
  for (const task of installation.tasks) if (task.thread !== null && isLive(task)) names.add(task.thread);
  return [...names].sort();
}

/** The members of a thread in running order: the IN_PROGRESS or pinned one first, then by `(scheduledAt, id)`. */
export function membersOf(installation: Installation, thread: string): Task[] {
  return installation.tasks.filter((task) => task.thread === thread && isLive(task)).sort(byPlaceInThread);
}

/** The member that runs next, after the IN_PROGRESS one if there is one. */
export function headOf(installation: Installation, thread: string): Task | undefined {
  return membersOf(installation, thread).find((member) => member.state === 'ENQUEUED');
}

/** Whether a task is free, or the head of a thread without a hold and an IN_PROGRESS member (R2, R22), due or not. */
export function isEligible(installation: Installation, task: Task): boolean {
  if (task.state !== 'ENQUEUED') return false;
  if (installation.holds.some(({ thread }) => thread === task.thread)) return false;
  if (task.thread === null) return true;
  return !installation.tasks.some(
    (other) => other.thread === task.thread && isLive(other) && byPlaceInThread(other, task) < 0,
  );
}

/**
 * The tasks that a dequeue may claim now, in the order of the queue (R2, R14). After the clock stepped back, the
 * tasks of a fair queue wait until it has caught up, so that the order is kept.
 */
export function readyTasks(installation: Installation, queueName: string, nowMs: number): Task[] {
  if (queueNamed(installation, queueName).paused) return [];
  return installation.tasks
    .filter(
      (task) => task.queue === queueName && task.eligibleAtMs <= nowMs && isEligible(installation, task),
    )
    .filter((task) => !isExpiredAt(task, nowMs))
    .sort(
      (left, right) =>
        priorityOf(installation, left) - priorityOf(installation, right) || byEligibleTimeThenId(left, right),
    );
}

/** The priority with which an eligible task competes (R20, R21). */
export function priorityOf(installation: Installation, task: Task): number {
  if (task.thread === null || !queueNamed(installation, task.queue).inheritPriority) return task.priority;
  const members = membersOf(installation, task.thread).filter(({ queue }) => queue === task.queue);
  return Math.min(...members.map(({ priority }) => priority));
}

/** The override of a key in a queue, if it has one. */
export function overrideOf(
  installation: Installation,
  key: Pick<Task, 'queue' | 'limitKey'>,
): Override | undefined {
  return installation.overrides.find(
    ({ queue, limitKey }) => queue === key.queue && limitKey === key.limitKey,
  );
}

/** Whether the queue and the key of a task have a free slot (L1, L3, L11). A paused key has none (L10). */
export function hasSlot(installation: Installation, task: Task): boolean {
  const override = overrideOf(installation, task);
  if (override?.isPaused === true) return false;
  const { maxInProgress = Infinity, perKey } = queueNamed(installation, task.queue).limits;
  const running = installation.tasks.filter(
    ({ queue, state }) => queue === task.queue && state === 'IN_PROGRESS',
  );
  const ofKey = running.filter(({ limitKey }) => limitKey !== null && limitKey === task.limitKey);
  return (
    running.length < maxInProgress &&
    ofKey.length < (override?.maxInProgress ?? perKey?.maxInProgress ?? Infinity)
  );
}

/** The phase of an ENQUEUED task: the first that holds, in the order of the semantics. */
export function phaseOf(installation: Installation, task: Task, nowMs: number): Phase {
  if (queueNamed(installation, task.queue).paused) return 'paused';
  if (!isEligible(installation, task)) return 'waiting';
  if (task.eligibleAtMs <= nowMs) return 'ready';
  return task.attempt > 0 ? 'backoff' : 'scheduled';
}
