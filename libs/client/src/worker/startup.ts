import { SpoolProblem } from '../errors.js';

/** A wrong name, key or address: repeating the request does not help. */
const permanentStatuses: ReadonlySet<number> = new Set([400, 401, 403, 404, 405]);

/** The start of a worker. It lasts until Spool accepts the first dequeue, which does not wait for tasks. */
export class Startup {
  #settle: { resolve(): void; reject(error: Error): void } | null = null;
  readonly ended = new Promise<void>((resolve, reject) => (this.#settle = { resolve, reject }));

  constructor(
    private readonly waitForQueue: boolean,
    private readonly onFailure: () => void,
  ) {}

  get isPending(): boolean {
    return this.#settle !== null;
  }

  /** Resolves {@link ended}. Later refusals are reported and retried, so a worker survives the repair of a key. */
  end(): void {
    this.#settle?.resolve();
    this.#settle = null;
  }

  /** Rejects {@link ended} if the error is permanent; returns whether it did. */
  failsWith(error: unknown): boolean {
    if (this.#settle === null || !(error instanceof SpoolProblem) || !permanentStatuses.has(error.status))
      return false;
    if (this.waitForQueue && error.code === 'queue_not_found') return false;
    this.#settle.reject(error);
    this.#settle = null;
    this.onFailure();
    return true;
  }
}
