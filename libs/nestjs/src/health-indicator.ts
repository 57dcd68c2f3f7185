import { Inject, Injectable } from '@nestjs/common';
import { SpoolClient } from '@spool/client';

/** The result of a health check, in the form of `@nestjs/terminus`. */
export type SpoolHealth = Record<string, { status: 'up' } | { status: 'down'; message: string }>;

/** Checks that Spool and its database respond. */
@Injectable()
export class SpoolHealthIndicator {
  readonly #client: SpoolClient;

  constructor(@Inject(SpoolClient) client: SpoolClient) {
    this.#client = client.child({ retry: false });
  }

  /** Makes one request. Never rejects. */
  async isHealthy(key = 'spool', { timeoutMs = 1_000 } = {}): Promise<SpoolHealth> {
    try {
      await this.#client.health.ready({ timeoutMs });
      return { [key]: { status: 'up' } };
    } catch (error) {
      return { [key]: { status: 'down', message: String(error) } };
    }
  }
}
