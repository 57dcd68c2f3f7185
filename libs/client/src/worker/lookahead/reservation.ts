import { freshMs, type LeasedTask, type RunningResult } from '@spool/contracts';
import type { HeldTask, HeldTasks, SharedLease } from '../held-task.js';
import { maxRequestBytes } from '../planning.js';
import { followUpCountOf } from '../settlement.js';

/** What one request tells Spool about a reservation: which of its tasks have finished, and which is running (A3). */
export interface Report {
  readonly reservation: Reservation;
  readonly settled: readonly HeldTask[];
  /** The task that the report names as running; null if the report ends the lease. */
  readonly running: HeldTask | null;
  readonly handBack: boolean;
  readonly bytes: number;
  readonly followUps: number;
  readonly isSentAlone: boolean;
}

/** The further tasks of a thread that a dequeue reserved together with a leased task. */
export interface Reserved {
  readonly members: readonly LeasedTask[];
  readonly confirmedAtMs: number;
}

const maxLateResults = 2;

const bytesOf = (members: readonly HeldTask[]): number =>
  members.reduce((sum, { settlement }) => sum + (settlement?.bytes ?? 0), 0);

/**
 * A leased task that has begun, and the later tasks of its thread that are reserved under the same lease. All these
 * tasks are the reservation's members. The class decides which member may start (A4), and what to report.
 *
 * A report names a member as running only after its handler has begun. Spool treats a named member as started, even if
 * a command such as a pause has since stopped the reservation (A5).
 */
export class Reservation implements SharedLease {
  #current: HeldTask | null;
  #isReporting = false;
  /** Whether each request carries only one settlement, because a request with several was refused. */
  #isSentAlone = false;
  /** The members that have begun, and whose settlements Spool has not confirmed. */
  #begun: HeldTask[];
  #last: HeldTask;
  #lastStartMs: number;
  /** The members that may still start, in reverse order. */
  #ahead: LeasedTask[];
  /**
   * When Spool last confirmed that the members in `#ahead` are reserved. The true time may be later, but not earlier.
   */
  #confirmedAtMs: number;
  #lateResults = 0;
  /** Members that were reported as running, but that Spool refused. They may still be settled. */
  readonly #refused = new Set<HeldTask>();

  constructor(
    first: HeldTask,
    reserved: Reserved,
    private readonly held: HeldTasks,
    nowMs: number,
  ) {
    this.#current = first;
    this.#begun = [first];
    this.#last = first;
    this.#lastStartMs = nowMs;
    this.#ahead = [...reserved.members].reverse();
    this.#confirmedAtMs = reserved.confirmedAtMs;
    first.joinReservation(this);
  }

  /** The member whose handler runs. */
  get current(): HeldTask | null {
    return this.#current;
  }

