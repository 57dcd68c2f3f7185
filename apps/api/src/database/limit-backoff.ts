/** How often a pool tries again while its account is at an hourly limit. */
export const limitTrialMs = 1_000;

/**
 * Keeps a pool from reconnecting for every call while the database account is at an hourly limit. Calls fail at once
 * with the server's last error, except for one trial in each interval.
 */
export class LimitBackoff {
  private refusal: { readonly error: unknown; triedAtMs: number } | null = null;

  /** Throws the error of the limit, unless a trial is due. */
  admit(): void {
    if (this.refusal === null) return;
    const nowMs = performance.now();
    if (nowMs - this.refusal.triedAtMs < limitTrialMs) throw this.refusal.error;
    this.refusal.triedAtMs = nowMs;
  }

  begin(error: unknown): void {
    this.refusal = { error, triedAtMs: performance.now() };
  }

  end(): void {
    this.refusal = null;
  }
}
