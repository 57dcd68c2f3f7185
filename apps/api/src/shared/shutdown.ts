import { Injectable } from '@nestjs/common';

/** The two phases of a stop: first the replica drains, and still serves every request; then it stops. */
@Injectable()
export class Shutdown {
  private readonly drainController = new AbortController();
  private readonly stopController = new AbortController();

  /** Fires first: readiness is 503, long polls return at once, responses close their connection. */
  readonly draining: AbortSignal = this.drainController.signal;

  /** Fires when the stop begins: new requests are rejected, streams end, jobs start no run. */
  readonly signal: AbortSignal = this.stopController.signal;

  /** Once the replica has retired, the newer migrations that it does not know. Otherwise null. */
  retiredBy: readonly string[] | null = null;

  /**
   * Stops a replica that is too old for the schema. The process stays alive to report why, because a restart would
   * fail.
   */
  retire(newerMigrations: readonly string[], drainDelayMs: number): void {
    this.retiredBy = newerMigrations;
    this.drain();
    setTimeout(() => this.begin(), drainDelayMs).unref();
  }

  drain(): void {
    this.drainController.abort();
  }

  begin(): void {
    this.drain();
    this.stopController.abort();
  }
}
