import { currentTraces } from '../../telemetry/tracing.js';
import type { ClaimRequest } from '../claim/claim-request.js';
import type { ClaimedTask } from '../claim/lease-tasks.js';

/** The result of a dequeue: the claimed tasks, an empty list if the wait ended, or null if the queue does not exist. */
export type Share = readonly ClaimedTask[] | null;

/** A caller of dequeue that waits for its response. */
export class Waiter {
  readonly traces = currentTraces();
  readonly response: Promise<Share>;
  /** Whether this caller has already found no task available, and so may be sent an empty response. */
  hasFoundNothing = false;
  private mayWait: boolean;
  private timer: NodeJS.Timeout | undefined;
  private resolve: (share: Share) => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;

  /** The caller waits up to `waitMs` for a task, unless it disconnects. */
  constructor(
    readonly request: ClaimRequest,
    readonly waitMs: number,
    private readonly disconnected: AbortSignal,
  ) {
    this.mayWait = waitMs > 0;
    this.response = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }

  /** Whether the caller has left. Nothing may be claimed for it. */
  get hasLeft(): boolean {
    return this.disconnected.aborted;
  }

  /** Whether the caller should keep waiting if no task is available. */
  get isWaiting(): boolean {
    return this.mayWait && !this.hasLeft;
  }

  /** Calls `callback` when the wait times out, and when the caller disconnects. */
  onWaitEnd(callback: () => void): void {
    const end = (): void => {
      this.endWait();
      callback();
    };
    if (this.hasLeft) {
      end();
      return;
    }
    if (this.mayWait) this.timer = setTimeout(end, this.waitMs);
    this.disconnected.addEventListener('abort', end, { once: true });
  }

  /** Ends the wait: from now on an empty result is sent as the response. */
  endWait(): void {
    this.mayWait = false;
    clearTimeout(this.timer);
  }

  respond(share: Share): void {
    this.endWait();
    this.resolve(share);
  }

  fail(error: unknown): void {
    this.endWait();
    this.reject(error);
  }
}
