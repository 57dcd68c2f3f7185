import type { Accepted, Failure, ItemResult, LeaseProof, ReportItem } from '@spool/oracle/commands.js';
import type { Queue } from '@spool/oracle/installation.js';
import type { EndedTask, LiveTask, LiveThread } from '@spool/oracle/invariants.js';
import type {
  BackoffPolicy,
  Member,
  MemberReference,
  ReservableMember,
  Reservation,
  RingCursor,
  SettledOutcome,
  ThreadChange,
  ThreadPlan,
  ThreadSnapshot,
} from '../src/index.js';
import * as threadEngine from '../src/index.js';

/** The engine's decisions that the store calls. A test can replace any of them with a wrong one. */
export type Engine = Pick<
  typeof threadEngine,
  | 'backoffDelayMs'
  | 'lapsesAfter'
  | 'roomBeside'
  | 'shareOut'
  | 'dealAll'
  | 'advance'
  | 'compareFirstRuns'
  | 'decideAdvance'
  | 'decideReport'
  | 'decideReservation'
  | 'possiblyRunIds'
  | 'reservationSize'
  | 'standingIds'
  | 'decideEligibleAtMs'
  | 'decideDeadRoute'
  | 'decideFailure'
  | 'decideRelease'
  | 'decideThread'
  | 'checkToken'
  | 'leaseExpiryMs'
  | 'needsEarliestOther'
  | 'phaseOf'
  | 'scheduleArrival'
  | 'scheduleRestart'
>;

/** The engine under test. */
export const realEngine: Engine = threadEngine;

/** A live task with its lease. */
interface TaskRow extends LiveTask {
  readonly backoff: BackoffPolicy;
  readonly leaseStartedAtMs: number | null;
  readonly leaseTimeoutMs?: number;
  readonly workerId?: string;
  readonly lapses: number;
  readonly reservedUntilMs?: number;
  readonly firstToken: string | null;
  readonly type: string | null;
  readonly limitKey: string | null;
}

/** A task that is no longer live. */
export interface EndedRow extends EndedTask {
  readonly task: TaskRow;
}

export type TaskInsert = Pick<TaskRow, 'queue' | 'thread' | 'maxAttempts' | 'backoff' | 'type' | 'limitKey'> &
  Partial<Pick<TaskRow, 'firstToken'>>;

/** The rows of an installation. They are immutable, so that a copy is cheap. */
export class Tables {
  queues: readonly Queue[] = [];
  tasks = new Map<number, TaskRow>();
  threads = new Map<string, LiveThread>();
  /** The leased tasks by primary key: the thread, or the task itself without a thread. */
  leases = new Map<string, number>();
  ended = new Map<number, EndedRow>();
  /** The outcomes of settled tokens, by `id#token`. */
  outcomes = new Map<string, SettledOutcome>();
  /** By queue and set of types. A cursor is replaced, never changed. */
  cursors = new Map<string, RingCursor>();
  nextId = 1;
  nextToken = 1;

  copy(): Tables {
    const copy = new Tables();
    copy.queues = this.queues;
    copy.tasks = new Map(this.tasks);
    copy.threads = new Map(this.threads);
    copy.leases = new Map(this.leases);
    copy.ended = new Map(this.ended);
    copy.outcomes = new Map(this.outcomes);
    copy.cursors = new Map(this.cursors);
    copy.nextId = this.nextId;
    copy.nextToken = this.nextToken;
    return copy;
  }

  queueNamed(name: string): Queue {
    const found = this.queues.find((queue) => queue.name === name);
    if (found === undefined) throw new Error(`No queue is named ${name}`);
    return found;
  }

  updateTask(id: number, columns: Partial<TaskRow>): void {
    const row = this.tasks.get(id);
    if (row === undefined) throw new Error(`Task ${id} is not live`);
    this.tasks.set(id, { ...row, ...columns });
  }

  insertTask(task: TaskInsert, scheduledAtMs: number, eligibleAtMs: number | null): number {
    const id = this.nextId;
    this.nextId += 1;
    const { queue, thread, maxAttempts, backoff, type, limitKey, firstToken = null } = task;
    this.tasks.set(id, {
      id,
      queue,
      thread,
      state: 'ENQUEUED',
      attempt: 0,
      maxAttempts,
      backoff,
      scheduledAtMs,
      eligibleAtMs,
      token: null,
      leaseStartedAtMs: null,
      leaseExpiresAtMs: null,
      type,
      limitKey,
      firstToken,
      reservedIds: [],
      isPossiblyRun: false,
      lapses: 0,
    });
    return id;
  }

