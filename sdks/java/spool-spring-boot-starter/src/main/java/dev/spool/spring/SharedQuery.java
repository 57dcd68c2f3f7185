package dev.spool.spring;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The readers of one moment share one query. A slow database must not hold up the application's
 * other meters, or its health.
 */
final class SharedQuery<T> {
  private final Callable<T> source;
  private final long waitNanos;
  private @Nullable FutureTask<T> query;
  private long deadline;

  SharedQuery(Callable<T> source, long waitMs) {
    this.source = source;
    this.waitNanos = TimeUnit.MILLISECONDS.toNanos(waitMs);
  }

  /** Empty if the query fails or is late. */
  synchronized Optional<T> read() {
    if (query == null || (query.isDone() && System.nanoTime() - deadline > 0)) {
      query = new FutureTask<>(source);
      deadline = System.nanoTime() + waitNanos;
      var thread = new Thread(query, "spool-outbox-status");
      thread.setDaemon(true);
      thread.start();
    }
    try {
      return Optional.of(query.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }
}
