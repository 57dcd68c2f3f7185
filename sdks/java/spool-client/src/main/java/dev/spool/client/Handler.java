package dev.spool.client;

import org.jspecify.annotations.Nullable;

/** The work for one type of task. A worker calls it from several threads at once. */
@FunctionalInterface
public interface Handler<P> {
  /**
   * Does the work before it returns. Returning completes the task, and throwing fails the attempt.
   * A handler that has noticed its {@linkplain Task#isCancelled cancellation} does not complete the
   * task. A {@link RetryAfterException}, {@link PauseLimitKeyException} or {@link
   * NonRetryableException} takes effect even if another exception wraps it.
   *
   * <p>The worker waits for a {@code Future} or a {@code CompletionStage} that a handler or a
   * middleware returns, and for a future within that future. If the future fails, the attempt
   * fails. The other rules apply to the value that the outermost middleware returns:
   *
   * <ul>
   *   <li>The worker waits for the futures in an array, an {@code Optional}, or a collection or map
   *       of the JDK. A failed one fails the attempt, unless it is in a map and the result has
   *       other values too. The task then completes, and the worker logs the failure.
   *   <li>A returned exception fails the attempt. So does an {@code HttpResponse}, an OkHttp {@code
   *       Response} or a Spring {@code ResponseEntity} whose status is not 2xx, 303 or 304.
   *   <li>The worker reads a {@code Stream} or an {@code Iterator} to its end, and stores a list.
   *       An exception in the stream fails the attempt. The worker reads an iterator only if its
   *       class is anonymous or part of the JDK.
   *   <li>If a stream fails before its first item because the handler has closed or consumed its
   *       source, the task completes with a {@code resultError} and a warning. This holds for a
   *       stream, reader, {@code Scanner} or zip file of the JDK, a JDBC cursor and a Hibernate
   *       session. Hibernate's {@code LazyInitializationException} completes the task at any item.
   *   <li>The worker neither subscribes to a publisher nor calls a lambda. It logs a warning, and
   *       the task completes with whatever the codec writes for the value, or with a {@code
   *       resultError}. To run a {@code Mono}, call {@code block()} or {@code toFuture()} on it.
   * </ul>
   *
   * <p>A {@code Scanner} takes a cut connection for the end of its input, so read an import with a
   * {@code BufferedReader}.
   *
   * @return the result of the task, or null for none
   */
  @Nullable Object handle(Task<P> task) throws Exception;
}