  /** Inserts a lease. Throws for a second lease with one key, as the database does (R1). */
  insertLease(task: TaskRow, leaseExpiresAtMs: number, nowMs: number): number {
    const key = leaseKeyOf(task);
    if (this.leases.has(key)) throw new Error(`Duplicate entry '${key}' for key 'leases.PRIMARY'`);
    this.leases.set(key, task.id);
    const token = this.nextToken;
    this.nextToken += 1;
    const lease = { state: 'IN_PROGRESS', token, leaseExpiresAtMs, leaseStartedAtMs: nowMs } as const;
    this.updateTask(task.id, { attempt: task.attempt + 1, eligibleAtMs: null, ...lease });
    return token;
  }

  deleteLease(task: TaskRow): void {
    this.leases.delete(leaseKeyOf(task));
    const lease = { token: null, leaseExpiresAtMs: null, leaseStartedAtMs: null, reservedIds: [] };
    this.updateTask(task.id, { state: 'ENQUEUED', ...lease });
  }

  holderOf(token: number): TaskRow | undefined {
    return [...this.tasks.values()].find((task) => task.token === token);
  }

  /** The other members of a task's thread, in order. */
  othersOf({ id, thread }: TaskRow): TaskRow[] {
    return [...this.tasks.values()]
      .filter((task) => thread !== null && task.thread === thread && task.id !== id)
      .sort((left, right) => left.scheduledAtMs - right.scheduledAtMs || left.id - right.id);
  }

  toReservable(task: TaskRow): ReservableMember {
    return {
      ...task,
      id: String(task.id),
      queueId: this.queues.findIndex(({ name }) => name === task.queue),
    };
  }

  /** Gives the lease of `holder` to a member that it reserves. */
  passLease(holder: TaskRow, id: number, nowMs: number): void {
    const { token, leaseExpiresAtMs, leaseTimeoutMs = 0, reservedUntilMs = 0 } = holder;
    const attempt = (this.tasks.get(id)?.attempt ?? 0) + 1;
    this.leases.set(leaseKeyOf(holder), id);
    this.updateTask(id, { token, leaseExpiresAtMs, leaseTimeoutMs, reservedUntilMs });
    this.updateTask(id, { state: 'IN_PROGRESS', attempt, leaseStartedAtMs: nowMs });
  }

  /** Moves a task from the live ones to the ended ones. */
  endTask(task: TaskRow, state: EndedTask['state']): void {
    this.tasks.delete(task.id);
    this.ended.set(task.id, { id: task.id, state, replacedBy: null, task });
  }

  /** An ended task that a caller can see. */
  visibleEnded(id: number): EndedRow | undefined {
    const row = this.ended.get(id);
    return row?.state === 'DELETED' || row?.state === 'DISCARDED' ? undefined : row;
  }
}

function leaseKeyOf({ id, thread }: Pick<TaskRow, 'id' | 'thread'>): string {
  return thread ?? `task ${id}`;
}

function toMember({ id, scheduledAtMs }: Pick<TaskRow, 'id' | 'scheduledAtMs'>): Member {
  return { id: String(id), scheduledAtMs };
}

function reservationOf({ reservedIds, reservedUntilMs = 0 }: TaskRow): Reservation {
  return { ids: reservedIds.map(String), untilMs: reservedUntilMs };
}

interface LockedThread {
  /** The member to which a report passes the lease. */
  running?: Member;
  readonly snapshot: Pick<ThreadSnapshot, 'inProgress' | 'head' | 'size'>;
  lastArrivalMs: number | null;
  readonly changes: ThreadChange[];
}

/**
 * The threads of one transaction: *lock*, *load*, *decide* and *apply* (`commit`). It passes the engine only the small
 * snapshot that the engine needs, and decides each thread once for the whole transaction.
 */
export class Transaction {
  readonly #forwarded: TaskRow[] = [];
  readonly #locked = new Map<string, LockedThread>();
  readonly #arrivals: (TaskInsert & { readonly scheduledAtMs: number })[] = [];

  constructor(
    readonly tables: Tables,
    readonly engine: Engine,
    readonly nowMs: number,
  ) {}

  /** Locks a thread and reads its current member, before any change. */
  lock(thread: string | null): void {
    if (thread === null || this.#locked.has(thread)) return;
    const row = this.tables.threads.get(thread);
    const current = row === undefined ? undefined : this.tables.tasks.get(row.currentId);
    const member = current === undefined ? null : toMember(current);
    const isLeased = this.tables.leases.has(thread);
    const snapshot = {
      inProgress: isLeased ? member : null,
      head: isLeased ? null : member,
      size: row?.size ?? 0,
    };
    this.#locked.set(thread, { snapshot, lastArrivalMs: row?.lastArrivalMs ?? null, changes: [] });
  }

  /** Locks the threads of live tasks. */
  lockThreadsOf(ids: Iterable<number>): void {
    for (const id of ids) this.lock(this.tables.tasks.get(id)?.thread ?? null);
  }

  #lockedThread(thread: string): LockedThread {
    const locked = this.#locked.get(thread);
    if (locked === undefined) throw new Error(`Thread ${thread} was not locked`);
    return locked;
  }

