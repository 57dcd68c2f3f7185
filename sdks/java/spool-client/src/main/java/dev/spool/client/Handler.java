package dev.spool.client;

import org.jspecify.annotations.Nullable;

/** The work for one type of task. A worker calls it from several threads at once. */
@FunctionalInterface
public interface Handler<P> {
  /**
   * Does the work before it returns. Returning completes the task, and throwing fails the attempt.
   * So does returning an exception, or an HTTP response that is not 2xx. A handler that has noticed
   * its {@linkplain Task#isCancelled cancellation} does not complete the task. The worker waits for
   * a returned future, and reads a returned stream to its end. It does not run other work, such as
   * a publisher or a lambda. It completes the task, and logs a warning.
   *
   * @return the result of the task, or null for none
   */
  @Nullable Object handle(Task<P> task) throws Exception;
}
