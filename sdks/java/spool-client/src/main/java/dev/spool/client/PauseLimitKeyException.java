package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Throw this from a handler to pause all tasks of the queue that have the task's {@code limitKey},
 * for example when a partner answers 429 for one customer. The task goes back to the queue without
 * using up an attempt, and keeps its place in its thread. The API key needs only the scope {@code
 * work}. A task that is always given back never dies, unless it has an expiry.
 *
 * <p>If the task has no {@code limitKey}, or if Spool refuses the pause, the attempt fails as with
 * a {@link RetryAfterException}, and the worker logs a warning.
 *
 * <p>The task keeps its slot in the worker and its lease until Spool has answered.
 */
public class PauseLimitKeyException extends RetryAfterException {
  private static final long serialVersionUID = 1;

  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofHours(1);

  /**
   * Pauses the key.
   *
   * @param duration how long the pause lasts, brought into the range from a second to an hour
   * @param reason the message, of which operators see the first 500 characters beside the pause
   */
  public PauseLimitKeyException(Duration duration, @Nullable String reason) {
    this(duration, reason, null);
  }

  /** Pauses the key, and keeps the cause for the case that the attempt fails. */
  public PauseLimitKeyException(
      Duration duration, @Nullable String reason, @Nullable Throwable cause) {
    super(clamped(requireNonNull(duration, "The duration of a pause is null.")), reason, cause);
  }

  private static Duration clamped(Duration duration) {
    return Collections.max(List.of(SHORTEST, Collections.min(List.of(duration, LONGEST))));
  }
}
