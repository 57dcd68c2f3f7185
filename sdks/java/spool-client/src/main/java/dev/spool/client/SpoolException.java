package dev.spool.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call to Spool failed. Branch on {@link #code()}. */
public class SpoolException extends RuntimeException {
  static final String UNEXPECTED_ANSWER = "unexpected_answer";
  static final String UNREACHABLE = "unreachable";
  static final String TIMEOUT = "timeout";
  private static final long serialVersionUID = 1;

  private final String code;
  private final int status;
  private @Nullable Duration retryAfter;
  private @Nullable String taskId;
  private boolean hasNoEffect;

  /** Creates an exception, for example for a mock to throw. */
  public SpoolException(String code, int status, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
    this.status = status;
  }

  /**
   * Spool's error code, such as {@code queue_not_found}, or one that the library adds.
   *
   * <ul>
   *   <li>{@code unreachable} or {@code timeout}: Spool did not respond.
   *   <li>{@code unexpected_answer}: Something other than Spool responded, such as a gateway.
   *   <li>{@code interrupted}: Your thread was interrupted. Its interrupt flag stays set.
   *   <li>{@code wait_timeout}: The task that you waited for has not ended in time.
   *   <li>{@code task_failed}: The task that you waited for died or was cancelled.
   *   <li>{@code invalid_result}: The task or request succeeded, but its result is missing or does
   *       not fit your class.
   *   <li>{@code invalid_signature}: See {@link PushVerifier}.
   *   <li>{@code handlers_stuck}: See {@link SpoolWorker#problem}.
   * </ul>
   */
  public String code() {
    return code;
  }

  /** The HTTP status of the failure, or 0 if it has none. */
  public int status() {
    return status;
  }

  /** Whether a later try can succeed. Such a call may have taken effect. */
  public boolean isTransient() {
    return status == 0
        ? code.equals(UNREACHABLE) || code.equals(TIMEOUT)
        : status < 300 || status >= 500 || status == 408 || status == 429;
  }

  /** The pause that the response asked for. */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }

  /** The task that you waited for, or the earlier task of a {@code dedup_conflict}. */
  public Optional<String> taskId() {
    return Optional.ofNullable(taskId);
  }

  SpoolException withRetryAfter(@Nullable Duration pause) {
    retryAfter = pause;
    return this;
  }

  SpoolException withTaskId(@Nullable String id) {
    taskId = id;
    return this;
  }

  SpoolException withNoEffect(boolean isCertain) {
    hasNoEffect = isCertain;
    return this;
  }

  /** Whether Spool, or the rate limit of a gateway, says that the call has changed nothing. */
  boolean isTurnedAway() {
    return hasNoEffect || status == 429;
  }

  /** Spool's own word that an object is missing, and not the 404 of a wrong address. */
  boolean isNotFound() {
    return code.endsWith("_not_found");
  }

  boolean mayHaveTakenEffect() {
    return isTransient()
        && !(getCause() instanceof ConnectException)
        && !(getCause() instanceof HttpConnectTimeoutException);
  }

  static SpoolException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new SpoolException(
        "interrupted", 0, "The call to Spool was interrupted, and may have taken effect.", cause);
  }
}
