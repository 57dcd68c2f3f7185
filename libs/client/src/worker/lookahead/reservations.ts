import type { LeasedTask } from '@spool/contracts';
import { isRefusal } from '../../refusals.js';
import type { Grant, HeldTask, HeldTasks } from '../held-task.js';
import type { Leases } from '../leases.js';
import { isInvalidRequest } from '../resending.js';
import type { SettlementBatch } from '../settlement-batch.js';
import { Reservation, type Report, type Reserved } from './reservation.js';

/** Tracks each of a worker's reservations until its final report. */
export class Reservations {
  readonly #all = new Set<Reservation>();
  readonly #unopened = new WeakMap<HeldTask, Reserved>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;

  /** `onDue` is called when a report becomes due. */
  constructor(
    private readonly held: HeldTasks,
    private readonly leases: Leases,
    private readonly onDue: () => void,
  ) {}

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  /** The reservations that have finished one task and not yet begun the next. Each keeps its concurrency slot. */
  get paused(): Reservation[] {
    return this.#all.size === 0 ? [] : [...this.#all].filter(({ isPaused }) => isPaused);
  }

  /**
   * Registers a dequeued task and the tasks reserved behind it. The reservation opens when the dequeued task starts.
   */
  hold(leased: LeasedTask, grant: Grant, sentAtMs: number): HeldTask {
    const { reservation: members = [], waitedMs = 0, ...task } = leased;
    const first = this.held.add(task, grant);
    if (members.length > 0) this.#unopened.set(first, { members, confirmedAtMs: sentAtMs + waitedMs });
    return first;
  }

  /** Opens the reservation of a task that starts, if it has one. */
  open(first: HeldTask): void {
    const reserved = this.#unopened.get(first);
    if (reserved === undefined) return;
    this.#unopened.delete(first);
    this.#all.add(new Reservation(first, reserved, this.held, performance.now()));
  }

  /** Ends a reservation whose only remaining member is in progress. That member becomes an ordinary task. */
  dissolve(reservation: Reservation, member: HeldTask): void {
    this.#all.delete(reservation);
    member.leaveReservation();
  }

  /** Keeps all reservations, or those of one limit key, from starting further members. */
  close(limitKey?: string): void {
    for (const reservation of this.#all)
      if (limitKey === undefined || reservation.next?.limitKey === limitKey) reservation.close();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Returns the reports that are due. Members that can no longer be reported are marked as lost. */
  due(averageRunMs: number): Report[] {
    if (this.#all.size === 0) return [];
    const nowMs = performance.now();
    const reports: Report[] = [];
    let nextAtMs = Number.POSITIVE_INFINITY;
    for (const reservation of this.#all) {
      const dueAtMs = reservation.dueAtMs(averageRunMs);
      if (dueAtMs > nowMs) {
        nextAtMs = Math.min(nextAtMs, dueAtMs);
        continue;
      }
      const report = reservation.report(nowMs);
      if (report !== null) reports.push(report);
      else if (reservation.hasEnded) {
        for (const member of reservation.members) this.leases.lose(member, 'refused');
        this.#all.delete(reservation);
      }
    }
    this.#wakeAt(nextAtMs, nowMs);
    return reports;
  }

  /** Marks these reports as in flight. Returns the members that they settle. */
  beginReports(reports: readonly Report[]): HeldTask[] {
    for (const { reservation } of reports) reservation.beginReport();
    return reports.flatMap(({ settled }) => settled);
  }

  /**
   * Handles a failed request that carried reports. Their reservations start no further tasks. The reports are sent
   * again later, and then include any tasks that have finished meanwhile.
   */
  async failReports(reports: readonly Report[], error: unknown, batch: SettlementBatch): Promise<void> {
    for (const { reservation } of reports) reservation.close();
    const isRefused = (await batch.retryExchange(error)) || isRefusal(error);
    for (const { reservation, isSentAlone } of reports) {
      if (isRefused) reservation.isolate();
      // The whole reservation is lost, because its later tasks cannot be settled before the refused one.
      if (isSentAlone && isInvalidRequest(error))
        for (const member of reservation.members) this.leases.lose(member, 'refused');
    }
  }

  /** Marks these reports as no longer in flight, whatever the result of their request. */
  endReports(reports: readonly Report[]): void {
    for (const { reservation } of reports) reservation.endReport();
  }

  #wakeAt(atMs: number, nowMs: number): void {
    if (atMs >= this.#timerAtMs) return;
    clearTimeout(this.#timer);
    this.#timerAtMs = atMs;
    this.#timer = setTimeout(
      () => {
        this.#timerAtMs = Number.POSITIVE_INFINITY;
        this.onDue();
      },
      Math.ceil(atMs - nowMs),
    );
  }
}
