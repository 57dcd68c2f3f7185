import type { FastifyRequest } from 'fastify';
import type { Caller } from '../shared/caller.js';
import { dropOldest } from '../shared/collections.js';
import { hashSecret } from '../shared/credentials.js';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import { withDeadline } from '../shared/time.js';
import type { AccessControl } from './access-control.js';

const scrapeTimeoutMs = 400;
/** How long a caller stays authenticated while the database cannot confirm it. */
const unconfirmedMs = 3_600_000;
const mostScrapers = 1_000;

const isRefusal = (error: unknown): boolean => error instanceof SpoolError && error.code !== 'unavailable';

/**
 * Authenticates requests for metrics. If the database does not respond, it falls back to the last known caller for the
 * same credentials. The metrics are all in memory, so Prometheus can still read them during an outage.
 */
export class LastKnownCallers {
  private readonly known = new Map<string, { readonly caller: Caller; readonly atMs: number }>();

  constructor(
    private readonly access: Pick<AccessControl, 'authenticate'>,
    private readonly readClockMs: () => number = () => performance.now(),
  ) {}

  /** Like {@link AccessControl.authenticate}. During an outage, throws `unavailable` unless the caller is cached. */
  async authenticate(request: FastifyRequest): Promise<Caller> {
    const { authorization } = request.headers;
    if (authorization === undefined) return await this.access.authenticate(request);
    const hash = hashSecret(authorization).toString('hex');
    try {
      const caller = await withDeadline(this.access.authenticate(request), scrapeTimeoutMs);
      this.keep(hash, caller);
      return caller;
    } catch (error) {
      if (isRefusal(error)) {
        this.known.delete(hash);
        throw error;
      }
      const last = this.known.get(hash);
      if (last === undefined || this.readClockMs() - last.atMs > unconfirmedMs)
        throw unavailable('The database cannot authenticate this request now: try again shortly.', error);
      return last.caller;
    }
  }

  private keep(hash: string, caller: Caller): void {
    this.known.delete(hash);
    this.known.set(hash, { caller, atMs: this.readClockMs() });
    dropOldest(this.known, mostScrapers);
  }
}
