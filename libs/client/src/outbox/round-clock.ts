/**
 * The clock that decides when refused outbox rows are due for a retry during one round (one pass of the relay over the
 * outbox). It normally follows real time, so that rows are retried even during a long round. But rows that are due for
 * a retry are read first, and could starve newer rows. The clock therefore stops while retries take more than half of
 * the relay's time, so that no further retries become due.
 */
export class RoundClock {
  #nowMs: number;
  #pageStartMs: number;
  #repeatingMs = 0;
  #highestRefusedId: bigint | null = null;
  #isRepeating = false;

  constructor(clockMs: number) {
    this.#nowMs = clockMs;
    this.#pageStartMs = clockMs;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  noteRefusal(id: string): void {
    if (this.#highestRefusedId !== null && BigInt(id) <= this.#highestRefusedId) this.#isRepeating = true;
    else this.#highestRefusedId = BigInt(id);
  }

  endPage(clockMs: number): void {
    if (this.#isRepeating) this.#repeatingMs += clockMs - this.#pageStartMs;
    if (clockMs < this.#pageStartMs || clockMs - this.#nowMs >= 2 * this.#repeatingMs) {
      this.#nowMs = clockMs;
      this.#repeatingMs = 0;
    }
    this.#pageStartMs = clockMs;
    this.#isRepeating = false;
  }
}
