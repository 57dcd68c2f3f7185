import { startTimer } from './durations.js';
import { SpoolTimeoutError } from './errors.js';

/** Aborts a call when its timeout passes or the caller's signal fires. */
export class Deadline {
  /** A callback that aborts the request in flight. Using it instead of `signal` avoids creating an AbortSignal. */
  onAbort: ((reason: unknown) => void) | undefined;
  #controller: AbortController | undefined;
  readonly #endsAtMs: number;
  readonly #cancelTimer: () => void;
  readonly #callerSignal: AbortSignal | undefined;
  readonly #follow = (): void => this.#abort(this.#callerSignal?.reason);

  constructor(timeoutMs: number, callerSignal: AbortSignal | undefined) {
    this.#callerSignal = callerSignal;
    this.#endsAtMs = performance.now() + timeoutMs;
    this.#cancelTimer = startTimer(timeoutMs, () => this.#abort(new SpoolTimeoutError(timeoutMs)));
    if (callerSignal?.aborted === true) this.#follow();
    else callerSignal?.addEventListener('abort', this.#follow);
  }

  /** Fires with a SpoolTimeoutError, or with the reason of the caller's signal. */
  get signal(): AbortSignal {
    return (this.#controller ??= new AbortController()).signal;
  }

  get aborted(): boolean {
    return this.#controller?.signal.aborted === true;
  }

  get reason(): unknown {
    return this.#controller?.signal.reason as unknown;
  }

  /** Whether the call would still have time left after this delay. */
  hasTimeFor(delayMs: number): boolean {
    return performance.now() + delayMs < this.#endsAtMs;
  }

  /** Removes the timer and the listener on the caller's signal. */
  clear(): void {
    this.#cancelTimer();
    this.#callerSignal?.removeEventListener('abort', this.#follow);
  }

  #abort(reason: unknown): void {
    (this.#controller ??= new AbortController()).abort(reason);
    this.onAbort?.(this.reason);
  }
}
