package dev.spool.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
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

  /** A type that already has a route keeps it. */
  WorkerSettings withRoutes(Map<@Nullable String, Route<?>> added, @Nullable Route<?> addedOthers) {
    var all = new LinkedHashMap<>(routes);
    added.forEach(all::putIfAbsent);
    return new WorkerSettings(
        queue,
        all,
        others == null ? addedOthers : others,
        concurrency,
        workerId,
        keepaliveTimeout,
        stopTimeout,
        shutdownHook,
        threads,
        hooks);
  }

  Stream<Route<?>> allRoutes() {
    return Stream.concat(routes.values().stream(), Stream.ofNullable(others));
  }

  Optional<Route<?>> routeOf(Json task) {
    return Optional.ofNullable(routes.getOrDefault(task.findString("type").orElse(null), others));
  }
}
