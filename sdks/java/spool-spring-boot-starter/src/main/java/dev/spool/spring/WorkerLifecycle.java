package dev.spool.spring;

import dev.spool.client.Middleware;
import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolWorker;
import dev.spool.client.WorkerListener;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/** Runs one worker for each queue that has handlers. */
final class WorkerLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {
  /** Workers start after the web server, and are awaited after its graceful shutdown. */
  static final int PHASE = DEFAULT_PHASE - 1536;

  private final ConfigurableApplicationContext context;
  private final SpoolClient client;
  private final SpoolProperties.Workers settings;
  private final Supplier<FoundHandlers> handlers;
  private final Map<String, WorkerListener> listeners = new ConcurrentHashMap<>();
  private final Map<String, SpoolWorker> workers = new ConcurrentSkipListMap<>();
  private final Map<String, CompletableFuture<?>> stops = new ConcurrentHashMap<>();
  private volatile @Nullable Function<String, WorkerListener> newListener;
  private volatile boolean isRunning;

  /** From the start until the stop begins. */
  private volatile boolean takesHandlers;

  WorkerLifecycle(
      ConfigurableApplicationContext context,
      SpoolClient client,
      SpoolProperties.Workers settings,
      AppearingBeans appearing) {
    this.context = context;
    this.client = client;
    this.settings = settings;
    handlers =
        SingletonSupplier.of(() -> settings.enabled() ? scan(appearing) : new FoundHandlers());
  }

  private FoundHandlers scan(AppearingBeans appearing) {
    var scanner = HandlerScanner.scan(context);
    appearing.reportTo((name, bean) -> serve(scanner.addAppeared(name, bean)));
    return scanner.found();
  }

  /** Call it only when all singletons exist. */
  FoundHandlers handlers() {
    return handlers.get();
  }

  Map<String, SpoolWorker> workers() {
    return workers;
  }

  /** The function is called once for each queue that gets a worker. */
  void listen(Function<String, WorkerListener> newListener) {
    this.newListener = newListener;
  }

  @Override
  public void start() {
    FoundHandlers found = handlers();
    if (settings.enabled()) {
      // Created later, such a bean could depend on the very bean whose handler needs it.
      Stream.of(Middleware.class, WorkerListener.class, SpoolWorkerCustomizer.class)
          .forEach(context::getBeansOfType);
    }
    isRunning = true;
    takesHandlers = true;
    serve(found.queues());
  }

  /** Starts the workers of the queues, or gives the running ones their new handlers. */
  private void serve(Set<String> queues) {
    if (!takesHandlers) {
      return;
    }
    // No task runs unless the settings of all queues are valid. A builder can wait for Spring's
    // lock, so it is made outside this object's lock.
    var builders = new TreeMap<String, SpoolWorker.Builder>();
    queues.forEach(queue -> builderOf(queue).ifPresent(builder -> builders.put(queue, builder)));
    builders.forEach(this::startOrExtend);
  }

  private synchronized void startOrExtend(String queue, SpoolWorker.Builder builder) {
    if (!takesHandlers) {
      return;
    }
    SpoolWorker running = workers.get(queue);
    if (running == null) {
      workers.put(queue, builder.start());
    } else {
      running.addHandlersOf(builder);
    }
  }

  /** Empty if the client is a mock, which has no workers. */
  private Optional<SpoolWorker.Builder> builderOf(String queue) {
    List<FoundHandler<?>> methods = handlers().of(queue);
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
      Optional.ofNullable(newListener)
          .map(create -> listeners.computeIfAbsent(queue, create))
          .ifPresent(builder::listener);
      methods.forEach(method -> method.addTo(builder));
      if (wantsVirtualThreads()) {
        builder.threadFactory(virtualThreads(queue));
      }
      builder.middleware(
          context.getBean(SpoolObservations.class).ofAttempts(handlers()::typeTagOf));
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

  /** An application's own listener of that event may close what new tasks would need. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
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
    isRunning = false;
  }

  private synchronized void beginStop() {
    takesHandlers = false;
    workers.forEach((queue, worker) -> {
      if (!stops.containsKey(queue)) {
        stops.put(queue, worker.stopAsync(worker.stopTimeout()));
      }
    });
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
