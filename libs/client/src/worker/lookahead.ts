import { limits, type LeasedTask } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';

/** A reserved member starts only this long after the sending of a request whose response listed it (A4). */
export const freshMs = 100;

/** Beside a longer run, a commit of its own costs little. */
const slowRunMs = 50;
/** The planned length of a reservation, well within the second that it may last (A2). */
const plannedMs = 250;

/** The number of members to reserve behind a task. None while the duration of runs is unknown (`averageRunMs` null). */
export const lookaheadCount = (lookahead: number, averageRunMs: number | null): number =>
  averageRunMs === null || averageRunMs > slowRunMs
    ? 0
    : Math.min(lookahead, Math.floor(plannedMs / Math.max(averageRunMs, 1)));

/** The reserved members of one response: with their tasks, they fit into one report. */
const maxBudget = 800;
/** A slow response alone leaves room for the longest reservation. */
const fullBudget = limits.lookahead;
const minBudget = 16;
const latePauseMs = 10_000;
const unknownFieldPauseMs = 60_000;

/** The size of a dequeue. */
export interface DequeueSize {
  readonly max: number;
  readonly lookahead?: number;
}

/** Whether a service refused a request because it is older than lookahead. */
export const refusesLookahead = (error: unknown): boolean =>
  error instanceof SpoolProblem &&
  error.code === 'validation_failed' &&
  [error.detail, ...error.errors.flatMap(({ path, message }) => [path, message])].some((text) =>
    text.includes('lookahead'),
  );

/** Sizes dequeues so that their reservations are long, and arrive while they are fresh. */
export class Lookahead {
  /** The average length of the reservations in the last response with tasks. */
  reservedPerTask = 0;
  #budget = maxBudget / 2;
  #pausedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(private readonly cap: number) {}

  /** The dequeue for so many free slots. Further dequeues fill those that it leaves. */
  sizeOf(free: number, averageRunMs: number | null, nowMs: number): DequeueSize {
    const budget = Math.floor(this.#budget);
    const lookahead = Math.min(budget, lookaheadCount(this.cap, averageRunMs));
    if (lookahead === 0 || nowMs < this.#pausedUntilMs) return { max: free };
    return { max: Math.min(free, Math.ceil(budget / Math.min(this.reservedPerTask, lookahead))), lookahead };
  }

  /** Learns from the tasks of a response. `durationMs` is null for a call that may have waited. */
  noteTasks(tasks: readonly LeasedTask[], durationMs: number | null): void {
    if (tasks.length === 0) return;
    const reserved = tasks.reduce((sum, { reservation }) => sum + (reservation?.length ?? 0), 0);
    // Fewer tasks would have got longer reservations.
    const wasShared = reserved + tasks.length > limits.reservedMembers;
    this.reservedPerTask = (wasShared ? 2 * reserved : reserved) / tasks.length;
    if (reserved === 0 || durationMs === null) return;
    if (durationMs < 0.8 * freshMs) this.#budget = Math.min(maxBudget, 1.1 * this.#budget);
    else if (this.#budget > fullBudget) this.#budget = Math.max(fullBudget, 0.8 * this.#budget);
  }

  /** A result came too late to start a member. Where all do, as far from Spool, reservations only add requests. */
  noteLateResult(nowMs: number): void {
    this.#budget /= 2;
    if (this.#budget >= minBudget) return;
    this.#budget = 2 * minBudget;
    this.#pausedUntilMs = nowMs + latePauseMs;
  }

  /** The service does not know the field. It may be upgraded while the worker runs. */
  noteRefusal(nowMs: number): void {
    this.#pausedUntilMs = nowMs + unknownFieldPauseMs;
  }
}
