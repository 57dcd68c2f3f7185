package dev.spool.client;

import org.jspecify.annotations.Nullable;

/** Throw this from a handler if a retry cannot help. The task dies at once. */
public class NonRetryableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Fails the task with this message. */
  public NonRetryableException(String message) {
    super(message);
  }

  /** Fails the task with this message and cause. */
  public NonRetryableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
