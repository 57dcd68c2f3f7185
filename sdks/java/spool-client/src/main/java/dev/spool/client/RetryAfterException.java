package dev.spool.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Throw this from a handler to choose the delay of the retry. The failed attempt still counts. */
public class RetryAfterException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Duration delay;

  /** Fails the attempt with this message. */
  public RetryAfterException(Duration delay, String message) {
    this(delay, message, null);
  }

  /** Fails the attempt with this message and cause. */
  public RetryAfterException(Duration delay, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.delay =
        delay.isNegative() ? Duration.ZERO : Collections.min(List.of(delay, Checks.MAX_DELAY));
  }

  /** The delay, brought into the range from 0 to 400 days. */
  public final Duration delay() {
    return delay;
  }
}
