import { isUnexpectedAnswer, SpoolProblem, SpoolTimeoutError, type SpoolProblemCode } from '../errors.js';
import { isRefusal, mayConcernBody } from '../refusals.js';
import { isTransient } from '../retry.js';
import type { SpoolClient } from '../spool-client.js';
import type { NewTask } from '../tasks.js';

/** Why a batch was not stored. */
export interface Rejection {
  readonly error: unknown;
  /** Whether the batch's tasks caused the error. False if a gateway refuses every request for the queue. */
  readonly concernsTasks: boolean;
}

/**
 * How many times a task that is sent alone must fail before it is blamed for the error. A single failure could come
 * from an outage that has just ended.
 */
const triesOfBody = 3;

const hasCode = (error: unknown, code: SpoolProblemCode): boolean =>
  error instanceof SpoolProblem && error.code === code;
const statusOf = (error: unknown): number | null => (error instanceof SpoolProblem ? error.status : null);
const isRefusedBySpool = (error: unknown): boolean =>
  isRefusal(error) && !isUnexpectedAnswer(error) && !hasCode(error, 'not_found');

/** Sends a relay's batches, and works out whether a failure was caused by the tasks or by an outage. */
export class BatchSender {
  /** A client without retries. If the body itself causes a 503, a retrying client would resend it until the timeout. */
  readonly #once: SpoolClient;

  constructor(
    private readonly client: SpoolClient,
    private readonly signal: AbortSignal,
  ) {
    this.#once = client.child({ retry: false });
  }

  /** Sends a batch, and returns null on success. Rejects if an outage outlasts the client's retries. */
  async send(queue: string, tasks: readonly NewTask[]): Promise<Rejection | null> {
    let sender = this.#once;
    for (let failures = 0; ;) {
      try {
        await sender.tasks.enqueueBatch(queue, tasks, { signal: this.signal });
        return null;
      } catch (error) {
        if (isRefusedBySpool(error)) return { error, concernsTasks: true };
        if (await this.#concernsBody(queue, error)) {
          sender = this.#once;
          failures += 1;
          if (tasks.length > 1 || failures === triesOfBody) return { error, concernsTasks: true };
        } else if (isRefusal(error)) return { error, concernsTasks: false };
        else if (isTransient(error) && sender !== this.client) sender = this.client;
        else throw error;
      }
    }
  }

  /**
   * Whether the request body caused the error. To find out, this sends an empty batch to the same route. If Spool
   * answers, the route works, so the body was at fault.
   */
  async #concernsBody(queue: string, error: unknown): Promise<boolean> {
    // `unavailable` and timeouts always count as outages. An empty batch would prove nothing about them, because Spool
    // answers it even while the database is down.
    if (!mayConcernBody(error) || hasCode(error, 'unavailable') || error instanceof SpoolTimeoutError)
      return false;
    return await this.#once.tasks.enqueueBatch(queue, [], { signal: this.signal }).then(
      () => true,
      // Spool refuses an empty batch with 400, and a gateway may replace that response with its own error page. So any
      // 400 counts as Spool's answer, if the real batch was refused with a different status.
      (answer: unknown) =>
        isRefusedBySpool(answer) || (isRefusal(error) && statusOf(answer) === 400 && statusOf(error) !== 400),
    );
  }
}
