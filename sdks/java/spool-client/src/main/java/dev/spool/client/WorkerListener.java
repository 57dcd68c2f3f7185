package dev.spool.client;

import java.time.Duration;

/** Observes handlers, for meters or a logging context. Its methods run on the handler's thread. */
public interface WorkerListener {
  /** How a handler ended. */
  enum Outcome {
    /** It returned. */
    COMPLETED,
    /** It threw, or the payload did not fit. */
    FAILED,
    /**
     * It was told to stop, and has returned or thrown since. Or it has given its task back with a
     * {@link PauseLimitKeyException}.
     */
    CANCELLED
  }

  /** Called before the handler. */
  default void onStart(Task<?> task) {}

  /**
   * Called after the handler, before Spool learns the outcome. If the handler asks for a pause,
   * Spool has answered that call by then.
   */
  default void onEnd(Task<?> task, Outcome outcome, Duration duration) {}
}
