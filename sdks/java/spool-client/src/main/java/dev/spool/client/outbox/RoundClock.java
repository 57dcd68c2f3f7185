package dev.spool.client.outbox;

/**
 * The time up to which refused rows are due in one round. It follows the clock, so that a long
 * round tries them again. But they come first in each page, so it stands still while they have had
 * more than half of the relay's time.
 */
final class RoundClock {
  private long nowMs;
  private long pageStartMs;
  private long repeatingMs;
  private long highestRefusedId = Long.MIN_VALUE;
  private boolean isRepeating;

  RoundClock(long clockMs) {
    nowMs = clockMs;
    pageStartMs = clockMs;
  }

  long nowMs() {
    return nowMs;
  }

  void noteRefusal(long id) {
    isRepeating |= id <= highestRefusedId;
    highestRefusedId = Math.max(highestRefusedId, id);
  }

  void endPage(long clockMs) {
    if (isRepeating) {
      repeatingMs += clockMs - pageStartMs;
    }
    if (clockMs < pageStartMs || clockMs - nowMs >= 2 * repeatingMs) {
      nowMs = clockMs;
      repeatingMs = 0;
    }
    pageStartMs = clockMs;
    isRepeating = false;
  }
}
