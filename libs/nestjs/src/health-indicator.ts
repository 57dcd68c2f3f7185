import { Inject, Injectable, Optional } from '@nestjs/common';
import { SpoolClient } from '@spool/client';
import { SpoolWorkers } from './workers.js';

/** The result of a health check, in the form of `@nestjs/terminus`. */
export type SpoolHealth = Record<string, { status: 'up' } | { status: 'down'; message: string }>;

/** Checks that Spool and its database respond, and that the workers of the processors can start tasks. */
@Injectable()
export class SpoolHealthIndicator {
  readonly #client: SpoolClient;
  readonly #workers: SpoolWorkers | undefined;

  constructor(
    @Inject(SpoolClient) client: SpoolClient,
    @Optional() @Inject(SpoolWorkers) workers?: SpoolWorkers,
  ) {
    this.#workers = workers;
    this.#client = client.child({ retry: false });
  }

  /** Down while all handlers of a worker hang. It makes no request, so it suits a liveness probe. */
  isAlive(key = 'spool'): SpoolHealth {
    const messages = (this.#workers?.all ?? []).flatMap(({ problem }) => problem?.message ?? []);
    return {
      [key]: messages.length === 0 ? { status: 'up' } : { status: 'down', message: messages.join(' ') },
    };
  }

  /** Makes one request, and includes {@link isAlive}. Never rejects. */
  async isHealthy(key = 'spool', { timeoutMs = 1_000 } = {}): Promise<SpoolHealth> {
    try {
      await this.#client.health.ready({ timeoutMs });
      return this.isAlive(key);
    } catch (error) {
      return { [key]: { status: 'down', message: String(error) } };
    }
  }
}
