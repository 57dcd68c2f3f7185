import { Inject, Injectable, Optional } from '@nestjs/common';
import { SpoolClient, SpoolProblem, type Worker } from '@spool/client';
import { SpoolDeclarations } from './declarations.js';
import { shuttingDown, SpoolWorkers, waitingForQueue } from './workers.js';

/** The result of a health check, in the form of `@nestjs/terminus`. */
export type SpoolHealth = Record<string, { status: 'up' } | { status: 'down'; message: string }>;

/** A failed request or a refused start is the `cause` of a worker's problem. A call of `stop` leaves no cause. */
const isStoppedOnRequest = ({ dequeueProblem }: Worker): boolean =>
  dequeueProblem !== null && dequeueProblem.cause === undefined;

const isQueueMissing = ({ cause }: Error): boolean =>
  cause instanceof SpoolProblem && cause.code === 'queue_not_found';

/**
 * Checks that Spool and its database respond, and that the workers of the processors can start tasks. Neither check
 * covers the outbox.
 *
 * Both methods return their result, and do not throw. With `@nestjs/terminus` 11 or later, write
 * `health.check([() => spool.isHealthy()])`, where `spool` is this indicator. Without Terminus, respond with the
 * status 503 yourself, as `examples/src/nest-shop.ts` in Spool's repository does.
 */
@Injectable()
export class SpoolHealthIndicator {
  readonly #client: SpoolClient;
  readonly #workers: SpoolWorkers | undefined;
  readonly #declarations: SpoolDeclarations | undefined;

  constructor(
    @Inject(SpoolClient) client: SpoolClient,
    @Optional() @Inject(SpoolWorkers) workers?: SpoolWorkers,
    @Optional() @Inject(SpoolDeclarations) declarations?: SpoolDeclarations,
  ) {
    this.#declarations = declarations;
    this.#workers = workers;
    this.#client = client.child({ retry: false });
  }

  /**
   * Down if a worker has stopped without being asked to, or while all its handlers hang. It ignores outages, so it suits
   * a liveness probe.
   */
  isAlive(key = 'spool'): SpoolHealth {
    return this.#healthOf(key, (worker) => (isStoppedOnRequest(worker) ? null : worker.problem));
  }

  /**
   * Makes one request to check that Spool and its database respond. The check is also down while {@link isAlive} is
   * down, while the declarations are not applied, while the workers stop for a shutdown, and while the last dequeue of a
   * worker has failed. A dequeue fails, for example, if the API key was revoked or the queue is missing. A missing queue
   * does not count for a processor with `waitForQueue`, and neither does a worker that you have stopped.
   *
   * This check is down during an outage of Spool. Do not use it as the readiness probe of a service that can answer
   * requests without Spool.
   *
   * An idle worker notices a revoked key when its waiting dequeue ends, which can take 20 seconds.
   */
  async isHealthy(key = 'spool', { timeoutMs = 1_000 } = {}): Promise<SpoolHealth> {
    try {
      await this.#client.health.ready({ timeoutMs });
      const message = this.#declarations?.problem ?? null;
      if (message !== null) return { [key]: { status: 'down', message } };
      return this.#healthOf(key, (worker) => this.#readinessProblemOf(worker));
    } catch (error) {
      return { [key]: { status: 'down', message: String(error) } };
    }
  }

  #readinessProblemOf(worker: Worker): Error | null {
    const { problem, dequeueProblem } = worker;
    if (isStoppedOnRequest(worker)) return shuttingDown.has(worker) ? dequeueProblem : null;
    if (problem !== null || dequeueProblem === null) return problem;
    return isQueueMissing(dequeueProblem) && waitingForQueue.has(worker) ? null : dequeueProblem;
  }

  #healthOf(key: string, problemOf: (worker: Worker) => Error | null): SpoolHealth {
    const messages = (this.#workers?.all ?? []).flatMap((worker) => problemOf(worker)?.message ?? []);
    return {
      [key]: messages.length === 0 ? { status: 'up' } : { status: 'down', message: messages.join(' ') },
    };
  }
}
