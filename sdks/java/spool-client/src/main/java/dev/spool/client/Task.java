package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;

/** A task as a handler gets it. You can call its methods from any thread. */
public final class Task<P> extends TaskView<P> {
  private final Attempt attempt;

  Task(Json fields, Codec codec, Type payloadType, Attempt attempt) {
    super(fields, codec, payloadType);
    this.attempt = attempt;
  }

  /** When the lease was to end at the dequeue. Keepalives extend the lease, but not this time. */
  public Instant leaseExpiresAt() {
    return Instant.parse(fields.string("leaseExpiresAt"));
  }

  /** How long the lease lasts without a keepalive. */
  public Duration keepaliveTimeout() {
    return Duration.ofMillis(fields.number("keepaliveTimeoutMs", 30_000));
  }

  /**
   * Whether the handler must stop, because the lease is lost or about to end, or because a stopping
   * worker has waited long enough. The worker also interrupts the handler. A handler that has
   * learnt of the cancellation, from this method, from {@link #onCancel} or from the interrupt,
   * does not complete its task, whatever it returns.
   *
   * <p>A lease counts as about to end shortly before the queue's {@code maxRunMs}, and when Spool
   * is unreachable and only a fifth of the lease is left.
   */
  public boolean isCancelled() {
    return attempt.cancellation.isNoticed();
  }

  /** Throws {@link CancellationException} if the handler must stop. */
  public void throwIfCancelled() {
    if (isCancelled()) {
      throw new CancellationException(attempt.cancellation.reason());
    }
  }

  /**
   * Runs an action, such as {@code statement::cancel}, on another thread when the handler must
   * stop. If that has already happened, the action runs at once.
   */
  public void onCancel(AutoCloseable action) {
    attempt.cancellation.add(requireNonNull(action));
  }

  /**
   * Reports any value of up to 8 KiB. The worker sends the latest value about once a second. A
   * larger value is dropped, with one warning for the attempt.
   */
  public void progress(Object value) {
    try {
      attempt.report(Json.checked("progress", codec.encode(value), Checks.PROGRESS_BYTES));
    } catch (IllegalArgumentException e) {
      attempt.dropProgress(toString(), e);
    }
  }

  /** Adds a line to the log that Spool keeps with the task. It does not wait for Spool. */
  public void log(String message) {
    log(Level.INFO, message);
  }

  /** Adds a line with a level. */
  public void log(Level level, String message) {
    String name =
        switch (level) {
          case ALL, TRACE, DEBUG -> "debug";
          case INFO -> "info";
          case WARNING -> "warn";
          case ERROR, OFF -> "error";
        };
    attempt.log.accept(
        new Json()
            .put("level", name)
            .put("message", ErrorText.shorten(String.valueOf(message), 8_192)));
  }

  /**
   * Adds a task that Spool enqueues in one transaction with the completion. The task goes into the
   * queue of its definition, or else into the same queue. In the same queue, it has the limit key
   * of this task unless it names another.
   */
  public void followUp(NewTask task) {
    followUp(task.queueOr(queue()), task);
  }

  /** Adds a follow-up for another queue. */
  public void followUp(String queue, NewTask task) {
    Checks.require(
        task.dedupMode() == NewTask.DedupMode.KEEP,
        "A follow-up cannot replace or debounce a task.");
    attempt.addFollowUp(
        attempt
            .hooks
            .observer()
            .around(
                Checks.queue(queue),
                trace -> task.tracedBy(trace).encode(queue, codec).put("queue", queue)));
  }
}
