package dev.spool.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Milliseconds on a monotonic clock. */
final class Time {
  static final long NEVER = Long.MAX_VALUE / 4;

  private static final long ORIGIN = System.nanoTime();

  private Time() {}

  static long now() {
    return (System.nanoTime() - ORIGIN) / 1_000_000;
  }

  static void sleep(long millis) {
    try {
      Thread.sleep(Math.max(0, millis));
    } catch (InterruptedException e) {
      throw SpoolException.interrupted(e);
    }
  }

  /** The pause after a number of failures in a row. */
  static long pause(int failures, SpoolException last) {
    long longest = Math.min(2_000, 50L << Math.min(failures, 6));
    long asked = last.retryAfter().orElse(Duration.ZERO).toMillis();
    return Math.max(
        Math.min(asked, 60_000), ThreadLocalRandom.current().nextLong(longest / 2, longest));
  }
}
