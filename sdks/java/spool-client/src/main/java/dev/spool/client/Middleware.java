package dev.spool.client;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Wraps each attempt on the handler's thread, for a logging context, a tenant or error reports. */
@FunctionalInterface
public interface Middleware {
  /**
   * Calls {@code next}, which reads the payload and runs the handler. What this method returns or
   * throws counts as the outcome of the handler.
   *
   * <p>{@code next.call()} returns the handler's result. It throws if the handler throws, or if the
   * payload does not fit its class. If you catch that exception, throw it again. Otherwise the task
   * completes.
   */
  @Nullable Object around(Task<?> task, Callable<@Nullable Object> next) throws Exception;
}