  /** Ends a live task, which leaves its thread. */
  end(task: TaskRow, state: EndedTask['state']): void {
    this.tables.endTask(task, state);
    if (task.thread !== null)
      this.#lockedThread(task.thread).changes.push({ kind: 'leaves', id: String(task.id) });
  }

  /** Writes a task that is rescheduled or ENQUEUED again. */
  reenqueue(task: TaskRow, attempt: number, scheduledAtMs: number): void {
    this.tables.updateTask(task.id, { attempt, scheduledAtMs });
    if (task.thread !== null) {
      const change = { kind: 'returns', id: String(task.id), scheduledAtMs } as const;
      this.#lockedThread(task.thread).changes.push(change);
    } else if (task.eligibleAtMs === null || task.scheduledAtMs !== scheduledAtMs) {
      this.tables.updateTask(task.id, { eligibleAtMs: this.#eligibleAtMs(task.queue, scheduledAtMs) });
    }
  }

  /** Schedules an arrival (R4), which `commit` inserts. */
  arrive(task: TaskInsert, requestedAtMs: number | null): number {
    const locked = task.thread === null ? undefined : this.#lockedThread(task.thread);
    const lastArrivalMs = locked?.lastArrivalMs ?? null;
    const scheduled = this.engine.scheduleArrival({ requestedAtMs, nowMs: this.nowMs, lastArrivalMs });
    const { scheduledAtMs } = scheduled;
    const arrival = this.#arrivals.push({ ...task, scheduledAtMs }) - 1;
    if (locked !== undefined) {
      locked.lastArrivalMs = scheduled.lastArrivalMs;
      locked.changes.push({ kind: 'arrives', arrival, scheduledAtMs });
    }
    return scheduledAtMs;
  }

  #eligibleAtMs(queue: string, scheduledAtMs: number): number {
    return this.engine.decideEligibleAtMs(this.tables.queueNamed(queue).ordering, scheduledAtMs, this.nowMs);
  }

  #earliestOther(thread: string, { snapshot, changes }: LockedThread): ThreadSnapshot['earliestOther'] {
    if (!this.engine.needsEarliestOther(snapshot, changes)) return 'not-loaded';
    const excluded = new Set(changes.map((change) => (change.kind === 'arrives' ? '' : change.id)));
    excluded.add((snapshot.inProgress ?? snapshot.head)?.id ?? '');
    const [earliest] = [...this.tables.tasks.values()]
      .filter((task) => task.thread === thread && !excluded.has(String(task.id)))
      .sort((left, right) => left.scheduledAtMs - right.scheduledAtMs || left.id - right.id);
    return earliest === undefined ? null : toMember(earliest);
  }

