package dev.spool.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The checked options of a worker. The key null in {@code routes} stands for tasks without a type.
 */
record WorkerSettings(
    String queue,
    Map<@Nullable String, Route<?>> routes,
    @Nullable Route<?> others,
    int concurrency,
    @Nullable String workerId,
    @Nullable Duration keepaliveTimeout,
    Duration stopTimeout,
    boolean shutdownHook,
    ThreadFactory threads,
    Hooks hooks) {
  /** What takes part in each attempt, besides the handler. */
  record Hooks(
      Codec codec,
      EnqueueObserver observer,
      List<WorkerListener> listeners,
      List<Middleware> middleware,
      Results results) {}

  record Route<P>(Type payloadType, Handler<P> handler) {}

  Optional<Route<?>> routeOf(Json task) {
    return Optional.ofNullable(routes.getOrDefault(task.findString("type").orElse(null), others));
  }
}
