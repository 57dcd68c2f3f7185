import { afterThisTurn } from '../turns.js';
import type { PendingCall } from './pending-call.js';

/**
 * The usual limit on concurrent requests per queue. With two, the client prepares one while Spool works on the other.
 */
const requestsAtOnce = 2;
/**
 * A request that takes longer than this stops counting towards `requestsAtOnce`. A slow request therefore delays only
 * the calls that share a thread or a dedup key with it.
 */
const slowRequestMs = 50;
/**
 * The maximum number of calls in a batch. If a batch is refused, the calls of each thread are resent one after another,
 * so this limit also bounds how long resending takes.
 */
const batchCalls = 100;
/** The most bytes in a batch, well below the 1 MB that gateways accept by default. */
const batchBytes = 256 * 1024;

/**
 * Calls are spread over concurrent requests only if there are more than this many. For fewer calls, a second request
 * would cost more time than it saves.
 */
const minShareCalls = 16;

/** Sends calls as one request, and resolves or rejects each. Returns any calls that must be sent again instead. */
export type Deliver = (calls: readonly PendingCall[]) => Promise<readonly PendingCall[]>;

/** Tracks which thread ids and dedup keys a set of calls uses. Calls that share either must be sent in order. */
class HeldKeys {
  readonly #counts = new Map<string, number>();

  hasAnyOf({ task }: PendingCall): boolean {
    return task.orderKeys.some((key) => this.#counts.has(key));
  }

  add({ task }: PendingCall, change: 1 | -1 = 1): void {
    for (const key of task.orderKeys) {
      const count = (this.#counts.get(key) ?? 0) + change;
      if (count === 0) this.#counts.delete(key);
      else this.#counts.set(key, count);
    }
  }
}

/**
 * Batches one client's enqueues for one queue. While enough requests are in flight, new calls wait, and then share the
 * next request. To keep calls in order, concurrent requests never share a thread or a dedup key. The exception is calls
 * that are never batched, such as those with their own timeout: they do not wait for each other (ADR 48).
 */
export class EnqueueLine {
  #waiting = new Set<PendingCall>();
  #callsInFlight = 0;
  readonly #recentRequests = new Set<{ readonly startedAtMs: number }>();
  readonly #keysOfMergeable = new HeldKeys();
  readonly #keysOfUnmergeable = new HeldKeys();
  #isScheduled = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly deliver: Deliver,
    private readonly onIdle: () => void,
  ) {}

  add(call: PendingCall): void {
    if (this.#callsInFlight === 0 && this.#waiting.size === 0) return void this.#send([call]);
    this.#endAtDeadline(call);
    this.#waiting.add(call);
    this.#schedule();
  }

  #endAtDeadline(call: PendingCall): void {
    const { deadline } = call;
    if (deadline.aborted) call.reject(deadline.reason);
    deadline.onAbort = (reason) => {
      call.reject(reason);
      if (this.#waiting.delete(call)) this.#schedule();
    };
  }

  /**
   * Sends the waiting calls at the end of this turn of the event loop. The delay lets callers whose batch has just
   * finished make their next calls in time to share a request.
   */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    afterThisTurn(() => this.#sendWaiting());
  }

  #sendWaiting(): void {
    this.#isScheduled = false;
    clearTimeout(this.#timer);
    while (this.#waiting.size > 0) {
      const { calls, isFull } = this.#nextRequest();
      if (calls.length === 0) break;
      const delayMs = isFull ? 0 : this.#msUntilRoom();
      if (delayMs > 0) {
        this.#timer = setTimeout(() => this.#sendWaiting(), delayMs);
        break;
      }
      void this.#send(calls);
    }
    if (this.#callsInFlight === 0 && this.#waiting.size === 0) this.onIdle();
  }

  /**
   * Chooses the waiting calls for the next request. Only calls with the same `task.group` can share a request. A
   * request takes about half of all pending calls, so that two concurrent requests have equal work. `isFull` means that
   * the request should be sent now, because waiting for more calls would gain nothing.
   */
  #nextRequest(): { readonly calls: PendingCall[]; readonly isFull: boolean } {
    const share = Math.max(minShareCalls, (this.#callsInFlight + this.#waiting.size) / requestsAtOnce);
    const calls: PendingCall[] = [];
    const taken = new HeldKeys();
    const passedOver = new HeldKeys();
    let bytes = 0;
    for (const call of this.#waiting) {
      const { group } = call.task;
      if (passedOver.hasAnyOf(call) || this.#followsRequest(call)) passedOver.add(call);
      // This call must be sent alone, so it goes at once, however many requests are in flight. If it shares a thread or
      // a dedup key with the calls chosen so far, those calls go at once instead, and it follows later.
      else if (group === null || call.isSeparated)
        return { calls: taken.hasAnyOf(call) ? calls : [call], isFull: true };
      else if (group !== (calls[0]?.task.group ?? group) || (calls.length >= share && !taken.hasAnyOf(call)))
        passedOver.add(call);
      else {
        bytes += call.task.bytes;
        if (calls.length > 0 && bytes > batchBytes) return { calls, isFull: true };
        calls.push(call);
        taken.add(call);
        if (calls.length === batchCalls || bytes > batchBytes / 2) return { calls, isFull: true };
      }
    }
    return { calls, isFull: false };
  }

  #followsRequest(call: PendingCall): boolean {
    return (
      this.#keysOfMergeable.hasAnyOf(call) ||
      (call.task.group !== null && this.#keysOfUnmergeable.hasAnyOf(call))
    );
  }

  #msUntilRoom(): number {
    const nowMs = performance.now();
    for (const request of this.#recentRequests) {
      if (this.#recentRequests.size < requestsAtOnce) break;
      const leftMs = request.startedAtMs + slowRequestMs - nowMs;
      if (leftMs > 0) return leftMs;
      this.#recentRequests.delete(request);
    }
    return 0;
  }

  async #send(calls: readonly PendingCall[]): Promise<void> {
    const keys = calls[0]?.task.group === null ? this.#keysOfUnmergeable : this.#keysOfMergeable;
    const request = { startedAtMs: performance.now() };
    for (const call of calls) {
      this.#waiting.delete(call);
      keys.add(call);
    }
    this.#callsInFlight += calls.length;
    this.#recentRequests.add(request);
    const again = await this.deliver(calls);
    this.#callsInFlight -= calls.length;
    this.#recentRequests.delete(request);
    for (const call of calls) keys.add(call, -1);
    for (const call of again) this.#endAtDeadline(call);
    if (again.length > 0)
      this.#waiting = new Set([...again.filter(({ hasEnded }) => !hasEnded), ...this.#waiting]);
    this.#schedule();
  }
}
