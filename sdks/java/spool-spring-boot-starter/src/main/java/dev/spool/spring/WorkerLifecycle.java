package dev.spool.spring;

import dev.spool.client.Middleware;
import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolWorker;
import dev.spool.client.WorkerListener;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.util.function.SingletonSupplier;

/** Runs one worker for each queue that has handlers. */
final class WorkerLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
  /** Workers start after the web server, and are awaited after its graceful shutdown. */
  static final int PHASE = DEFAULT_PHASE - 1536;

  private final ConfigurableApplicationContext context;
  private final SpoolClient client;
  private final SpoolProperties.Workers settings;
  private final Supplier<Map<String, List<FoundHandler<?>>>> handlers;
  private final Map<String, WorkerListener> listeners = new ConcurrentHashMap<>();
  private final Map<String, SpoolWorker> workers = new ConcurrentSkipListMap<>();
  private final Map<String, CompletableFuture<?>> stops = new ConcurrentHashMap<>();

  WorkerLifecycle(
      ConfigurableApplicationContext context,
      SpoolClient client,
      SpoolProperties.Workers settings) {
    this.context = context;
    this.client = client;
    this.settings = settings;
    handlers =
        SingletonSupplier.of(() -> settings.enabled() ? HandlerScanner.scan(context) : Map.of());
  }

  /** By queue. Call it only when all singletons exist. */
  Map<String, List<FoundHandler<?>>> handlers() {
    return handlers.get();
  }

  Map<String, SpoolWorker> workers() {
    return workers;
  }

  void listen(String queue, WorkerListener listener) {
    listeners.put(queue, listener);
  }

  @Override
  public void start() {
    // No task runs unless the settings of all queues are valid.
    List<SpoolWorker.Builder> builders =
        handlers().keySet().stream().flatMap(queue -> builderOf(queue).stream()).toList();
    for (SpoolWorker.Builder builder : builders) {
      SpoolWorker worker = builder.start();
      workers.put(worker.queue(), worker);
    }
  }

  /** Empty if the client is a mock, which has no workers. */
  private Optional<SpoolWorker.Builder> builderOf(String queue) {
    List<FoundHandler<?>> methods = handlers().get(queue);
    try {
      var builder = client.worker(queue);
      if (builder == null) {
        return Optional.empty();
      }
      builder
          .shutdownHook(false)
          .stopTimeout(settings.stopTimeout())
          .concurrency(settings.queueConcurrency().getOrDefault(queue, settings.concurrency()));
      Optional.ofNullable(settings.id()).ifPresent(builder::workerId);
      Optional.ofNullable(settings.keepaliveTimeout()).ifPresent(builder::keepaliveTimeout);
      Optional.ofNullable(listeners.get(queue)).ifPresent(builder::listener);
      methods.forEach(method -> method.addTo(builder));
      if (wantsVirtualThreads()) {
        builder.threadFactory(virtualThreads(queue));
      }
      builder.middleware(
          context.getBean(SpoolObservations.class).ofAttempts(FoundHandler.typeTagOf(methods)));
      context.getBeanProvider(Middleware.class).orderedStream().forEach(builder::middleware);
      context.getBeanProvider(WorkerListener.class).orderedStream().forEach(builder::listener);
      context
          .getBeanProvider(SpoolWorkerCustomizer.class)
          .orderedStream()
          .forEach(customizer -> customizer.customize(queue, builder));
      return Optional.of(builder);
    } catch (IllegalArgumentException e) {
      throw new IllegalStateException(
          "Check spool.worker.* and the @SpoolHandler of " + methods + ": " + e.getMessage(), e);
    }
  }

  /** Boot's own class for this question is in different packages in Boot 3 and 4. */
  private boolean wantsVirtualThreads() {
    return context
        .getEnvironment()
        .getProperty("spring.threads.virtual.enabled", Boolean.class, false);
  }

  private ThreadFactory virtualThreads(String queue) {
    ThreadFactory threads = Thread.ofVirtual().name("spool-" + queue + "-", 0).factory();
    return work -> {
      Thread thread = threads.newThread(work);
      // It would get the class loader of the thread that all workers of the JVM share.
      thread.setContextClassLoader(context.getClassLoader());
      return thread;
    };
  }

  /** Begins the stop early, so that handlers and web requests use the same grace period. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext().equals(context)) {
      beginStop();
    }
  }

  /**
   * Blocks, because Spring would give up on a callback after its own timeout, and close the
   * DataSource.
   */
  @Override
  public void stop() {
    beginStop();
    stops.values().forEach(CompletableFuture::join);
    workers.clear();
    stops.clear();
  }

  private void beginStop() {
    workers.forEach((queue, worker) -> {
      if (!stops.containsKey(queue)) {
        stops.put(queue, worker.stopAsync(worker.stopTimeout()));
      }
    });
  }

  @Override
  public boolean isRunning() {
    return !workers.isEmpty();
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
