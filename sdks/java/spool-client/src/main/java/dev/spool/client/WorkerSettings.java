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
    Codec codec,
    Map<@Nullable String, Route<?>> routes,
    @Nullable Route<?> others,
    int concurrency,
    @Nullable String workerId,
    @Nullable Duration keepaliveTimeout,
    Duration stopTimeout,
    boolean shutdownHook,
    ThreadFactory threads,
    List<WorkerListener> listeners) {
  record Route<P>(Type payloadType, Handler<P> handler) {}

  Optional<Route<?>> routeOf(Json task) {
    return Optional.ofNullable(routes.getOrDefault(task.findString("type").orElse(null), others));
  }
}
