/**
 * The time up to which refused rows are due in one round. It follows the clock, so that a long round tries them again.
 * But they come first in each page, so it stands still while they have had more than half of the relay's time.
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
