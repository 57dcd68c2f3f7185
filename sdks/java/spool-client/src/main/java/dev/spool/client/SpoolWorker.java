package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one queue, and keeps the JVM alive until it has stopped. Create one with {@link
 * SpoolClient#worker}.
 *
 * <p>Besides failures and outages, the log records the worker's start and stop, and every
 * interrupted handler. The lines for a failed attempt and for a death have the MDC and the Sentry
 * scopes as they were when the handler threw. The worker adds the task's {@code id}, {@code queue},
 * {@code type}, {@code threadId}, {@code attempt} and {@code maxAttempts} to the MDC, with the
 * prefix {@code spool.task.}. It does not log the payload, but the message of an exception can
 * quote a value.
 */
public abstract class SpoolWorker implements AutoCloseable {
  /** A worker passes through these states once. */
  public enum State {
    /** It asks for tasks. */
    RUNNING,
    /** It finishes the tasks that it has. */
    STOPPING,
    /** It has ended. */
    STOPPED
  }

  volatile WorkerSettings settings;

  SpoolWorker(WorkerSettings settings) {
    this.settings = settings;
  }

  /** The name of the queue. */
  public String queue() {
    return settings.queue();
  }

  /** How many handlers may run at once. */
  public int concurrency() {
    return settings.concurrency();
  }

  /** How long handlers may go on after {@link #close}. */
  public Duration stopTimeout() {
    return settings.stopTimeout();
  }

  /**
   * For frameworks that find a handler after the start: takes over the builder's handlers for the
   * types that have none yet. The builder's options do not apply.
   */
  public synchronized void addHandlersOf(Builder builder) {
    Checks.require(
        builder.queue.equals(queue()),
        "The worker of queue %s cannot take the handlers of queue %s.",
        queue(),
        builder.queue);
    WorkerSettings wider = settings.withRoutes(builder.routes, builder.others);
    wider
        .allRoutes()
        .filter(route -> settings.allRoutes().noneMatch(route::equals))
        .forEach(builder::check);
    settings = wider;
  }

  /** How many handlers are running. */
  public abstract int running();

  /** Whether the worker still asks for tasks. */
  public abstract State state();

  /**
   * Why the worker cannot start tasks, for a health check. The code is {@code handlers_stuck} if
   * all handlers go on although they were cancelled. Otherwise the latest request for tasks has
   * failed, and the worker keeps trying.
   */
  public abstract Optional<SpoolException> problem();

  /**
   * Like {@link #stop}, but does not wait. Use it to stop several workers at once, or from a
   * handler.
   */
  public abstract CompletableFuture<Boolean> stopAsync(Duration timeout);

  /**
   * Takes no more tasks, and lets the handlers finish. After the timeout, it cancels the remaining
   * handlers and waits up to 3 more seconds. The task of a handler that then throws, or has noticed
   * its cancellation, is released. The lease of a handler that does not end is left to expire.
   *
   * <p>A handler notices its cancellation through {@link Task#isCancelled}, {@link Task#onCancel},
   * an {@code InterruptedException} or the interrupt flag. So a handler loses nothing if it catches
   * the {@code InterruptedException} and returns. A handler that has never looked completes its
   * task. The worker cannot tell that on a virtual thread, on a thread from your own {@link
   * Builder#threadFactory}, or in a {@link FakeSpool}. There, every handler that returns after its
   * interrupt counts as unfinished.
   *
   * <p>The interrupt does not reach the work behind a {@code Future} that the handler has already
   * returned. That future decides the outcome, unless its work has seen {@link Task#isCancelled}
   * return true, or the handler has used {@link Task#onCancel}.
   *
   * @return whether all handlers have ended and no outcome is still waiting to be reported
   */
  public boolean stop(Duration timeout) {
    return stopAsync(timeout).join();
  }

  /** Stops with the {@linkplain Builder#stopTimeout configured timeout}. */
  @Override
  public void close() {
    stop(settings.stopTimeout());
  }

  /** The handlers and options of a worker. */
  public static final class Builder {
    private final SpoolClient client;
    private final String queue;
    private final Map<@Nullable String, WorkerSettings.Route<?>> routes = new LinkedHashMap<>();
    private final List<WorkerListener> listeners = new ArrayList<>();
    private final List<Middleware> middleware = new ArrayList<>();
    private WorkerSettings.@Nullable Route<?> others;
    private int concurrency = 10;
    private @Nullable String workerId;
    private @Nullable Duration keepaliveTimeout;
    private Duration stopTimeout = Duration.ofSeconds(25);
    private boolean shutdownHook = true;
    private ThreadFactory threads;

    Builder(SpoolClient client, String queue) {
      this.client = client;
      this.queue = queue;
      this.threads = HandlerThread.factory("spool-" + queue);
    }

    /**
     * Handles the tasks of a type, or with null the tasks without a type. Tasks that have no
     * handler stay in the queue.
     */
    public <P> Builder handle(@Nullable String type, Class<P> payloadType, Handler<P> handler) {
      return handle(type, (Type) payloadType, handler);
    }

    /** Handles the tasks of a definition, which must have the queue of this worker. */
    public <P> Builder handle(TaskDefinition<P> definition, Handler<P> handler) {
      Checks.require(
          definition.queue().equals(queue),
          "The worker of queue %s cannot handle the %s.",
          queue,
          definition);
      return handle(definition.type(), definition.payloadType(), handler);
    }

    /** Handles tasks with a generic payload, such as {@code List<Order>}. */
    public <P> Builder handle(@Nullable String type, Type payloadType, Handler<P> handler) {
      Checks.require(
          !routes.containsKey(type),
          "The type %s of queue %s already has a handler.",
          String.valueOf(type),
          queue);
      routes.put(
          type == null ? null : Checks.label("type", type),
          new WorkerSettings.Route<>(requireNonNull(payloadType), requireNonNull(handler)));
      return this;
    }

    /** Handles every task that has no other handler. */
    public <P> Builder handleOthers(Class<P> payloadType, Handler<P> handler) {
      return handleOthers((Type) payloadType, handler);
    }

    /** Handles every task that has no other handler, with a generic payload. */
    public <P> Builder handleOthers(Type payloadType, Handler<P> handler) {
      Checks.require(
          others == null, "The queue %s already has a handler for all other types.", queue);
      others = new WorkerSettings.Route<>(requireNonNull(payloadType), requireNonNull(handler));
      return this;
    }

    /** How many handlers may run at once, up to 10,000. The default is 10. */
    public Builder concurrency(int concurrency) {
      this.concurrency = Checks.range("concurrency", concurrency, 1, 10_000);
      return this;
    }

    /**
     * The name that the console shows for this worker. By default, a generated name identifies the
     * JVM.
     */
    public Builder workerId(String workerId) {
      this.workerId = Checks.label("workerId", workerId);
      return this;
    }

    /** How long a lease lasts without a keepalive. The default is the setting of the queue. */
    public Builder keepaliveTimeout(Duration timeout) {
      keepaliveTimeout =
          Checks.range("keepaliveTimeout", timeout, Duration.ofSeconds(1), Duration.ofDays(1));
      return this;
    }

    /** How long handlers may go on after SIGTERM or {@code close()}. The default is 25 seconds. */
    public Builder stopTimeout(Duration timeout) {
      stopTimeout = Duration.ofMillis(Checks.millis("stopTimeout", timeout));
      return this;
    }

    /** Whether the worker stops when the JVM shuts down, as on SIGTERM. The default is true. */
    public Builder shutdownHook(boolean enabled) {
      shutdownHook = enabled;
      return this;
    }

    /**
     * Creates the threads of the handlers, for example virtual threads. By default, handlers run on
     * daemon threads.
     */
    public Builder threadFactory(ThreadFactory threads) {
      this.threads = requireNonNull(threads);
      return this;
    }

    /** Adds middleware. The first that you add is the outermost. */
    public Builder middleware(Middleware added) {
      middleware.add(requireNonNull(added));
      return this;
    }

    /** Adds a listener. The worker calls it when a handler starts or ends. */
    public Builder listener(WorkerListener listener) {
      listeners.add(requireNonNull(listener));
      return this;
    }

    /**
     * Starts the worker and returns at once. If Spool is away or refuses the worker, the worker
     * logs the cause and keeps trying.
     *
     * <p>The worker checks that Jackson can create each payload class, and the classes of its
     * fields and elements. It does not check the subclasses of a polymorphic type.
     */
    public SpoolWorker start() {
      if (others == null) {
        Checks.range("The number of handlers", routes.size(), 1, 200);
      }
      routes.values().forEach(this::check);
      Optional.ofNullable(others).ifPresent(this::check);
      return client.start(
          new WorkerSettings(
              queue,
              new LinkedHashMap<>(routes),
              others,
              concurrency,
              workerId,
              keepaliveTimeout,
              stopTimeout,
              shutdownHook,
              threads,
              new WorkerSettings.Hooks(
                  client.codec(),
                  client.observer(),
                  List.copyOf(listeners),
                  List.copyOf(middleware),
                  new Results())));
    }

    /** Only logs, because the other handlers of the program may work. */
    private void check(WorkerSettings.Route<?> route) {
      checkPayloadType(route);
      DeferredWork.lazyTypeOf(route.handler())
          .ifPresent(type ->
              Log.warn(
                  "The handler %s of queue %s returns a %s, which the worker does not run. Its tasks complete without that work, unless a middleware runs it. Do the work before you return, as with block(), or return a CompletableFuture."
                      .formatted(route.handler().getClass().getName(), queue, type.getName())));
    }

    private void checkPayloadType(WorkerSettings.Route<?> route) {
      if (!(client.codec() instanceof JacksonCodec codec)) {
        return;
      }
      String type = route.payloadType().getTypeName();
      try {
        for (String mistake : codec.mistakesIn(route.payloadType())) {
          Log.write(
              Level.ERROR,
              "A handler of queue %s cannot read its payload %s, so tasks can fail and will be retried. %s"
                  .formatted(queue, type, mistake),
              null);
        }
      } catch (RuntimeException | LinkageError e) {
        Log.write(Level.WARNING, "The payload " + type + " cannot be checked.", e);
      }
    }
  }
}
