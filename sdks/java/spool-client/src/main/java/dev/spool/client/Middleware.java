package dev.spool.client;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Wraps each attempt on the handler's thread, for a logging context, a tenant or error reports.
 *
 * <p>The worker reuses its threads. After each attempt, it resets the MDC of SLF4J and the scopes
 * of Sentry 8. Your middleware must clear any other {@code ThreadLocal}.
 */
@FunctionalInterface
public interface Middleware {
  /**
   * Calls {@code next}, which reads the payload and runs the handler. What this method returns or
   * throws counts as the outcome of the handler.
   *
   * <p>{@code next.call()} returns the handler's result. It throws if the handler throws, or if the
   * payload does not fit its class. If you catch that exception, throw it again. Otherwise the task
   * completes.
   *
   * <p>Before {@code next.call()} returns, the worker computes the first 100,000 items of a
   * handler's stream, and waits for the futures in a handler's collection. That work therefore runs
   * within your tenant or transaction.
   *
   * <p>For a stream or an iterator, {@code next.call()} returns a new one with the same items,
   * which you can also cast to {@code List}. Primitive numbers arrive boxed. Do not call {@code
   * size()} or {@code forEach()} on an endless stream, because they read it into memory.
   */
  @Nullable Object around(Task<?> task, Callable<@Nullable Object> next) throws Exception;
}
