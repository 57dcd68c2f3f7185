/**
 * The clock that decides when refused rows are due for a retry within one relay round. It normally follows real time,
 * so that rows are retried even during a long round. But retried rows come first in each page, and could starve the
 * other rows. The clock therefore stops while retries account for more than half of the relay's time.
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
