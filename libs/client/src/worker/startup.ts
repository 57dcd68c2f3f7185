import { SpoolProblem } from '../errors.js';

/** These statuses mean a wrong name, key or address, so repeating the request does not help. */
const permanentStatuses: ReadonlySet<number> = new Set([400, 401, 403, 404, 405]);

/**
 * A promise that knows whether anything awaits it. This works because `await`, `catch` and `Promise.all` all call
 * `then` on a subclass of Promise.
 */
class ObservedPromise extends Promise<void> {
  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  #isObserved = false;

  get isObserved(): boolean {
    return this.#isObserved;
  }

  // oxlint-disable-next-line unicorn/no-thenable -- It is a promise.
  override then<Fulfilled = void, Rejected = never>(
    onFulfilled?: ((value: void) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.#isObserved = true;
    return super.then(onFulfilled, onRejected);
  }
}

/** Tracks a worker's startup, which ends when Spool accepts the first dequeue. That dequeue does not wait for tasks. */
export class Startup {
  #settle: { resolve(): void; reject(error: Error): void } | null = null;
  /** Whether `start` keeps waiting while Spool is unreachable. */
  waitsForSpool = true;
  readonly #ended = new ObservedPromise((resolve, reject) => (this.#settle = { resolve, reject }));

  constructor(
    private readonly waitForQueue: boolean,
    private readonly onFailure: (refusal: SpoolProblem) => void,
  ) {}

  get ended(): Promise<void> {
    return this.#ended;
  }

  get isPending(): boolean {
    return this.#settle !== null;
  }

  /**
   * Resolves {@link ended}. After this, refusals are reported and retried, so the worker recovers once a broken API key
   * is fixed.
   */
  end(): void {
    this.#settle?.resolve();
    this.#settle = null;
  }

  /**
   * Rejects {@link ended} if the error is permanent, and returns whether it did. If nothing awaits the start, the
   * worker keeps trying instead, because an unhandled rejection would end the process.
   */
  failsWith(error: unknown): boolean {
    if (this.#settle === null || !this.#ended.isObserved) return false;
    if (!this.#isPermanent(error)) {
      if (!this.waitsForSpool) this.end();
      return false;
    }
    this.#settle.reject(error);
    this.#settle = null;
    this.onFailure(error);
    return true;
  }

  #isPermanent(error: unknown): error is SpoolProblem {
    if (!(error instanceof SpoolProblem) || !permanentStatuses.has(error.status)) return false;
    return !this.waitForQueue || error.code !== 'queue_not_found';
  }
}