  #apply(thread: string, plan: ThreadPlan, arrivedIds: readonly number[]): number | null {
    if (plan.current === null) {
      this.tables.threads.delete(thread);
      return null;
    }
    const idOf = (reference: MemberReference): number =>
      reference.kind === 'member' ? Number(reference.id) : (arrivedIds[reference.arrival] ?? 0);
    const { lastArrivalMs } = this.#lockedThread(thread);
    const row = { thread, currentId: idOf(plan.current), size: plan.size, lastArrivalMs };
    this.tables.threads.set(thread, row);
    if (plan.demotedId !== null) this.tables.updateTask(Number(plan.demotedId), { eligibleAtMs: null });
    if (plan.promoted === null) return null;
    const promotedId = idOf(plan.promoted);
    const queue = this.tables.tasks.get(promotedId)?.queue ?? '';
    const eligibleAtMs = this.#eligibleAtMs(queue, plan.promoted.scheduledAtMs);
    this.tables.updateTask(promotedId, { eligibleAtMs });
    return promotedId;
  }

  /** Decides every changed thread and writes the plans. Returns the new ids, and the promoted member by thread. */
  commit(): { arrivedIds: readonly number[]; promoted: ReadonlyMap<string, number> } {
    const changed = [...this.#locked].filter(([, { changes }]) => changes.length > 0);
    const plans = changed.map(([thread, locked]) => {
      if (locked.running !== undefined)
        return {
          thread,
          plan: this.engine.decideAdvance(locked.snapshot.size, locked.changes.length, locked.running),
        };
      const snapshot = { earliestOther: this.#earliestOther(thread, locked), ...locked.snapshot };
      return { thread, plan: this.engine.decideThread(snapshot, locked.changes) };
    });
    const arrivedIds = this.#arrivals.map((row) => {
      const eligibleAtMs = row.thread === null ? this.#eligibleAtMs(row.queue, row.scheduledAtMs) : null;
      return this.tables.insertTask(row, row.scheduledAtMs, eligibleAtMs);
    });
    const promoted = new Map<string, number>();
    for (const { thread, plan } of plans) {
      const promotedId = this.#apply(thread, plan, arrivedIds);
      if (promotedId !== null) promoted.set(thread, promotedId);
    }
    return { arrivedIds, promoted };
  }

  /** Applies a change to each item and commits. Adds the promoted member of the item's thread to its result. */
  commitItems<Item extends { id: number }>(
    items: readonly Item[],
    change: (item: Item) => ItemResult,
  ): ItemResult[] {
    const ids = items.map(({ id }) => id);
    this.lockThreadsOf(ids);
    const threads = new Map<number, string | null>();
    for (const id of ids)
      threads.set(id, (this.tables.tasks.get(id) ?? this.tables.visibleEnded(id)?.task)?.thread ?? null);
    const results = items.map(change);
    const { promoted } = this.commit();
    const acceptedIds = new Set(results.filter(({ status }) => status === 'ok').map(({ id }) => id));
    return results.map((result) => {
      const promotedId = promoted.get(threads.get(result.id) ?? '');
      const isNamed = result.status === 'ok' && promotedId !== undefined && !acceptedIds.has(promotedId);
      return isNamed ? { promoted: promotedId, ...result } : result;
    });
  }

  /** The task that an item holds, or the refusal of its token by the engine (R12). */
  checkLease({ id, token }: LeaseProof): TaskRow | ItemResult {
    const task = this.tables.tasks.get(id);
    const check = this.engine.checkToken(
      {
        exists: task !== undefined || this.tables.visibleEnded(id) !== undefined,
        currentToken: task === undefined || task.token === null ? null : String(task.token),
        settledOutcome: this.tables.outcomes.get(`${id}#${token}`) ?? null,
      },
      String(token),
    );
    if (check.kind === 'already_settled')
      return { id, status: 'error', code: check.kind, outcome: check.outcome };
    if (
      check.kind === 'lease_lost' &&
      task !== undefined &&
      this.tables.holderOf(token)?.reservedIds.includes(id) === true
    )
      return { id, status: 'error', code: 'conflict' };
    if (check.kind !== 'current') return { id, status: 'error', code: check.kind };
    if (task === undefined || task.token === null) throw new Error(`Task ${id} is proved and not leased`);
    return task;
  }

  /** Decides the report of each lease (A3): its line afterwards, or null if it is refused. */
  #decideReports(items: readonly ReportItem[]): Map<number, { holder: TaskRow; ids: number[] | null }> {
    const reports = new Map<number, { holder: TaskRow; ids: number[] | null }>();
    for (const { token } of items) {
      const holder = this.tables.holderOf(token);
      if (holder === undefined || reports.has(token)) continue;
      const ids = [holder.id, ...holder.reservedIds].map(String);
      const goneIds = new Set(ids.filter((id) => !this.tables.tasks.has(Number(id))));
      const decision = this.engine.decideReport(
        { ids, goneIds, movedIds: new Set() },
        items.filter((item) => item.token === token).map(({ verb, id }) => ({ kind: verb, id: String(id) })),
      );
      reports.set(token, { holder, ids: decision.kind === 'accepted' ? decision.ids.map(Number) : null });
    }
    return reports;
  }

  /** Applies the items of workers, or of lapses. */
  report(items: readonly ReportItem[], isLapse = false): ItemResult[] {
    const { tables } = this;
    const firstId = tables.nextId;
    const reports = this.#decideReports(items);
    const seen = new Set<string>();
    const results = this.commitItems(items, (item): ItemResult => {
      const { id, token } = item;
      const { holder, ids } = reports.get(token) ?? {};
      const isReserved = tables.tasks.has(id) && holder?.reservedIds.includes(id) === true;
      if (ids === null && (isReserved || holder?.id === id)) return { id, status: 'error', code: 'conflict' };
      if (isReserved && !seen.has(`${id}#${token}`)) tables.passLease(holder, id, this.nowMs);
      seen.add(`${id}#${token}`);
      const task = this.checkLease(item);
      if ('status' in task) return task;
      if (item.verb === 'running')
        return { id, status: 'ok', ...this.#run(task, item.handBack === true ? [] : (ids ?? []).slice(1)) };
      tables.deleteLease(task);
      return { id, status: 'ok', ...(isLapse ? this.#lapse(task, token) : this.#settle(task, item)) };
    });
    for (const [index, task] of this.#forwarded.entries())
      tables.ended.set(task.id, { id: task.id, state: 'FORWARDED', replacedBy: firstId + index, task });
    return results;
  }

  #run(task: TaskRow, reservedIds: readonly number[]): Partial<Accepted> {
    const { tables, engine, nowMs } = this;
    const { maxRunMs, paused, lookahead } = tables.queueNamed(task.queue);
    const term = { startedAtMs: task.leaseStartedAtMs ?? nowMs, extendMs: task.leaseTimeoutMs ?? 0 };
    const leaseExpiresAtMs = engine.leaseExpiryMs({ ...term, nowMs, maxRunMs });
    tables.updateTask(task.id, { leaseExpiresAtMs, reservedIds });
    if (task.thread !== null) this.#lockedThread(task.thread).running = toMember(task);
    const standing = engine.standingIds(reservationOf({ ...task, reservedIds }), {
      nowMs,
      queueId: tables.toReservable(task).queueId,
      isStopped: paused || lookahead === 0,
      others: tables.othersOf(task).map((other) => tables.toReservable(other)),
    });
    return { leaseExpiresAtMs, reservedIds: standing.map(Number) };
  }

  #settle(task: TaskRow, item: Exclude<ReportItem, { verb: 'running' }>): Partial<Accepted> {
    if (item.verb === 'release') return this.#release(task, item.delayMs ?? null);
    if (item.verb === 'complete') this.end(task, 'COMPLETED');
    if (item.verb === 'fail') this.tables.updateTask(task.id, { lapses: 0 });
    const end = item.verb === 'fail' ? this.#fail(task, item) : {};
    this.tables.outcomes.set(`${task.id}#${item.token}`, end.outcome ?? 'completed');
    return end;
  }

  /** R7, A6. A lapse records no outcome for its token. */
  #lapse(task: TaskRow, token: number): Partial<Accepted> {
    const ids = this.engine.possiblyRunIds(String(task.id), reservationOf(task)).map(Number);
    for (const id of new Set([task.id, ...ids])) {
      const row = this.tables.tasks.get(id);
      if (row === undefined) continue;
      const lapses = this.engine.lapsesAfter(row, 'lost');
      this.tables.updateTask(id, { lapses, isPossiblyRun: row.isPossiblyRun || ids.length > 0 });
    }
    return ids.length === 0 ? this.#fail(task, { id: task.id, token }) : this.#release(task, null);
  }

  #release(task: TaskRow, delayMs: number | null): Partial<Accepted> {
    const { attempt, scheduledAtMs } = this.engine.decideRelease({ delayMs, nowMs: this.nowMs, ...task });
    this.reenqueue(task, attempt, scheduledAtMs);
    return { scheduledAtMs };
  }

  /** Fails an attempt (R5, R6). */
  #fail(row: TaskRow, { token, retryable = true, retryAfterMs }: Failure): Partial<Accepted> {
    const firstToken = row.firstToken ?? String(token);
    this.tables.updateTask(row.id, { firstToken });
    const task = { ...row, firstToken };
    const { attempt, maxAttempts, backoff } = task;
    const failed = { attempt, maxAttempts, backoff, retryable, nowMs: this.nowMs, random: 0 };
    const end = this.engine.decideFailure({ ...failed, retryAfterMs: retryAfterMs ?? null });
    if (end.outcome === 'retrying') this.reenqueue(task, attempt, end.scheduledAtMs);
    else if (this.#routeDead(task) === 'FORWARDED') this.#forwarded.push(task);
    return end;
  }

  #routeDead(task: TaskRow): EndedTask['state'] {
    const policy = this.tables.queueNamed(task.queue).deadLetter;
    const states = { retain: 'DEAD', discard: 'DISCARDED', forward: 'FORWARDED' } as const;
    const state = states[this.engine.decideDeadRoute({ mode: policy.mode, retentionMs: 1, hasTarget: true })];
    this.end(task, state);
    if (policy.mode === 'forward' && state === 'FORWARDED') {
      const { name: queue, maxAttempts, backoff } = this.tables.queueNamed(policy.queue);
      this.arrive(
        { ...task, queue, thread: null, firstToken: null, maxAttempts, backoff: { jitter: 0, ...backoff } },
        null,
      );
    }
    return state;
  }
}
