import { freshMs, limits, type ItemRefusal, type LeasedTask, type RunningResult } from '@spool/contracts';

/**
 * If the average run takes longer than this, lookahead is off. It would save a commit per task, which matters little
 * for such slow runs.
 */
const slowRunMs = 50;
/** How long the tasks of one reservation should take in total. This is well within the limit of one second (A2). */
const plannedMs = 250;

/**
 * How many further tasks of a thread to reserve with each dequeued task. Returns 0 while the duration of runs is
 * unknown (`averageRunMs` null).
 */
export const lookaheadCount = (lookahead: number, averageRunMs: number | null): number =>
  averageRunMs === null || averageRunMs > slowRunMs
    ? 0
    : Math.min(lookahead, Math.floor(plannedMs / Math.max(averageRunMs, 1)));

/**
 * The budget is the total number of reserved tasks that one dequeue asks for. With this maximum, a single request can
 * still report both the reserved and the dequeued tasks.
 */
const maxBudget = 800;
const firstBudget = 256;
/** The smallest budget. With fewer reserved tasks, the fixed cost of a transaction outweighs what reservations save. */
const minBudget = 128;
/**
 * Lookahead is paused after this many late responses in a row at the smallest budget. No reserved task may start after
 * a late response, so lookahead then only adds requests.
 */
const maxFutileResponses = 3;
const betweenPollsMs = 1_000;
const latePauseMs = 10_000;

export interface DequeueSize {
  readonly max: number;
  readonly lookahead?: number;
}

/**
 * Chooses how many tasks a dequeue leases, and how many it reserves. Long reservations are efficient, but reserved
 * tasks may start only for a short time, so the response must arrive quickly. Response times also depend on other
 * workers' requests. The budget of reserved tasks therefore adapts like a TCP window: it grows after fast responses and
 * halves after late ones.
 */
export class DequeueSizer {
  #reservedPerTask = 0;
  #expectedPerTask = 0;
  #budget = firstBudget;
  #halvedAtMs = Number.NEGATIVE_INFINITY;
  #futileResponses = 0;
  #polledAtMs = Number.NEGATIVE_INFINITY;
  #pausedUntilMs = Number.NEGATIVE_INFINITY;
  #runsSinceFollowUps = Number.POSITIVE_INFINITY;
  #runsBetweenFollowUps = Number.POSITIVE_INFINITY;

  constructor(private readonly cap: number) {}

  /** The average number of reserved tasks per leased task in the last non-empty dequeue. It is 0 without lookahead. */
  get reservedPerTask(): number {
    return this.#reservedPerTask;
  }

  /** Uses the queue's `lookahead` as the expected reservation length, until a response shows the real length. */
  expect(ofQueue: number): void {
    this.#expectedPerTask = ofQueue;
  }

  /**
   * The size of a dequeue for `free` slots. If `max` is less than `free`, further dequeues fill the remaining slots.
   */
  sizeOf(free: number, averageRunMs: number | null, nowMs: number): DequeueSize {
    const budget = Math.floor(this.#budget);
    const usable = Math.max(this.#runsBetweenFollowUps, this.#runsSinceFollowUps);
    const lookahead = Math.min(budget, usable, lookaheadCount(this.cap, averageRunMs));
    if (lookahead === 0 || nowMs < this.#pausedUntilMs) return { max: free };
    return {
      max: Math.min(free, Math.round(budget / Math.min(this.#expectedPerTask, lookahead))),
      lookahead,
    };
  }

  /**
   * Tracks how often runs have follow-ups. Such a run ends its reservation, so the remaining tasks were reserved in
   * vain, and their rate limit tokens are wasted.
   */
  noteRun(hasFollowUps: boolean): void {
    if (hasFollowUps) this.#runsBetweenFollowUps = this.#runsSinceFollowUps;
    this.#runsSinceFollowUps = hasFollowUps ? 0 : this.#runsSinceFollowUps + 1;
  }

  notePoll(size: DequeueSize, tasks: readonly LeasedTask[], nowMs: number): void {
    this.#noteTasks(size, tasks);
    if (tasks.length > 0) this.#polledAtMs = nowMs;
  }

  noteExchange(size: DequeueSize, tasks: readonly LeasedTask[], sentAtMs: number, nowMs: number): void {
    this.#noteTasks(size, tasks);
    const listing = tasks.find(({ reservation }) => reservation !== undefined);
    if (listing !== undefined) this.noteDuration('dequeue', sentAtMs + (listing.waitedMs ?? 0), nowMs);
  }

  noteReport(results: readonly (RunningResult | ItemRefusal)[], sentAtMs: number, nowMs: number): void {
    const listing = results
      .filter((result) => result.status === 'ok')
      .find(({ reservedIds }) => reservedIds.length > 0);
    if (listing !== undefined) this.noteDuration('report', sentAtMs + (listing.waitedMs ?? 0), nowMs);
  }

  /**
   * Whether to skip a poll, because the request that settles a reservation will dequeue anyway. Every extra request
   * delays the worker's other requests.
   */
  defersPoll(nowMs: number): boolean {
    return this.#reservedPerTask > 0 && nowMs - this.#polledAtMs < betweenPollsMs;
  }

  /** Updates the expected reservation length from a dequeue's response. */
  #noteTasks({ lookahead }: DequeueSize, tasks: readonly LeasedTask[]): void {
    if (tasks.length === 0) return;
    const reserved = tasks.reduce((sum, { reservation }) => sum + (reservation?.length ?? 0), 0);
    this.#reservedPerTask = reserved / tasks.length;
    // Spool limits the total number of reserved tasks in a response. If that limit was reached, the reservations were
    // cut short, so expect longer ones from a dequeue of fewer tasks.
    const wasShared = reserved + tasks.length > limits.reservedMembers;
    if (lookahead !== undefined) this.#expectedPerTask = (wasShared ? 4 : 1) * this.#reservedPerTask;
  }

  /**
   * Adjusts the budget of reserved tasks when a response arrives. The response is late if Spool confirmed its reserved
   * tasks so long ago that they may no longer start. A late response to a report halves the budget, because it can end
   * the reservation. A late response to a dequeue does not, because it costs only one extra report.
   */
  noteDuration(call: 'dequeue' | 'report', confirmedAtMs: number, nowMs: number): void {
    const durationMs = nowMs - confirmedAtMs;
    if (durationMs < freshMs) {
      this.#futileResponses = 0;
      const factor = durationMs < 0.6 * freshMs ? 1.1 : 0.95;
      this.#budget = Math.max(minBudget, Math.min(maxBudget, factor * this.#budget));
      return;
    }
    // Do not halve the budget for a request that was in flight at the last halving. It still reflects the old budget.
    if (call === 'dequeue' || confirmedAtMs < this.#halvedAtMs) return;
    if (this.#budget === minBudget) this.#futileResponses += 1;
    this.#halvedAtMs = nowMs;
    this.#budget = Math.max(minBudget, this.#budget / 2);
    if (this.#futileResponses < maxFutileResponses) return;
    this.#futileResponses = 0;
    this.#pausedUntilMs = nowMs + latePauseMs;
  }
}