  /** The members that have begun, and are neither settled nor lost. */
  get members(): readonly HeldTask[] {
    if (this.#begun.some(({ isLost, stage }) => isLost || stage === 'done'))
      this.#begun = this.#begun.filter(({ isLost, stage }) => !isLost && stage !== 'done');
    return this.#begun;
  }

  get next(): LeasedTask | undefined {
    return this.#ahead.at(-1);
  }

  /**
   * Whether one member has finished and the next has not begun. The reservation keeps its concurrency slot meanwhile.
   */
  get isPaused(): boolean {
    return this.#current === null && this.#ahead.length > 0;
  }

  /** Whether no member runs, and none will. */
  get hasEnded(): boolean {
    return this.#current === null && this.#ahead.length === 0;
  }

  close(): void {
    this.#ahead = [];
  }

  begin(nowMs: number): HeldTask | null {
    const task = nowMs - this.#confirmedAtMs < freshMs ? this.#ahead.pop() : undefined;
    if (task === undefined) return null;
    const member = this.held.add(task, {
      endsAtMs: this.#last.leaseEndsAtMs,
      limit: this.#last.limit,
      timeoutMs: this.#last.timeoutMs,
      clockOffsetMs: this.#last.clockOffsetMs,
    });
    member.joinReservation(this);
    this.#begun.push(member);
    this.#current = member;
    this.#last = member;
    this.#lastStartMs = nowMs;
    return member;
  }

  /**
   * Ends the current member's run. Only a plain completion lets the reservation continue. Follow-ups end it, because a
   * follow-up may be refused (F3) or may be due before the next member (F2).
   */
  finish(): void {
    const { settlement, cancelReason } = this.#last;
    if (settlement?.kind !== 'complete' || cancelReason !== null || followUpCountOf(settlement) > 0)
      this.close();
    this.#current = null;
  }

  /**
   * When the next report is due. Members may start only within `freshMs` of Spool's last confirmation, which a report
   * renews. The report is due at the end of that period, or halfway through if the remaining members would not all
   * start in time.
   */
  dueAtMs(averageRunMs: number): number {
    if (this.#isReporting) return Number.POSITIVE_INFINITY;
    if (this.#isSentAlone && this.members[0]?.failedSendings?.isDelayed === true)
      return Number.POSITIVE_INFINITY;
    if (this.hasEnded) return Number.NEGATIVE_INFINITY;
    const staleAtMs = this.#confirmedAtMs + freshMs;
    const endsInTime = this.#lastStartMs + this.#ahead.length * averageRunMs < staleAtMs;
    return endsInTime ? staleAtMs : staleAtMs - freshMs / 2;
  }

  /**
   * Builds the report to send now, or returns null if there is nothing to report. Also closes the reservation if the
   * current member has been running for too long.
   */
  report(nowMs: number): Report | null {
    if (this.#current !== null && nowMs - this.#lastStartMs >= freshMs) this.close();
    const { members } = this;
    const fitting = this.#fitting(members);
    const canBeNamed = (member: HeldTask): boolean => !this.#refused.has(member);
    // The lease continues only if the report names a running member. If the next member has not begun yet, name the one
    // that has just finished. The next report settles it.
    const running =
      members.slice(fitting).find(canBeNamed) ?? (this.hasEnded ? null : members.findLast(canBeNamed));
    if (running === undefined) return null;
    const settled =
      running === null
        ? members.filter(({ settlement }) => settlement?.kind !== 'release')
        : members.slice(0, members.indexOf(running));
    if (running === null && settled.length === 0) return null;
    const handBack = this.#ahead.length === 0 && running === members.at(-1);
    return {
      reservation: this,
      settled,
      running,
      handBack,
      bytes: bytesOf(settled),
      followUps: followUpCountOf(settled.at(-1)?.settlement ?? null),
      isSentAlone: this.#isSentAlone,
    };
  }

  /** Marks a report as in flight. No further report is due until {@link endReport}. */
  beginReport(): void {
    this.#isReporting = true;
  }

  endReport(): void {
    this.#isReporting = false;
  }

  /** Makes each further request carry only one settlement of this reservation. */
  isolate(): void {
    this.#isSentAlone = true;
  }

  /** Applies Spool's response to a report: extends the lease, and drops members that are no longer reserved. */
  confirm({ reservedIds, waitedMs = 0 }: RunningResult, sentAtMs: number, nowMs: number): void {
    for (const member of this.#begun) member.extendLease(sentAtMs);
    const standing = new Set(reservedIds);
    this.#ahead.splice(0, this.#ahead.findLastIndex(({ id }) => !standing.has(id)) + 1);
    this.#confirmedAtMs = sentAtMs + waitedMs;
    const isLate = this.#ahead.length > 0 && nowMs - this.#confirmedAtMs >= freshMs;
    this.#lateResults = isLate ? this.#lateResults + 1 : 0;
    if (this.#lateResults >= maxLateResults) this.close();
  }

  /** Records that Spool refused a member that was reported as running, and closes the reservation. */
  refuse(member: HeldTask): void {
    this.#refused.add(member);
    this.close();
  }

  /** How many members, counted from the first, one exchange can settle. An exchange cannot carry a release. */
  #fitting(members: readonly HeldTask[]): number {
    let bytes = 0;
    const end = members.findIndex(({ settlement }, place) => {
      if (settlement === null || settlement.kind === 'release') return true;
      bytes += settlement.bytes;
      return place > 0 && (this.#isSentAlone || bytes > maxRequestBytes);
    });
    return end === -1 ? members.length : end;
  }
}
