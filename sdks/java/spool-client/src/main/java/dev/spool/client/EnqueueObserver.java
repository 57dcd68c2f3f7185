package dev.spool.client;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Wraps each enqueue and follow-up, for a tracer. The Spring starter has one for Micrometer. */
public interface EnqueueObserver {
  /** Observes nothing. */
  EnqueueObserver NONE =
      new EnqueueObserver() {
        @Override
        public <T> T around(String queue, Function<@Nullable String, T> enqueue) {
          return enqueue.apply(null);
        }
      };

  /**
   * Calls {@code enqueue} once, with the W3C traceparent for the tasks or null, and returns its
   * value.
   */
  <T> T around(String queue, Function<@Nullable String, T> enqueue);
}
