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

  /** The migrations that made this replica too old for the schema. Null until `retire` is called. */
  retiredBy: readonly string[] | null = null;

  /**
   * Takes this replica out of service because it is too old for the schema. The process stays alive to report the
   * reason. If it exited, it could not start again on this schema.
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
