import { Inject, Injectable, Optional } from '@nestjs/common';
import { SpoolClient, type Worker } from '@spool/client';
import { SpoolDeclarations } from './declarations.js';
import { SpoolWorkers } from './workers.js';

/** The result of a health check, in the form of `@nestjs/terminus`. */
export type SpoolHealth = Record<string, { status: 'up' } | { status: 'down'; message: string }>;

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

  /** Down if a worker has stopped, or while all its handlers hang. It ignores outages, so it suits a liveness probe. */
  isAlive(key = 'spool'): SpoolHealth {
    return this.#healthOf(key, ({ problem }) => problem);
  }

  /**
   * Makes one request to check that Spool and its database respond. The check is also down while {@link isAlive} is
   * down, while the declarations are not applied, and while the last dequeue of a worker has failed. A dequeue fails,
   * for example, if the API key was revoked or the queue is missing.
   *
   * An idle worker notices a revoked key when its waiting dequeue ends, which can take 20 seconds.
   */
  async isHealthy(key = 'spool', { timeoutMs = 1_000 } = {}): Promise<SpoolHealth> {
    try {
      await this.#client.health.ready({ timeoutMs });
      const message = this.#declarations?.problem ?? null;
      if (message !== null) return { [key]: { status: 'down', message } };
      return this.#healthOf(key, ({ problem, dequeueProblem }) => problem ?? dequeueProblem);
    } catch (error) {
      return { [key]: { status: 'down', message: String(error) } };
    }
  }

  #healthOf(key: string, problemOf: (worker: Worker) => Error | null): SpoolHealth {
    const messages = (this.#workers?.all ?? []).flatMap((worker) => problemOf(worker)?.message ?? []);
    return {
      [key]: messages.length === 0 ? { status: 'up' } : { status: 'down', message: messages.join(' ') },
    };
  }
}
