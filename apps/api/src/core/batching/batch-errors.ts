/** Errors that roll back a shared transaction, and name the calls at fault. The other calls run again together. */
import type { SpoolError } from '../../shared/spool-error.js';

/** Rejects some calls in a shared transaction, each with its own error. */
export class CallsRefused extends Error {
  override readonly name = 'CallsRefused';
  /** A `#` field, so that the calls' payloads do not appear when this error is logged. */
  readonly #errors: ReadonlyMap<unknown, SpoolError>;

  private constructor(errors: ReadonlyMap<unknown, SpoolError>) {
    super('Some calls of the transaction were refused.');
    this.#errors = errors;
  }

  static throwIfAny(refusals: readonly (readonly [call: object, error: SpoolError])[]): void {
    if (refusals.length > 0) throw new CallsRefused(new Map(refusals));
  }

  errorOf(call: unknown): SpoolError | undefined {
    return this.#errors.get(call);
  }
}

/** The calls of this queue need a transaction of their own. */
export class QueueSeparated extends Error {
  override readonly name = 'QueueSeparated';

  constructor(readonly queueName: string) {
    super(`Queue ${queueName} cannot share a transaction.`);
  }
}
